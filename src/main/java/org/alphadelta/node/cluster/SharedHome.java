package org.alphadelta.node.cluster;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.journal.HomeEvent;
import org.alphadelta.node.runtime.PendingEvents;
import org.alphadelta.protocol.consensus.engine.ConsensusLog;
import org.alphadelta.protocol.consensus.engine.LogEntry;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.ledger.block.SharedBlocks;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.chain.StoredBlocks;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.Quarantine;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.genesis.GenesisFiles;
import org.alphadelta.storage.genesis.GenesisRebuild;
import org.alphadelta.storage.genesis.GenesisSummary;
import org.alphadelta.storage.signing.FileConsensusLog;
import org.alphadelta.storage.signing.FileSignState;
import org.alphadelta.storage.signing.Recovery;
import org.alphadelta.storage.signing.SigningCheck;
import org.alphadelta.storage.signing.SigningOrigin;

/**
 * Keeps one machine's local signing files in step with the database that a clustered validator's
 * machines share. If a local file has a later signature than the database, the database was rolled
 * back. No machine may then sign until recovery from the rollback has finished.
 */
public final class SharedHome {
  private static final int LIMIT = Integer.MAX_VALUE - 64;

  private final Disk local;
  private final HomeLayout home;
  private final SharedStore store;
  private final SharedDisk disk;
  private final LocalCopies copies;
  private final Seat taken;

  public SharedHome(Disk local, HomeLayout home, HeldSeat seat) {
    this.local = local;
    this.home = home;
    this.taken = seat.seat();
    this.store = new SharedStore(seat);
    this.disk = new SharedDisk(local, home, store);
    this.copies = new LocalCopies(local, home);
  }

  /**
   * Returns the disk that the signing node must use. It writes signing states and consensus logs to
   * the database before it writes them locally.
   */
  public Disk disk() {
    return disk;
  }

  /**
   * Returns the database's store of recently decided blocks. The signing machine writes blocks
   * there, so that the machine that takes over in a failover can read them.
   */
  public SharedBlocks blocks() {
    return store;
  }

  /**
   * Overwrites this machine's signing states, consensus logs and certificates with the versions in
   * the validator's database.
   *
   * @throws SeatLost if a local file shows that the database has lost a signature; signing is then
   *     paused until recovery
   */
  void syncFromDatabase() {
    syncFilesAndReturnSkipped().forEach(this::download);
  }

  /**
   * Overwrites this machine's signing files with the versions in the database, like {@link
   * #syncFromDatabase}. Returns false if this machine cannot sign yet because of an upgrade: it
   * started directly on the new chains, but the validator still has to finish the old chains, whose
   * blocks this machine lacks.
   */
  public boolean trySyncFromDatabase() {
    Map<FileKey, Bytes> unseen = syncFilesAndReturnSkipped();
    boolean tooLate =
        new ChainPointer(local, home)
            .read()
            .filter(
                here ->
                    unseen.keySet().stream()
                        .anyMatch(log -> copies.isOfEarlierPair(log.name(), here)))
            .isPresent();
    if (!tooLate) {
      unseen.forEach(this::download);
    }
    return !tooLate;
  }

  /**
   * Copies the validator's signing files from the database to this machine, after uploading any
   * that only this machine has. A consensus log is skipped if this machine has no directory for its
   * chain.
   *
   * @return the skipped logs that may still be needed, which excludes those of chains that the
   *     validator has left in an upgrade
   */
  private Map<FileKey, Bytes> syncFilesAndReturnSkipped() {
    SortedMap<String, SharedStore.Entry> entries = store.loadEntries();
    for (Path copy : copies.listSignStates()) {
      if (isAheadOfDatabase(copy, entries)) {
        throw store.markRolledBack(
            RollbackDetector.CAUSE
                + copies.databaseNameOf(copy)
                + " holds a signature at "
                + copies.readSignRecord(copy).watermark()
                + " that the database lacks");
      }
    }
    copies.listFiles().stream()
        .filter(copy -> !entries.containsKey(copies.databaseNameOf(copy)))
        .forEach(this::upload);
    Map<FileKey, Bytes> differing = readDifferingFiles();
    for (Path copy : copies.listSignStates()) {
      Bytes shared = differing.get(copies.keyOf(copy));
      if (shared != null && restoreLastSignableHeight(copy, shared)) {
        differing = readDifferingFiles();
      }
    }
    Map<FileKey, Bytes> unseen = new LinkedHashMap<>(differing);
    unseen.keySet().removeIf(file -> !copies.lacksPairDirectory(file));
    differing.keySet().removeAll(unseen.keySet());
    differing.forEach(this::download);
    // A machine that was added after an upgrade does not need the chains that the validator has
    // left.
    unseen.keySet().removeIf(log -> copies.isLogOfEndedChain(log.name()));
    // Nor does it need those that the validator has only followed, which get no last signable
    // height.
    unseen.values().removeIf(log -> readSharedLogHeight(log) == 0);
    return unseen;
  }

  /** Returns the database's files that this machine lacks, or has with other content. */
  private Map<FileKey, Bytes> readDifferingFiles() {
    Map<String, Hash> hashes = new TreeMap<>();
    for (Path copy : copies.listFiles()) {
      try {
        local
            .read(copy, LIMIT)
            .ifPresent(bytes -> hashes.put(copies.databaseNameOf(copy), Sha256.plain(bytes)));
      } catch (DiskFailure unreadable) {
        // The download replaces it.
      }
    }
    return store.readDifferingFiles(hashes);
  }

  /**
   * A rollback can lose a last signable height without any signature, so no position shows the
   * loss. Returns whether it had.
   */
  private boolean restoreLastSignableHeight(Path signState, Bytes content) {
    Optional<Long> mark = copies.readSignRecord(signState).lastHeight();
    if (mark.isEmpty()) {
      return false;
    }
    SignRecord shared = readViaTemporaryFile(content, copies::readSignRecord);
    if (shared.lastHeight().isEmpty()) {
      FileSignState.overwrite(disk, home, shared.withLastSignableHeight(mark.get()));
    }
    return shared.lastHeight().isEmpty();
  }

  private void download(FileKey file, Bytes content) {
    new AtomicFile(local, file.path(home)).replace(content);
  }

  private boolean isAheadOfDatabase(Path signState, Map<String, SharedStore.Entry> entries) {
    String known =
        Optional.ofNullable(entries.get(copies.databaseNameOf(signState)))
            .flatMap(SharedStore.Entry::position)
            .orElse(PositionText.of(Position.NONE));
    return copies.readSignPosition(signState).orElseThrow().compareTo(known) > 0;
  }

  /**
   * After a database rollback, uploads the signing states and consensus logs that are newer on this
   * machine than in the database. Signing then resumes, unless another machine of the validator has
   * not reported yet or has still newer signatures.
   */
  public void restoreLostSignatures() throws IOException {
    uploadLostSignStates();
    SigningRecovery all = store.readRecovery();
    if (all.hasEnoughReports() && all.hasAllReportedSignatures()) {
      if (!all.silent().isEmpty()) {
        raiseWatermarksToSeen();
      }
      recordRecoveryAndReleaseSeat();
    } else {
      store.releaseSeat();
    }
  }

  /**
   * Ends recovery from a database rollback at once, for a validator with a remote signer. The
   * signer has every signature and the lock, so no report is needed and no height is forbidden. The
   * locked block itself is only in the consensus log, and no peer may have it.
   *
   * @param needed the signer's locks on blocks that neither this machine's store nor another
   *     validator can supply
   * @return the chain whose log lacks such a block. Signing then stays paused, because a term would
   *     replace the log that the last holder may still bring.
   */
  public Optional<ChainId> resumeUnlessLockedBlockMissing(Map<ChainId, PolkaCertificate> needed)
      throws IOException {
    store.loadEntries();
    Map<FileKey, Bytes> differing = readDifferingFiles();
    for (Path log : findLogsAheadOfBlocks(copies)) {
      Bytes shared = differing.get(copies.keyOf(log));
      if (shared != null && isLocalLogNewer(log, shared)) {
        upload(log);
      }
    }
    uploadLostSignStates();
    for (var lock : needed.entrySet()) {
      Optional<Path> log = copies.findConsensusLog(lock.getKey());
      if (log.isEmpty() || !logCoversLock(log.get(), lock.getValue())) {
        store.releaseSeat();
        return Optional.of(lock.getKey());
      }
    }
    recordRecoveryAndReleaseSeat();
    return Optional.empty();
  }

  /** Returns whether a consensus log has a locked block, or has gone on to a later height. */
  private boolean logCoversLock(Path path, PolkaCertificate lock) throws IOException {
    FileConsensusLog log = FileConsensusLog.open(local, path);
    try {
      ConsensusLog.Entries entries = log.entries();
      for (var next = entries.next(); next.isPresent(); next = entries.next()) {
        if ((next.get() instanceof LogEntry.Built built && built.value().equals(lock.value()))
            || (next.get() instanceof LogEntry.BodyReceived body
                && body.value().equals(lock.value()))) {
          return true;
        }
      }
      return log.height() > lock.height();
    } finally {
      log.close();
    }
  }

  /** Ends the pause. No term can journal its event before that has succeeded. */
  private void recordRecoveryAndReleaseSeat() {
    Seat.Doubt doubt = taken.doubt();
    new PendingEvents(disk, home)
        .add(
            new HomeEvent.Recovered(
                Instant.now().toEpochMilli(),
                HomeEvent.Recovered.DATABASE,
                doubt.since(),
                doubt.reason()),
            last -> last instanceof HomeEvent.Recovered same && same.epoch() == doubt.since());
    store.markRecoveredAndReleaseSeat();
  }

  /** Returns whether this machine has held the seat in a height whose block it has not stored. */
  public static boolean hasUndecidedHeight(Disk local, HomeLayout home) {
    return !findLogsAheadOfBlocks(new LocalCopies(local, home)).isEmpty();
  }

  private static List<Path> findLogsAheadOfBlocks(LocalCopies copies) {
    return copies.listSignStates().stream()
        .map(copies::readSignRecord)
        .filter(state -> state.lastHeight().isEmpty() && state.disabledReason().isEmpty())
        .flatMap(state -> copies.findConsensusLog(state.chain()).stream())
        .filter(
            log ->
                repairLogAndReadHeight(copies.disk(), log)
                    > StoredBlocks.readHeight(log.resolveSibling("blocks")))
        .toList();
  }

  /** Returns the height that a consensus log from the database has reached. */
  private long readSharedLogHeight(Bytes shared) {
    return readViaTemporaryFile(shared, log -> repairLogAndReadHeight(local, log));
  }

  /** Reads the database's version of a file, and leaves the local copy as it is. */
  private <T> T readViaTemporaryFile(Bytes shared, Function<Path, T> reader) {
    Path copy = home.machineLayout().records().resolve("database.log");
    AtomicFile file = new AtomicFile(local, copy);
    file.replace(shared);
    T found = reader.apply(copy);
    file.delete();
    return found;
  }

  private boolean isLocalLogNewer(Path log, Bytes shared) {
    long ahead = repairLogAndReadHeight(local, log) - readSharedLogHeight(shared);
    return ahead > 0
        || (ahead == 0 && local.read(log, LIMIT).orElseThrow().length() > shared.length());
  }

  /**
   * After a database rollback, uploads each local signing state that is newer than the database's
   * version. The chain's consensus log is uploaded first. It holds the block on which the validator
   * is locked, and recovery assumes that a restored signature comes with that block.
   *
   * <p>A signature also counts as newer than a watermark that recovery has raised to the same
   * position. The watermark stays where it is, and consensus sends the signature again unchanged.
   */
  private void uploadLostSignStates() {
    SortedMap<String, SharedStore.Entry> entries = store.loadEntries();
    for (Path copy : copies.listSignStates()) {
      if (isAheadOfDatabase(copy, entries)) {
        copies.findConsensusLog(copies.readSignRecord(copy).chain()).ifPresent(this::upload);
        upload(copy);
      }
    }
    syncFromDatabase();
  }

  /**
   * Prevents double signing after a database rollback when some machine has not reported its last
   * signatures. On each chain, forbids signing up to the last signature that this machine saw in
   * the database. It also forbids signing up to the height of this machine's newest stored block.
   * Both limits apply even if the operator has confirmed that nothing was lost.
   */
  private void raiseWatermarksToSeen() throws IOException {
    Map<String, String> seen =
        RollbackDetector.latestPositions(List.of(RollbackDetector.readSeenPositions(local, home)));
    for (Path copy : copies.listSignStates()) {
      SignRecord record = copies.readSignRecord(copy);
      raiseWatermark(
          record.chain(),
          record.validator(),
          PositionText.parse(
              seen.getOrDefault(copies.databaseNameOf(copy), PositionText.of(Position.NONE))));
      long stored =
          copies
              .findConsensusLog(record.chain())
              .map(log -> StoredBlocks.readHeight(log.resolveSibling("blocks")))
              .orElse(0L);
      if (stored > 0) {
        raiseWatermark(record.chain(), record.validator(), lastPositionAt(stored));
      }
    }
  }

  private static Position lastPositionAt(long height) {
    return new Position(height, Integer.MAX_VALUE, SigningStep.PRECOMMIT);
  }

  private void raiseWatermark(ChainId chain, ValidatorId validator, Position end)
      throws IOException {
    FileSignState state = new FileSignState(disk, home, chain, validator);
    try {

      state.update(
          record ->
              end.compareTo(record.watermark()) > 0 ? record.withRaisedWatermark(end) : record);
    } finally {
      state.close();
    }
  }

  /**
   * Returns whether this machine has the blocks that it needs to take over signing. If the
   * validator's consensus has reached height h on a chain, the machine needs that chain's blocks up
   * to h - 1. The blocks in the database count. A node may be running.
   *
   * @param open the heights of the chains that the node has open
   */
  public boolean hasBlocksToTakeOver(Map<ChainId, Long> open) {
    return hasBlocksToTakeOver(open, true);
  }

  boolean hasBlocksToTakeOver(Map<ChainId, Long> open, boolean withShared) {
    for (Path copy : copies.listSignStates()) {
      SignRecord signed = copies.readSignRecord(copy);
      Optional<Path> log = copies.findConsensusLog(signed.chain());
      if (log.isEmpty() || isDropped(signed.chain())) {
        continue;
      }
      long needed =
          Math.max(
                  repairLogAndReadHeight(new ReadOnlyDisk(), log.get()),
                  signed.last().isPresent() ? signed.watermark().height() : 0)
              - 1;
      if (needed > 0
          && !hasBlocksUpTo(signed, log.get().resolveSibling("blocks"), needed, open, withShared)) {
        return false;
      }
    }
    return true;
  }

  private boolean isDropped(ChainId chain) {
    return ChainDirectory.readDroppedPairs(local, home).stream()
        .anyMatch(pair -> pair.chain(chain.kind()).equals(chain));
  }

  /**
   * Returns the height that a consensus log has reached. Opening the log also removes a partial
   * write that a crash left at its end.
   */
  private static long repairLogAndReadHeight(Disk local, Path path) {
    try {
      FileConsensusLog log = FileConsensusLog.open(local, path);
      log.close();
      return log.height();
    } catch (IOException e) {
      throw new DiskFailure("read", path, e);
    }
  }

  /** It is safe to call this while a node has the block store open. */
  private boolean hasBlocksUpTo(
      SignRecord signed, Path blocks, long needed, Map<ChainId, Long> open, boolean withShared) {
    try {
      long here =
          Optional.ofNullable(open.get(signed.chain()))
              .orElseGet(() -> StoredBlocks.readHeight(blocks));
      return here >= needed
          || (withShared && store.hasBlocks(signed.chain(), here, needed))
          || (signed.lastHeight().isPresent()
              && SigningCheck.hasAllBlocksOfLeftChain(List.of(signed), blocks));
    } catch (DiskFailure failure) {
      if (failure.getCause() instanceof NoSuchFileException) {
        return false; // the node has just deleted a file; the next poll reads again
      }
      throw failure;
    }
  }

  /**
   * Prepares a machine to run on its own. Moves to the quarantine directory any chains that this
   * machine has downloaded but for which the validator has no signing state. Otherwise the node
   * would find blocks without a signing state, conclude that the signing state was lost, and refuse
   * to start. Call this only while no node is running on this machine.
   */
  public void quarantinePairsWithoutSignState(ValidatorId validator) {
    for (GenesisSummary known : GenesisFiles.read(new ReadOnlyDisk(), home).pairs()) {
      boolean signs =
          Stream.of(ChainKind.values())
              .map(kind -> home.signState(known.pair().chain(kind), validator))
              .allMatch(local::exists);
      if (!signs || isUpgradeRolledBack(known, validator)) {
        new Quarantine(local, home).moveIn(home.pair(known.pair()));
      }
    }
  }

  /**
   * Returns whether a database rollback erased the record that this validator has upgraded to the
   * given chains, so that the upgrade must be carried out again. This is detected only for a
   * governor. The signs are that its signature of the genesis is missing, and that its signing
   * state holds no signature, only a limit that rollback recovery set.
   */
  private boolean isUpgradeRolledBack(GenesisSummary known, ValidatorId validator) {
    GenesisPairId pair = known.pair();
    return Stream.concat(
                Stream.of(validator.firstKey()), home.validatorKeyFiles().readPublicKeys().stream())
            .filter(known.committee().keys(Role.GOVERNOR)::contains)
            .anyMatch(
                key ->
                    !local.exists(
                        home.attestation(pair.network().number(), pair.generation(), key)))
        && copies
            .readSignRecord(home.signState(pair.chain(ChainKind.ALPHA), validator))
            .isWatermarkRaisedByOperator();
  }

  /**
   * Returns whether this machine has every genesis that it needs to take over signing. It needs the
   * genesis of each chain pair that the validator has upgraded to and not left since. A genesis
   * that can be rebuilt from stored parameter files counts as present.
   */
  public boolean hasGenesisToTakeOver(ValidatorId validator) {
    for (UpgradeCertificate upgrade : new CertificateStore(local, home).readAll()) {
      GenesisPairId pair = UpgradeCertificates.successor(upgrade.terms());
      Path signState = home.signState(pair.chain(ChainKind.ALPHA), validator);
      boolean needed =
          local.exists(signState) && copies.readSignRecord(signState).lastHeight().isEmpty();
      if (needed
          && new ChainPointer(local, home).read().filter(here -> here.isLaterThan(pair)).isEmpty()
          && !local.exists(home.genesis(pair))
          && !new GenesisRebuild(local, home).hasFiles(upgrade.terms())) {
        return false;
      }
    }
    return true;
  }

  /**
   * Uploads this machine's signing states, consensus logs and certificates to the database. This is
   * used when a single-machine validator becomes a clustered validator.
   */
  void uploadAll() {
    store.loadEntries();
    copies.listFiles().forEach(this::upload);
  }

  /**
   * Leaves the event of a move into the cluster only in the database, so that it commits with it.
   */
  void recordMoveIntoCluster(String machine) {
    var moved =
        new HomeEvent.Moved(Instant.now().toEpochMilli(), HomeEvent.Moved.INTO_CLUSTER, machine);
    disk.replaceInDatabase(
        home.pendingEvents(),
        new PendingEvents(local, home).contentWith(moved, last -> false),
        Optional.empty());
  }

  /**
   * Uploads a local file to the database. If it is a consensus log, a partial write at its end is
   * removed first, because the database must hold only complete writes.
   */
  private void upload(Path file) {
    if (file.endsWith(SharedDisk.LOG)) {
      repairLogAndReadHeight(local, file);
    }
    disk.replaceInDatabase(
        file, local.read(file, LIMIT).orElseThrow(), copies.readSignPosition(file));
  }

  /**
   * Applies {@link SigningOrigin#applyRecovery} to the database. Signing stays paused. The logs of
   * chains with signing disabled are emptied, or a machine would wait for old blocks that no peer
   * may have.
   */
  void applyRecovery(ValidatorId validator, Recovery recovery) {
    uploadLostSignStates();
    new SigningOrigin(disk, home, validator).applyRecovery(recovery);
    store.loadEntries().keySet().stream()
        .filter(copies::isLogOfDisabledChain)
        .flatMap(name -> FileKey.parse(name).stream())
        .forEach(
            log ->
                disk.replaceInDatabase(
                    log.path(home), FileConsensusLog.emptyLogBytes(), Optional.empty()));
  }
}
