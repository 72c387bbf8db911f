package org.alphadelta.app.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import org.alphadelta.app.SecondVerifier;
import org.alphadelta.app.SecondVerifierIT;
import org.alphadelta.app.disk.Damage;
import org.alphadelta.storage.disk.FileDisk;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Both verifiers on the homes that {@code adn testnet run} has left, named by {@code
 * -Dadn.test.homes}. The homes share the damages among them; with {@code -Dadn.test.every=true}
 * each gets all.
 */
@EnabledIfSystemProperty(named = "adn.test.homes", matches = ".+")
@Tag("full")
class MissionJournalsTest {
  @TempDir private Path directory;

  @Test
  void bothVerifiersAgreeOnThemWholeAndDamaged() throws IOException {
    Path folder = Path.of(System.getProperty("adn.test.homes"));
    List<Path> homes =
        new FileDisk()
            .list(folder).stream()
                .filter(name -> !name.contains("."))
                .sorted()
                .map(folder::resolve)
                .toList();
    assertThat(homes).isNotEmpty();
    for (Path home : homes) {
      SecondVerifier.Judgement first = SecondVerifier.first(home);
      assertThat(first.verdict()).isEqualTo("ok");
      assertThat(SecondVerifier.second(home)).isEqualTo(first);
    }
    int turn = 0;
    // A mission leaves no older copy.
    for (Damage damage : EnumSet.complementOf(EnumSet.of(Damage.OLDER))) {
      for (Path home :
          Boolean.getBoolean("adn.test.every")
              ? homes
              : List.of(homes.get(turn++ % homes.size()))) {
        for (Path file : SecondVerifierIT.journalFiles(home)) {
          int middle = Math.toIntExact(Files.size(home.resolve(file)) / 2);
          SecondVerifierIT.agreeOn(
              SecondVerifierIT.copyOf(home, directory), file, damage, middle, file);
        }
      }
    }
  }
}
