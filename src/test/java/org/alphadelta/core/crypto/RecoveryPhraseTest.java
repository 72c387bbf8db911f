package org.alphadelta.core.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.alphadelta.NodeJs;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecoveryPhraseTest {
  private static final String ELEVEN = "abandon ".repeat(11);
  private static final String PHRASE = ELEVEN + "about";
  private static final String PATH = DerivationPath.ofAccount(0).toString();

  @Test
  void hasTheWordListOfTheStandard() {
    assertThat(Sha256.plain(Bytes.utf8(String.join("\n", RecoveryPhrase.WORDS) + "\n")).hex())
        .isEqualTo("2f5eed53a4727b4bf8880d8f3f199efc90e58503646d9ff8eff3a2ed3b24dbda");
  }

  @Test
  void derivesTheFirstVectorOfSlip10() {
    byte[] seed = Bytes.ofHex("000102030405060708090a0b0c0d0e0f").toArray();

    assertThat(
            Bytes.of(DerivationPath.parse("m/0H/1h/2'/2'/1000000000'").derive(seed).seed()).hex())
        .isEqualTo("8f94d394a8e8fd6b1bc2f3f49f5c47e385281d5c17e65324b0f62483e37e8793");
  }

  @Test
  void capitalsAndWhiteSpaceDoNotChangeTheKey() {
    String typed = "\uFEFF" + PHRASE.toUpperCase(Locale.ROOT).replace(" ", "\u00a0\r\n") + "\n";

    assertThat(key(typed, "", PATH))
        .isEqualTo(key(PHRASE, "", PATH))
        .startsWith("74f60521daeaeeed");
  }

  @Test
  void aPassphraseIsNormalized() {
    assertThat(key(PHRASE, "caf\u00e9", PATH))
        .isEqualTo(key(PHRASE, "cafe\u0301", PATH))
        .isNotEqualTo(key(PHRASE, "cafe", PATH));
  }

  @Test
  void refusesAWrongPhraseWithoutRepeatingIt() {
    for (String last : List.of("", "abandon", "abandons", "about abandon")) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> RecoveryPhrase.parse(ELEVEN + last))
          .withMessageNotContaining("abandon");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "44'", "m/44'/0", "m/2147483648'", "m/-1'", "m/1'/"})
  void refusesAPathThatEd25519DoesNotHave(String path) {
    assertThatIllegalArgumentException().isThrownBy(() -> DerivationPath.parse(path));
  }

  @Test
  @Tag("full")
  @EnabledIfEnvironmentVariable(
      named = "TEST_CLIENTS",
      matches = "built",
      disabledReason = "'.ci/campaign once breadth:clients' runs it")
  void derivesTheKeysOfTheJavaScriptLibraries() {
    Path modules = Path.of("target/clients/node_modules").toAbsolutePath();
    NodeJs.Result result = NodeJs.run(List.of(".ci/drivers/phrases.mjs", modules.toString()));

    assertThat(result.exit()).as(result.output()).isZero();
    assertThat(result.output().lines().map(line -> line.split("\\|")))
        .hasSize(105)
        .allSatisfy(row -> assertThat(key(row[0], row[1], row[2])).isEqualTo(row[3]));
  }

  private static String key(String phrase, String passphrase, String path) {
    Optional<Passphrase> extra =
        Optional.of(passphrase).filter(text -> !text.isEmpty()).map(Passphrase::of);
    return Bytes.of(
            RecoveryPhrase.parse(phrase).deriveKey(extra, DerivationPath.parse(path)).seed())
        .hex();
  }
}
