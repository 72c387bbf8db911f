package org.alphadelta.testnet;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.Participant;

/**
 * Takes nodes away before the activation height and brings them back when all others have finished:
 * a Yes voter, a Yes voter restored from a backup, the No voter, and an observer that begins with
 * the old genesis.
 */
final class LateStep {
  private static final String STEP = "late";

  /** Blocks that the stayer must add to each old chain. */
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

  /** The nodes that miss the upgrade. */
  Set<Participant> absent() {
    return Set.of(voter, stayer);
  }

  /** Stops those who miss the upgrade. */
  void leave() {
    absence.begin(voted.activation());
  }

  /** Brings all back, one after the other, and checks where each ends. */
  void comeBack() throws IOException {
    run.begin(STEP, voter + " is started: all that answer have left the old chains");
    run.start(voter, false);
    completes(voter);
    absence.refuseBackup();
    completes(restored);
    run.begin(STEP, stayer + " is started, who voted No");
    run.start(stayer, false);
    goesOn(stayer);
    run.begin(STEP, observer + " begins with the genesis of " + source + " and stays on it");
    Bootstrap.pin(run, observer, run.directory().pins(0));
    stayOnPinnedChain(observer);
    run.start(observer, false);
    goesOn(observer);
    run.runLog()
        .check(
            LateNodes.noOffence(
                STEP, Stream.concat(network.founders().stream(), Stream.of(observer)).toList()));
  }

  /** Otherwise certificates of the upgrade lead a joiner to the new chains. */
  private void stayOnPinnedChain(Participant joiner) {
    run.command(
        STEP,
        List.of(
            "sed",
            "-i",
            "$ a adn.genesis.follow = chain",
            joiner.home().resolve("config").resolve("adn.conf").toString()));
  }

  /** A Yes voter swaps, follows the new chains and signs there. */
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
        "Alpha " + alpha + " and Delta " + delta + " of " + target + " at " + late,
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

  /** The old chains go on from the activation height, with one decision and no second genesis. */
  private void goesOn(Participant late) {
    long alpha = voted.activation() + FURTHER;
    Watch watch = run.watch(List.of(stayer, late));
    watch.untilTrue(
        STEP,
        "Alpha height " + alpha + " of " + source + " at " + late,
        round -> round.reached(List.of(late), source, alpha, 1));
    JsonNode block =
        late.block(source, ChainKind.ALPHA, alpha)
            .orElseThrow(() -> new MissionFailed(STEP, late + " shows no Alpha block " + alpha));
    run.runLog().check(Assertions.certified(STEP + ".alone." + late, block, network.staying()));
    run.runLog()
        .check(HomeChains.check(STEP + ".home." + late.name(), late.home(), network.first()));
  }
}
