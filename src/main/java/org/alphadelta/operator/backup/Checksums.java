package org.alphadelta.operator.backup;

import static com.google.common.base.Preconditions.checkArgument;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;

/**
 * The file {@code SHA256SUMS} of a backup, as {@code sha256sum} writes it. Its first line is for
 * the manifest. The lines for the home's files follow, sorted by path. It is read and written line
 * by line, so it has no size limit.
 */
final class Checksums {
  static final String NAME = "SHA256SUMS";

  private static final int DIGITS = 2 * Hash.LENGTH;
  private static final String IN_HOME = StoredBackup.HOME + "/";
  private static final int PIECE = 1 << 16;

  /** One file of a backup. The path is relative to the home, with slashes. */
  record Entry(String path, Hash sha256) {}

  /** Takes entries or pieces of a file, one at a time. */
  interface Sink<T> {
    void accept(T item) throws IOException;
  }

  private Checksums() {}

  /** Writes the first line, and returns the writer of the others. */
  static Sink<Entry> beginWriting(Writer out, Hash manifest) throws IOException {
    out.write(formatLine(manifest, BackupManifest.NAME));
    return entry -> out.write(formatLine(entry.sha256(), IN_HOME + entry.path()));
  }

  private static String formatLine(Hash hash, String path) {
    return hash.hex() + "  " + path + "\n";
  }

  /** Reads the first line, and returns whether it is the one for this manifest. */
  static boolean verifyManifestLine(BufferedReader in, Hash manifest) throws IOException {
    return formatLine(manifest, BackupManifest.NAME).equals(in.readLine() + "\n");
  }

  /**
   * Reads the lines after the first.
   *
   * @param count the number of files according to the manifest
   * @throws IllegalArgumentException if a line is malformed, missing, out of order, or has a path
   *     that a backup must not hold
   */
  static void read(BufferedReader in, long count, Sink<Entry> entries) throws IOException {
    String previous = "";
    long found = 0;
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      found++;
      checkArgument(
          line.startsWith("  " + IN_HOME, DIGITS)
              && line.chars().limit(DIGITS).allMatch(HexFormat::isHexDigit),
          "line %s of %s is malformed",
          found + 1,
          NAME);
      String path = line.substring(DIGITS + 2 + IN_HOME.length());
      checkArgument(
          Contents.allows(path) && path.compareTo(previous) > 0,
          "line %s of %s has a path that does not belong there",
          found + 1,
          NAME);
      entries.accept(new Entry(path, Hash.of(HexFormat.of().parseHex(line, 0, DIGITS))));
      previous = path;
    }
    checkArgument(found == count, "%s lists %s files, expected %s", NAME, found, count);
  }

  /** Passes on a file's content in pieces, and returns its SHA-256. */
  static Hash hashFile(Path file, Sink<Bytes> pieces) throws IOException {
    Sha256.Running hash = new Sha256.Running();
    byte[] buffer = new byte[PIECE];
    try (InputStream in = Files.newInputStream(file)) {
      for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
        Bytes piece = Bytes.copyOfPrefix(buffer, length);
        hash.add(piece);
        pieces.accept(piece);
      }
    }
    return hash.finish();
  }
}
