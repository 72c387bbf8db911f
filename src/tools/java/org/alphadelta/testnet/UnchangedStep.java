package org.alphadelta.testnet;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.Participant;

/** Passes the activation height of a proposal that was not approved, and checks that all stay. */
final class UnchangedStep {
  private static final String STEP = "unchanged";

  /** Blocks that all must have after the activation height. */
  private static final long AFTER = 3;

  private final RunContext run;
  private final BootstrappedNetwork network;
  private final VoteStep.Voted voted;

  UnchangedStep(RunContext run, BootstrappedNetwork network, VoteStep.Voted voted) {
    this.run = run;
    this.network = network;
    this.voted = voted;
  }

  void run() {
    List<Participant> founders = network.founders();
    Generation source = network.first().generation();
    long activation = voted.activation();
    long after = activation + AFTER;
    run.begin(
        STEP, "wait until all have Alpha block " + after + " and a Delta block anchored above H");
    Watch watch = run.watch(founders);
    watch.untilTrue(
        STEP,
        "Alpha block " + after + " at all",
        round -> round.reached(founders, source, after, 1));
    Participant asked = run.one(founders);
    long delta = watch.now().height(asked.name(), source, ChainKind.DELTA);
    watch.untilTrue(
        STEP,
        "Delta blocks after " + delta + " at all",
        round -> round.reached(founders, source, after, delta + AFTER));
    Set<String> everybody = network.committee(0);
    JsonNode decided = block(asked, ChainKind.ALPHA, activation);
    run.runLog().check(Assertions.noActivation(decided));
    run.runLog()
        .check(
            Assertions.committee(
                "unchanged.committee",
                ConsensusStep.demand(asked, "/network/alpha/committee/" + after),
                everybody));
    run.runLog()
        .check(
            Assertions.certified(
                "unchanged.alpha", block(asked, ChainKind.ALPHA, after), everybody));
    run.runLog()
        .check(
            Assertions.certified(
                "unchanged.delta", block(asked, ChainKind.DELTA, delta + AFTER), everybody));
    ConsensusStep.sameBlock(run, STEP + ".same", founders, source, ChainKind.ALPHA, after);
    for (Participant founder : founders) {
      run.runLog()
          .check(
              HomeChains.check(STEP + ".files." + founder.name(), founder.home(), network.first()));
    }
  }

  private static JsonNode block(Participant asked, ChainKind kind, long height) {
    return ConsensusStep.demand(asked, "/network/" + kind.label() + "/block/" + height);
  }
}
