package org.alphadelta.protocol.ledger;

import java.util.BitSet;
import java.util.List;
import java.util.stream.LongStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * Finds the blocks of one chain that hold transfers from or to an account. It covers every block
 * above {@link #highestUnindexedHeight}. A stream that reaches unindexed blocks throws {@link
 * IndexUnavailable}. Any thread may read, and every call may block on the disk. Pruning raises the
 * floor at any time, so check it <em>after</em> a read.
 */
public interface AccountIndex {
  /** Returns the highest height that is not covered, or 0. It never falls. */
  long highestUnindexedHeight();

  /**
   * Returns the heights from {@code least} upwards, read lazily. One that is pruned meanwhile reads
   * as 0.
   */
  LongStream heightsUpFrom(PublicKey owner, long least);

  /** Like {@link #heightsUpFrom}, from {@code most} downwards. */
  LongStream heightsDownFrom(PublicKey owner, long most);

  /** Returns at most {@code limit} accounts whose keys begin with these bytes. Some may repeat. */
  List<PublicKey> findOwnersByPrefix(Bytes prefix, int limit);

  /** Returns the indexes of the transfers in a covered block that paid for a new account. */
  BitSet transfersCreatingAccounts(long height);

  /** Returns the sender and the recipient of a transfer, and nobody for any other transaction. */
  static List<PublicKey> parties(SignedTransaction signed) {
    return signed.transaction().payload() instanceof Payload.TransferPublic transfer
        ? List.of(signed.transaction().sender(), transfer.recipient())
        : List.of();
  }
}
