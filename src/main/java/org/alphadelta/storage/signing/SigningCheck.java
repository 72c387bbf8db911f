package org.alphadelta.storage.signing;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.protocol.consensus.engine.ConsensusLog;
import org.alphadelta.protocol.consensus.engine.LogEntry;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.governance.Progression;
import org.alphadelta.protocol.ledger.OwnSignatures;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.storage.chain.StoredBlocks;
import org.alphadelta.storage.disk.CheckedFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.genesis.GenesisFiles;
import org.alphadelta.storage.genesis.GenesisSummary;
import org.alphadelta.storage.leveldb.LevelFiles;

/**
 * Checks the signing states, attestations, upgrade certificates and consensus logs of a home for
 * damage. These files prevent double signing, and the node cannot restore them from another copy.
 * The check changes no file.
 */
public final class SigningCheck {
  /** The size limit of {@link HomeLayout#validatorState}. */
  public static final int MAX_STATE_BYTES = 64 << 20;

  private final Disk disk = new ReadOnlyDisk();
  private final HomeLayout home;
  private final Consumer<StoreDamage> found;

  /** The keys in the home, oldest first. */
  private final List<PublicKey> held;

  private final List<LevelFiles.Torn> torn = new ArrayList<>();

  private SigningCheck(HomeLayout home, Consumer<StoreDamage> found) {
    this.home = home;
    this.found = found;
    this.held = home.validatorKeyFiles().readPublicKeys();
  }

  /**
   * Checks the signing files and consensus logs in the home of a stopped node.
   *
   * @param found receives each damage that is found
   * @return the writes that a crash left incomplete at the ends of consensus logs
   */
  public static List<LevelFiles.Torn> run(
      HomeLayout home, GenesisFiles genesis, Consumer<StoreDamage> found) {
    SigningCheck check = new SigningCheck(home, found);
    List<SignRecord> records = check.checkAllButLogs(genesis);
    genesis.pairs().stream()
        .filter(pair -> !check.disk.exists(home.droppedMarker(pair.pair())))
        .forEach(pair -> check.checkPairLogs(pair.pair(), records));
    return List.copyOf(check.torn);
  }

  /** Like {@link #run}, but skips the consensus logs, which a running node is writing. */
  public static void runWithoutConsensusLogs(
      HomeLayout home, GenesisFiles genesis, Consumer<StoreDamage> found) {
    new SigningCheck(home, found).checkAllButLogs(genesis);
  }

  private List<SignRecord> checkAllButLogs(GenesisFiles genesis) {
    List<SignRecord> records = checkAndReadStates();
    genesis.pairs().stream()
        .map(GenesisSummary::pair)
        .flatMap(pair -> new SigningFolder(home).findMissingStates(pair).stream())
        .forEach(lacking -> found.accept(lacking.damage()));
    genesis.current().ifPresent(current -> reportMissingAttestations(current, genesis, records));
    return withoutLostKeys(records);
  }

  /** Checks each file of {@code signing/} by itself, and returns the signing states. */
  private List<SignRecord> checkAndReadStates() {
    List<SignRecord> records = new ArrayList<>();
    for (SigningFolder.Entry entry : new SigningFolder(home).readEntries()) {
      switch (entry) {
        case SigningFolder.State state -> records.add(state.record());
        case SigningFolder.Attested attested -> {}
        case SigningFolder.Damaged damaged -> found.accept(damaged.damage());
      }
    }
    runAndReportDamage(() -> new CertificateStore(disk, home).readAll());
    runAndReportDamage(() -> SigningOrigin.read(disk, home));
    runAndReportDamage(
        () -> new CheckedFile(disk, home.validatorState(), MAX_STATE_BYTES).readOrThrow());
    return records;
  }

  private List<SignRecord> withoutLostKeys(List<SignRecord> records) {
    return records.stream().filter(record -> !isOfLostKey(record, records)).toList();
  }

  /**
   * Returns whether a signing state is of a lost key, whose place in the home a new key has taken.
   */
  private boolean isOfLostKey(SignRecord record, List<SignRecord> all) {
    return !held.contains(record.validator().firstKey())
        && all.stream()
            .anyMatch(
                other ->
                    other.chain().equals(record.chain())
                        && held.contains(other.validator().firstKey()));
  }

  /** Returns the keys that share a signing state, as far as they are known. */
  private Set<PublicKey> keysOf(SignRecord record) {
    Set<PublicKey> keys =
        new TreeSet<>(
            held.contains(record.validator().firstKey())
                ? held
                : List.of(record.validator().firstKey()));
    record.last().map(OwnMessage::author).ifPresent(keys::add);
    return keys;
  }

  private void runAndReportDamage(Runnable reading) {
    StoreDamage.findIn(reading).ifPresent(found);
  }

  /**
   * Reports damage if this validator's attestation file (its signature over a chain pair's genesis
   * hashes) is missing. Only a governor has this file.
   */
  private void reportMissingAttestations(
      GenesisPairId current, GenesisFiles genesis, List<SignRecord> records) {
    // The mainnet build attests before it archives the old chains.
    boolean handedOver =
        Progression.isNeverUpgraded(current.network())
            && genesis.pairs().stream().anyMatch(p -> p.pair().network() != current.network());
    for (GenesisSummary pair : genesis.pairs()) {
      GenesisPairId id = pair.pair();
      boolean attested =
          id.network() == current.network()
              && id.generation() <= current.generation()
              && !handedOver;
      records.stream()
          .filter(record -> attested && record.chain().equals(id.chain(ChainKind.ALPHA)))
          .filter(this::mustHaveAttested)
          .flatMap(record -> keysOf(record).stream())
          .filter(key -> pair.committee().role(key).equals(Optional.of(Role.GOVERNOR)))
          .map(key -> home.attestation(id.network().number(), id.generation(), key))
          .filter(slot -> !disk.exists(slot))
          .forEach(
              slot ->
                  found.accept(
                      new StoreDamage(
                          slot,
                          0,
                          "the file is missing, although this governor has attested the genesis")));
    }
  }

  /**
   * Returns whether a governor with this signing state must have its attestation file. It writes
   * the file before it opens the chains. A remote signer keeps the attestation itself, and the node
   * asks for it again. A recovery may create the chains before the first start.
   */
  private boolean mustHaveAttested(SignRecord record) {
    return record.last().isPresent()
        || !(record.isWatermarkRaisedByOperator()
            || home.validatorKeyFiles().listExistingFiles().isEmpty());
  }

  private void checkPairLogs(GenesisPairId pair, List<SignRecord> records) {
    for (ChainKind kind : ChainKind.values()) {
      Path blocks = home.blocks(pair, kind);
      List<SignRecord> own =
          records.stream().filter(record -> record.chain().equals(pair.chain(kind))).toList();
      runAndReportDamage(() -> requireStateCoversCertificate(blocks, own));
      runAndReportDamage(() -> checkLogAndBlocks(home.consensusLog(pair, kind), blocks, own));
    }
  }

  /**
   * Detects a signing state that was restored from an old backup. The commit certificate of the
   * newest stored block then holds a vote of this key that is later than, or conflicts with, the
   * recorded last signature.
   */
  private void requireStateCoversCertificate(Path blocks, List<SignRecord> own) {
    if (own.isEmpty()) {
      return;
    }
    long newest = StoredBlocks.readHeight(blocks);
    for (CommittedBlock block : StoredBlocks.read(blocks, Set.of(newest)).blocks().values()) {
      for (SignRecord record : own) {
        new OwnSignatures(keysOf(record)::contains)
            .findIn(block.certificate().orElseThrow()).stream()
                .filter(vote -> record.contradicts(new OwnMessage.OfVote(vote)))
                .findFirst()
                .ifPresent(
                    vote -> {
                      throw olderCopyError(
                          record,
                          "block " + newest + " holds a later or different signature of this key");
                    });
      }
    }
  }

  /**
   * Checks that the block store has not lost its last blocks. Consensus has started height {@code
   * begun}, so the store must reach at least {@code begun - 1}. The store's own files cannot reveal
   * such a loss, because it looks like a crash during a write.
   */
  private static void requireNoLostBlocks(Path blocks, long stored, long begun) {
    if (begun > stored + 1) {
      LevelFiles.Torn end = LevelFiles.endOfNewestLog(blocks);
      throw new StoreDamage(
          end.file(),
          end.offset(),
          lenientFormat(
              "the block store ends at height %s, but consensus had already started height %s;"
                  + " move this chain's directory away and run 'adn signer recover',"
                  + " so that the node fetches the blocks again",
              stored, begun));
    }
  }

  /**
   * Returns whether a validator has left a chain at its split, and the store reaches that far. If
   * it had stayed at first, it has signed later blocks too. Its other machines need none of them,
   * and fetch none.
   *
   * @param states the chain's signing states, of which an archive has none
   */
  public static boolean hasAllBlocksOfLeftChain(List<SignRecord> states, Path blocks) {
    long stored = StoredBlocks.readHeight(blocks);
    return states.stream().allMatch(one -> one.lastHeight().orElse(Long.MAX_VALUE) <= stored)
        && StoredBlocks.readSplit(blocks).isPresent();
  }

  /** Compares a log with the signing states, and both with the block store. */
  private void checkLogAndBlocks(Path path, Path blocks, List<SignRecord> states) {
    List<SignRecord> signed = states.stream().filter(record -> record.last().isPresent()).toList();
    if (isEmpty(path)) {
      signed.forEach(record -> found.accept(missingLogError(path, record)));
      return;
    }
    FileConsensusLog log = FileConsensusLog.openWithoutFailureLatch(disk, path);
    try {
      log.tornTail().ifPresent(tail -> torn.add(new LevelFiles.Torn(path, tail.offset())));
      List<OwnMessage> own = new ArrayList<>();
      long count = readOwnMessages(log, own);
      signed.forEach(record -> requireOwnSignatures(path, record, own));
      signed.forEach(record -> requireStateCoversLog(record, own));
      long begun =
          signed.stream()
              .map(record -> record.watermark().height())
              .reduce(log.height(), Math::max);
      long stored = begun > 1 ? StoredBlocks.readHeight(blocks) : 0;
      if (begun > stored + 1 && hasAllBlocksOfLeftChain(states, blocks)) {
        return;
      }
      requireNoLostBlocks(blocks, stored, begun);
      signed.stream()
          .filter(record -> record.watermark().height() > stored)
          .forEach(record -> requireAllMessagesLogged(path, record, log.height(), count));
    } catch (IOException e) {
      throw new StoreDamage(path, 0, String.valueOf(e.getMessage()));
    } finally {
      log.close();
    }
  }

  private boolean isEmpty(Path path) {
    if (!disk.exists(path)) {
      return true;
    }
    try (DiskFile file = disk.open(path)) {
      return file.size() == 0;
    }
  }

  /**
   * Collects this validator's messages at the log's last height. Returns their number, including
   * forgotten ones.
   */
  private static long readOwnMessages(FileConsensusLog log, List<OwnMessage> own)
      throws IOException {
    long forgotten = 0;
    ConsensusLog.Entries entries = log.entries();
    for (Optional<LogEntry> next = entries.next(); next.isPresent(); next = entries.next()) {
      if (next.get() instanceof LogEntry.Own(OwnMessage message)) {
        own.add(message);
      } else if (next.get() instanceof LogEntry.RoundCheckpoint checkpoint) {
        own.addAll(checkpoint.own());
        forgotten = checkpoint.forgottenOwn();
      }
    }
    return forgotten + own.size();
  }

  private void requireOwnSignatures(Path path, SignRecord record, List<OwnMessage> own) {
    for (OwnMessage message : own) {
      if (!keysOf(record).contains(message.author())
          || !Ed25519.verifier()
              .verify(
                  message.author(), message.signingBytes(record.chain()), message.signature())) {
        throw new StoreDamage(
            path,
            0,
            lenientFormat(
                "the consensus log holds messages that key %s did not sign for %s",
                record.validator().brief(), record.chain()));
      }
    }
  }

  /**
   * Detects a signing state that was restored from an old backup. The consensus log then holds a
   * message of this validator that is later than the recorded last signature.
   */
  private void requireStateCoversLog(SignRecord record, List<OwnMessage> own) {
    own.stream()
        .map(OwnMessage::position)
        .filter(position -> position.compareTo(record.watermark()) > 0)
        .findFirst()
        .ifPresent(
            position -> {
              throw olderCopyError(record, "the consensus log holds a signature at " + position);
            });
  }

  private StoreDamage olderCopyError(SignRecord record, String proof) {
    return new StoreDamage(
        home.signState(record.chain(), record.validator()),
        0,
        lenientFormat(
            "the signing state ends at %s, but %s; was an older copy restored?",
            record.watermark(), proof));
  }

  /**
   * Checks that the consensus log contains every message that the validator signed at its last
   * signed height. Those that the state remembers may be missing. The state of an earlier release
   * remembers only the last, so its lock is in the log alone.
   */
  private static void requireAllMessagesLogged(
      Path path, SignRecord record, long height, long own) {
    long found = record.watermark().height() == height ? own : 0;
    if (found + Math.max(1, record.memory().messages().size()) < record.ordinal()) {
      throw new StoreDamage(
          path,
          0,
          lenientFormat(
              "the consensus log holds only %s of the %s messages that this validator signed at"
                  + " height %s",
              found, record.ordinal(), record.watermark().height()));
    }
  }

  /**
   * Returns the error for a lost consensus log. Without the log the validator may have forgotten
   * which block it is locked on, so it must not sign at that height again.
   */
  private static StoreDamage missingLogError(Path path, SignRecord record) {
    return new StoreDamage(
        path,
        0,
        "the consensus log is missing or empty, although this validator signed at "
            + record.watermark()
            + "; to continue without it, run 'adn signer recover'");
  }
}
