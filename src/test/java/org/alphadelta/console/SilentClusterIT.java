package org.alphadelta.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.app.siblings.LiveCluster;
import org.alphadelta.cli.Cli;
import org.alphadelta.harness.EtcdCluster;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.node.api.json.NodeApi;
import org.alphadelta.node.health.Verdict;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One of four validators has three real machines, which lose a machine and then most of etcd. */
@Tag("full")
class SilentClusterIT {
  @TempDir private Path directory;

  @Test
  void everyViewSaysThatTheValidatorDoesNotSign() throws Exception {
    assumeTrue(EtcdCluster.isInstalled(), "needs etcd");
    try (LiveNetwork network = LiveNetwork.found(directory, 4, 500);
        EtcdCluster etcd = EtcdCluster.start(directory.resolve("etcd"), 3);
        Chromium browser = new Chromium(true)) {
      List<LiveMember> machines =
          LiveCluster.formOn(network.members().getFirst(), etcd.folder(), 3);
      LiveMember first = machines.getFirst();
      Stream.concat(machines.stream(), network.members().stream().skip(1)).forEach(network::start);
      await("a running machine", () -> first.newestHeight() > 0);
      Tab tab = browser.newTab().open(ConsoleScene.url(first) + "#/overview");
      assertThat(tab.main().locator("#next")).hasAttribute("data-level", "ok");
      assertThat(tab.main().locator(".badge.good:text-is('Validating')")).hasCount(2);

      network.kill(machines.getLast());
      assertThat(tab.main().locator("#next")).hasAttribute("data-level", "warning");
      assertThat(tab.main().locator("#next")).containsText("m3");
      assertThat(tab.main()).not().containsText("Healthy");

      etcd.kill(1);
      etcd.kill(2);
      assertThat(tab.main().locator(".badge.bad:text-is('Not signing')")).hasCount(2);
      assertThat(tab.main().locator("#next")).hasAttribute("data-level", "critical");
      assertThat(tab.main().locator(".badge.good")).hasCount(0);
      assertThat(tab.main()).not().containsText("members work");
      tab.inspect("silent-cluster");
      Assertions.assertThat(first.status().orElseThrow().cluster().orElseThrow().signs())
          .isEqualTo(Verdict.NO);
      Assertions.assertThat(new Cli().type("status --home %s", first.home()).out())
          .containsPattern("signs +no: ")
          .doesNotContain("validating");
      tab.open(ConsoleScene.url(first) + "metrics");
      Assertions.assertThat(tab.page().textContent("body"))
          .containsPattern("adn_validator_signs\\S+ 0");

      etcd.start(1);
      await(
          "votes",
          () -> has(first, health -> health.signs().orElseThrow().verdict() == Verdict.YES));
    }
  }

  private static boolean has(LiveMember node, Predicate<NodeApi.HealthJson> test) {
    return node.status().flatMap(NodeApi.StatusJson::health).filter(test).isPresent();
  }
}
