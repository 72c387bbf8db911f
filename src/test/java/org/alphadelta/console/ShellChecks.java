package org.alphadelta.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Keyboard;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.alphadelta.core.chain.ChainKind;
import org.assertj.core.api.Assertions;

/** What all pages share: the header, the keyboard, and the limit on requests. */
final class ShellChecks implements PageChecks {
  private static final int BURST = 20;

  @Override
  public void beforeProposal(ConsoleScene scene) {
    Tab tab = scene.open(scene.node(), "#/nothing");
    Page page = tab.page();
    assertThat(page.locator("h1")).hasText("No such page");
    assertThat(page.locator("#connection")).hasText("Live");
    assertThat(page.locator("header")).containsText("generation 0");

    tabTo(page, page.locator("button.theme"));
    page.keyboard().press("Enter");
    assertThat(page.locator("html")).hasAttribute("data-theme", "dark");
    // Without a choice, the theme follows the system again, as Tab.inspect needs.
    page.evaluate("localStorage.clear(); document.documentElement.dataset.theme = ''");

    tabTo(page, page.locator("header nav a[href='#/validators']"));
    page.keyboard().press("Enter");
    assertThat(page).hasTitle("Validators · adn");
    assertThat(tab.main()).isFocused();
    page.goBack();
    assertThat(page.locator("h1")).hasText("No such page");
  }

  /** A browser has six connections to a node, so the event streams of six tabs would take all. */
  @Override
  public void duringVoting(ConsoleScene scene) {
    List<Tab> tabs = new ArrayList<>();
    try {
      while (tabs.size() < 7) {
        tabs.add(scene.watch(scene.node(), "#/nothing"));
        assertThat(tabs.getLast().page().locator("#connection")).hasText("Live");
      }
    } finally {
      tabs.forEach(Tab::close);
    }
  }

  private static void tabTo(Page page, Locator target) {
    Keyboard keyboard = page.keyboard();
    for (int i = 0; i < 20 && !(boolean) target.evaluate("it => it.matches(':focus')"); i++) {
      keyboard.press("Tab");
    }
    assertThat(target).isFocused();
  }

  /**
   * However fast blocks come, a console asks for the status at most once per second, and it keeps
   * what the visitor is typing. A slow machine only raises the limit.
   */
  @Override
  public void afterUpgrade(ConsoleScene scene) {
    Tab tab = scene.open(scene.node(), "#/blocks");
    Page page = tab.page();
    assertThat(page.locator("header")).containsText("generation 1");
    Locator search = page.locator("header input");
    List<String> requests = new ArrayList<>();
    Consumer<Request> count = request -> requests.add(request.url());
    long start = System.nanoTime();
    page.onRequest(count);
    search.fill("half a thou");

    long height = scene.node().newestHeight() + BURST;
    scene
        .network()
        .trigger(scene.proposal().target().chain(ChainKind.ALPHA))
        .advanceAndAwaitHeight(height);
    assertThat(tab.main().locator("a[href^='#/blocks/alpha/" + height + "']").first()).isVisible();
    page.offRequest(count);

    int refreshes = (int) Duration.ofNanos(System.nanoTime() - start).toSeconds() + 3;
    Assertions.assertThat(requests)
        .hasSizeLessThanOrEqualTo(4 * refreshes)
        .filteredOn(url -> url.endsWith("/v1/node/status"))
        .hasSizeLessThanOrEqualTo(refreshes);
    assertThat(search).hasValue("half a thou");
    assertThat(search).isFocused();
    search.clear();
  }

  @Override
  public void withoutNode(ConsoleScene scene, Tab tab) {
    assertThat(tab.page().locator("#connection")).hasText("Journal only");
    tab.page().locator("header nav a[href='#/validators']").click();
    assertThat(tab.main()).containsText("needs a running node");
  }
}
