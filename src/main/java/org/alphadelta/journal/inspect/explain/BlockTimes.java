package org.alphadelta.journal.inspect.explain;

import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.governance.governor.RatifierEvent;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.storage.chain.StoredBlocks;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * Looks up the timestamp of the block that decided a proposal. Only journals of 0.2.0 need this,
 * because their events lack that time.
 */
public interface BlockTimes {
  BlockTimes UNKNOWN = decision -> Optional.empty();

  Optional<Long> findTimeMillis(RatifierEvent decision);

  /**
   * Returns a {@link BlockTimes} that reads timestamps from the Alpha block stores of a home. It
   * returns empty for a block that is missing or unreadable.
   */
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
                .map(CommittedBlock::block)
                .filter(block -> block.hash().equals(decision.block()))
                .map(block -> block.header().timeMillis())
                .findFirst();
      } catch (DiskFailure | StoreDamage unreadable) {
        return Optional.empty();
      }
    };
  }
}
