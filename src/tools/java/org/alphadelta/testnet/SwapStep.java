package org.alphadelta.testnet;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collection;
import java.util.List;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.Participant;

/** Waits for the new chains of the Yes voters, and checks them over REST and in the homes. */
final class SwapStep {
  private static final String STEP = "swap";
  private static final long DELTA_BLOCKS = 2;
  private static final String DONE = "completed";

  private final RunContext run;
  private final BootstrappedNetwork network;
  private final VoteStep.Voted voted;
  private final List<Participant> leavers;
  private final List<Participant> stayers;

  /** {@code absent}: nodes that do not run now. */
  SwapStep(
      RunContext run,
      BootstrappedNetwork network,
      VoteStep.Voted voted,
      Collection<Participant> absent) {
    this.run = run;
    this.network = network;
    this.voted = voted;
    this.leavers = network.leavers().stream().filter(node -> !absent.contains(node)).toList();
    this.stayers = network.stayers().stream().filter(node -> !absent.contains(node)).toList();
  }

  void run() {
    long least = run.plan().numbers().deltaMinAlphaBlocks();
    long alpha = least + 1;
    Generation target = network.second().generation();
    run.begin(
        STEP,
        "wait until "
            + leavers
            + " have Alpha block "
            + alpha
            + " and Delta block "
            + DELTA_BLOCKS
            + " of "
            + target);
    Watch watch = run.watch(leavers); // the stayers' blocks would use up the patience
    watch.untilTrue(
        STEP,
        "blocks on both new chains",
        round -> round.reached(leavers, target, alpha, DELTA_BLOCKS));
    if (!run.plan().scenario().endsInMainnet()) {
      completed(watch);
    }
    for (Participant leaver : leavers) {
      JsonNode hashes = ConsensusStep.demand(leaver, "/network/genesis/hash");
      run.runLog()
          .check(Assertions.genesis("swap.genesis." + leaver.name(), hashes, network.second()));
    }
    for (Participant stayer : stayers) {
      run.runLog()
          .check(HomeChains.check("swap.files." + stayer.name(), stayer.home(), network.first()));
    }
    ConsensusStep.sameBlock(run, STEP, leavers, target, ChainKind.ALPHA, alpha);
    ConsensusStep.sameBlock(run, STEP, leavers, target, ChainKind.DELTA, DELTA_BLOCKS);
    linked(least);
    if (!stayers.isEmpty()) {
      stayed();
    }
  }

  /** The upgrade has ended at every node that left, and its home keeps both pairs. */
  private void completed(Watch watch) {
    watch.untilTrue(
        STEP,
        "upgrade step '" + DONE + "' at all who voted Yes",
        round -> leavers.stream().allMatch(node -> isCompleted(round, node, voted)));
    for (Participant leaver : leavers) {
      run.runLog()
          .check(
              HomeChains.check(
                  "swap.files." + leaver.name(), leaver.home(), network.second(), network.first()));
    }
  }

  private void linked(long least) {
    Participant asked = run.one(leavers);
    JsonNode genesis = ConsensusStep.demand(asked, "/network/genesis");
    run.runLog().check(Assertions.crossReferences(genesis, network.first().alpha()));
    JsonNode firstDelta = ConsensusStep.demand(asked, "/network/delta/block/1");
    JsonNode anchored =
        ConsensusStep.demand(
            asked, "/network/alpha/block/" + Math.max(1, Assertions.anchor(firstDelta)));
    run.runLog().check(Assertions.gate(firstDelta, anchored, least));
    run.runLog().check(Assertions.certified("swap.certificate", firstDelta, network.committee(1)));
  }

  /** The old chains still make blocks while the others run the new ones. */
  private void stayed() {
    Watch watch = run.watch(stayers);
    Participant one = stayers.get(0);
    StatusPoll before = watch.now();
    Generation source = network.first().generation();
    long alpha = before.height(one.name(), source, ChainKind.ALPHA);
    long delta = before.height(one.name(), source, ChainKind.DELTA);
    watch.untilTrue(
        STEP,
        "further blocks of the old chains",
        round -> round.reached(stayers, source, alpha + 1, delta + 1));
    run.runLog()
        .check(
            new Check(
                "swap.minority",
                true,
                stayers
                    + " alone went on from Alpha "
                    + alpha
                    + " and Delta "
                    + delta
                    + " of "
                    + source));
  }

  /** Whether a node reports the last step of this upgrade. */
  static boolean isCompleted(StatusPoll round, Participant participant, VoteStep.Voted voted) {
    return round
        .of(participant.name())
        .map(status -> status.path("upgrade"))
        .filter(upgrade -> Assertions.text(upgrade, "proposal_id").equals(voted.proposal()))
        .filter(upgrade -> Assertions.text(upgrade, "step").equals(DONE))
        .isPresent();
  }
}
