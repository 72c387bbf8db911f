package org.alphadelta.inspect;

import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.ChainKind;
import org.alphadelta.governance.RatifierEvent;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.store.DiskFailure;
import org.alphadelta.store.HomeLayout;
import org.alphadelta.store.ReadingDisk;
import org.alphadelta.store.StoreDamage;
import org.alphadelta.store.StoredBlocks;

/** When the block of a decision was made. A journal says only when the node heard of it. */
public interface BlockTimes {
  BlockTimes UNKNOWN = decision -> Optional.empty();

  Optional<Long> millis(RatifierEvent decision);

  /** From the blocks of a home, as far as they can be read. */
  static BlockTimes of(HomeLayout home) {
    return decision -> {
      try {
        return new ReadingDisk()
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
