package org.alphadelta.storage.chain.segments;

import java.nio.ByteBuffer;
import java.util.List;
import org.alphadelta.core.Bytes;

/**
 * What a segment holds of one block. The parts are packed by {@code BlockRecords} and {@code
 * TreeRecords}, and an absent part is empty.
 *
 * @param newAccounts the bitmap of the transfers that created an account
 * @param previousCertificate that of the block before; see {@code CertificateWindow}
 */
public record SegmentRecord(
    Bytes header,
    Bytes subtrees,
    Bytes newAccounts,
    Bytes certificate,
    Bytes previousCertificate,
    Bytes transactions) {

  /** Returns all parts but the transactions, each after its length in 4 bytes. */
  public Bytes encodeSummary() {
    ByteBuffer out = ByteBuffer.allocate(summaryBytes());
    for (Bytes part : List.of(header, subtrees, newAccounts, certificate, previousCertificate)) {
      out.putInt(part.length()).put(part.toArray());
    }
    return Bytes.of(out.array());
  }

  int summaryBytes() {
    return 5 * Integer.BYTES
        + header.length()
        + subtrees.length()
        + newAccounts.length()
        + certificate.length()
        + previousCertificate.length();
  }

  static SegmentRecord decode(Bytes summary, Bytes transactions) {
    ByteBuffer in = ByteBuffer.wrap(summary.toArray());
    return new SegmentRecord(
        readPart(in), readPart(in), readPart(in), readPart(in), readPart(in), transactions);
  }

  private static Bytes readPart(ByteBuffer in) {
    byte[] part = new byte[in.getInt()];
    in.get(part);
    return Bytes.of(part);
  }
}
