package org.alphadelta.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.app.OtherBuild;
import org.alphadelta.app.SecondVerifier;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.app.upgrade.MainnetHandoverIT;
import org.alphadelta.cli.JournalHome;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.BlockTrigger;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.read.JournalHistory;
import org.alphadelta.node.config.BuildInfo;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One real validator goes from devnet to mainnet, and every reader then tells both upgrades. */
@NotInMainnetBuild
@Tag("full")
class DevnetToMainnetIT {
  private static final ChainTiming TIMING = ChainTiming.ON_DEMAND;
  private static final long ACTIVATION = TIMING.activationHeight(ChainTiming.DELTA_GATE + 1);

  @TempDir private Path directory;

  @Test
  void theJournalIsOneHistory() throws IOException {
    Path classes = MainnetHandoverIT.compileMainnet(directory);
    Path checkpoint = directory.resolve("devnet.checkpoint");
    List<String> proposals = new ArrayList<>();
    try (SoleValidator sole =
            SoleValidator.create(directory, NetworkId.DEVNET, TIMING.options(NetworkId.DEVNET));
        Chromium browser = new Chromium(false)) {
      Path home = sole.home();
      sole.started(start(home, "devnet", "NETWORK_UPGRADES", ""));

      Files.writeString(checkpoint, run("journal checkpoint --home %s", home));
      try (BlockTrigger devnet = startChains(sole, "devnet")) {
        proposals.add(approve(sole, "--network testnet --inherit-accounts"));
        devnet.runTo(ACTIVATION);
        try (BlockTrigger testnet = startChains(sole, "testnet")) {
          proposals.add(
              approve(sole, "--network mainnet --inherit-accounts --block-interval-ms 500"));
          testnet.runTo(ACTIVATION);
          assertThat(sole.node().awaitEnd()).as(sole.node().log()).isEqualTo(ExitCode.OTHER_BUILD);
        }
      }

      String upgrades = classes.resolve("org/alphadelta/app/Upgrades.class").toString();
      Adn.RunningNode mainnet = sole.started(start(home, "mainnet", "MAINNET", upgrades));
      sole.until("/mainnet/delta/block/1", block -> block.status() == 200);
      try (Adn.RunningNode archive =
          start(
              new HomeLayout(home).archive().root(),
              "archive",
              "NETWORK_UPGRADES",
              "",
              "--archive")) {
        sole.until(archive, "/testnet/alpha/block/1", block -> block.status() == 200);
        run("journal verify --home %s --checkpoint %s", home, checkpoint);
        assertBothAreTold("--node=" + mainnet.rest(), proposals);
        assertThat(run("upgrade status --home %s", home)).contains(proposals);
        sole.until(
            "/v1/upgrades",
            told ->
                told.body().findValuesAsString("step").equals(List.of("handed-over", "completed")));
        assertTimeline(browser.newTab(), mainnet.rest(), proposals);
        run("debug dump --home %s --out %s", home, directory.resolve("dump.zip"));
      }
      sole.stop();
      run("journal verify --file %s", directory.resolve("dump.zip"));
      assertBothAreTold("--file=" + directory.resolve("dump.zip"), proposals);
      Adn.Outcome verified =
          Adn.process(
              Optional.of(classes),
              Typed.words("journal verify --home %s --checkpoint %s", home, checkpoint));
      assertThat(verified.exitCode()).as(verified.out()).isZero();
      assertThat(SecondVerifier.second(home)).isEqualTo(SecondVerifier.first(home));

      Files.move(new HomeLayout(home).archive().root(), directory.resolve("away"));
      mainnet = sole.started(start(home, "without-archive", "MAINNET", upgrades));
      sole.until("/mainnet/delta/block/1", block -> block.status() == 200);
      Tab tab = browser.newTab().open(mainnet.rest() + "/#/timeline");
      assertThat(tab.main()).containsText(JournalHistory.MISSING.what());
      assertThat(tab.main()).not().containsText("not rebuilt");
      for (String report : List.of("verification", "explain/upgrade")) {
        sole.until(
            "/v1/journal/" + report,
            told -> told.body().toString().contains(JournalHistory.MISSING.what()));
      }
    }
  }

  @Test
  void theTimelineTakesTheBallotFromTheChain() throws IOException {
    Path home = JournalHome.of(directory.resolve("cut-off"), Histories.withLostYes(List.of()));
    try (Chromium browser = new Chromium(false);
        ServedHome served = new ServedHome(home, directory.resolve("serve.log"))) {
      Tab tab = browser.newTab().open(served.url().replace("#/journal", "#/timeline"));

      assertThat(step(tab, "votes")).containsText("cast a Yes that no block counted");
      assertThat(step(tab, "votes")).not().containsText("voted yes");
      assertThat(tab.main().locator(".timeline-summary")).hasAttribute("data-stage", "stayed");
    }
  }

  private Adn.RunningNode start(
      Path home, String log, String build, String upgrades, String... more) {
    return Adn.RunningNode.start(
        OtherBuild.class.getName(),
        List.of(
            "-D" + OtherBuild.PROPERTY + "=" + build, "-D" + OtherBuild.UPGRADES + "=" + upgrades),
        home,
        directory.resolve(log + ".log"),
        more);
  }

  private static String run(String line, Object... values) {
    Adn.Outcome outcome =
        OtherBuild.run(BuildInfo.Kind.NETWORK_UPGRADES, Typed.words(line, values));
    assertThat(outcome.exitCode()).as(outcome.out() + outcome.err()).isZero();
    return outcome.out();
  }

  /** Drives a network's Alpha until its Delta runs. */
  private static BlockTrigger startChains(SoleValidator sole, String network) {
    sole.until(
        "/network/genesis/hash?chain=alpha",
        hash -> hash.body().path("network").asString().equals(network));
    BlockTrigger trigger =
        BlockTrigger.start(
            sole.alpha(),
            List.of(NodeHttpClient.at(URI.create(sole.node().rest()))),
            BlockTrigger.FAST);
    trigger.advanceAndAwaitHeight(ChainTiming.DELTA_GATE + 1);
    sole.until("/" + network + "/delta/block/1", block -> block.status() == 200);
    return trigger;
  }

  private static String approve(SoleValidator sole, String options) {
    String printed =
        run(
            "upgrade propose --yes --wait --home %s --activation-height %s " + options,
            sole.home(),
            ACTIVATION);
    String id = printed.lines().findFirst().orElseThrow().replaceFirst("proposal +", "");
    run("proposal vote %s yes --yes --force --wait --home %s", id, sole.home());
    sole.until(
        "/v1/proposals/" + id + "/tally", tally -> !tally.body().path("committed").isEmpty());
    return id;
  }

  private static void assertBothAreTold(String source, List<String> proposals) {
    assertThat(run("journal explain upgrade %s %s", proposals.getFirst(), source))
        .contains("has completed the upgrade", "Rebuilt the genesis", "axdev1");
    assertThat(run("journal explain upgrade %s", source))
        .contains(
            "was handed over",
            "build took over",
            "Rebuilt the genesis",
            "axtest1",
            "Delta of mainnet g0");
  }

  private static void assertTimeline(Tab tab, String node, List<String> proposals) {
    for (String last : List.of("completed", "handed-over")) {
      String id = last.equals("completed") ? proposals.getFirst() : proposals.getLast();
      tab.open(node + "/#/timeline/" + id);
      for (String name :
          List.of(last, "proposed", "checked", "votes", "activated", "source-closed")) {
        assertThat(step(tab, name)).hasAttribute("data-state", "done");
      }
      assertThat(step(tab, "votes")).containsText("This validator voted yes");
    }
    tab.close();
  }

  private static Locator step(Tab tab, String name) {
    return tab.main().locator("[data-step=" + name + "]");
  }
}
