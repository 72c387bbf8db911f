package org.alphadelta.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.alphadelta.app.Main;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OldNamesTest {
  @ParameterizedTest
  @CsvSource({
    "proposal draft terms --params next, adn upgrade propose",
    "cluster trust-records --yes, adn 0.4.0"
  })
  void aRemovedCommandNamesItsSuccessor(String line, String successor) {
    Typed typed = new Typed();

    assertThat(Main.run(typed.shell(), Typed.words(line))).isEqualTo(2);
    assertThat(typed.err()).hasLineCount(1).contains(successor);
  }

  @Test
  void anOldNameRunsTheRenamedCommandAndSaysSo() {
    Typed typed = new Typed();

    assertThat(Main.run(typed.shell(), Typed.words("proposal verify --help"))).isZero();
    assertThat(typed.out()).contains("Usage: adn proposal show ");
    assertThat(typed.err()).hasLineCount(1).contains("'adn proposal show --verify'");
  }

  @Test
  void argumentsThatLookLikeAnOldNameStay() {
    List<String> words = List.of("genesis", "diff", "proposal", "verify");
    assertThat(OldNames.toCurrentNameWithNote(words, new Typed().shell())).isEqualTo(words);
  }
}
