package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.log.LogAppender;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.core.log.LogFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Processes whose standard error is announced as systemd announces its journal. */
class SystemdJournalIT {
  private static final String ANNOUNCE = "export JOURNAL_STREAM=$(stat -Lc %d:%i /dev/stderr); ";

  @TempDir private Path directory;

  /** Logs an event, and a failure with its stack trace, in both formats. */
  static final class Logging {
    private Logging() {}

    public static void main(String[] args) {
      LogAppender.mirrorToFile(Path.of(args[0]));
      for (LogFormat format : LogFormat.values()) {
        LogAppender.setFormat(format);
        LogCode.NODE_STOPPED.log("routine in {}", format);
        LogCode.NODE_ARCHIVE_STOPPED.log("trouble in {}", format, new IOException("cause"));
      }
    }
  }

  @Test
  void everyLineOfTheLogHasItsLevelButTheCopyInTheHomeHasNone() throws IOException {
    Path copy = directory.resolve("recent.log");

    String log = logInShell(ANNOUNCE + "\"$@\"", copy);

    assertThat(log.lines())
        .allMatch(line -> line.startsWith(line.contains("routine") ? "<6>" : "<4>"))
        .anyMatch(line -> line.contains("| java.io.IOException"))
        .anyMatch(line -> line.startsWith("<4>{"));
    assertThat(Files.readString(copy)).isEqualTo(log.replaceAll("(?m)^<.>", ""));
  }

  @Test
  void aRedirectedChildThatInheritsTheVariableWritesPlainLines() {
    String log = logInShell(ANNOUNCE + "\"$@\" 2>&1 | cat >&2", directory.resolve("recent.log"));

    assertThat(log.lines()).isNotEmpty().noneMatch(line -> line.startsWith("<"));
  }

  @Test
  void theReasonWhyASignerDoesNotStartIsAnError() {
    String node = "ab".repeat(32) + "@127.0.0.1:1";

    Adn.Outcome refused =
        Adn.inShell(
            ANNOUNCE + "\"$@\"", "signer", "serve", "--home=" + directory, "--node=" + node);

    assertThat(refused.err()).startsWith("<3>adn: ");
  }

  private static String logInShell(String line, Path copy) {
    List<String> command = new ArrayList<>(List.of("bash", "-c", line, "bash"));
    command.addAll(
        Adn.ofTests(
            Optional.empty(), Logging.class.getName(), List.of(), List.of(copy.toString())));
    return Adn.run(command).err();
  }
}
