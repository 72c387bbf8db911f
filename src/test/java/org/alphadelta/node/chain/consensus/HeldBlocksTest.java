package org.alphadelta.node.chain.consensus;

import static org.alphadelta.protocol.ledger.pool.SampleBlocks.block;
import static org.alphadelta.protocol.ledger.pool.SampleBlocks.transfers;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.block.Block;
import org.junit.jupiter.api.Test;

class HeldBlocksTest {
  private final Block block = block(1, Actors.v(1), transfers(2));
  private final HeldBlocks held = new HeldBlocks();

  @Test
  void refusesAWrongBodyWhetherOrNotItHoldsTheBlock() {
    Bytes wrong = new Block(block.header(), List.of()).canonical();
    assertThat(held.matches(block.hash(), wrong)).isFalse();
    assertThat(held.matches(block.hash(), block.canonical())).isTrue();
    assertThat(held.matches(block.hash(), wrong)).isFalse();
  }

  @Test
  void servesAMemberOnceForEachMachineThatItMayHave() {
    held.add(block, block.canonical());
    for (int machine = 0; machine < 3; machine++) {
      assertThat(held.serveTransactions(block.hash(), Actors.v(2))).hasSize(2);
    }
    assertThat(held.serveTransactions(block.hash(), Actors.v(2))).isEmpty();
    assertThat(held.serveTransactions(block.hash(), Actors.v(3))).hasSize(2);
  }

  @Test
  void keepsABlockForOneMoreHeight() {
    held.add(block, block.canonical());
    held.startHeight(2);
    assertThat(held.get(block.hash())).isPresent();
    held.startHeight(3);
    assertThat(held.get(block.hash())).isEmpty();
  }

  @Test
  void forgetsTheOldestBlock() {
    held.add(block, block.canonical());
    for (int i = 0; i < HeldBlocks.MAX_BLOCKS; i++) {
      Block later = block(2L + i, Actors.v(1), List.of());
      held.add(later, later.canonical());
    }
    assertThat(held.get(block.hash())).isEmpty();
  }
}
