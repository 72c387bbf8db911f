package org.alphadelta.operator.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;
import org.alphadelta.journal.HashChain;

/**
 * What a restore must remember for its journal event before it replaces anything. The note is kept
 * in the marker {@code restoring}, so that a repeated restore leaves one event with the same
 * losses.
 *
 * @param replaced the ends of the streams of the journal that the restore replaces
 */
record RestoreNote(long beganMillis, List<HashChain> replaced) {
  private static final String BEGAN = "began ";
  private static final String END = "end ";

  /** Returns the note of an interrupted restore, unless its marker has none that is readable. */
  static Optional<RestoreNote> parse(List<String> lines) {
    try {
      List<HashChain> ends =
          valuesWithPrefix(lines, END)
              .map(hex -> HashChain.CODEC.decode(Bytes.ofHex(hex)).orThrow())
              .toList();
      return valuesWithPrefix(lines, BEGAN)
          .findFirst()
          .map(time -> new RestoreNote(Digits.toLong(time), ends));
    } catch (IllegalArgumentException damaged) {
      return Optional.empty();
    }
  }

  private static Stream<String> valuesWithPrefix(List<String> lines, String key) {
    return lines.stream()
        .filter(line -> line.startsWith(key))
        .map(line -> line.substring(key.length()));
  }

  /** Returns the marker's lines. */
  List<String> toLines(String... more) {
    List<String> lines = new ArrayList<>(List.of(more));
    lines.add(BEGAN + beganMillis);
    replaced.forEach(end -> lines.add(END + end.canonical().hex()));
    return lines;
  }
}
