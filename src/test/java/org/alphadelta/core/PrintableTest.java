package org.alphadelta.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrintableTest {
  @ParameterizedTest
  @ValueSource(
      ints = {
        0, 7, 8, 9, 0xa, 0xd, 0x1b, 0x7f, 0x85, 0x9b, 0x9d, 0xad, 0x61c, 0x200b, 0x200e, 0x200f,
        0x2028, 0x2029, 0x202a, 0x202e, 0x2066, 0x2069, 0xfeff, 0xfff9, 0xe001, 0xd800, 0xe0041
      })
  void escapesInvisibleCharacters(int character) {
    String text = "a" + new String(Character.toChars(character)) + "b";

    assertThat(Printable.escapeLine(text)).matches("a(\\\\u[0-9a-f]{4}){1,2}b");
  }

  @Test
  void leavesWordsOfAllLanguagesAlone() {
    String text = "Größe 12 – שלום, سلام ภาษา 漢字 🙂 C:\\new";

    assertThat(Printable.escapeLine(text)).isSameAs(text);
  }
}
