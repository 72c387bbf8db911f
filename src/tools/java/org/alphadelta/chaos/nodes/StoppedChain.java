package org.alphadelta.chaos.nodes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Deployment;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.harness.Directories;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.signing.FileSignState;

/**
 * What a stopped node has on its disk of one chain. It is read from copies, so the node finds its
 * files exactly as it has left them.
 *
 * @param height the newest block that can be read
 * @param lastSigned the newest signature in the signing state, or empty if none can be read
 */
record StoppedChain(ChainName chain, long height, Optional<OwnMessage> lastSigned) {
  /**
   * Reads a chain, and passes on its blocks from the height {@code from} on. Returns empty if the
   * node has no block store for it that can be opened.
   */
  static Optional<StoppedChain> read(
      Homes homes, NodeHome node, ChainName chain, long from, Consumer<CommittedBlock> blocks) {
    Optional<Path> original =
        Stream.of(node.layout(), node.layout().archive())
            .map(home -> home.blocks(homes.pair(chain.pair()), chain.kind()))
            .filter(Files::isDirectory)
            .findFirst();
    if (original.isEmpty()) {
      return Optional.empty();
    }
    Path copy = homes.scratchDirectory(node.name() + ".blocks");
    Directories.copy(original.get(), copy);
    try (LevelBlockStore store = LevelBlockStore.open(copy)) {
      long height = Math.min(from - 1, store.height());
      for (long next = from; next <= store.height(); next++) {
        Optional<CommittedBlock> block = block(store, next);
        if (block.isPresent()) {
          blocks.accept(block.get());
          height = next;
        } else if (homes.isPruned(node.name()) && next <= store.height() - Deployment.KEPT_BLOCKS) {
          height = from - 1; // Pruning spares a few old blocks, so the unbroken range begins later.
        } else if (!homes.isPruned(node.name())
            && (height >= from || from > 1 || !homes.mayBeginWithSnapshot(node.name()))) {
          break; // Only pruning leaves gaps, between the blocks that prove changes and upgrades.
        }
      }
      return Optional.of(new StoppedChain(chain, height, readLastSigned(homes, node, chain)));
    } catch (StoreDamage | UncheckedIOException e) {
      return Optional.empty();
    } finally {
      Directories.delete(copy);
    }
  }

  private static Optional<CommittedBlock> block(LevelBlockStore store, long height) {
    try {
      return store.block(height);
    } catch (StoreDamage e) {
      return Optional.empty();
    }
  }

  private static Optional<OwnMessage> readLastSigned(Homes homes, NodeHome node, ChainName chain) {
    if (!Files.isDirectory(node.layout().signing()) || !homes.ownsSigningState(node.name())) {
      return Optional.empty();
    }
    HomeLayout copy = new HomeLayout(homes.scratchDirectory(node.name() + ".signing"));
    Directories.copy(node.layout().signing(), copy.signing());
    FileSignState state =
        new FileSignState(
            new FileDisk(), copy, homes.id(chain), new ValidatorId(node.node().key()));
    try {
      return state.load().flatMap(SignRecord::last);
    } catch (IOException | StoreDamage e) {
      return Optional.empty();
    } finally {
      state.close();
      Directories.delete(copy.root());
    }
  }
}
