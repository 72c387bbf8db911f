package org.alphadelta.node.api.routes;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.Limits;

/**
 * The binary body of the batch route: each transaction follows its length (4 bytes, big endian).
 */
public final class BatchBody {
  public static final int MAX_TRANSACTIONS = Limits.MAX_GOSSIPED_TRANSACTIONS;

  private BatchBody() {}

  public static Bytes encode(List<SignedTransaction> transactions) {
    List<Bytes> parts = new ArrayList<>();
    for (SignedTransaction signed : transactions) {
      Bytes bytes = signed.canonical();
      parts.add(Bytes.of(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length()).array()));
      parts.add(bytes);
    }
    return Bytes.join(parts);
  }

  /**
   * Returns the undecoded transactions of a body, but at most one more than the limit.
   *
   * @throws ProblemException if a length does not fit the body
   */
  static List<Bytes> split(Bytes body) {
    List<Bytes> items = new ArrayList<>();
    ByteBuffer in = ByteBuffer.wrap(body.toArray());
    while (in.hasRemaining() && items.size() <= MAX_TRANSACTIONS) {
      int length = in.remaining() < Integer.BYTES ? -1 : in.getInt();
      if (length < 0 || length > in.remaining()) {
        throw Problem.malformed(
                "transactions",
                "a wrong length at index " + items.size(),
                "each transaction after its length in 4 bytes, big endian")
            .toException();
      }
      items.add(body.slice(in.position(), in.position() + length));
      in.position(in.position() + length);
    }
    return items;
  }
}
