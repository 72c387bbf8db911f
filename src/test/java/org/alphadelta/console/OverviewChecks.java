package org.alphadelta.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.Locale;
import java.util.Map;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.condition.ConditionCode;
import org.assertj.core.api.Assertions;

/** The overview: both chains, the node's role, its conditions, and what happens next. */
final class OverviewChecks implements PageChecks {
  /** Returns the headline of a node at Alpha height 100, after changes to its status. */
  private static final String HEADLINE =
      """
      async (changes) => {
        const { nextEvent } = await import(new URL('console/pages/overview/next-event.js', location));
        const { activity = 'validating', ...rest } = JSON.parse(changes);
        const chains = [{ chain: 'alpha', genesis_hash: 'a', height: '100', activity }];
        const status = { phase: 'running', pair: { alpha: 'a' }, chains, conditions: [], ...rest };
        return nextEvent(status, null, 2000).sentence;
      }""";

  /** States that the scene does not pass through, or not for long, and a part of each headline. */
  private static final Map<String, String> HEADLINES =
      Map.of(
          "{'scheduled': {'activation_height': '314'}}", "activates in 214 blocks, about 7 minutes",
          "{'scheduled': {'activation_height': '314'}, 'activity': 'stalled'}", "two thirds",
          "{'phase': 'unknown', 'pair': null, 'genesis': {'needed': 3, 'have': 1}}", "3 pinned",
          "{'phase': 'switching', 'upgrade': {'step': 'alpha-stable'}}", "Delta genesis",
          "{'phase': 'blocked'}", "blocked",
          "{'activity': 'archived'}", "no more blocks");

  @Override
  public void beforeProposal(ConsoleScene scene) throws Exception {
    Tab tab = scene.open(scene.node(), "#/overview");
    assertThat(next(tab)).containsText("No upgrade");
    for (ChainKind kind : ChainKind.values()) {
      Locator chain = tab.main().locator("#" + kind.label());
      assertThat(chain).containsText("Time per block");
      assertThat(chain).containsText("Governor");
      assertThat(chain).containsText("4 validators");
    }
    HEADLINES.forEach(
        (changes, part) ->
            Assertions.assertThat(
                    (String) tab.page().evaluate(HEADLINE, changes.replace('\'', '"')))
                .contains(part));

    tab.open(ConsoleScene.url(scene.node()) + "console/" + ConditionCode.DISK_LOW.runbookPath());
    assertThat(tab.main().locator(":target")).hasText("The disk is full");
    tab.inspect("runbook");
    tab.page().getByText("Console", new Page.GetByTextOptions().setExact(true)).click();
    assertThat(next(tab)).containsText("No upgrade");
  }

  @Override
  public void duringVoting(ConsoleScene scene) throws Exception {
    Tab tab = scene.open(scene.movers().getLast(), "#/overview");
    assertThat(next(tab))
        .containsText("Voting on proposal " + scene.proposal().id().toString().substring(0, 8));
    assertThat(tab.main().locator("li", new Locator.LocatorOptions().setHasText("vote-needed")))
        .containsText("adn proposal");
    tab.inspect("overview");
    tab.main().locator("li:has-text('vote-needed') a:text('Open the runbook')").click();
    assertThat(tab.main().locator("h1")).hasText("A proposal is open");
  }

  @Override
  public void beforeActivation(ConsoleScene scene) {
    Tab tab = scene.open(scene.node(), "#/overview");
    String height = String.format(Locale.ROOT, "%,d", scene.proposal().activation() - 3);
    assertThat(tab.main().locator("#alpha b").first()).hasText(height);
    assertThat(next(tab)).containsText("The upgrade activates in 3 blocks");
  }

  @Override
  public void afterUpgrade(ConsoleScene scene) {
    Tab tab = scene.open(scene.node(), "#/overview");
    assertThat(next(tab)).containsText("No upgrade");
    assertThat(tab.main().locator("tbody tr")).containsText(new String[] {"g0", "g0"});
    assertThat(next(scene.open(scene.remaining(), "#/overview"))).containsText("stayed behind");
  }

  private static Locator next(Tab tab) {
    return tab.main().locator("#next");
  }
}
