package org.alphadelta.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ReducedMotion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The system's Chromium, without a window. It collects the problems of all its tabs. */
final class Chromium implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("adn.patience", 90));

  private final Playwright playwright;
  private final BrowserContext context;
  private final List<String> problems = new ArrayList<>();
  private final boolean isThorough;
  private final Tab sharedTab;

  /**
   * Skips the test if there is no Chromium, unless {@code TEST_CHROMIUM} names one.
   *
   * @param isThorough see {@link Tab#inspect}
   */
  Chromium(boolean isThorough) {
    this.isThorough = isThorough;
    String named = System.getenv("TEST_CHROMIUM");
    Path program = Path.of(named == null ? "/usr/bin/chromium" : named);
    assumeTrue(named != null || Files.isExecutable(program), "Chromium is not installed");
    playwright =
        Playwright.create(
            new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
    context =
        playwright
            .chromium()
            .launch(new BrowserType.LaunchOptions().setExecutablePath(program))
            .newContext(
                new Browser.NewContextOptions()
                    .setLocale("en-US")
                    .setTimezoneId("UTC")
                    .setReducedMotion(ReducedMotion.REDUCE));
    context.setDefaultTimeout((double) PATIENCE.toMillis());
    PlaywrightAssertions.setDefaultAssertionTimeout((double) PATIENCE.toMillis());
    sharedTab = newTab();
  }

  Tab sharedTab() {
    return sharedTab;
  }

  Tab newTab() {
    return new Tab(context.newPage(), problems, isThorough);
  }

  /** Saves a screenshot of every open tab. */
  void photograph(String name) {
    List<Page> pages = context.pages();
    pages.forEach(page -> Tab.photograph(page, name + "-tab-" + pages.indexOf(page)));
  }

  /** Fails if a tab has had a problem since the last call. */
  void assertNoProblems() {
    receiveEvents();
    List<String> found = List.copyOf(problems);
    problems.clear();
    assertThat(found).as("problems in the browser").isEmpty();
  }

  /**
   * Forgets the responses with status 503, which Chromium logs as errors. No page can foresee that
   * its request will arrive while the node swaps its chains.
   */
  void forgiveUnavailable() {
    receiveEvents();
    problems.removeIf(problem -> problem.contains("responded with a status of 503"));
  }

  /** Playwright delivers events only during a call. */
  private void receiveEvents() {
    context.pages().forEach(page -> page.evaluate("0"));
  }

  @Override
  public void close() {
    playwright.close();
  }
}
