package org.alphadelta.app.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.app.Adn;
import org.alphadelta.app.Adn.Outcome;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.ExitCode;
import org.alphadelta.node.cluster.OnPostgres;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a new validator's home and an empty database, and runs commands on them. */
abstract class OnClusterHome extends OnPostgres {
  @TempDir Path directory;
  Path home;
  Path pair;

  @BeforeEach
  void empty() throws IOException {
    server().recreateSchema();
    SoleValidator sole = SoleValidator.found(Files.createDirectories(directory.resolve("one")));
    home = sole.home();
    pair = sole.pair();
  }

  static Outcome init(Path home, String machine, String... more) {
    List<String> all =
        new ArrayList<>(
            List.of("cluster", "init", "--home", home.toString(), "--machine", machine));
    all.addAll(List.of("--database", "127.0.0.1:" + server().port(), "--no-tls"));
    all.addAll(List.of(more));
    return Adn.run(all.toArray(String[]::new));
  }

  static Outcome at(Path home, String command) {
    return Adn.run(Typed.words(command + " --home %s", home));
  }

  static String query(String sql) {
    return server().runPsql("adn", "-c", sql);
  }

  static void isUsageError(Outcome outcome, String text) {
    assertThat(outcome.exitCode()).as(outcome.toString()).isEqualTo(ExitCode.USAGE);
    assertThat(outcome.err().lines().filter(line -> !line.startsWith("warning: ")))
        .singleElement()
        .asString()
        .contains(text);
  }
}
