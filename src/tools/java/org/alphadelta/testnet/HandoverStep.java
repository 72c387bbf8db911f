package org.alphadelta.testnet;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.NodeApi.StatusJson;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.Participant;
import org.alphadelta.store.disk.HomeLayout;

/**
 * Checks the end of an upgrade to mainnet. Each upgrading node exits with code 20, and its
 * supervisor script must then start the mainnet build. Archive nodes, which have no validator keys,
 * must keep serving the old chains.
 */
final class HandoverStep {
  private static final String STEP = "handover";

  /**
   * The line that the supervisor script {@code deploy/adn-run} prints when a node exits with code
   * 20 so that the mainnet build can take over.
   */
  private static final String HANDED_OVER =
      "adn-run: network-upgrades has handed over; starting the mainnet build";

  private final RunContext run;
  private final BootstrappedNetwork network;
  private final VoteStep.Voted voted;
  private final List<Participant> leavers;

  /**
   * Creates the step. {@code leavers} are the nodes that have already switched to the mainnet
   * build.
   */
  HandoverStep(
      RunContext run,
      BootstrappedNetwork network,
      VoteStep.Voted voted,
      List<Participant> leavers) {
    this.run = run;
    this.network = network;
    this.voted = voted;
    this.leavers = List.copyOf(leavers);
  }

  /**
   * Checks every node that has switched to the mainnet build. Returns the archive nodes, which now
   * serve the chains from before the upgrade.
   */
  List<Participant> run() throws IOException {
    run.begin(STEP, "Check the homes that the mainnet build has taken over");
    for (Participant leaver : leavers) {
      check(leaver);
    }
    run.begin(STEP, "Check that archive nodes without keys serve " + network.first().generation());
    List<Participant> archives = leavers.stream().map(run.archives()::of).toList();
    Generation source = network.first().generation();
    long activation = voted.activation();
    run.watch(archives)
        .untilTrue(
            STEP,
            "Alpha height " + activation + " on " + archives,
            round -> round.reached(archives, source, activation, 1));
    List<Participant> keepers =
        Stream.concat(archives.stream(), network.stayers().stream()).toList();
    ConsensusStep.sameBlock(run, STEP, keepers, source, ChainKind.ALPHA, activation);
    return archives;
  }

  /**
   * Checks one node after its upgrade to mainnet. The node must run the mainnet build, its home
   * directory must hold only the mainnet chains, and its archive directory must hold the old
   * chains.
   */
  void check(Participant leaver) throws IOException {
    run.runLog().check(handedOver(leaver));
    run.runLog()
        .check(HomeChains.check(STEP + ".home." + leaver.name(), leaver.home(), network.second()));
    run.runLog()
        .check(
            HomeChains.check(
                STEP + ".archive." + leaver.name(), Archives.home(leaver), network.first()));
  }

  /**
   * Checks that a node has switched to the mainnet build exactly once, according to its
   * supervisor's log. The mainnet build must be running, and the node's upgrade info file must name
   * the expected genesis.
   */
  private Check handedOver(Participant leaver) throws IOException {
    long handovers;
    try (Stream<String> lines = Files.lines(run.directory().log(leaver.name()))) {
      handovers = lines.filter(HANDED_OVER::equals).count();
    }
    Path file = new HomeLayout(leaver.home()).upgradeInfo();
    JsonNode info = Json.parse(Files.exists(file) ? Files.readString(file) : "{}");
    String build = leaver.status().map(StatusJson::build).orElse("none");
    String target = info.at("/target/alpha").asText();
    boolean ok =
        handovers == 1 && build.equals("mainnet") && target.equals(network.second().alpha());
    return Check.of(
        STEP + "." + leaver.name(),
        ok,
        handovers
            + " handover to genesis "
            + Assertions.brief(target)
            + "; the "
            + build
            + " build is running",
        "one handover to " + Assertions.brief(network.second().alpha()) + " and the mainnet build");
  }
}
