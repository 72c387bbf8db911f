package org.alphadelta.protocol.governance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.codec.CanonicalWriter;
import org.alphadelta.core.codec.Codec;
import org.junit.jupiter.api.Test;

class RationaleTest {
  @Test
  void aTransactionCannotCarryMisleadingText() {
    assertThat(decode("Geb\u00fchren <b>senken</b> \ud83d\ude80", "r".repeat(500))).isPresent();
    assertThat(decode("t", "r".repeat(501))).isEmpty();
    assertThat(decode("\u00fc".repeat(41), "")).isEmpty();
    for (String text :
        List.of("a\nb", "\u001b[2J", "\u009b", "\u202eabc", "a\u200bb", "a   b", "\udb40\udc41")) {
      assertThat(decode(text, "")).isEmpty();
      assertThat(decode("t", text)).isEmpty();
    }
  }

  @Test
  void aTitleCannotCloseItsQuotation() {
    assertThat(new Rationale("a\" b", "").quotedTitle()).isEqualTo("\"a' b\"");
  }

  private static Optional<Rationale> decode(String title, String reason) {
    return Codec.forType(Rationale.class)
        .decode(new CanonicalWriter().text(1, title).text(2, reason).toBytes())
        .toOptional();
  }
}
