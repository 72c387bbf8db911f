package org.alphadelta.app.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.Records;
import org.alphadelta.app.Adn;
import org.alphadelta.app.HomeTree;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.ExitCode;
import org.alphadelta.harness.Simulated;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.read.Forgery;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator goes back to this version after a newer one has written to the home. */
@NotInMainnetBuild
@Simulated
class NewerHomeIT {
  private HomeLayout home;

  @TempDir private Path directory;

  @BeforeEach
  void copyAHome() {
    home = new HomeLayout(SoleValidator.used(directory).home());
  }

  @ParameterizedTest
  @ValueSource(strings = {"node.from-the-future.1", "governor.vote-cast.99"})
  void anUnknownEventTypeOrLayoutIsRefused(String manifest) throws IOException {
    Forgery.rewrite(
        home.journal(),
        records -> {
          JournalRecord last = records.getLast();
          if (manifest.startsWith(last.stream() + ".")) {
            records.add(Records.with(last, "manifest", manifest));
          }
        });

    assertThat(refused("start", ExitCode.WRONG_BUILD)).contains(manifest);

    Path backup = directory.resolve("backup");
    assertThat(type("backup create " + backup).exitCode()).isZero();
    Adn.Outcome verified = Adn.run("backup", "verify", backup.toString());
    assertThat(verified.exitCode()).as(verified.err()).isEqualTo(ExitCode.WRONG_BUILD);
    assertThat(verified.err()).contains(backup.toString(), manifest);
  }

  private String refused(String command, int exitCode) {
    HomeTree before = HomeTree.of(home.root());
    Adn.Outcome outcome = type(command);
    assertThat(outcome.exitCode()).as(command + "\n" + outcome.err()).isEqualTo(exitCode);
    assertThat(outcome.err().lines()).hasSize(1);
    assertThat(HomeTree.of(home.root())).isEqualTo(before);
    return outcome.err();
  }

  private Adn.Outcome type(String command) {
    return Adn.run(Typed.words(command + " --home %s", home.root()));
  }
}
