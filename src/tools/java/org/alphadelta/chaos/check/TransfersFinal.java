package org.alphadelta.chaos.check;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.alphadelta.chaos.check.TransferFacts.Request;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Event.ClientInformed.Reply;

/**
 * Demands that blocks take the clients' transfers. Only the seconds in which a transfer's node
 * stores a block count as waiting, so neither a stalled chain nor a slow machine is taken for
 * censorship.
 */
final class TransfersFinal extends NamedProperty {
  /** A mempool offers a transfer three more times within this time. */
  private static final int PATIENCE_SECONDS = 30;

  /** A transfer that has been valid at every height since it was sent. */
  private static final class Debt {
    final Request request;
    final Set<Long> seconds = new HashSet<>();

    Debt(Request request) {
      this.request = request;
    }
  }

  private final List<Debt> debts = new ArrayList<>();

  TransfersFinal() {
    super(
        "transfers-final",
        "Without faults, a transfer that an honest node has not refused becomes final, unless a block makes it invalid first.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    TransferFacts facts = run.transfers();
    if (event instanceof Event.ClientRequested e && facts.isCalm() && isValid(e, run)) {
      debts.add(new Debt(facts.request(e.id()).orElseThrow()));
    } else if (event instanceof Event.RuleStarted && !facts.isCalm()) {
      debts.clear();
    } else if (event instanceof Event.NodeStopped e && e.cause() != Event.StopCause.PLANNED) {
      debts.removeIf(debt -> debt.request.sent.node().equals(e.node()));
    } else if (event instanceof Event.BlockStored e) {
      debts.removeIf(
          debt -> debt.request.was(Reply.REFUSED) || !facts.hasSameProcess(debt.request));
      debts.stream()
          .filter(
              debt ->
                  debt.request.sent.node().equals(e.node())
                      && debt.request.sent.chain() == e.chain())
          .forEach(debt -> remind(debt, run, findings));
    }
  }

  /** A node that is behind may drop a transfer for a defect that the chain no longer sees. */
  private static boolean isValid(Event.ClientRequested sent, RunFacts run) {
    long stored = run.chain(sent.chain()).stored(sent.node());
    return run.books(sent.chain())
        .filter(
            books ->
                LongStream.rangeClosed(Math.min(stored, books.height()), books.height())
                    .allMatch(at -> books.defects(sent.transaction(), at).isEmpty()))
        .isPresent();
  }

  private static void remind(Debt debt, RunFacts run, PropertyFindings findings) {
    Event.ClientRequested sent = debt.request.sent;
    ObservedChain chain = run.chain(sent.chain());
    if (isDue(debt, run)
        && debt.seconds.add(run.millis() / 1_000)
        && debt.seconds.size() == PATIENCE_SECONDS + chain.committee(chain.height()).size()) {
      findings.blame(
          sent.node(),
          sent.chain(),
          chain.height(),
          "%s the valid transfer %s, but %s later, without a fault, no block up to %s holds it"
              .formatted(
                  debt.request.was(Reply.ACCEPTED) ? "accepted" : "neither accepted nor refused",
                  sent.transaction().id().brief(),
                  FindingPhrases.seconds(run.millis() - debt.request.millis),
                  FindingPhrases.at(sent.chain(), chain.height())));
    }
  }

  /** Only in the calm period do clients repeat an unanswered request to the same node. */
  private static boolean isDue(Debt debt, RunFacts run) {
    Event.ClientRequested sent = debt.request.sent;
    return !run.transfers().isFinal(debt.request)
        && run.isBooked(sent.chain(), run.chain(sent.chain()).stored(sent.node()))
        && run.transfers().mustServe(sent.node(), sent.chain())
        && (debt.request.was(Reply.ACCEPTED)
            || debt.request.millis >= run.calmSinceMillis().orElse(Long.MAX_VALUE));
  }

  @Override
  public void onBlock(FinalBlock block, RunFacts run, PropertyFindings findings) {
    for (Iterator<Debt> open = debts.iterator(); open.hasNext(); ) {
      Request request = open.next().request;
      if (request.sent.chain() == block.chain()) {
        if (run.transfers().isFinal(request)) {
          findings.checked();
          open.remove();
        } else if (block.header().upgrade().isPresent()
            || !run.books(block.chain())
                .orElseThrow()
                .defects(request.sent.transaction(), block.height())
                .isEmpty()) {
          open.remove();
        }
      }
    }
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    if (run.isFinished()
        && !run.isEngineOnly()
        && run.scenario().transfersPerSecond() > 0
        && run.transfers().counts().finalized() == 0) {
      findings.unknown(
          "No transfer became final, so the run does not show that the chains take any. Give it a calm period, or set load.transfers-per-second = 0.");
    }
  }
}
