package org.alphadelta.cluster;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.alphadelta.consensus.message.Position;
import org.alphadelta.consensus.message.SigningStep;
import org.alphadelta.consensus.signing.SignRecord;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.genesis.UpgradeCertificates;
import org.alphadelta.ledger.SharedBlocks;
import org.alphadelta.store.chain.ChainPointer;
import org.alphadelta.store.chain.StoredBlocks;
import org.alphadelta.store.disk.AtomicFile;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.Quarantine;
import org.alphadelta.store.disk.ReadOnlyDisk;
import org.alphadelta.store.genesis.GenesisFiles;
import org.alphadelta.store.genesis.GenesisRebuild;
import org.alphadelta.store.genesis.GenesisSummary;
import org.alphadelta.store.signing.CertificateStore;
import org.alphadelta.store.signing.FileConsensusLog;
import org.alphadelta.store.signing.FileSignState;

/**
 * Synchronizes a machine's copies of the shared files with the database. If a local copy has a
 * later signature than the database, the database was rolled back, and no machine may sign until it
 * is recovered.
 */
public final class SharedHome {
  private static final int LIMIT = Integer.MAX_VALUE - 64;

  /** A height that no chain ever reaches. */
  private static final long FOR_EVER = Long.MAX_VALUE - 1;

  private final Disk local;
  private final HomeLayout home;
  private final SharedStore store;
  private final SharedDisk disk;
  private final LocalCopies copies;

  public SharedHome(Disk local, HomeLayout home, SharedStore store) {
    this.local = local;
    this.home = home;
    this.store = store;
    this.disk = new SharedDisk(local, home, store);
    this.copies = new LocalCopies(local, home);
  }

  /** Returns the disk for the node that signs in this home. */
  public Disk disk() {
    return disk;
  }

  /**
   * Returns the recently decided blocks in the database, through which the signing machine passes
   * them to its successor.
   */
  public SharedBlocks blocks() {
    return store;
  }

  /**
   * Replaces every local copy with the database's file.
   *
   * @throws SeatLost if the database has lost a signature; signing is then paused until recovery
   */
  public void copyHere() {
    copyKnown().forEach(this::download);
  }

  /**
   * Replaces every local copy with the database's file, like {@link #copyHere}. Returns false if
   * this machine joined the network at a later generation than the validator has reached. The
   * machine cannot sign then, because it cannot get the earlier generation's blocks.
   */
  public boolean copyUnlessTooLate() {
    Map<String, SharedStore.Entry> unseen = copyKnown();
    boolean tooLate =
        new ChainPointer(local, home)
            .read()
            .filter(here -> unseen.keySet().stream().anyMatch(log -> copies.isBefore(log, here)))
            .isPresent();
    if (!tooLate) {
      unseen.forEach(this::download);
    }
    return !tooLate;
  }

  /**
   * Copies the database's files for the chain pairs that this machine has. Returns the consensus
   * logs that the validator still needs but whose chain pairs this machine lacks.
   */
  private Map<String, SharedStore.Entry> copyKnown() {
    SortedMap<String, SharedStore.Entry> entries = store.entries();
    for (Path copy : copies.signStates()) {
      if (isAhead(copy, entries)) {
        throw store.doubt(
            copy
                + " holds a signature at "
                + copies.record(copy).watermark()
                + " that the database lacks; was the database restored from an older copy?");
      }
    }
    copies.all().stream()
        .filter(copy -> !entries.containsKey(copies.name(copy)))
        .forEach(this::upload);
    Map<String, SharedStore.Entry> unseen = new TreeMap<>(entries);
    unseen.keySet().removeIf(name -> !copies.isOfUnseenPair(name));
    entries.keySet().removeAll(unseen.keySet());
    entries.forEach(this::download);
    // A machine that was added after an upgrade does not need the chains that the validator has
    // left.
    unseen.keySet().removeIf(copies::isOfLeftPair);
    return unseen;
  }

  private void download(String name, SharedStore.Entry entry) {
    new AtomicFile(local, home.home().resolve(name)).replace(store.read(name, entry));
  }

  private boolean isAhead(Path signState, Map<String, SharedStore.Entry> entries) {
    String known =
        Optional.ofNullable(entries.get(copies.name(signState)))
            .flatMap(SharedStore.Entry::position)
            .orElse(PositionText.of(Position.NONE));
    return copies.position(signState).orElseThrow().compareTo(known) > 0;
  }

  /**
   * Restores the signatures and locks that the database lost from this machine's copies. Signing
   * then resumes, unless another machine has later signatures.
   */
  public void remind() throws IOException {
    uploadLost();
    SigningRecovery all = store.recollection();
    if (all.isComplete() && all.isWhole()) {
      if (!all.silent().isEmpty()) {
        forbidSeen();
      }
      store.trust();
    } else {
      store.giveUp();
    }
  }

  /**
   * Uploads the local files that are newer than the database's. Each consensus log goes before its
   * signing state, because recovery assumes that a restored signature's locked block is restored
   * too.
   */
  private void uploadLost() {
    SortedMap<String, SharedStore.Entry> entries = store.entries();
    for (Path copy : copies.signStates()) {
      if (isAhead(copy, entries)) {
        copies.log(copies.record(copy).chain()).ifPresent(this::upload);
        upload(copy);
      }
    }
    copyHere();
  }

  /**
   * Ends recovery from a database rollback by forbidding signatures up to the given height on each
   * listed chain, even a chain that the database does not know. On unlisted chains it forbids
   * signing entirely, because their lost signatures are unknown.
   */
  public void forbid(PublicKey validator, Map<ChainId, Long> heights) throws IOException {
    uploadLost();
    Map<ChainId, Long> all = new LinkedHashMap<>(heights);
    copies.signStates().forEach(copy -> all.putIfAbsent(copies.record(copy).chain(), FOR_EVER));
    for (Map.Entry<ChainId, Long> last : all.entrySet()) {
      raise(last.getKey(), validator, endOf(last.getValue()));
    }
    store.trust();
  }

  /**
   * Forbids signatures up to the latest position that this machine saw in the database or in its
   * blocks. This applies even if the operator has confirmed that a lost machine signed nothing
   * later.
   */
  private void forbidSeen() throws IOException {
    Map<String, String> seen = RollbackDetector.newest(List.of(RollbackDetector.seen(local, home)));
    for (Path copy : copies.signStates()) {
      SignRecord record = copies.record(copy);
      raise(
          record.chain(),
          record.key(),
          PositionText.parse(seen.getOrDefault(copies.name(copy), PositionText.of(Position.NONE))));
      long stored =
          copies
              .log(record.chain())
              .map(log -> StoredBlocks.height(log.resolveSibling("blocks")))
              .orElse(0L);
      if (stored > 0) {
        raise(record.chain(), record.key(), endOf(stored));
      }
    }
  }

  private static Position endOf(long height) {
    return new Position(height, Integer.MAX_VALUE, SigningStep.PRECOMMIT);
  }

  private void raise(ChainId chain, PublicKey validator, Position end) throws IOException {
    FileSignState state = new FileSignState(disk, home, chain, validator);
    try {
      state.ensure();
      state.change(record -> end.compareTo(record.watermark()) > 0 ? record.raisedTo(end) : record);
    } finally {
      state.close();
    }
  }

  /**
   * Returns whether each chain has its blocks up to height - 1, where height is the one that the
   * validator's consensus log has reached.
   *
   * @param stored maps a consensus log's path to the local height of its chain
   * @param withShared whether blocks in the database count as available
   */
  public boolean hasBlocks(ToLongFunction<Path> stored, boolean withShared) {
    for (Path copy : copies.signStates()) {
      SignRecord signed = copies.record(copy);
      Optional<Path> log = copies.log(signed.chain());
      if (log.isEmpty()) {
        continue;
      }
      long needed =
          Math.max(recover(log.get()), signed.last().isPresent() ? signed.watermark().height() : 0)
              - 1;
      long here = stored.applyAsLong(log.get());
      if (here < needed && !(withShared && store.hasBlocks(signed.chain(), here, needed))) {
        return false;
      }
    }
    return true;
  }

  /** Opens a log, which removes any torn end, and returns its height. */
  private long recover(Path path) {
    try {
      FileConsensusLog log = FileConsensusLog.open(local, path);
      log.close();
      return log.height();
    } catch (IOException e) {
      throw new DiskFailure("read", path, e);
    }
  }

  /**
   * Returns the height of the block store next to a consensus log. A node may have the store open.
   */
  public static long storedHeight(Path log) {
    try {
      return StoredBlocks.height(log.resolveSibling("blocks"));
    } catch (DiskFailure failure) {
      if (failure.getCause() instanceof NoSuchFileException) {
        return 0; // the node has just deleted a file; the next poll reads again
      }
      throw failure;
    }
  }

  /**
   * Moves to quarantine each chain pair that this machine followed without ever signing on it. The
   * signing node would otherwise mistake the missing signing states for a lost disk. No node may be
   * running.
   */
  public void putFollowedAside(PublicKey validator) {
    for (GenesisSummary known : GenesisFiles.read(new ReadOnlyDisk(), home).pairs()) {
      boolean signs =
          Stream.of(ChainKind.values())
              .map(kind -> home.signState(known.pair().chain(kind), validator))
              .allMatch(local::exists);
      if (!signs || isOnlyForbidden(known, validator)) {
        new Quarantine(local, home).take(home.pair(known.pair()));
      }
    }
  }

  /**
   * Returns whether a database rollback lost the validator's upgrade to this chain pair, including
   * its attestation as a governor. The upgrade must then be carried out again.
   */
  private boolean isOnlyForbidden(GenesisSummary known, PublicKey validator) {
    GenesisPairId pair = known.pair();
    return known.committee().keys(Role.GOVERNOR).contains(validator)
        && !local.exists(home.attestation(pair.network().number(), pair.generation(), validator))
        && copies.record(home.signState(pair.chain(ChainKind.ALPHA), validator)).isRaised();
  }

  /**
   * Returns whether this machine has, or can rebuild, the genesis of every chain pair that the
   * validator has upgraded to and is still part of.
   */
  public boolean hasGenesis(PublicKey validator) {
    for (UpgradeCertificate upgrade : new CertificateStore(local, home).all()) {
      GenesisPairId pair = UpgradeCertificates.successor(upgrade.terms());
      Path signState = home.signState(pair.chain(ChainKind.ALPHA), validator);
      boolean needed = local.exists(signState) && copies.record(signState).lastHeight().isEmpty();
      if (needed
          && !local.exists(home.genesis(pair))
          && !new GenesisRebuild(local, home).hasFiles(upgrade.terms())) {
        return false;
      }
    }
    return true;
  }

  /** Uploads all shared files of a home that has signed on its own until now. */
  void copyThere() {
    store.entries();
    copies.all().forEach(this::upload);
  }

  /**
   * Uploads a file. A log's torn end is removed first, because the database holds only complete
   * writes.
   */
  private void upload(Path file) {
    if (file.endsWith(SharedDisk.LOG)) {
      recover(file);
    }
    disk.replace(file, local.read(file, LIMIT).orElseThrow(), copies.position(file));
  }
}
