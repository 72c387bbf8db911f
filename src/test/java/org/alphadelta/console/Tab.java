package org.alphadelta.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.ConsoleMessage;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A tab of the browser. It reports as problems every error in the browser's console (which includes
 * violations of the content security policy), exception, dialog and request to another origin.
 */
final class Tab implements AutoCloseable {
  private static final Path SCREENSHOTS =
      Path.of(System.getProperty("adn.basedir", "."), "target", "console-screenshots");

  private static final String FLAWS =
      """
      async () => {
        const { violations } = await axe.run({ preload: false, resultTypes: ['violations'] });
        return violations.map((v) => `${v.id}: ${v.nodes[0].html.slice(0, 200)}`);
      }""";

  private static final String WIDE_TABLES =
      """
      [...document.querySelectorAll('.scroll:has(> table)')]
        .filter((box) => box.scrollWidth > box.clientWidth + 1).map((box) => box.ariaLabel)""";

  private final Page page;
  private final List<String> problems;
  private final boolean isThorough;
  private final Set<String> origins = new HashSet<>();
  private final List<String> mayFail = new ArrayList<>();

  Tab(Page page, List<String> problems, boolean isThorough) {
    this.page = page;
    this.problems = problems;
    this.isThorough = isThorough;
    page.onConsoleMessage(this::logged);
    page.onPageError(error -> problems.add("exception: " + error));
    page.onDialog(
        dialog -> {
          problems.add("dialog: " + dialog.message());
          dialog.dismiss();
        });
    page.onRequest(request -> requested(request.url()));
    look(1280, ColorScheme.LIGHT);
  }

  Page page() {
    return page;
  }

  /** Returns the content below the header. */
  Locator main() {
    return page.locator("main");
  }

  /** Goes to an address, whose origin the tab may then send requests to. */
  Tab open(String url) {
    allow(url);
    page.navigate(url);
    return this;
  }

  /** Closes the console in this tab, so that it sends no more requests. */
  void leave() {
    page.navigate("about:blank");
  }

  /** Lets the tab send requests to the origin of this URL. */
  void allow(String url) {
    origins.add(URI.create(url).resolve("/").toString());
  }

  /** Lets requests fail whose URL contains this text. Chromium logs an error for each. */
  void expectFailuresOf(String text) {
    mayFail.add(text);
  }

  /**
   * Runs axe-core on the wide, light page, and checks that neither the narrow page nor its tables
   * scroll sideways. A thorough tab also runs it on the narrow, dark page, and saves screenshots of
   * both. Assert the content first. This takes a second or two, so inspect each kind of view only
   * once.
   */
  void inspect(String name) throws IOException, URISyntaxException {
    assertThat(page.locator("h1")).hasCount(1);
    if (page.evaluate("typeof axe").equals("undefined")) {
      page.evaluate(AxeBuilder.getAxeScript());
    }
    look(360, isThorough ? ColorScheme.DARK : ColorScheme.LIGHT);
    audit(name + "-narrow", isThorough);
    look(1280, ColorScheme.LIGHT);
    audit(name + "-wide", true);
  }

  private void look(int width, ColorScheme scheme) {
    page.setViewportSize(width, 800);
    page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
  }

  static void photograph(Page page, String name) {
    page.screenshot(
        new Page.ScreenshotOptions().setFullPage(true).setPath(SCREENSHOTS.resolve(name + ".png")));
  }

  private void audit(String name, boolean withAxe) {
    if (isThorough) {
      photograph(page, name);
    }
    if (withAxe) {
      ((List<?>) page.evaluate(FLAWS)).forEach(flaw -> problems.add(name + ": " + flaw));
    }
    if ((boolean) page.evaluate("document.documentElement.scrollWidth > innerWidth")) {
      problems.add(name + ": scrolls sideways");
    }
    ((List<?>) page.evaluate(WIDE_TABLES))
        .forEach(table -> problems.add(name + ": the table " + table + " does not fit"));
  }

  private void logged(ConsoleMessage message) {
    boolean expected =
        message.text().startsWith("Failed to load resource")
            && mayFail.stream().anyMatch(message.location()::contains);
    if (message.type().equals("error") && !expected) {
      problems.add(message.text() + " at " + message.location());
    }
  }

  private void requested(String url) {
    if (url.startsWith("http") && origins.stream().noneMatch(url::startsWith)) {
      problems.add("request to another origin: " + url);
    }
  }

  @Override
  public void close() {
    page.close();
  }
}
