package org.alphadelta.testnet;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.Participant;
import org.alphadelta.store.disk.HomeLayout;

/**
 * Tests a validator that votes Yes but is offline during an upgrade to mainnet. It is stopped
 * before the activation height, and restarted once the other validators run mainnet. By then only
 * archive nodes serve the old chains. Afterwards, another node is started from an old backup.
 */
final class LateHandoverStep {
  private static final String STEP = "late";

  private final RunContext run;
  private final BootstrappedNetwork network;
  private final VoteStep.Voted voted;
  private final Participant voter;
  private final Participant restored;
  private final LateNodes absence;

  LateHandoverStep(RunContext run, BootstrappedNetwork network, VoteStep.Voted voted) {
    this.run = run;
    this.network = network;
    this.voted = voted;
    this.voter = network.leavers().get(1);
    this.restored = network.leavers().get(2);
    this.absence = new LateNodes(run, network, Set.of(voter), restored);
  }

  /** Stops the validator that has voted Yes and is meant to be offline during the upgrade. */
  void leave() {
    absence.begin(voted.activation());
  }

  /**
   * Waits until the other validators have switched to the mainnet build, and then restarts the
   * validator that was offline during the upgrade.
   */
  void run() throws IOException {
    new SwapStep(run, network, voted, Set.of(voter)).run();
    List<Participant> present = network.leavers().stream().filter(node -> node != voter).toList();
    HandoverStep handover = new HandoverStep(run, network, voted, present);
    List<Participant> archives = handover.run();
    Participant observer = network.joiner();
    run.begin(STEP, observer + " starts from the genesis of " + network.first().generation());
    Bootstrap.pin(run, observer, run.directory().pins(0));
    addPeers(observer, archives);
    run.start(observer, false);
    List<Participant> keepers = Stream.concat(archives.stream(), Stream.of(observer)).toList();
    new ConcludedStep(run, network, voted, keepers).run();

    run.begin(
        STEP,
        voter + " restarts without its parameter files, which only the archive nodes still have");
    Path parameters = new HomeLayout(voter.home()).parameters();
    run.command(STEP, List.of("mv", parameters.toString(), parameters + ".lost"));
    run.start(voter, false);
    signs(voter);
    handover.check(voter);

    absence.refuseBackup();
    signs(restored);
    run.runLog()
        .check(
            LateNodes.noOffence(
                STEP, Stream.concat(network.leavers().stream(), keepers.stream()).toList()));
  }

  /**
   * Adds the addresses of the archive nodes to the front of the peer list in the configuration of
   * {@code node}.
   */
  private void addPeers(Participant node, List<Participant> archives) {
    String peers =
        archives.stream()
            .map(archive -> '"' + archive.peer() + "\", ")
            .collect(Collectors.joining());
    run.command(
        STEP,
        List.of(
            "sed",
            "-i",
            "s/^\\(adn.p2p.peers = \\[\\)/\\1" + peers + "/",
            node.home().resolve("config").resolve("adn.conf").toString()));
  }

  /** Checks that the node follows both mainnet chains and signs on them. */
  private void signs(Participant node) {
    Generation target = network.second().generation();
    Participant witness = network.leavers().get(0);
    Watch watch = run.watch(network.leavers());
    StatusPoll before = watch.now();
    long alpha = before.height(witness.name(), target, ChainKind.ALPHA);
    long delta = before.height(witness.name(), target, ChainKind.DELTA);
    watch.untilTrue(
        STEP,
        "Alpha " + alpha + " and Delta " + delta + " of " + target + " on " + node,
        round -> round.reached(List.of(node), target, alpha, delta));
    new SignedBlocks(run, STEP, target, witness, node)
        .check(watch, STEP + ".signs." + node, alpha + 1, delta + 1);
  }
}
