package org.alphadelta.protocol.ledger.pool;

import static org.alphadelta.protocol.ledger.pool.SampleBlocks.SALT;
import static org.alphadelta.protocol.ledger.pool.SampleBlocks.block;
import static org.alphadelta.protocol.ledger.pool.SampleBlocks.compact;
import static org.alphadelta.protocol.ledger.pool.SampleBlocks.transfers;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.alphadelta.core.Signature;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.BlockLimits;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.CompactMessage;
import org.alphadelta.protocol.wire.Frames;
import org.junit.jupiter.api.Test;

class PartialBlockTest {
  private final List<SignedTransaction> all = transfers(5);
  private final Block block = block(1, Actors.v(1), all);

  @Test
  void joinsAttachedKnownAndFetchedTransactionsToTheSameBytes() {
    PartialBlock partial =
        PartialBlock.of(
            CompactBlock.of(block, SALT, all.getLast()::equals), List.of(all.get(2), all.get(0)));
    assertThat(partial.missingPositions().stream()).containsExactly(1, 3);
    assertThat(partial.tryAssemble()).isEmpty();
    var response = CompactMessage.MissingRequest.of(ChainKind.ALPHA, partial).answer(all);
    assertThat(response.transactions()).containsExactly(all.get(1), all.get(3));
    assertThat(partial.with(response.transactions()).tryAssemble().map(Block::canonical))
        .contains(block.canonical());
  }

  @Test
  void anotherSignatureOfTheSameTransactionDoesNotFit() {
    byte[] other = new byte[Signature.LENGTH];
    other[0] = 1;
    var twin = new SignedTransaction(all.getFirst().transaction(), Signature.of(other));
    assertThat(PartialBlock.of(compact(block), List.of(twin)).missingPositions().get(0)).isTrue();
  }

  @Test
  void aRepeatedIdDoesNotMultiplyATransaction() {
    Block repeated = block(1, Actors.v(1), Collections.nCopies(9, all.getFirst()));
    assertThat(PartialBlock.of(compact(repeated), all).missingPositions().cardinality())
        .isEqualTo(8);
  }

  @Test
  void theLargestMessagesFitTheirFrames() {
    List<SignedTransaction> most = transfers(BlockLimits.MAX_TRANSACTIONS);
    Block large = block(1, Actors.v(1), most);
    CompactBlock compact = CompactBlock.of(large, SALT, signed -> true);
    PartialBlock partial = PartialBlock.of(compact, List.of());
    assertThat(
            List.of(
                new CompactMessage.CompactBody(ChainKind.ALPHA, compact),
                CompactMessage.MissingRequest.of(ChainKind.ALPHA, partial)))
        .allMatch(message -> Frames.encode(message).length() <= message.frameKind().maxBytes());
  }
}
