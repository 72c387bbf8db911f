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
    "validator propose add, proposal add-validator",
    "validator propose remove, proposal remove-validator",
    "validator propose replace, proposal replace-key",
    "validator propose role, proposal set-role",
    "validator propose parameters, proposal set-parameters",
    "log level, debug log-level",
    "certificate verify, verify certificate",
    "proof verify, verify proof"
  })
  void anOldNameRunsTheRenamedCommandAndSaysSo(String old, String current) {
    Typed typed = new Typed();

    assertThat(Main.run(typed.shell(), Typed.words(old + " --help"))).isZero();

    assertThat(typed.out()).contains("Usage: adn " + current + " ").doesNotContain("adn " + old);
    assertThat(typed.err()).hasLineCount(1).contains("'adn " + current + "'");
    assertThat(OldNames.toOldName(List.of(Typed.words(current + " x"))))
        .containsExactly(Typed.words(old + " x"));
  }

  @Test
  void foldedCommandsNameTheirSuccessors() {
    Typed draft = new Typed();
    Typed verify = new Typed();

    assertThat(Main.run(draft.shell(), Typed.words("proposal draft terms --params next")))
        .isEqualTo(2);
    assertThat(draft.err()).hasLineCount(1).contains("adn upgrade propose");
    assertThat(Main.run(verify.shell(), Typed.words("proposal verify --help"))).isZero();
    assertThat(verify.err()).contains("'adn proposal show --verify'");
  }

  @Test
  void argumentsThatLookLikeAnOldNameStay() {
    List<String> words = List.of("genesis", "diff", "proof", "verify");

    assertThat(OldNames.toCurrentNameWithNote(words, new Typed().shell())).isEqualTo(words);
  }
}
