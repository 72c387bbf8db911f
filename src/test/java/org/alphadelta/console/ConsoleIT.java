package org.alphadelta.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.protocol.governance.ChangeRules;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Chromium follows four real validators through an upgrade, and looks at every page of the console.
 * {@link PageChecks} describes the moments.
 */
@NotInMainnetBuild
class ConsoleIT {
  private final List<PageChecks> pages =
      List.of(
          new ShellChecks(),
          new OverviewChecks(),
          new ProposalsChecks(),
          new TimelineChecks(),
          new ChainChecks(),
          new JournalChecks(),
          new VerifyChecks());

  /** A failed check does not end the test, so that one run shows what is wrong on every page. */
  private final List<Throwable> failures = new ArrayList<>();

  @TempDir private Path directory;

  @Test
  void everyPageShowsARunningNetwork() {
    withNetwork(new Chromium(false), scene -> {});
  }

  /** Saves screenshots in target/console-screenshots. */
  @Test
  @Tag("full")
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void everyPageFollowsAnUpgradeAndIsAccessibleInBothLayoutsAndThemes() {
    Chromium browser = new Chromium(true);
    withNetwork(browser, scene -> followAnUpgrade(scene, browser));
  }

  @Test
  @Tag("full")
  void ofTwoOpenProposalsThePagesShowTheOneThatCanPass() throws Exception {
    try (Chromium browser = new Chromium(false);
        LiveNetwork network = LiveNetwork.found(directory, 2, ChainTiming.ON_DEMAND)) {
      network.members().forEach(network::start);
      LiveMember node = network.members().getFirst();
      ProposedUpgrade passing = ProposedUpgrade.submitInheriting(network, ChainTiming.ON_DEMAND);
      ProposedUpgrade.propose(network, network.members().getLast(), passing.activation() + 10);
      await("two proposals", () -> node.node().get("/v1/proposals").path("proposals").size() == 2);
      for (JsonNode one : node.node().get("/v1/proposals").path("proposals")) {
        String id = one.path("proposal_id").asString();
        if (!id.equals(passing.id())) {
          type(node, "proposal", "vote", id, "no", "--yes");
        }
      }
      passing.approve(network.members());

      for (String page : List.of("overview", "timeline")) {
        Tab tab = browser.sharedTab().open(ConsoleScene.url(node) + "#/" + page);
        assertThat(tab.main().locator("#next, .timeline-summary"))
            .containsText(passing.id().substring(0, 8));
      }
    }
  }

  private void withNetwork(Chromium browser, Sequel sequel) {
    try (browser;
        LiveNetwork network = LiveNetwork.found(directory, 4, ChainTiming.ON_DEMAND)) {
      ConsoleScene scene = new ConsoleScene(network, browser);
      scene.begin();
      check(browser, page -> page.beforeProposal(scene));
      sequel.play(scene);
    } catch (Exception | AssertionError failure) {
      failures.add(failure);
    }
    assertAll(
        failures.stream()
            .map(
                failure ->
                    () -> {
                      throw failure;
                    }));
  }

  private void followAnUpgrade(ConsoleScene scene, Chromium browser) throws Exception {
    scene.beginVoting();
    check(browser, page -> page.duringVoting(scene));
    scene.approve();
    check(browser, page -> page.beforeActivation(scene));
    browser.sharedTab().leave();
    scene.upgrade();
    browser.forgiveUnavailable();
    check(browser, page -> page.afterUpgrade(scene));
    changeAValidator(scene, browser);
    restartTheNode(scene, browser);
  }

  /** The page of the validators follows a change from its proposal to the new committee. */
  private void changeAValidator(ConsoleScene scene, Chromium browser) throws Exception {
    Tab tab = scene.open(scene.node(), "#/validators");
    assertThat(tab.main()).containsText("The validators have not changed.");
    JsonNode proposed =
        type(
            scene.node(),
            "proposal",
            "set-role",
            scene.movers().getLast().name(),
            "public",
            "--title=<b>Fewer</b> governors",
            "--reason=Its operator has asked for it.");
    String id = proposed.at("/change/change_id").asString();
    type(scene.node(), "proposal", "vote", id, "yes", "--yes");
    assertThat(tab.main()).containsText("has 1 of the 3 Yes votes");
    assertThat(tab.main().locator(".rationale")).containsText("<b>Fewer</b> governors");
    tab.inspect("validator-change");

    for (LiveMember voter : scene.movers().subList(1, 3)) {
      await(
          "the change at " + voter.name(),
          () -> voter.ask("/v1/validators/changes/" + id).isPresent());
      type(voter, "proposal", "vote", id, "yes", "--yes");
    }
    scene
        .network()
        .trigger(scene.proposal().target().chain(ChainKind.ALPHA))
        .advanceAndAwaitHeight(scene.node().newestHeight() + ChangeRules.DELAY_BLOCKS + 3);
    assertThat(tab.main().locator("tbody tr:has(.badge.good):has-text('Make')"))
        .containsText("Effective");
    assertThat(tab.main().locator("td:text-is('Public')")).hasCount(1);

    type(scene.node(), "proposal", "set-parameters", "--transfer-fee=7", "--rules-version=1000");
    assertThat(tab.main().locator(".differs")).containsText("7 credits");
    assertThat(tab.main()).containsText("Not confirmed");
    tab.inspect("parameter-change");
    scene.open(scene.node(), "#/proposals");
    assertThat(tab.main().locator("[aria-label^='Parameters of'] tbody .badge"))
        .hasText(new String[] {"Open"});
    browser.assertNoProblems();
  }

  private static JsonNode type(LiveMember node, String... words) {
    return OperatorCommands.json(
        Stream.of(List.of(words), List.of("--home", node.home().toString()))
            .flatMap(List::stream)
            .toList());
  }

  /** An open tab says that its node is down, and follows the chain again once the node is back. */
  private void restartTheNode(ConsoleScene scene, Chromium browser) throws Exception {
    LiveMember node = scene.node();
    Tab shared = browser.sharedTab();
    shared.leave();
    Tab tab = scene.watch(node, "#/blocks");
    assertThat(tab.main().locator("tbody tr").first()).isVisible();
    tab.expectFailuresOf(ConsoleScene.url(node));

    scene.network().stop(List.of(node));
    assertThat(tab.page().locator("#connection")).hasText("Reconnecting");
    tab.inspect("node-down");
    try (ServedHome home = new ServedHome(node.home(), directory.resolve("serve.log"))) {
      shared.open(home.url());
      check(browser, page -> page.withoutNode(scene, shared));
      shared.leave();
    }

    scene.network().start(node);
    await("the restarted node", () -> node.newestHeight() > 0);
    assertThat(tab.page().locator("#connection")).hasText("Live");
    long height = node.newestHeight() + 1;
    scene
        .network()
        .trigger(scene.proposal().target().chain(ChainKind.ALPHA))
        .advanceAndAwaitHeight(height);
    assertThat(tab.main().locator("a[href^='#/blocks/alpha/" + height + "']").first()).isVisible();
    browser.assertNoProblems();
  }

  private void check(Chromium browser, Moment moment) {
    for (PageChecks page : pages) {
      try {
        assertAll(
            page.getClass().getSimpleName(), () -> moment.check(page), browser::assertNoProblems);
      } catch (AssertionError failure) {
        failures.add(failure);
        browser.photograph("failure-" + failures.size());
      }
    }
  }

  private interface Moment {
    void check(PageChecks page) throws Exception;
  }

  private interface Sequel {
    void play(ConsoleScene scene) throws Exception;
  }
}
