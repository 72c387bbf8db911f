package org.alphadelta.inspect.explain;

import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.governance.RatifierEvent;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.store.chain.StoredBlocks;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.ReadOnlyDisk;
import org.alphadelta.store.disk.StoreDamage;

/** When the block of a decision was made. A journal says only when the node heard of it. */
public interface BlockTimes {
  BlockTimes UNKNOWN = decision -> Optional.empty();

  Optional<Long> millis(RatifierEvent decision);

  /** From the blocks of a home, as far as they can be read. */
  static BlockTimes of(HomeLayout home) {
    return decision -> {
      try {
        return new ReadOnlyDisk()
            .list(home.chains()).stream()
                .map(
                    pair ->
                        StoredBlocks.read(
                            home.blocks(pair, ChainKind.ALPHA), Set.of(decision.height())))
                .flatMap(stored -> stored.blocks().values().stream())
                .map(CertifiedBlock::block)
                .filter(block -> block.hash().equals(decision.block()))
                .map(block -> block.header().timeMillis())
                .findFirst();
      } catch (DiskFailure | StoreDamage unreadable) {
        return Optional.empty();
      }
    };
  }
}
