package org.alphadelta.node.api.routes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.app.Runbook;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.node.metrics.Scrape;
import org.junit.jupiter.api.Test;

/** Holds the shipped alert rules and the documents against the code, without a Prometheus. */
class MonitoringFilesTest {
  private static final Path RULES = Path.of("deploy/prometheus/adn.rules.yml");
  private static final Scrape SAMPLE = SampleMetrics.scrape();

  @Test
  void everyConditionHasASeriesAndAnAlertThatLinksToItsRunbook() throws IOException {
    List<String> alerts = alerts();

    for (ConditionCode code : ConditionCode.codesShownInStatus()) {
      assertThat(SAMPLE.series("adn_condition", code, code.severity())).hasSize(1);
      assertThat(alerts)
          .as(code.label())
          .filteredOn(alert -> alert.contains("adn_condition{code=\"" + code + "\"}"))
          .singleElement()
          .satisfies(alert -> assertThat(alert).contains(code.runbookPath()));
    }
  }

  @Test
  void everyAlertSaysWhatToDoAndLinksToAPageThatExists() throws IOException {
    for (String alert : alerts()) {
      assertThat(alert).contains("summary: ", "next_step: ");
      assertThat(found("runbook_url: .*}}(.*)[\"']", alert))
          .singleElement()
          .satisfies(page -> assertThat(Runbook.at(page).text()).isNotBlank());
    }
  }

  @Test
  void rulesAndGuidesNameOnlyMetricsThatExist() throws IOException {
    for (Path file : List.of(RULES, Path.of("docs/monitoring/monitoring.md"))) {
      assertThat(found("\\b(adn_(?!url)\\w+)", Files.readString(file)))
          .allSatisfy(name -> assertThat(SAMPLE.text()).contains("# TYPE " + name + " "));
    }
  }

  private static List<String> alerts() throws IOException {
    return Stream.of(Files.readString(RULES).split("- alert: ", -1)).skip(1).toList();
  }

  private static List<String> found(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(one -> one.group(1)).toList();
  }
}
