package org.alphadelta.testnet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.Participant;
import org.alphadelta.store.disk.HomeLayout;

/**
 * Checks that the supervisor went on with the mainnet build after exit code 20, and that archives
 * without keys serve the old chains.
 */
final class HandoverStep {
  private static final String STEP = "handover";

  /** Printed by {@code deploy/adn-run} after exit code 20. */
  private static final String HANDED_OVER =
      "adn-run: network-upgrades has handed over; starting the mainnet build";

  private final RunContext run;
  private final BootstrappedNetwork network;
  private final VoteStep.Voted voted;
  private final List<Participant> leavers;

  /** {@code leavers}: nodes that have handed over by now. */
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

  /** Returns the archives, which the supervisors have started. */
  List<Participant> run() throws IOException {
    run.begin(STEP, "the homes that the mainnet build has taken over");
    for (Participant leaver : leavers) {
      check(leaver);
    }
    run.begin(STEP, "archives without keys serve " + network.first().generation());
    List<Participant> archives = leavers.stream().map(run.archives()::of).toList();
    Generation source = network.first().generation();
    long activation = voted.activation();
    run.watch(archives)
        .untilTrue(
            STEP,
            "Alpha height " + activation + " at " + archives,
            round -> round.reached(archives, source, activation, 1));
    List<Participant> keepers =
        Stream.concat(archives.stream(), network.stayers().stream()).toList();
    ConsensusStep.sameBlock(run, STEP, keepers, source, ChainKind.ALPHA, activation);
    return archives;
  }

  /** Checks the home of a node that runs mainnet, and its archive. */
  void check(Participant leaver) throws IOException {
    run.runLog().check(handedOver(leaver));
    run.runLog()
        .check(HomeChains.check(STEP + ".home." + leaver.name(), leaver.home(), network.second()));
    run.runLog()
        .check(
            HomeChains.check(
                STEP + ".archive." + leaver.name(), Archives.home(leaver), network.first()));
  }

  /** One handover, announced by the supervisor and written down for the next build. */
  private Check handedOver(Participant leaver) throws IOException {
    long told;
    try (Stream<String> lines = Files.lines(run.directory().log(leaver.name()))) {
      told = lines.filter(HANDED_OVER::equals).count();
    }
    Path file = new HomeLayout(leaver.home()).upgradeInfo();
    JsonNode info = new JsonMapper().readTree(Files.exists(file) ? Files.readString(file) : "{}");
    String build = leaver.status().map(status -> Assertions.text(status, "build")).orElse("none");
    String target = Assertions.text(info.path("target"), "alpha");
    boolean ok = told == 1 && build.equals("mainnet") && target.equals(network.second().alpha());
    return Check.of(
        STEP + "." + leaver.name(),
        ok,
        told + " handover to " + Assertions.brief(target) + ", the " + build + " build runs",
        "one handover to " + Assertions.brief(network.second().alpha()) + " and the mainnet build");
  }
}
