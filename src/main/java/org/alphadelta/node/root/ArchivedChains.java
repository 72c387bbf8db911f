package org.alphadelta.node.root;

import com.google.common.base.Suppliers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.chain.ledger.ChainLedger;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.storage.chain.HomeView;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.conversion.AnyStore;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * Lets a mainnet node read the chains that the handover has moved to the archive, so that an
 * account's feed continues at the same port. The archive process may hold their stores. This class
 * therefore opens a copy of each, made of hard links when it is first needed. Thread-safe; every
 * method may block.
 */
public final class ArchivedChains implements AutoCloseable {
  /** How often to call {@link #releaseUnused}. */
  public static final Duration RELEASE_EVERY = Duration.ofSeconds(10);

  private final Disk disk;
  private final HomeView archive;
  private final Supplier<List<GenesisPair>> pairs;
  private final Map<ChainId, LedgerView> views = new HashMap<>();
  private final List<LevelBlockStore> stores = new ArrayList<>();
  private boolean isClosed;

  /** Reads nothing yet. Unless {@code isOn}, the archive appears empty. */
  public ArchivedChains(Disk disk, HomeLayout home, boolean isOn) {
    this.disk = disk;
    this.archive = new HomeView(home.archive());
    this.pairs = Suppliers.memoize(() -> isOn ? readLineage(archive) : List.of());
  }

  private static List<GenesisPair> readLineage(HomeView archive) {
    List<GenesisPair> all = archive.readPairs();
    Optional<GenesisPairId> last = archive.readCurrentPair();
    return all.stream()
        .filter(pair -> last.equals(Optional.of(pair.id())))
        .flatMap(pair -> Stream.concat(Stream.of(pair), StartGate.predecessors(pair, all).stream()))
        .filter(pair -> !archive.isDropped(pair.id()))
        .toList();
  }

  /** Returns the archived pairs, the newest first. */
  List<GenesisPairId> pairs() {
    return pairs.get().stream().map(GenesisPair::id).toList();
  }

  /** Returns a chain as it was when this process first read it. */
  Optional<LedgerView> findView(PairSelector name, ChainKind kind) {
    return pairs.get().stream()
        .filter(pair -> name.matches(pair.id(), pair.id()))
        .findFirst()
        .flatMap(pair -> openView(pair, kind));
  }

  private synchronized Optional<LedgerView> openView(GenesisPair pair, ChainKind kind) {
    ChainId chain = pair.id().chain(kind);
    if (!isClosed && !views.containsKey(chain) && archive.hasStore(pair.id(), kind)) {
      LevelBlockStore store = openCopy(pair.id(), kind);
      try {
        ChainHead head = ChainHead.restore(store.begun(pair.of(kind)).orElseThrow(), store);
        views.put(chain, new ChainLedger.View(pair.of(kind), head, store, List.of()));
      } catch (RuntimeException e) {
        store.close();
        throw e;
      }
      stores.add(store);
      store.startIndexing();
    }
    return Optional.ofNullable(views.get(chain));
  }

  private LevelBlockStore openCopy(GenesisPairId pair, ChainKind kind) {
    Path copy = archive.home().archivedStoreCopy(pair, kind);
    new FileTree(disk, copy).delete();
    try {
      return AnyStore.openCopy(
          archive.home().blocks(pair, kind), copy, Retention.STANDARD.withAccountIndex(true));
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot copy the archived blocks to " + copy, e);
    }
  }

  /** Frees the files and memory of each store that has not been read since the last call. */
  public synchronized void releaseUnused() {
    if (!isClosed) {
      stores.forEach(LevelBlockStore::releaseIfUnused);
    }
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    stores.forEach(LevelBlockStore::close);
  }
}
