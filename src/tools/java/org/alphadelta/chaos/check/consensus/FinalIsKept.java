package org.alphadelta.chaos.check.consensus;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.alphadelta.chaos.check.FinalBlock;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/** Checks that blocks and signatures survive restarts, and that clients were told the truth. */
public final class FinalIsKept extends NamedProperty {
  private record Copy(String node, ChainName chain) {}

  private record Promise(Event.ClientRequested request, long height) {}

  private final Map<Copy, Long> heights = new HashMap<>();
  private final Map<Copy, Long> heightsAtStop = new HashMap<>();
  private final Map<Copy, Position> signedAtStop = new HashMap<>();
  private final Map<Long, Event.ClientRequested> requests = new HashMap<>();

  /** The chains that have not been opened since their node lost files. */
  private final Set<Copy> rebuilt = new HashSet<>();

  /** The answers whose block has not been reported yet. */
  private final List<Promise> promises = new ArrayList<>();

  public FinalIsKept() {
    super(
        "final-is-kept",
        "A transaction that a client saw final is in the block that the client was told, and no honest node with a sound disk loses a block or forgets a signature.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    switch (event) {
      case Event.BlockStored e when run.isHonest(e.node()) -> onBlockStored(e, run, findings);
      case Event.NodeRebuilt e ->
          run.chains().forEach(chain -> rebuilt.add(new Copy(e.node(), chain.name())));
      case Event.OperationStarted(int number)
          when run.scenario().operations().get(number - 1).is("move") -> {
        // If the run ends during a move, the audit finds no home.
        String node = run.scenario().operations().get(number - 1).node();
        run.chains().forEach(chain -> rebuilt.add(new Copy(node, chain.name())));
      }
      case Event.SnapshotInstalled e -> heights.put(new Copy(e.node(), e.chain()), e.height());
      case Event.NodeStopped e when run.isHonest(e.node()) -> onNodeStopped(e.node(), run);
      case Event.ChainOpened e when run.isHonest(e.node()) -> onChainOpened(e, run, findings);
      case Event.ClientRequested e when run.isHonest(e.node()) -> requests.put(e.id(), e);
      case Event.ClientAnswered e -> {
        Event.ClientRequested request = requests.remove(e.id());
        if (request != null && e.finalAt().isPresent()) {
          Promise promise = new Promise(request, e.finalAt().getAsLong());
          if (!tryCheckFinalityAnswer(promise, run, findings)) {
            promises.add(promise);
          }
        }
      }
      default -> {}
    }
  }

  private void onBlockStored(Event.BlockStored stored, RunFacts run, PropertyFindings findings) {
    Copy copy = new Copy(stored.node(), stored.chain());
    long height = stored.block().block().height();
    long before = heights.getOrDefault(copy, 0L);
    heights.put(copy, height);
    if (run.isEngineOnly() && height != before + 1) {
      String clause =
          "stored "
              + FindingPhrases.describeHeight(copy.chain(), height)
              + " after height "
              + before;
      findings.reportViolationBy(copy.node(), copy.chain(), height, clause);
    }
  }

  private void onNodeStopped(String node, RunFacts run) {
    List<PublicKey> keys = run.node(node).keys();
    for (ObservedChain chain : run.chains()) {
      heightsAtStop.put(new Copy(node, chain.name()), chain.stored(node));
      signedAtStop.put(
          new Copy(node, chain.name()),
          Collections.max(keys.stream().map(chain.votes()::lastSignedPosition).toList()));
    }
  }

  private void onChainOpened(Event.ChainOpened opened, RunFacts run, PropertyFindings findings) {
    String node = opened.node();
    Copy copy = new Copy(node, opened.chain());
    long had = (run.isEngineOnly() ? heights : heightsAtStop).getOrDefault(copy, 0L);
    heights.put(copy, opened.height());
    if (rebuilt.remove(copy) || run.hadDiskDamage(node)) {
      return;
    }
    findings.checked();
    if (opened.height() < had) {
      String lost = "had stored " + FindingPhrases.describeHeight(opened.chain(), had);
      findings.reportViolationBy(
          node, copy.chain(), had, lost + ", but restarted at height " + opened.height());
    }
    Position signed = signedAtStop.getOrDefault(copy, Position.NONE);

    if (opened.lastSigned().filter(last -> last.position().compareTo(signed) < 0).isPresent()) {
      String clause =
          "had signed %s on %s, but restarted with a signing state of %s"
              .formatted(
                  signed,
                  FindingPhrases.describeChain(opened.chain()),
                  opened.lastSigned().get().position());
      findings.reportViolationBy(node, opened.chain(), signed.height(), clause);
    }
  }

  @Override
  public void onBlock(FinalBlock block, RunFacts run, PropertyFindings findings) {
    promises.removeIf(promise -> tryCheckFinalityAnswer(promise, run, findings));
  }

  /** Checks an answer, or returns false if its block is not known yet. */
  private static boolean tryCheckFinalityAnswer(
      Promise promise, RunFacts run, PropertyFindings findings) {
    ObservedChain chain = run.chain(promise.request().chain());
    if (promise.height() > chain.height()) {
      return false;
    }
    findings.checked();
    Transaction wanted = promise.request().transaction().transaction();
    if (chain.block(promise.height()).stream()
        .flatMap(block -> block.block().transactions().stream())
        .noneMatch(included -> included.transaction().equals(wanted))) {
      reportFalseFinalityAnswer(promise, "that block does not contain it", findings);
    }
    return true;
  }

  /**
   * A scenario may end, and leave its nodes running, between a client's answer and the report of
   * its block.
   */
  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    if (!run.scenario().hasOperations() && run.hasFinishedOrTimedOut()) {
      promises.forEach(
          promise ->
              reportFalseFinalityAnswer(promise, "no honest node has stored that block", findings));
    }
  }

  private static void reportFalseFinalityAnswer(
      Promise promise, String why, PropertyFindings findings) {
    Event.ClientRequested request = promise.request();
    String where = FindingPhrases.describeHeight(request.chain(), promise.height());
    String clause =
        "told a client that transaction %s was final at %s, but %s"
            .formatted(request.transaction().id().brief(), where, why);
    findings.reportViolationBy(request.node(), request.chain(), promise.height(), clause);
  }
}
