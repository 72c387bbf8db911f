package org.alphadelta.chaos.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.chaos.ChaosMain;

/** One call of {@code adn chaos} in this process, with its exit code and its output. */
record Joining(int exitCode, String out, String err) {
  /** Runs {@code adn chaos join}. The file and the run's directory are beside the home. */
  static Joining join(Path home, String scenario, String... options) throws IOException {
    Path file = Files.writeString(home.resolveSibling("attack.conf"), scenario);
    List<String> words = new ArrayList<>(List.of("join", "--home", home.toString()));
    words.addAll(List.of(file.toString(), "--out", home.resolveSibling("run").toString()));
    words.addAll(List.of(options));
    return chaos(words.toArray(String[]::new));
  }

  static Joining chaos(String... words) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode =
        ChaosMain.commandLine()
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute(words);
    return new Joining(exitCode, out.toString(), err.toString());
  }
}
