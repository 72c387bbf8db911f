package org.alphadelta.core.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TokenUriTest {
  private static final Path BASE = Path.of("/base");

  @Test
  void readsWhatToolsPrintAndWhatItHasWritten() {
    TokenUri uri =
        TokenUri.parse(
            "pkcs11:token=YubiKey%20PIV%20%231;id=%00%ff%3B;object=caf%C3%A9+;type=private?module-path=a%26b.so&pin-source=pin",
            BASE);
    assertThat(uri.get("id")).contains(Bytes.of(new byte[] {0, -1, ';'}));
    assertThat(uri.get("object")).contains(Bytes.utf8("café+"));
    assertThat(uri.matchesAttribute("token", "YubiKey PIV #1   ")).isTrue();
    assertThat(uri.matchesAttribute("token", "YubiKey PIV #12")).isFalse();
    assertThat(uri.matchesAttribute("serial", "any")).isTrue();
    assertThat(uri.module()).isEqualTo(BASE.resolve("a&b.so"));
    assertThat(TokenUri.parse(uri.formatFull(), Path.of(""))).isEqualTo(uri);
  }

  @ParameterizedTest
  @ValueSource(strings = {"pin", "/base/pin", "file:pin", "file:/base/pin", "file:///base/pin"})
  void findsThePinFile(String source) {
    assertThat(TokenUri.parse("pkcs11:id=1?module-path=m&pin-source=" + source, BASE).pinFile())
        .contains(BASE.resolve("pin"));
  }

  @ParameterizedTest
  @CsvSource({
    "id=1, module-path",
    "id=1?module-name=m, module-path",
    "token=t?module-path=m, no key",
    "id=1;id=2?module-path=m, twice",
    "id=%1?module-path=m, hexadecimal",
    "id?module-path=m, NAME=VALUE",
    "id=1;label=a?module-path=m, label",
    "id=1;type=cert?module-path=m, type=private",
    "id=1?module-path=m&pin-source=|/bin/ask, local file",
    "id=1?module-path=m&pin-source=file://host/pin, local file",
    "id=1?module-path=m&pin-value=secret, pin-source=FILE",
    "id=1?module-path=m;pin-value=secret, pin-source=FILE"
  })
  void refuses(String rest, String advice) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TokenUri.parse("pkcs11:" + rest, BASE))
        .withMessageContaining(advice)
        .withMessageNotContaining("secret");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--key pkcs11:", "--key pkcs:", "pkcs11:"})
  void noCommandPrintsAPin(String start, @TempDir Path directory) {
    Cli.Outcome refused =
        new Cli()
            .type(
                "signer init --network testnet --home %s "
                    + start
                    + "id=1?module-path=m&pin-value=secret",
                directory.resolve("signer"));
    assertThat(refused.exitsWith(2).err()).doesNotContain("secret");
  }
}
