package org.alphadelta.storage.disk;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;

/**
 * The footer of a file that never changes again. Two intact files with equal footers are equal, so
 * a backup can compare them without reading them. Every method throws {@link DiskFailure}.
 *
 * <pre>
 * 8 bytes   the length, big endian
 * 32 bytes  the digest
 * 4 bytes   the CRC-32C of both
 * </pre>
 *
 * @param length the number of bytes before the footer
 * @param digest the SHA-256 of those bytes
 */
public record ClosedFile(long length, Hash digest) {
  public static final int FOOTER_BYTES = Long.BYTES + Hash.LENGTH + Integer.BYTES;

  private static final int PIECE = 1 << 16;

  /** Reads a file and appends its footer. The caller syncs it. */
  public static void appendFooter(DiskFile file) {
    long length = file.size();
    file.write(length, new ClosedFile(length, hash(file, length)).encodeFooter());
  }

  /** Reads only the footer. Returns empty if the file does not end with an intact one. */
  public static Optional<ClosedFile> readFooter(DiskFile file) {
    long length = file.size() - FOOTER_BYTES;
    Bytes footer = length < 0 ? Bytes.EMPTY : file.read(length, FOOTER_BYTES);
    if (footer.length() < FOOTER_BYTES) {
      return Optional.empty();
    }
    Hash digest = new Hash(footer.slice(Long.BYTES, Long.BYTES + Hash.LENGTH));
    return Optional.of(new ClosedFile(length, digest))
        .filter(read -> read.encodeFooter().equals(footer));
  }

  /** Returns the digest in the footer of a file on the real disk, or empty if it has no footer. */
  public static Optional<Hash> readDigest(Path path) {
    try (DiskFile file = new FileDisk().openToRead(path)) {
      return readFooter(file).map(ClosedFile::digest);
    }
  }

  /** Reads a whole file, and returns whether it has this digest. */
  public boolean matches(DiskFile file) {
    return hash(file, length).equals(digest);
  }

  public Bytes encodeFooter() {
    ByteBuffer out = ByteBuffer.allocate(FOOTER_BYTES);
    out.putLong(length).put(digest.bytes().toArray());
    return Bytes.of(
        out.putInt(Checksum.of(Bytes.copyOfPrefix(out.array(), out.position()))).array());
  }

  private static Hash hash(DiskFile file, long length) {
    Sha256.Running hash = new Sha256.Running();
    for (long at = 0; at < length; at += PIECE) {
      hash.add(file.read(at, (int) Math.min(PIECE, length - at)));
    }
    return hash.finish();
  }
}
