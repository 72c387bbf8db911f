package org.alphadelta.storage.chain;

import static org.assertj.core.api.Assertions.assertThat;

import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.junit.jupiter.api.Test;

class DecodedBlocksTest {
  private final DecodedBlocks cache = new DecodedBlocks();
  private final CommittedBlock block = createBlock();

  private static CommittedBlock createBlock() {
    TestChains chains = Pairs.chains(Pairs.testnet(4));
    chains.alphaTo(1);
    return CommittedBlock.CODEC.decode(chains.alphaBlocks.getFirst().canonical()).orThrow();
  }

  private int decodings;

  private CommittedBlock read(CommittedBlock stored) {
    return cache.decodeBlock(
        1,
        stored.canonical(),
        bytes -> {
          decodings++;
          return CommittedBlock.CODEC.decode(bytes).orThrow();
        });
  }

  @Test
  void sparesMostDecodingsOfOneBlock() {
    for (int i = 0; i < 100; i++) {
      assertThat(read(block)).isEqualTo(block);
    }
    assertThat(decodings).as("one, and one for each garbage collection").isLessThan(50);
  }

  @Test
  void servesNoCertificateThatHasExpired() {
    CommittedBlock expired = CommittedBlock.withoutCertificate(block.block());
    assertThat(read(block)).isNotEqualTo(expired);
    assertThat(read(expired)).isEqualTo(expired);
  }
}
