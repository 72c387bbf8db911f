package org.alphadelta.chaos.engine;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.storage.disk.Checksum;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFile;

/**
 * A block and its certificate on a simulated disk. A chain's blocks are kept in one file, each with
 * its length and a checksum.
 */
record StoredBlock(Bytes body, CommitCertificate certificate) {
  private static final int HEADER = 3 * Integer.BYTES;

  static StoredBlock of(CertifiedBlock block) {
    return new StoredBlock(block.block().canonical(), block.certificate());
  }

  /** Appends a block to the file and syncs it. */
  static void append(Disk disk, Path path, StoredBlock block) {
    if (!disk.exists(path)) {
      disk.create(path).close();
      disk.syncDirectory(Path.of("/home"));
    }
    Bytes certificate = block.certificate.canonical();
    ByteBuffer record = ByteBuffer.allocate(HEADER + block.body.length() + certificate.length());
    record.putInt(0).putInt(block.body.length()).putInt(certificate.length());
    record.put(block.body.toArray()).put(certificate.toArray());
    record.putInt(0, checksum(record.array()));
    try (DiskFile file = disk.open(path)) {
      file.append(Bytes.of(record.array()));
      file.sync();
    }
  }

  /** Reads all complete records and truncates a torn record at the end. */
  static List<StoredBlock> readAllAndTruncateTornTail(Disk disk, Path path) {
    List<StoredBlock> found = new ArrayList<>();
    if (!disk.exists(path)) {
      return found;
    }
    try (DiskFile file = disk.open(path)) {
      ByteBuffer all = ByteBuffer.wrap(file.read(0, (int) file.size()).toArray());
      int at = 0;
      while (all.limit() - at >= HEADER) {
        int body = all.getInt(at + 4);
        int certificate = all.getInt(at + 8);
        long end = (long) at + HEADER + body + certificate;
        if (body < 0 || certificate < 0 || end > all.limit()) {
          break;
        }
        byte[] record = java.util.Arrays.copyOfRange(all.array(), at, (int) end);
        if (checksum(record) != all.getInt(at)) {
          break;
        }
        Bytes bytes = Bytes.of(record);
        found.add(
            new StoredBlock(
                bytes.slice(HEADER, HEADER + body),
                CommitCertificate.CODEC
                    .decode(bytes.slice(HEADER + body, bytes.length()))
                    .orThrow()));
        at = (int) end;
      }
      file.truncate(at);
      file.sync();
    }
    return found;
  }

  private static int checksum(byte[] record) {
    return Checksum.of(Bytes.copyOfRange(record, Integer.BYTES, record.length));
  }
}
