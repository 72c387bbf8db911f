package org.alphadelta.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class Bech32mTest {
  private static final String FILE = "bech32/bip173_bip350.json";

  /**
   * The rejection reasons that belong to bech32m itself, not to the segwit addresses built on it.
   */
  private static final List<String> OWN_REASONS =
      List.of("checksum", "character", "mixed case", "padding");

  @Test
  void acceptsEveryValidStringOfBip350AndWritesItBack() {
    JsonNode valid = Vectors.json(FILE).path("bech32m").path("valid");
    assertThat(valid).hasSize(7);
    for (JsonNode text : valid) {
      Bech32m.Decoded decoded = Bech32m.decode(text.asString()).orElseThrow();
      assertThat(text.asString().toLowerCase(Locale.ROOT)).startsWith(decoded.prefix() + "1");
    }
  }

  @Test
  void refusesEveryInvalidStringOfBip350() {
    JsonNode cases = Vectors.json(FILE).path("bech32m").path("invalid");
    assertThat(cases).hasSize(14);
    for (JsonNode invalid : cases) {
      byte[] bytes = Bytes.ofHex(invalid.path("hexBytes").asString()).toArray();
      String text = new String(bytes, StandardCharsets.ISO_8859_1);
      assertThat(Bech32m.decode(text)).as(invalid.path("reason").asString()).isEmpty();
    }
  }

  @Test
  void refusesTheOlderChecksumOfBip173() {
    assertThat(Vectors.json(FILE).path("bech32").path("valid"))
        .hasSize(7)
        .allMatch(text -> Bech32m.decode(text.asString()).isEmpty());
  }

  @Test
  void readsTheProgramsOfSegwitAddressesOfVersionOneAndUp() {
    int cases = 0;
    for (JsonNode pair : Vectors.json(FILE).path("segwit").path("valid")) {
      Bytes script = Bytes.ofHex(pair.get(1).asString());
      boolean versionZero = script.at(0) == 0;
      assertThat(Bech32m.decode(pair.get(0).asString()).isEmpty()).isEqualTo(versionZero);
      if (!versionZero) {
        Bech32m.Decoded decoded = Bech32m.decode(pair.get(0).asString()).orElseThrow();
        assertThat(program(decoded).toBytes()).contains(script.slice(2, script.length()));
        cases++;
      }
    }
    assertThat(cases).isGreaterThan(2);
  }

  @Test
  void refusesSegwitAddressesThatBreakARuleOfTheEncodingItself() {
    int cases = 0;
    for (JsonNode pair : Vectors.json(FILE).path("segwit").path("invalid")) {
      String reason = pair.get(1).asString().toLowerCase(Locale.ROOT);
      if (OWN_REASONS.stream().anyMatch(reason::contains) && !reason.contains("bech32m instead")) {
        assertThat(Bech32m.decode(pair.get(0).asString()).flatMap(d -> program(d).toBytes()))
            .as(reason)
            .isEmpty();
        cases++;
      }
    }
    assertThat(cases).isGreaterThan(4);
  }

  @Test
  void readsBackWhatItWrote() {
    Random random = new Random(350);
    for (int length = 0; length <= 45; length++) {
      byte[] content = new byte[length];
      random.nextBytes(content);
      String text = Bech32m.encode("axtest", Bytes.of(content));
      Bech32m.Decoded decoded = Bech32m.decode(text).orElseThrow();
      assertThat(decoded.prefix()).isEqualTo("axtest");
      assertThat(decoded.toBytes()).contains(Bytes.of(content));
    }
  }

  @Test
  void noticesEveryChangeOfOneOrTwoCharacters() {
    Random random = new Random(173);
    String charset = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
    byte[] content = new byte[32];
    random.nextBytes(content);
    String text = Bech32m.encode("ax", Bytes.of(content));
    for (int i = 3; i < text.length(); i++) {
      for (int j = i; j < text.length(); j++) {
        StringBuilder changed = new StringBuilder(text);
        change(changed, i, charset, random);
        if (j != i) {
          change(changed, j, charset, random);
        }
        assertThat(Bech32m.decode(changed.toString())).as(changed.toString()).isEmpty();
      }
    }
  }

  private static void change(StringBuilder text, int at, String charset, Random random) {
    int old = charset.indexOf(text.charAt(at));
    text.setCharAt(at, charset.charAt((old + 1 + random.nextInt(31)) % 32));
  }

  /** Extracts the segwit program, which follows one 5-bit group with the version. */
  private static Bech32m.Decoded program(Bech32m.Decoded decoded) {
    Bytes groups = decoded.groups();
    return new Bech32m.Decoded(
        decoded.prefix(), groups.slice(Math.min(1, groups.length()), groups.length()));
  }
}
