package org.alphadelta.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.app.OtherBuild;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.BlockTrigger;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.node.config.BuildInfo;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.protocol.governance.Actors;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** One real validator goes from devnet to testnet, and a key is paid on both. */
@NotInMainnetBuild
@Tag("full")
class AccountAcrossNetworksIT {
  private static final BuildInfo.Kind BUILD = BuildInfo.Kind.NETWORK_UPGRADES;
  private static final ChainTiming TIMING = ChainTiming.ON_DEMAND;
  private static final long ACTIVATION = TIMING.activationHeight(ChainTiming.DELTA_GATE + 3);
  private static final PublicKey PAYEE = Actors.v(7);
  private static final Address OLD = new Address(NetworkId.DEVNET, PAYEE);
  private static final Address NEW = new Address(NetworkId.TESTNET, PAYEE);

  @TempDir private Path directory;

  @Test
  void theConsoleShowsOneAccountItsFeesAndWhatTheCommandsHavePrinted() throws Exception {
    List<String> options =
        Stream.concat(
                TIMING.options(NetworkId.DEVNET).stream(),
                Stream.of("--transfer-fee=2", "--new-account-fee=30"))
            .toList();
    try (SoleValidator sole = SoleValidator.create(directory, NetworkId.DEVNET, options);
        Chromium browser = new Chromium(true)) {
      sole.indexAccounts();
      String console = start(sole).rest() + "/";
      Tab tab = browser.sharedTab();
      String first;
      String proposal;
      try (BlockTrigger devnet = startChains(sole, "devnet")) {
        first = pay(sole, OLD, 1000);
        proposal = approveUpgrade(sole);
        devnet.runTo(ACTIVATION);
        startChains(sole, "testnet").close();
      }
      String second = pay(sole, NEW, 234);
      String change =
          type(sole, "proposal set-parameters --transfer-fee=7").at("/change/change_id").asString();
      sole.until("/v1/validators/changes/" + change, answer -> answer.status() == 200);

      tab.open(console + "#/accounts/" + OLD + "?network=devnet&generation=0");
      assertThat(card(tab, "Testnet, generation 0")).containsText("Current");
      assertThat(card(tab, "Testnet, generation 0")).containsText("1,234 credits");
      assertThat(card(tab, "Devnet, generation 0")).containsText("Replaced");
      assertThat(card(tab, "Devnet, generation 0")).containsText("1,000 credits");
      assertThat(card(tab, "History")).containsText("Alpha of testnet, generation 0");
      assertThat(card(tab, "History")).containsText("Alpha of devnet, generation 0");
      tab.inspect("account-across-networks");

      tab.open(console + "#/search?q=" + first.substring(0, 8));
      assertThat(tab.main().locator("dt:text-is('Fee paid') + dd")).hasText("32 credits");
      tab.inspect("transaction-with-fee");
      tab.open(console + "#/search?q=" + second.substring(0, 8));
      assertThat(tab.main().locator("dt:text-is('Fee paid') + dd")).hasText("2 credits");

      tab.open(console + "#/search?q=" + change);
      assertThat(card(tab, "Details")).containsText("7 credits");
      tab.inspect("change");
      tab.open(console + "#/search?q=" + proposal.substring(0, 8));
      assertThat(tab.main()).containsText("From devnet, generation 0");
      tab.open(console + "#/search?q=" + OLD.brief());
      assertThat(card(tab, "Testnet, generation 0")).containsText(NEW.toString());
      tab.open(console + "#/search?q=v1");
      assertThat(card(tab, "Devnet, generation 0")).containsText(sole.address());
      tab.inspect("account-of-a-validator");
      tab.open(console + "#/search?q=1");
      assertThat(card(tab, "4 results")).containsText("Delta of devnet, generation 0");
      tab.inspect("search");
      browser.assertNoProblems();
    }
  }

  /** The dev build runs no testnet. */
  private Adn.RunningNode start(SoleValidator sole) {
    return sole.started(
        Adn.RunningNode.start(
            OtherBuild.class.getName(),
            List.of("-D" + OtherBuild.PROPERTY + "=" + BUILD.name()),
            sole.home(),
            directory.resolve("node.log")));
  }

  private static Locator card(Tab tab, String title) {
    return tab.main().locator(".card:has(h2:text-is('" + title + "'))");
  }

  /** Drives a network's Alpha until its Delta runs. */
  private static BlockTrigger startChains(SoleValidator sole, String network) {
    sole.until(
        "/network/genesis/hash?chain=alpha",
        hash -> hash.body().path("network").asString().equals(network));
    NodeHttpClient node = NodeHttpClient.at(URI.create(sole.node().rest()));
    BlockTrigger trigger = BlockTrigger.start(sole.alpha(), List.of(node), BlockTrigger.FAST);
    trigger.advanceAndAwaitHeight(ChainTiming.DELTA_GATE + 1);
    sole.until("/" + network + "/delta/block/1", block -> block.status() == 200);
    return trigger;
  }

  private static String pay(SoleValidator sole, Address to, long credits) throws IOException {
    return type(
            sole,
            "tx transfer --chain alpha --wait --max-fee 99 --to " + to + " --amount " + credits)
        .path("transaction")
        .asString();
  }

  private static String approveUpgrade(SoleValidator sole) throws IOException {
    String options = "--network testnet --inherit-accounts --activation-height " + ACTIVATION;
    String id =
        type(sole, "upgrade propose --yes --wait " + options).path("proposal_id").asString();
    type(sole, "proposal vote " + id + " yes --yes --force --wait");
    sole.until(
        "/v1/proposals/" + id + "/tally", tally -> !tally.body().path("committed").isEmpty());
    return id;
  }

  private static JsonNode type(SoleValidator sole, String line) throws IOException {
    Adn.Outcome typed =
        OtherBuild.run(BUILD, Typed.words(line + " -o json --home %s", sole.home()));
    Assertions.assertThat(typed.exitCode()).as(typed.err()).isZero();
    return new JsonMapper().readTree(typed.out());
  }
}
