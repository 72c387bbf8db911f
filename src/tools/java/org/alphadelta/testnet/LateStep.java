package org.alphadelta.testnet;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.api.json.ChainApi.BlockJson;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.Participant;

/**
 * Tests nodes that start after the rest of the network has finished an upgrade. There are four: a
 * Yes voter that was offline, a Yes voter restored from a backup, the No voter, and a new
 * non-validator node on the old chains.
 */
final class LateStep {
  private static final String STEP = "late";

  /**
   * The number of blocks that the validator that voted No must add to the old Alpha chain after the
   * activation height.
   */
  private static final long FURTHER = 2;

  private final RunContext run;
  private final BootstrappedNetwork network;
  private final VoteStep.Voted voted;
  private final Participant voter;
  private final Participant restored;
  private final Participant stayer;
  private final Participant observer;
  private final LateNodes absence;
  private final Generation source;
  private final Generation target;

  LateStep(RunContext run, BootstrappedNetwork network, VoteStep.Voted voted) {
    this.run = run;
    this.network = network;
    this.voted = voted;
    this.voter = network.leavers().get(1);
    this.restored = network.leavers().get(2);
    this.stayer = network.stayers().get(0);
    this.observer = network.joiner();
    this.absence = new LateNodes(run, network, absent(), restored);
    this.source = network.first().generation();
    this.target = network.second().generation();
  }

  /** Returns the nodes that miss the upgrade. */
  Set<Participant> absent() {
    return Set.of(voter, stayer);
  }

  /** Stops the nodes that are to miss the upgrade. */
  void leave() {
    absence.begin(voted.activation());
  }

  /**
   * Starts the nodes that missed the upgrade, one by one. Checks for each node whether it ends up
   * on the old or the new chains, as expected.
   */
  void comeBack() throws IOException {
    run.begin(STEP, voter + " restarts after all its running peers have left the source chains");
    run.start(voter, false);
    completes(voter);
    absence.refuseBackup();
    completes(restored);
    run.begin(STEP, stayer + ", which voted No, restarts");
    run.start(stayer, false);
    continuesSourceChains(stayer);
    run.begin(STEP, observer + " starts from the genesis of " + source + " and stays on it");
    Bootstrap.pin(run, observer, run.directory().pins(0));
    stayOnPinnedChain(observer);
    run.start(observer, false);
    continuesSourceChains(observer);
    run.runLog()
        .check(
            LateNodes.noOffence(
                STEP, Stream.concat(network.founders().stream(), Stream.of(observer)).toList()));
  }

  /**
   * Configures a new node to stay on the old chains. By default, the node would move to the new
   * chains once it has proof that the upgrade was approved.
   */
  private void stayOnPinnedChain(Participant joiner) {
    run.command(
        STEP,
        List.of(
            "sed",
            "-i",
            "$ a adn.genesis.follow = chain",
            joiner.home().resolve("config").resolve("adn.conf").toString()));
  }

  /**
   * Checks that a validator that voted Yes but missed the upgrade switches to the new chains and
   * signs blocks on them.
   */
  private void completes(Participant late) {
    List<Participant> nodes =
        network.leavers().stream()
            .filter(node -> node.equals(late) || !absent().contains(node))
            .toList();
    Watch watch = run.watch(nodes);
    Participant witness = network.leavers().get(0);
    StatusPoll before = watch.now();
    long alpha = before.height(witness.name(), target, ChainKind.ALPHA);
    long delta = before.height(witness.name(), target, ChainKind.DELTA);
    watch.untilTrue(
        STEP,
        "Alpha " + alpha + " and Delta " + delta + " of " + target + " on " + late,
        round ->
            round.reached(List.of(late), target, alpha, delta)
                && SwapStep.isCompleted(round, late, voted));
    run.runLog()
        .check(
            HomeChains.check(
                STEP + ".home." + late.name(), late.home(), network.second(), network.first()));
    new SignedBlocks(run, STEP, target, witness, late)
        .check(watch, STEP + ".signs." + late, alpha + 1, delta + 1);
  }

  /**
   * Checks that the node follows the old chains past the upgrade's activation height and stores no
   * other chains.
   */
  private void continuesSourceChains(Participant late) {
    long alpha = voted.activation() + FURTHER;
    Watch watch = run.watch(List.of(stayer, late));
    watch.untilTrue(
        STEP,
        "Alpha height " + alpha + " of " + source + " on " + late,
        round -> round.reached(List.of(late), source, alpha, 1));
    BlockJson block =
        late.block(source, ChainKind.ALPHA, alpha)
            .orElseThrow(
                () -> new MissionFailed(STEP, late + " does not serve Alpha block " + alpha));
    run.runLog().check(Assertions.certified(STEP + ".alone." + late, block, network.staying()));
    run.runLog()
        .check(HomeChains.check(STEP + ".home." + late.name(), late.home(), network.first()));
  }
}
