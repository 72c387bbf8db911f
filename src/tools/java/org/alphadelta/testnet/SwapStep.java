package org.alphadelta.testnet;

import java.util.Collection;
import java.util.List;
import org.alphadelta.api.json.ChainApi.BlockJson;
import org.alphadelta.api.json.GenesisApi.GenesisPairJson;
import org.alphadelta.api.json.NodeApi.StatusJson;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.Participant;

/**
 * Waits until the validators that voted Yes have switched to the new chains, and checks those
 * chains over REST and on disk.
 */
final class SwapStep {
  private static final String STEP = "swap";
  private static final long DELTA_BLOCKS = 2;
  private static final String DONE = "completed";

  private final RunContext run;
  private final BootstrappedNetwork network;
  private final VoteStep.Voted voted;
  private final List<Participant> leavers;
  private final List<Participant> stayers;

  /** Creates the step. {@code absent} are the nodes that are not running. */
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
        "Wait until "
            + leavers
            + " have Alpha block "
            + alpha
            + " and Delta block "
            + DELTA_BLOCKS
            + " of "
            + target);
    Watch watch = run.watch(leavers); // Source chain blocks must not count as waiting time.
    watch.untilTrue(
        STEP,
        "blocks on both target chains",
        round -> round.reached(leavers, target, alpha, DELTA_BLOCKS));
    if (!run.plan().scenario().endsInMainnet()) {
      completed(watch);
    }
    for (Participant leaver : leavers) {

      run.runLog()
          .check(
              Assertions.genesis("swap.genesis." + leaver.name(), leaver.pair(), network.second()));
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

  /**
   * Checks that every validator that voted Yes has completed the upgrade and stores both the old
   * and the new chains.
   */
  private void completed(Watch watch) {
    watch.untilTrue(
        STEP,
        "upgrade step '" + DONE + "' on all Yes voters",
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
    GenesisPairJson genesis = asked.require("/network/genesis", GenesisPairJson.class);
    run.runLog()
        .check(
            Assertions.crossReferences(
                genesis.alpha(), genesis.delta().header(), network.first().id().alpha()));
    BlockJson firstDelta = asked.block(ChainKind.DELTA, 1);
    long anchor = Math.max(1, Assertions.anchor(firstDelta.header()));
    run.runLog()
        .check(
            Assertions.gate(
                firstDelta.header(), asked.block(ChainKind.ALPHA, anchor).hash(), least));
    run.runLog().check(Assertions.certified("swap.certificate", firstDelta, network.committee(1)));
  }

  /** Checks that the old chains still produce blocks after the upgrade. */
  private void stayed() {
    Watch watch = run.watch(stayers);
    Participant one = stayers.get(0);
    StatusPoll before = watch.now();
    Generation source = network.first().generation();
    long alpha = before.height(one.name(), source, ChainKind.ALPHA);
    long delta = before.height(one.name(), source, ChainKind.DELTA);
    watch.untilTrue(
        STEP,
        "more blocks on the source chains",
        round -> round.reached(stayers, source, alpha + 1, delta + 1));
    run.runLog()
        .check(
            new Check(
                "swap.minority",
                true,
                stayers
                    + " continued alone beyond Alpha "
                    + alpha
                    + " and Delta "
                    + delta
                    + " of "
                    + source));
  }

  /** Returns whether a node reports that it has completed this upgrade. */
  static boolean isCompleted(StatusPoll round, Participant participant, VoteStep.Voted voted) {
    return round
        .of(participant.name())
        .flatMap(StatusJson::upgrade)
        .filter(u -> u.proposalId().hex().equals(voted.proposal()) && u.step().equals(DONE))
        .isPresent();
  }
}
