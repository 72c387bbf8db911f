package org.alphadelta.app;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.release.Release;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.condition.ConditionCode;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Holds the runbooks against the code. {@code LostDiskIT} types their commands on a network. */
@NotInMainnetBuild
class RunbooksTest {
  @Test
  void everyCommandParses() throws IOException {
    CommandLine adn = Main.fullCommandLine(Main.context(new Typed().shell()), List.of());
    for (Runbook page : Runbook.all()) {
      assertThat(page.commands()).as(page.toString()).isNotEmpty();
      for (String command : page.commands()) {
        String[] words = Runbook.arguments(command.replace(" ID", " " + "ab".repeat(32)));
        assertThatCode(() -> adn.parseArgs(words))
            .as("%s: %s", page.file(), command)
            .doesNotThrowAnyException();
      }
    }
  }

  @Test
  void everyConditionIsNamedWhereItsLinkLeads() {
    for (ConditionCode code : ConditionCode.values()) {
      String quoted = "`" + code.label() + "`";
      assertThat(Runbook.at(code.runbookPath()).text()).contains(quoted);
    }
  }

  @Test
  void theIndexLinksToEveryRunbook() throws IOException {
    Runbook index = Runbook.named("README");
    assertThat(Runbook.all())
        .filteredOn(page -> !page.equals(index))
        .allSatisfy(
            page -> assertThat(index.text()).contains("(" + page.file().getFileName() + ")"));
  }

  @Test
  void everyRunbookAndSectionThatCodeOrAlertsNameExists() throws IOException {
    Pattern link = Pattern.compile("docs/runbooks/[\\w-]+\\.md(#[\\w-]+)?");
    for (String folder : List.of("src", "deploy", ".ci")) {
      try (Stream<Path> files = Files.walk(Path.of(folder))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          assertThat(
                  link.matcher(Files.readString(file, ISO_8859_1))
                      .results()
                      .map(MatchResult::group))
              .as(file.toString())
              .allSatisfy(found -> assertThat(Runbook.at(found).text()).isNotBlank());
        }
      }
    }
  }

  /** The tests that build these edits take much longer to notice. */
  @Test
  void theEditsThatPagesShowStillFitTheSources() throws IOException {
    for (Path page : List.of(Path.of("CONTRIBUTING.md"), Runbook.named("nodes-disagree").file())) {
      List<MatchResult> files = Release.files(Release.diffIn(page));
      assertThat(files).as(page.toString()).hasSize(2);
      for (MatchResult file : files) {
        assertThat(Release.patched(file)).isNotEmpty();
      }
    }
  }
}
