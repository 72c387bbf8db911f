package org.alphadelta.testnet;

import java.util.List;
import java.util.Set;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.Participant;

/** Runs past the activation height of a rejected proposal, and checks that nothing changes. */
final class UnchangedStep {
  private static final String STEP = "unchanged";

  /**
   * The number of blocks that every node must add after the activation height of the rejected
   * proposal.
   */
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
    run.begin(STEP, "Wait until all nodes have Alpha block " + after + " and later Delta blocks");
    Watch watch = run.watch(founders);
    watch.untilTrue(
        STEP,
        "Alpha block " + after + " on all nodes",
        round -> round.reached(founders, source, after, 1));
    Participant asked = run.one(founders);
    long delta = watch.now().height(asked.name(), source, ChainKind.DELTA);
    watch.untilTrue(
        STEP,
        "Delta blocks after " + delta + " on all nodes",
        round -> round.reached(founders, source, after, delta + AFTER));
    Set<String> everybody = network.committee(0);

    run.runLog().check(Assertions.noActivation(asked.block(ChainKind.ALPHA, activation).header()));
    run.runLog()
        .check(
            Assertions.committee(
                "unchanged.committee", asked.committee(ChainKind.ALPHA, after), everybody));
    run.runLog()
        .check(
            Assertions.certified(
                "unchanged.alpha", asked.block(ChainKind.ALPHA, after), everybody));
    run.runLog()
        .check(
            Assertions.certified(
                "unchanged.delta", asked.block(ChainKind.DELTA, delta + AFTER), everybody));
    ConsensusStep.sameBlock(run, STEP + ".same", founders, source, ChainKind.ALPHA, after);
    for (Participant founder : founders) {
      run.runLog()
          .check(
              HomeChains.check(STEP + ".files." + founder.name(), founder.home(), network.first()));
    }
  }
}
