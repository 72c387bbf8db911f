package org.alphadelta.chaos.check.payments;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.LongStream;
import org.alphadelta.chaos.check.Debt;
import org.alphadelta.chaos.check.FinalBlock;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.check.TransferFacts.Request;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Event.ClientInformed.Reply;

/** Demands that blocks take the transfers that clients send while no fault is on. */
public final class TransfersFinal extends NamedProperty {
  /** The transfers that have been valid at every height since they were sent. */
  private final List<Request> awaited = new ArrayList<>();

  public TransfersFinal() {
    super(
        Kind.LIVENESS,
        "transfers-final",
        "Without faults, a transfer that an honest node has not refused becomes final, unless a block makes it invalid first.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (run.faults().faultFreeSinceMillis().isEmpty()) {
      awaited.clear();
    } else if (event instanceof Event.ClientRequested e && isValid(e, run)) {
      awaited.add(run.transfers().findRequest(e.id()).orElseThrow());
    }
  }

  /** A node that is behind may drop a transfer for a defect that the chain no longer sees. */
  private static boolean isValid(Event.ClientRequested sent, RunFacts run) {
    long stored = run.chain(sent.chain()).stored(sent.node());
    return run.books(sent.chain())
        .filter(
            books ->
                LongStream.rangeClosed(Math.min(stored, books.height()), books.height())
                    .allMatch(at -> books.findTransactionDefects(sent.transaction(), at).isEmpty()))
        .isPresent();
  }

  @Override
  public List<Debt> listDebts(RunFacts run) {
    return awaited.stream()
        .filter(request -> mustStillBecomeFinal(request, run))
        .map(request -> toDebt(request, run))
        .toList();
  }

  /** Only in the calm period do clients repeat an unanswered request to the same node. */
  private static boolean mustStillBecomeFinal(Request request, RunFacts run) {
    Event.ClientRequested sent = request.sent;
    return !request.wasAnswered(Reply.REFUSED)
        && (request.wasAnswered(Reply.ACCEPTED)
            || request.millis >= run.calmSinceMillis().orElse(Long.MAX_VALUE))
        && run.transfers().hasNoNodeRestartSince(request)
        && !run.transfers().isFinal(request)
        && run.canCheckAccountsAt(sent.chain(), run.chain(sent.chain()).stored(sent.node()))
        && run.transfers().isHealthyNodeOn(sent.node(), sent.chain());
  }

  private static Debt toDebt(Request request, RunFacts run) {
    Event.ClientRequested sent = request.sent;
    long height = run.chain(sent.chain()).height();
    String clause =
        "%s the valid transfer %s, but no block up to %s holds it"
            .formatted(
                request.wasAnswered(Reply.ACCEPTED) ? "accepted" : "neither accepted nor refused",
                sent.transaction().id().brief(),
                FindingPhrases.describeHeight(sent.chain(), height));
    return new Debt(sent.node(), request.millis, clause).withChainAndHeight(sent.chain(), height);
  }

  @Override
  public void onBlock(FinalBlock block, RunFacts run, PropertyFindings findings) {
    for (Iterator<Request> open = awaited.iterator(); open.hasNext(); ) {
      Request request = open.next();
      if (request.sent.chain() == block.chain()) {
        if (run.transfers().isFinal(request)) {
          findings.checked();
          open.remove();
        } else if (request.wasAnswered(Reply.REFUSED)
            || block.header().upgrade().isPresent()
            || !run.books(block.chain())
                .orElseThrow()
                .findTransactionDefects(request.sent.transaction(), block.height())
                .isEmpty()) {
          open.remove();
        }
      }
    }
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    if (run.hasFinishedNormally()
        && !run.isEngineOnly()
        && run.scenario().transfersPerSecond() > 0
        && run.transfers().counts().finalized() == 0) {
      findings.unknown(
          "No transfer became final, so the run does not show that the chains take any. Give it a calm period, or set load.transfers-per-second = 0.");
    }
  }
}
