package org.alphadelta.node.chain.consensus;

import static org.alphadelta.protocol.ledger.pool.SampleBlocks.block;
import static org.alphadelta.protocol.ledger.pool.SampleBlocks.transfers;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.alphadelta.node.chain.mempool.RecentEntries;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.pool.CompactBlock;
import org.junit.jupiter.api.Test;

class CompactSenderTest {
  private final Block block = block(1, Actors.v(1), transfers(50));

  private final CompactSender sender = new CompactSender();

  @Test
  void eachProposalHasOtherIds() {
    CompactBlock first = sender.compactIfWorthwhile(block, 7).orElseThrow();
    assertThat(sender.compactIfWorthwhile(block, 7).orElseThrow().ids()).isNotEqualTo(first.ids());
  }

  @Test
  void aSmallBlockIsSentWhole() {
    assertThat(sender.compactIfWorthwhile(block(1, Actors.v(1), transfers(2)), 7)).isEmpty();
  }

  @Test
  void attachesTheTransactionsThatGossipMayNotHaveDelivered() {
    RecentEntries recent = new RecentEntries();
    recent.add(block.transactions().subList(0, 49), Duration.ofMillis(250), 0);
    recent.add(block.transactions().subList(49, 50), Duration.ofMillis(250), 200);
    sender.setAttachedTransactions(recent.ids(400));
    assertThat(sender.compactIfWorthwhile(block, 7).orElseThrow().attached())
        .containsExactly(block.transactions().getLast());
  }

  @Test
  void fourValidatorsGetShortIdsToo() {
    assertThat(sender.compactIfWorthwhile(block, 4)).isPresent();
  }
}
