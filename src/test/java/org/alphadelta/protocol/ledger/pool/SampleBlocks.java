package org.alphadelta.protocol.ledger.pool;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signature;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/** Blocks that match their headers, with transfers that nobody has signed. */
public final class SampleBlocks {
  public static final Bytes SALT = Bytes.of(new byte[CompactBlock.SALT_BYTES]);
  private static final Hash ANY = Sha256.plain(SALT);
  private static final ChainId CHAIN = new ChainId(NetworkId.DEVNET, 0, ChainKind.ALPHA, ANY);

  private SampleBlocks() {}

  public static List<SignedTransaction> transfers(int count) {
    var payload = new Payload.TransferPublic(Actors.v(2), 1);
    return IntStream.range(0, count)
        .mapToObj(
            i ->
                new SignedTransaction(
                    new Transaction(CHAIN, Actors.v(1), i, payload),
                    Signature.of(new byte[Signature.LENGTH])))
        .toList();
  }

  public static Block block(long height, PublicKey proposer, List<SignedTransaction> transactions) {
    return new Block(
        new Header(
            CHAIN,
            height,
            0,
            ANY,
            Block.transactionRoot(transactions),
            ANY,
            ANY,
            ANY,
            proposer,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            0,
            ANY),
        transactions);
  }

  public static CompactBlock compact(Block block) {
    return CompactBlock.of(block, SALT, signed -> false);
  }
}
