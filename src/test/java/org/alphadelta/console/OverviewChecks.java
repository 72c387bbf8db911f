package org.alphadelta.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.Locale;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.condition.ConditionCode;
import org.assertj.core.api.Assertions;

/** The overview: both chains, the node's role, its conditions, and what happens next. */
final class OverviewChecks implements PageChecks {
  @Override
  public void beforeProposal(ConsoleScene scene) throws Exception {
    Tab tab = scene.open(scene.node(), "#/overview");
    assertThat(next(tab)).containsText("no upgrade");
    for (ChainKind kind : ChainKind.values()) {
      Locator chain = tab.main().locator("#" + kind.label());
      assertThat(chain).containsText("Time per block");
      assertThat(chain).containsText("Governor");
      assertThat(chain).containsText("4 validators");
    }
    assertThat(tab.main()).not().containsText("can approve");
    tab.open(ConsoleScene.url(scene.node()) + "console/" + ConditionCode.DISK_LOW.runbookPath());
    assertThat(tab.main().locator(":target")).hasText("The disk is full");
    tab.inspect("runbook");
    tab.page().getByText("Console", new Page.GetByTextOptions().setExact(true)).click();
    assertThat(next(tab)).containsText("no upgrade");
  }

  @Override
  public void duringVoting(ConsoleScene scene) throws Exception {
    Tab tab = scene.open(scene.movers().getLast(), "#/overview");
    assertThat(next(tab))
        .containsText("Proposal " + scene.proposal().id().toString().substring(0, 8));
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
    assertThat(next(tab)).containsText("upgrade at height " + scene.proposal().activation());
    // The first headline after a load must already know.
    tab.page().reload();
    Assertions.assertThat(next(tab).textContent()).contains("meets all rules");
  }

  @Override
  public void afterUpgrade(ConsoleScene scene) {
    Tab tab = scene.open(scene.node(), "#/overview");
    assertThat(next(tab)).containsText("no upgrade");
    assertThat(tab.main().locator("tbody tr")).containsText(new String[] {"g0", "g0"});
    assertThat(next(scene.open(scene.remaining(), "#/overview")))
        .containsText("still on the old chains");
  }

  private static Locator next(Tab tab) {
    return tab.main().locator("#next");
  }
}
