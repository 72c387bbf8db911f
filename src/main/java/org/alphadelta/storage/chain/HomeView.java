package org.alphadelta.storage.chain;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.proof.ChainTrust;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.History;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.leveldb.LevelCopy;

/**
 * Reads the chains of a home, and changes nothing there. Its node may be running. Every method
 * blocks, and throws {@code StoreDamage} for a damaged file.
 *
 * <p>Opening LevelDB writes, so {@link StoredBlocks} reads single records from its files.
 */
public record HomeView(HomeLayout home) {
  private static final Disk DISK = new ReadOnlyDisk();

  /** Returns the id of the chains that the home runs, or empty if it has no genesis yet. */
  public Optional<GenesisPairId> readCurrentPair() {
    return new ChainPointer(DISK, home).read();
  }

  /** Returns the genesis of every chain pair. */
  public List<GenesisPair> readPairs() {
    return ChainDirectory.readAllPairs(DISK, home);
  }

  public Optional<GenesisPair> readGenesis(GenesisPairId pair) {
    return new ChainDirectory(DISK, home, pair).readGenesis();
  }

  public boolean isDropped(GenesisPairId pair) {
    return DISK.exists(home.droppedMarker(pair));
  }

  /** Returns whether a chain has a block store that is neither dropped nor still being built. */
  public boolean hasStore(GenesisPairId pair, ChainKind kind) {
    Path blocks = home.blocks(pair, kind);
    return !isDropped(pair)
        && LevelCopy.isDatabase(blocks)
        && !new StoreFiles(blocks).isUnfinished();
  }

  /**
   * Verifies the signatures from a chain's genesis to its newest stored block. Returns empty on
   * success, and if the chain has no block.
   */
  public Optional<Rejection> checkHeadCertifiedFromGenesis(
      GenesisPair pair, ChainKind kind, SignatureVerifier verifier) {
    Path blocks = home.blocks(pair.id(), kind);
    long height = hasStore(pair.id(), kind) ? StoredBlocks.readHeight(blocks) : 0;
    if (height == 0) {
      return Optional.empty();
    }
    Optional<CertifiedBlock> newest =
        Optional.ofNullable(StoredBlocks.read(blocks, Set.of(height)).blocks().get(height))
            .flatMap(CommittedBlock::toCertified);
    if (newest.isEmpty() || !pair.committee().hash().equals(pair.of(kind).header().committee())) {
      return Optional.of(
          Rejection.of("not-certified", "Nothing leads from the genesis to block " + height + "."));
    }
    Header header = newest.get().block().header();
    return new ChainTrust(pair.id().chain(kind), pair.committee(), verifier)
        .verifyChanges(StoredBlocks.readChanges(blocks))
        .check(
            trust ->
                trust.checkHeader(
                    header, newest.get().certificate(), StoredBlocks.readSplit(blocks)));
  }

  /** Returns the history of each stored chain that has changed a validator, without its split. */
  public List<History> readCommitteeHistories() {
    List<History> histories = new ArrayList<>();
    for (GenesisPair pair : readPairs()) {
      for (ChainKind kind : ChainKind.values()) {
        if (hasStore(pair.id(), kind)) {
          List<CommitteeChange> changes = StoredBlocks.readChanges(home.blocks(pair.id(), kind));
          histories.add(History.of(pair.id().chain(kind), changes, Optional.empty()));
        }
      }
    }
    return histories.stream().filter(history -> history.epoch() > 0).toList();
  }

  /** Returns the block stores of all chains that are not dropped, whether or not they exist. */
  public List<StoreFiles> stores() {
    return home.pairNamesWithBlocks(DISK).stream()
        .flatMap(pair -> Stream.of(ChainKind.values()).map(kind -> home.blocks(pair, kind)))
        .map(StoreFiles::new)
        .toList();
  }

  /** Returns the LevelDB directories of the {@link #stores} that are not still being built. */
  public List<Path> databases() {
    return stores().stream()
        .filter(store -> !store.isUnfinished())
        .map(StoreFiles::directory)
        .toList();
  }
}
