package org.alphadelta.trust;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.chaos.engine.FaultyDisk;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.node.bootstrap.FetcherJournal;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.CachedGenesis;
import org.alphadelta.storage.genesis.GenesisCache;

/** What a node keeps over restarts: its settings, its disk, its journal and its blocks. */
final class DurableNode {
  static final HomeLayout HOME = new HomeLayout(Path.of("/simulated/home"));

  /**
   * The operator's choices.
   *
   * @param follows whether the node moves on to the newest generation of its network
   * @param snapshots whether it starts from a snapshot
   */
  record Settings(Pins pins, boolean follows, boolean snapshots, Optional<PublicKey> validator) {}

  private final NetworkStory truth;
  private final NamedRandom dice;
  private final FetcherJournal journal = new FetcherJournal();
  private final Map<ChainId, ChainStore> stores = new LinkedHashMap<>();
  private FaultyDisk disk = new FaultyDisk();

  DurableNode(NetworkStory truth, NamedRandom dice) {
    this.truth = truth;
    this.dice = dice.fork();
  }

  NetworkStory truth() {
    return truth;
  }

  Disk disk() {
    return disk;
  }

  FetcherJournal journal() {
    return journal;
  }

  Map<ChainId, ChainStore> stores() {
    return stores;
  }

  /** Cuts the power of the running node, if any, and starts it again. */
  NodeRun start(Settings settings, List<Remote> peers) {
    disk = disk.afterPowerLoss(dice.fork().random());
    return new NodeRun(this, settings, peers, dice.fork());
  }

  /** Runs the node until one of its next disk operations crashes it, or the time is up. */
  void crash(NodeRun node, int ticks) {
    disk.scheduleFault(disk.countOperations() + dice.between(1, 120), FaultyDisk.Fault.CRASH_TORN);
    try {
      node.runFor(ticks);
    } catch (FaultyDisk.Crash expected) {
      assertOnlyTrueBlocks();
    }
  }

  void importGenesis(GenesisPair pair) {
    new GenesisCache(disk, HOME, any -> Optional.empty()).write(new CachedGenesis(pair, List.of()));
  }

  /** Gives the node the blocks of a chain. */
  void store(ChainVersion chain) {
    disk.mkdirs(
        HOME.blocks(
                truth.find(chain.id().network(), chain.id().generation()).orElseThrow().id(),
                chain.id().kind())
            .resolve("pages")); // An empty folder is no store.
    stores.put(chain.id(), new ChainStore(chain));
  }

  boolean hasReached(PairVersion generation) {
    return generation.chains().stream()
        .allMatch(
            chain ->
                Optional.ofNullable(stores.get(chain.id()))
                    .filter(store -> store.height() == chain.height())
                    .isPresent());
  }

  void assertOnlyTrueBlocks() {
    stores
        .values()
        .forEach(
            store -> store.chain().last().ifPresent(step -> assertTrue(step.header(), "executed")));
  }

  void assertTrue(Header header, String use) {
    if (!truth.contains(header)) {
      throw new AssertionError(
          use + " the false block " + header.height() + " of " + header.chain());
    }
  }

  /** Copies the files to a real directory, for code that needs one. */
  HomeLayout export(Path directory) {
    export(HOME.root(), directory);
    return new HomeLayout(directory);
  }

  private void export(Path from, Path to) {
    disk.list(from).forEach(name -> export(from.resolve(name), to.resolve(name)));
    if (disk.files().contains(from)) {
      try {
        MoreFiles.createParentDirectories(to);
        Files.write(to, disk.read(from, Integer.MAX_VALUE).orElseThrow().toArray());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
