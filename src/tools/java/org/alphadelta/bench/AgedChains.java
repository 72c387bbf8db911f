package org.alphadelta.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.alphadelta.bench.load.BenchChain;
import org.alphadelta.bench.load.Senders;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.AlphaView;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.LedgerStep;
import org.alphadelta.protocol.ledger.StoredAlphaView;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * Writes blocks into the home of a network's stopped first validator, as if the other members had
 * run for a long time. Consensus would take as long as that time. The blocks are valid, and each
 * has the fewest signatures that make a quorum.
 *
 * @param others the keys of all other members, which must be a quorum
 * @param transfers the number of transfers in each Alpha block
 * @param firstMillis the time of the first block, since the epoch
 * @param ageMillis the time since then. Blocks that would be later follow each other at once.
 */
record AgedChains(
    LiveNetwork network,
    List<KeyPair> others,
    Senders senders,
    int transfers,
    long firstMillis,
    long ageMillis) {
  /** The default block interval, at which both chains make empty blocks. */
  static final Duration INTERVAL = Duration.ofSeconds(2);

  /** Extends both chains by so many blocks, and returns their height. */
  long growBy(long blocks) throws IOException {
    HomeLayout home = new HomeLayout(network.members().getFirst().home());
    GenesisPair genesis = network.genesis();
    try (LevelBlockStore alphaStore =
            LevelBlockStore.open(home.blocks(network.pair(), ChainKind.ALPHA));
        LevelBlockStore deltaStore =
            LevelBlockStore.open(home.blocks(network.pair(), ChainKind.DELTA))) {
      ChainHead alpha =
          ChainHead.restore(alphaStore.begun(genesis.alpha()).orElseThrow(), alphaStore);
      ChainHead delta =
          ChainHead.restore(deltaStore.begun(genesis.delta()).orElseThrow(), deltaStore);
      AlphaView view = new StoredAlphaView(alpha.origin(), alphaStore);
      if (delta.height() < alpha.height()) { // An earlier run was interrupted.
        delta = buildNextBlock(delta, view, List.of()).storeIn(deltaStore);
      }
      long height = alpha.height() + blocks;
      while (alpha.height() < height) {
        List<SignedTransaction> signed =
            LongStream.range(alpha.height() * transfers, alpha.nextHeight() * transfers)
                .parallel()
                .mapToObj(number -> senders.signNthTransfer(number))
                .toList();
        alpha = buildNextBlock(alpha, view, signed).storeIn(alphaStore);
        delta = buildNextBlock(delta, view, List.of()).storeIn(deltaStore);
      }
      return height;
    }
  }

  private LedgerStep.Applied buildNextBlock(
      ChainHead head, AlphaView alpha, List<SignedTransaction> signed) {
    KeyPair proposer = others.get((int) (head.height() % others.size()));
    long millis =
        Math.min(firstMillis + head.height() * INTERVAL.toMillis(), firstMillis + ageMillis);
    List<KeyPair> quorum = others.subList(0, 2 * head.committee().size() / 3 + 1);
    return BenchChain.buildNextBlock(head, alpha, proposer.publicKey(), millis, signed, quorum);
  }
}
