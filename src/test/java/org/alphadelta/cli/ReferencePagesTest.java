package org.alphadelta.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.api.routes.SampleMetrics;
import org.alphadelta.node.config.ConfigKeys;
import org.alphadelta.node.config.Setting;
import org.junit.jupiter.api.Test;

/**
 * Checks that the reference pages match the code. Run with {@code -Dadn.docs.write=true} to
 * regenerate them.
 */
class ReferencePagesTest {
  private static final Path DOCS =
      Path.of(System.getProperty("adn.basedir", "."), "docs/reference");

  @Test
  void configurationPageListsEveryKey() throws Exception {
    StringBuilder page =
        new StringBuilder(
            """
            # Configuration

            This page lists every configuration key. It is generated from the code.

            A node reads `config/adn.conf` (HOCON) in its home directory. `conf/adn.conf` is a commented template.
            A command-line option overrides an environment variable, which overrides the file, which overrides the default.

            An unknown key is an error, and so is an unknown variable that begins with `ADN_`. The node reports all errors at once,
            one per line, and exits with code 2. The variables `ADN_ARCHIVE`, `ADN_BUILD`, `ADN_JAVA_OPTS` and `ADN_LOG` are reserved for the launcher.
            `ADN_HOME` is the default of every `--home` option.
            The node ignores the variables that Kubernetes and Docker links inject for a service named `adn` or `adn-something`, such as
            `ADN_SERVICE_HOST`. That includes a port variable whose value is a URL, such as `ADN_P2P_PORT=tcp://10.0.0.7:4130`.

            | key | default | expected | variable | meaning |
            |---|---|---|---|---|
            """);
    for (Setting<?> setting : ConfigKeys.ALL) {
      page.append(
          "| `%s` | %s | %s | `%s` | %s |%n"
              .formatted(
                  setting.key(),
                  setting.standard().map(s -> "`" + s + "`").orElse("none: must be set"),
                  setting.format().expected().replace("|", "\\|").replace("<", "&lt;"),
                  setting.environmentVariable(),
                  setting.meaning().replace("<", "&lt;")));
    }
    same("configuration.md", page.toString());
  }

  @Test
  void conditionsPageListsEveryCondition() throws Exception {
    same("conditions.md", ConditionsPage.text());
  }

  @Test
  void logCodesPageListsEveryCode() throws Exception {
    StringBuilder page =
        new StringBuilder(
            """
            # Log codes

            This page lists the code of every line that a node logs. It is generated from the code.
            [Read the log](../monitoring/reading-the-log.md) explains the lines. Match on codes, because the wording of a message may change.

            The limit is the number of lines with that code that are written in a minute. Further lines are counted.
            Where the limit says "different", a line that repeats an earlier one is also counted.
            """);
    String area = "";
    for (LogCode code : LogCode.values()) {
      if (!code.area().equals(area)) {
        area = code.area();
        page.append("\n## " + area + "\n\n| code | level | limit | meaning |\n|---|---|---|---|\n");
      }
      int limit = code.limit().linesPerMinute();
      String different = code.limit().showsRepeats() || limit == 1 ? "" : " different";
      page.append(
          "| `%s` | %s | %s | %s |\n"
              .formatted(code.code(), code.level(), limit + different, code.meaning()));
    }
    same("log-codes.md", page.toString());
  }

  @Test
  void metricsPageListsEveryMetric() throws Exception {
    same(
        "metrics.md",
        """
        # Metrics

        This page lists what `GET /metrics` returns. It is generated from the code. [Monitor a node](../monitoring/monitoring.md) shows how to use it.

        Counters and histograms start at 0 with the process. They continue across an upgrade.
        Gauges with the label `genesis` have a series for each open chain, including those from before an upgrade.

        A node also has the usual `jvm_memory_*`, `jvm_buffer_pool_*`, `jvm_gc_collection_seconds`, `jvm_threads_current` and `process_*`.

        | name | type | labels | meaning |
        |---|---|---|---|
        """
            + SampleMetrics.rows());
  }

  @Test
  void eventsPageListsEveryTopicAndField() throws Exception {
    same("events.md", EventsPage.of(Files.readString(DOCS.resolve("events.md"))));
  }

  @Test
  void exitCodesPageNamesEveryCode() throws Exception {
    String page = Files.readString(DOCS.resolve("exit-codes.md"));

    for (Field field : ExitCode.class.getDeclaredFields()) {
      assertThat(page).contains("| " + field.getInt(null) + " |");
    }
  }

  private static void same(String name, String expected) throws Exception {
    Path file = DOCS.resolve(name);
    if (Boolean.getBoolean("adn.docs.write")) {
      Files.createDirectories(DOCS);
      Files.writeString(file, expected);
    }
    assertThat(Files.readString(file)).isEqualTo(expected);
  }
}
