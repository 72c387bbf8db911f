package org.alphadelta.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.alphadelta.cli.JournalHome;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.explain.BadNight;
import org.alphadelta.node.swap.JournalBook;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Chromium reads what several journals say, for cases that take a real network minutes. */
class ServedJournalsIT {
  @TempDir private Path directory;

  private ServedHome serve(Map<String, List<JournalRecord>> journals) throws IOException {
    List<Path> homes = new ArrayList<>();
    for (String name : new TreeSet<>(journals.keySet())) {
      homes.add(JournalHome.of(directory.resolve(name), journals.get(name)));
    }
    return new ServedHome(homes, directory.resolve("serve.log"));
  }

  @Test
  void theTimelineSaysWhatEachNodeDidAndWhen() throws Exception {
    try (Chromium browser = new Chromium(false);
        ServedHome served =
            serve(
                Map.of(
                    "late",
                    JournalBook.followedLate(),
                    "full",
                    JournalBook.blockedWhileTheSourceCloses()))) {
      Tab tab = browser.newTab().open(served.url().replace("#/journal", "?origin=late#/timeline"));
      assertThat(tab.main().locator(".timeline-summary"))
          .containsText("command, and finished 4 min");
      Assertions.assertThat(
              tab.main()
                  .locator("li:is([data-step=alpha-started], [data-step=completed]) .when")
                  .allTextContents())
          .hasSize(2)
          .isSorted();

      tab.open(served.url().replace("#/journal", "?origin=full#/timeline"));
      assertThat(tab.main().locator(".timeline-summary")).hasAttribute("data-stage", "blocked");
      assertThat(tab.main().locator("li[data-state=failed]")).hasCount(1);
      browser.assertNoProblems();
    }
  }

  @Test
  void aPageShowsNoOldAnswerWhileTheNodeReads() throws Exception {
    try (Chromium browser = new Chromium(false);
        ServedHome served = serve(Map.of("late", JournalBook.followedLate()))) {
      for (String page : List.of("timeline", "journal/explain/upgrade")) {
        Tab tab = browser.newTab();
        AtomicInteger oldAnswers = new AtomicInteger();
        AtomicBoolean isReading = new AtomicBoolean(true);
        tab.page()
            .route(
                Pattern.compile("/v1/journal/(timeline|explain)"),
                route -> {
                  APIResponse answer = route.fetch();
                  String body = answer.text();
                  if (isReading.get() && body.contains("\"done\"")) {
                    body = body.replaceFirst("\"done\"", "\"running\"");
                    oldAnswers.incrementAndGet();
                  }
                  route.fulfill(new Route.FulfillOptions().setResponse(answer).setBody(body));
                });
        tab.open(served.url().replace("#/journal", "#/" + page));

        tab.page().waitForCondition(() -> oldAnswers.get() >= 2);
        Assertions.assertThat(tab.main().textContent()).doesNotContain("was approved");
        isReading.set(false);
        assertThat(tab.main()).containsText("was approved");
        tab.leave();
      }
    }
  }

  @Test
  void theOffenderHasTheRedMarkAndAClusterHasOneLane() throws Exception {
    Map<String, List<JournalRecord>> journals =
        Map.of(
            "cheater", BadNight.ofValidator(2).records(),
            "m1", BadNight.ofValidator(1).missed(ChainKind.ALPHA, 101, 120).records(),
            "m2", BadNight.ofValidator(1).missed(ChainKind.ALPHA, 111, 120).records(),
            "m3",
                BadNight.ofValidator(1)
                    .missed(ChainKind.ALPHA, 106, 149)
                    .findsEvidence(200, 2)
                    .records());
    try (Chromium browser = new Chromium(false);
        ServedHome served = serve(journals)) {
      Tab tab = browser.newTab().open(served.url() + "/missed");

      assertThat(tab.main()).containsText("The validator of m1, m2, m3 missed 49 heights");
      assertThat(tab.main().locator("button[data-kind=missed]")).hasCount(1);
      Locator lane = tab.main().locator(".missed-lane:has(button.bad)");
      assertThat(lane).hasCount(1);
      assertThat(lane).containsText("cheater");

      tab.open(served.url() + "/missed?hours=0.002");
      assertThat(tab.main().locator(".missed-axis span").first()).isVisible();
      browser.assertNoProblems();
    }
  }
}
