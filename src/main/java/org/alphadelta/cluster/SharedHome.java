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
 * Brings a machine's copies of the shared files to what the database has. The copies bear witness:
 * a database that knows of fewer signatures than this machine was restored, and nobody signs.
 */
public final class SharedHome {
  private static final int LIMIT = Integer.MAX_VALUE - 64;

  /** Above the last block of every chain. */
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

  /** The disk for the node that signs in this home. */
  public Disk disk() {
    return disk;
  }

  /** The blocks that this node takes over, and leaves to the next one. */
  public SharedBlocks blocks() {
    return store;
  }

  /**
   * Replaces every copy by the database's file.
   *
   * @throws SeatLost when the database has forgotten a signature; no machine takes the seat until
   *     it is known what was signed
   */
  public void copyHere() {
    copyKnown().forEach(this::download);
  }

  /**
   * As {@link #copyHere}, unless this machine has joined a generation to which the validator is
   * still on its way. A log of the earlier one would make it wait for those blocks for ever.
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

  /** Returns the logs that are needed too, of pairs that this machine has not seen. */
  private Map<String, SharedStore.Entry> copyKnown() {
    SortedMap<String, SharedStore.Entry> entries = store.entries();
    for (Path copy : copies.signStates()) {
      if (isAhead(copy, entries)) {
        throw store.doubt(
            copy
                + ": found a signature at "
                + copies.record(copy).watermark()
                + ", expected none that the database lacks; was it restored from an older copy?");
      }
    }
    copies.all().stream()
        .filter(copy -> !entries.containsKey(copies.name(copy)))
        .forEach(this::upload);
    Map<String, SharedStore.Entry> unseen = new TreeMap<>(entries);
    unseen.keySet().removeIf(name -> !copies.isOfUnseenPair(name));
    entries.keySet().removeAll(unseen.keySet());
    entries.forEach(this::download);
    // A machine that came after an upgrade needs nothing of the chains that the validator has left.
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
   * Brings back what the database forgot and this machine remembers, locks included; then signing
   * goes on, unless another machine remembers more.
   */
  public void remind() throws IOException {
    uploadForgotten();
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

  /** The log first: once the signature is there, nobody asks for the locks behind it. */
  private void uploadForgotten() {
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
   * Forbids every signature up to a height of each chain, also of one that the database never heard
   * of, and any on the others: what was signed there is not known.
   */
  public void forbid(PublicKey validator, Map<ChainId, Long> heights) throws IOException {
    uploadForgotten();
    Map<ChainId, Long> all = new LinkedHashMap<>(heights);
    copies.signStates().forEach(copy -> all.putIfAbsent(copies.record(copy).chain(), FOR_EVER));
    for (Map.Entry<ChainId, Long> last : all.entrySet()) {
      raise(last.getKey(), validator, endOf(last.getValue()));
    }
    store.trust();
  }

  /**
   * An operator's word that a lost machine has signed nothing later does not outweigh what this one
   * has seen: in the database, and in its blocks.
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
   * Whether every block below the heights that the validator has begun is at hand.
   *
   * @param stored given a log of agreement, the height of its chain on this machine
   * @param withShared whether those in the database count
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

  /** Opens a log, which cuts a torn end; returns its height. */
  private long recover(Path path) {
    try {
      FileConsensusLog log = FileConsensusLog.open(local, path);
      log.close();
      return log.height();
    } catch (IOException e) {
      throw new DiskFailure("read", path, e);
    }
  }

  /** The height of the LevelDB beside a log, which a node may have open. */
  public static long storedHeight(Path log) {
    try {
      return StoredBlocks.height(log.resolveSibling("blocks"));
    } catch (DiskFailure failure) {
      if (failure.getCause() instanceof NoSuchFileException) {
        return 0; // that node has deleted a file: the next look tells
      }
      throw failure;
    }
  }

  /**
   * Puts aside each pair that this machine has only followed: without sign-states, its directory
   * would look to the validator's node like a lost disk. No node runs meanwhile.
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
   * The database has forgotten the upgrade to this pair, and the governor's attestation with it:
   * the upgrade is carried out again.
   */
  private boolean isOnlyForbidden(GenesisSummary known, PublicKey validator) {
    GenesisPairId pair = known.pair();
    return known.committee().keys(Role.GOVERNOR).contains(validator)
        && !local.exists(home.attestation(pair.network().number(), pair.generation(), validator))
        && copies.record(home.signState(pair.chain(ChainKind.ALPHA), validator)).isRaised();
  }

  /**
   * Whether this machine has the genesis to which an upgrade has led the validator, or can rebuild
   * it.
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

  /** Fills the database with the files of a home that has signed alone until now. */
  void copyThere() {
    store.entries();
    copies.all().forEach(this::upload);
  }

  /** A log loses its torn end first: the database has whole writes alone. */
  private void upload(Path file) {
    if (file.endsWith(SharedDisk.LOG)) {
      recover(file);
    }
    disk.replace(file, local.read(file, LIMIT).orElseThrow(), copies.position(file));
  }
}
