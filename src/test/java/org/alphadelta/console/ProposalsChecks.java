package org.alphadelta.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import java.util.List;
import java.util.Objects;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.harness.OperatorCommands;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The list of proposals, and the page of one, which stays open from the vote until the swap. */
final class ProposalsChecks implements PageChecks {
  private @Nullable Tab watching;

  @Override
  public void beforeProposal(ConsoleScene scene) {
    assertThat(scene.open(scene.node(), "#/proposals").main()).containsText("no proposals");
    Tab unknown = scene.open(scene.node(), "#/proposals/" + "0".repeat(64));
    assertThat(unknown.main().locator("h1")).hasText("No such proposal");
  }

  @Override
  public void duringVoting(ConsoleScene scene) throws Exception {
    Tab tab = scene.watch(scene.node(), "#/proposals");
    watching = tab;
    assertThat(tab.main().locator("tbody .badge")).hasText(new String[] {"Open for votes"});
    tab.inspect("proposals");
    tab.main().locator("a[href*='" + scene.proposal().id() + "']").click();

    assertGovernors(tab, "Yes 2", "No 1", "Abstain 0", "Not voted 1");
    assertThat(tab.main().locator(".bar .mark")).hasAttribute("style", "left: 75%;");
    assertThat(rows(tab, "Rules for approval").first().locator(".numeric"))
        .hasText(new String[] {"2", "3", "Not met"});
    Locator silent = rows(tab, "Votes of the validators").first();
    assertThat(silent).containsText("Not voted");
    assertThat(silent).containsText(scene.movers().getLast().name() + " (ax");
    assertThat(silent.locator("code"))
        .hasAttribute("title", scene.movers().getLast().address().toString());
    assertThat(tab.main()).containsText("3 of 4 voted, 2 ready");
    assertThat(tab.main().locator("#outlook")).containsText("voting ends at height");
    assertSplit(tab, "3 members, 2 of them committed", "2 members");
    assertChangesAreThoseOfTheCommand(scene, tab);
    tab.main().locator("summary").click();
    tab.inspect("proposal");
    assertWarningOfDroppedBalances(scene);
  }

  @Override
  public void beforeActivation(ConsoleScene scene) {
    Tab tab = Objects.requireNonNull(watching);
    assertGovernors(tab, "Yes 3", "No 1", "Abstain 0", "Not voted 0");
    assertThat(tab.main()).containsText("4 of 4 voted, 3 ready");
    assertThat(tab.main().locator(".proposal-head .badge")).hasText("Voting ended");
    assertSplit(tab, "3 members, 3 of them committed", "1 member");
    assertThat(rows(tab, "Unchanged").first()).isVisible();
  }

  @Override
  public void afterUpgrade(ConsoleScene scene) {
    try (Tab tab = Objects.requireNonNull(watching)) {
      assertThat(tab.main().locator(".proposal-head .badge")).hasText("Approved");
    }
    String id = scene.proposal().id();
    Tab tab = scene.open(scene.node(), "#/proposals");
    assertThat(tab.main().locator("h2"))
        .hasText(new String[] {"Devnet, generation 1", "Devnet, generation 0"});
    scene.open(scene.node(), "#/proposals/" + id);
    assertGovernors(tab, "Yes 3", "No 1", "Abstain 0", "Not voted 0");
    assertThat(tab.main().locator(".proposal-head a")).hasAttribute("href", "#/timeline/" + id);
  }

  private static void assertChangesAreThoseOfTheCommand(ConsoleScene scene, Tab tab) {
    JsonNode shown =
        OperatorCommands.json(
            List.of("proposal", "show", scene.proposal().id(), "--home=" + scene.node().home()));
    Locator changes = rows(tab, "Changes");
    assertThat(changes).hasCount(shown.at("/changes/differences").size());
    assertThat(changes.first().locator("td"))
        .hasText(new String[] {"Members", "4 governors, 0 public", "3 governors, 0 public"});
    assertThat(changes.nth(1).locator("td"))
        .hasText(
            new String[] {
              "Member " + scene.remaining().name() + " (" + scene.remaining().address() + ")",
              "governor",
              "removed"
            });
  }

  /** The network's only proposal inherits the accounts, so the browser is given another root. */
  private static void assertWarningOfDroppedBalances(ConsoleScene scene) {
    String list = scene.node().node().get("/v1/proposals").toString();
    String dropping = list.replace(GenesisHeader.INHERITED.hex(), "0".repeat(64));
    try (Tab tab = scene.watch(scene.node(), "#/proposals/none")) {
      tab.page()
          .route(
              url -> url.contains("/v1/proposals?"),
              route -> route.fulfill(new Route.FulfillOptions().setBody(dropping)));
      tab.open(ConsoleScene.url(scene.node()) + "#/proposals");
      assertThat(tab.main().locator(".badge.bad")).containsText("Drops all balances");
      tab.open(ConsoleScene.url(scene.node()) + "#/proposals/" + scene.proposal().id());
      assertThat(tab.main().locator(".notice.bad")).containsText("drops all balances");
    }
  }

  private static void assertGovernors(Tab tab, String... counts) {
    assertThat(tab.main().locator(".electorate").first().locator("li")).hasText(counts);
  }

  private static void assertSplit(Tab tab, String moving, String staying) {
    assertThat(tab.main().locator(".side")).containsText(new String[] {moving, staying});
    assertThat(tab.main().locator(".side .verdict"))
        .containsText(new String[] {"no faulty", "no faulty"});
  }

  private static Locator rows(Tab tab, String table) {
    return tab.main().locator("[aria-label='" + table + "'] tbody tr");
  }
}
