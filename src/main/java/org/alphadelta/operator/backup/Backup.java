package org.alphadelta.operator.backup;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.SyncedFiles;
import org.alphadelta.journal.inspect.read.Finding;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.signer.store.HomeSigning;
import org.alphadelta.storage.chain.StoredBlocks;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.disk.Room;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.genesis.GenesisFiles;
import org.alphadelta.storage.genesis.GenesisSummary;
import org.alphadelta.storage.signing.SigningHold;

/**
 * Creates a backup: it copies the home to a scratch directory, checks the copy, and gives it its
 * final name. An ordinary backup neither locks nor changes the home.
 *
 * <p>The backup for a move retires the home. It gets its manifest only after that, so no crash
 * leaves both a home that can sign and a backup that lets another home sign.
 *
 * @param disk makes the writes whose order matters for safety
 */
public record Backup(Disk disk, HomeLayout home, BackupManifest.Origin origin, HomeCheck check) {
  private static final int ATTEMPTS = 8;

  /** Gives the node time to journal what the last copy has missed. */
  private static final Duration PAUSE = Duration.ofMillis(250);

  /**
   * Fails if this validator cannot move with a ticket. A retired home may repeat its own move. The
   * caller must hold the home's lock from here until the backup is complete.
   */
  public void requireMovable() {
    SigningHold hold = new SigningHold(disk, home);
    if (origin.validator().isEmpty()) {
      throw OperatorError.usage(home.root() + " has no validator to move. Leave out --move-to.");
    }
    if (origin.remoteSigner()) {
      throw OperatorError.usage(
          "A node with a remote signer or a folder signer/ needs no ticket. Leave out --move-to, and restore the backup on the new machine. If the home has a folder signer/, move that too, and leave no copy.");
    }
    hold.requireNoPendingMove();
    signingState().requireMaySign();
    if (!hold.retiredMarker().readLines().equals(origin.moveTo().stream().toList())) {
      hold.requireNotRetired();
    }
  }

  /**
   * A finished backup.
   *
   * @param earlier the backup beside it with which it shares {@code reusedBytes}
   * @param suspects the files of that backup that differ from the home's, which may mean damage
   */
  public record Made(
      BackupManifest manifest, Optional<Path> earlier, long reusedBytes, List<Path> suspects) {}

  /**
   * Writes the backup to a new directory. It shares unchanged files with the newest backup beside
   * it.
   *
   * @param scratch an empty directory on the same volume
   * @param verifies whether to read the shared segments and page files too. A move always does,
   *     because it gives up the home.
   * @throws OperatorError with exit code 3 if the home is damaged, or 12 if the volume is too full
   */
  public Made writeTo(Path directory, Path scratch, boolean verifies) throws IOException {
    Path unfinished =
        Files.createDirectory(scratch.resolve("unfinished"), SyncedFiles.mode("rwx------"));
    HomeLayout copy = new HomeLayout(unfinished.resolve(StoredBackup.HOME));
    Optional<Path> earlier =
        FileReuse.findEarlierBackup(directory.resolveSibling("").normalize(), unfinished, origin);
    FileReuse reuse = new FileReuse(copy, earlier);
    if (!verifies && origin.moveTo().isEmpty()) {
      earlier.ifPresent(reuse::trustChecksumsOf);
    }
    Room room = new Room().addRequiredSpace(directory, estimateNewBytes(reuse));
    room.requireFreeSpace();
    try {
      copyUntilConsistent(new OnlineCopy(home, copy, origin, reuse));
      List<String> files = Contents.listFiles(copy.root());
      var manifest =
          new BackupManifest(
              new FormatFile(copy).requireReadable(),
              origin,
              readChains(copy),
              files.size(),
              totalBytes(copy, files.stream()));
      long reused =
          totalBytes(
              copy, files.stream().filter(path -> reuse.isReused(copy.root().resolve(path))));
      Bytes json = manifest.encode();
      try (Writer out = Files.newBufferedWriter(unfinished.resolve(Checksums.NAME))) {
        Checksums.Sink<Checksums.Entry> lines = Checksums.beginWriting(out, Sha256.plain(json));
        for (String path : files) {
          lines.accept(new Checksums.Entry(path, reuse.sha256(copy.root().resolve(path))));
        }
      }
      // No node starts in the backup, or in a copy of it that is made by hand.
      SigningHold.of(copy).restoringMarker().set(List.of());
      syncRecursively(unfinished);
      origin.moveTo().ifPresent(this::markHomeRetired);
      new AtomicFile(disk, unfinished.resolve(BackupManifest.NAME)).replace(json);
      Files.move(unfinished, directory);
      disk.syncDirectory(directory.toAbsolutePath().resolveSibling(".").normalize());
      return new Made(manifest, earlier, reused, List.copyOf(reuse.possiblyDamagedEarlierFiles()));
    } catch (IOException | DiskFailure failure) {
      room.throwIfDiskFull(failure);
      throw failure;
    }
  }

  private long estimateNewBytes(FileReuse reuse) {
    return totalBytes(
        home,
        Contents.listFiles(home.root()).stream()
            .filter(
                path ->
                    !reuse.isLikelyReusable(path, home.root().resolve(path).toFile().length())));
  }

  private static long totalBytes(HomeLayout home, Stream<String> files) {
    return files.mapToLong(path -> home.root().resolve(path).toFile().length()).sum();
  }

  private static List<BackupManifest.Chain> readChains(HomeLayout copy) {
    List<BackupManifest.Chain> chains = new ArrayList<>();
    for (GenesisSummary pair : GenesisFiles.read(new FileDisk(), copy).pairs()) {
      for (ChainKind kind : ChainKind.values()) {
        ChainId chain = pair.pair().chain(kind);
        long height = StoredBlocks.readHeight(copy.blocks(pair.pair(), kind));
        chains.add(new BackupManifest.Chain(chain.toString(), chain.genesis(), height));
      }
    }
    return chains;
  }

  /** Makes a file, or a directory with everything in it, durable. */
  private static void syncRecursively(Path path) throws IOException {
    for (String name : new FileDisk().list(path)) {
      syncRecursively(path.resolve(name));
    }
    SyncedFiles.sync(path);
  }

  private HomeSigning signingState() {
    return HomeFiles.homeSigning(new FileDisk(), home, origin.validator().orElseThrow());
  }

  private void markHomeRetired(String ticket) {
    signingState().claim().tryRenewIfOriginal();
    new SigningHold(disk, home).retiredMarker().set(List.of(ticket));
  }

  /** Copies until the check passes, or repeats its findings, which rules out a race. */
  private void copyUntilConsistent(OnlineCopy cut) throws IOException {
    HomeLayout copy = cut.to();
    if (origin.moveTo().isPresent()) {
      signingState().copySuspendedTo(copy); // suspended, until a restore finds the ticket
    }
    List<Finding> findings = copyAndCheck(cut);
    List<Finding> before = List.of();
    for (int made = 1; made < ATTEMPTS && !isRetryPointless(findings, before); made++) {
      Uninterruptibles.sleepUninterruptibly(PAUSE);
      before = findings;
      if (findings.stream()
          .flatMap(one -> one.file().stream())
          .anyMatch(cut.reuse()::wasLinkedByDigestOnly)) {
        cut.reuse().deleteDigestOnlyHardLinks();
      }
      findings = copyAndCheck(cut);
    }
    if (!findings.stream().allMatch(HomeCheck::isInconclusive)) {
      Finding first = findings.getFirst();
      boolean inCopy = first.file().filter(file -> file.startsWith(copy.root())).isPresent();
      throw OperatorError.no(
          lenientFormat(
              "No backup was made, because %s fails its check (%s). Run 'adn journal verify'.",
              home.root(), HomeCheck.describeFinding(first, inCopy ? copy : home)));
    }
    new FileTree(new FileDisk(), copy.quarantine()).delete();
  }

  /** A problem may last while the node is between two steps, so only a doubt settles early. */
  private boolean isRetryPointless(List<Finding> findings, List<Finding> before) {
    return findings.isEmpty()
        || (findings.equals(before)
            && (findings.stream().allMatch(HomeCheck::isInconclusive)
                || origin.moveTo().isPresent()
                || HomeLock.findHolder(home).isEmpty()));
  }

  private List<Finding> copyAndCheck(OnlineCopy cut) throws IOException {
    try {
      cut.copyBulkData();
      cut.syncCopyWithHome();
      return check.repairAndCheck(cut.to(), origin, cut.reuse()::wasLinkedByDigestOnly);
    } catch (StoreDamage damage) {
      return List.of(Finding.of(damage));
    }
  }
}
