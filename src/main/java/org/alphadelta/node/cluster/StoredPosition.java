package org.alphadelta.node.cluster;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;

/**
 * The position of a signing state as a poll reads it, with all that its MAC covers. The server
 * computes the hashes. It gains nothing by lying about them, because no MAC exists for a position
 * that the validator never had.
 *
 * @param pieceHashes the joined SHA-256 hashes of the file's pieces
 */
record StoredPosition(FileKey file, String position, Bytes mac, Bytes pieceHashes) {
  private static final Pattern FORM = Pattern.compile("(\\S+) (\\S+) ([0-9a-f]*) ([0-9a-f]+)");

  /** Parses "name position mac hashes". Returns empty unless that describes a signing state. */
  static Optional<StoredPosition> parse(String text) {
    Matcher row = FORM.matcher(text);
    if (!row.matches()
        || !RollbackDetector.isValidPositionLine(row.group(1) + " " + row.group(2))) {
      return Optional.empty();
    }
    return FileKey.parse(row.group(1))
        .map(
            file ->
                new StoredPosition(
                    file, row.group(2), decodeHex(row.group(3)), decodeHex(row.group(4))));
  }

  private static Bytes decodeHex(String digits) {
    return digits.length() % 2 == 0 ? Bytes.ofHex(digits) : Bytes.EMPTY;
  }

  /** Returns the line for {@link RollbackDetector#signed}. */
  String formatLine() {
    return file.name() + " " + position;
  }

  boolean hasValidMac(RowMacs macs) {
    return RowMacs.matches(
        macs.ofFile(file, Optional.of(position), SharedStore.split(pieceHashes, Hash.LENGTH)),
        mac.toArray());
  }
}
