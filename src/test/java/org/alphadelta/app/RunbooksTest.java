package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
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
  void everyConditionIsNamedInItsRunbookAndInTheIndex() {
    for (ConditionCode code : ConditionCode.values()) {
      String quoted = "`" + code.label() + "`";
      assertThat(new Runbook(Path.of(code.runbookPath())).text()).contains(quoted);
      assertThat(Runbook.named("README").text()).contains(quoted);
    }
  }

  /** The tests that build these edits take much longer to notice. */
  @Test
  void theEditsThatPagesShowStillFitTheSources() throws IOException {
    for (Path page : List.of(Path.of("CONTRIBUTING.md"), Runbook.named("faulty-release").file())) {
      List<MatchResult> files = Release.files(Release.diffIn(page));
      assertThat(files).as(page.toString()).hasSize(2);
      for (MatchResult file : files) {
        assertThat(Release.patched(file)).isNotEmpty();
      }
    }
  }
}
