package org.alphadelta.operator.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.Dated;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.HomeEvent;
import org.alphadelta.journal.Streams;
import org.alphadelta.node.home.JournalRepair;
import org.alphadelta.node.home.MainnetHandover;
import org.alphadelta.node.runtime.PendingEvents;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.signer.store.HomeSigning;
import org.alphadelta.storage.conversion.Conversion;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileCopy;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.disk.Quarantine;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.disk.Room;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.disk.Volumes;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.signing.FileSignState;
import org.alphadelta.storage.signing.SigningHold;

/**
 * A restore that has been checked and has not yet changed anything.
 *
 * <p>The first write sets the marker {@code restoring} and the last write clears it, so a home that
 * is half restored does not run. The restore can then be repeated. Data that the home held before
 * goes to its quarantine. Its keys and configuration stay, and its signing states never fall.
 */
public final class Restore {
  /** The files with which a plan compares the destination's configuration and pin file. */
  private static final Pattern IDENTIFIES_CHAINS =
      Pattern.compile(
          "(config|params|signing/certificates)/.*|chains/(current|[^/]+/genesis\\.pair)");

  /** The line in the marker once the old data is safe. Any data is then from this restore. */
  private static final String WRITING = "writing";

  /** What a restored home may do next. */
  public enum Outcome {
    /** The validator has moved here, and may sign at once. */
    MOVED,
    /** The validator signs nothing until it has been recovered. */
    HELD,
    /** The home is an observer, or a remote signer decides what it may sign. */
    READY
  }

  private final Disk disk;
  private final StoredBackup backup;
  private final HomeLayout home;
  private final SigningHold hold;
  private final Instant now;
  private final List<SignRecord> states = new ArrayList<>();
  private final Room room = new Room();
  private final Map<Hash, Path> pageTables = new HashMap<>();
  private Optional<String> notAMove = Optional.empty();

  private Restore(Disk disk, StoredBackup backup, HomeLayout home, Instant now) {
    this.now = now;
    this.disk = disk;
    this.backup = backup;
    this.home = home;
    this.hold = new SigningHold(disk, home);
  }

  /**
   * Checks that a backup can be restored. The plan holds only while the home is locked.
   *
   * @param scratch an empty directory for a few small files
   * @throws OperatorError with exit code 3 if the backup does not fit the destination, 10 if the
   *     destination is retired, or 12 if it is too full
   */
  public static Restore plan(
      Disk disk, StoredBackup backup, RestoreTarget to, Path scratch, Instant now)
      throws IOException {
    Restore restore = new Restore(disk, backup, to.home(), now);
    HomeLayout saved = new HomeLayout(scratch);
    backup.extract(path -> isSignState(path) || IDENTIFIES_CHAINS.matcher(path).matches(), saved);
    if (!FileStatus.exists(saved.config())) {
      throw backup.invalidBackupError("it has no configuration");
    }
    new FormatFile(to.home()).requireReadable();
    try {
      SignStates.readAll(saved);
      HomeCheck.readPins(saved);
      new CertificateStore(new ReadOnlyDisk(), saved).readAll();
    } catch (StoreDamage damage) {
      throw backup.invalidBackupError(damage.what());
    }
    to.requireMatchingBackup(backup.manifest(), saved);
    restore.mergeSignStatesAndCheckMove(SignStates.readAll(saved));
    if (restore.outcome() != Outcome.MOVED) {
      restore.hold.requireNotRetired();
    }
    restore.requireDiskSpace();
    return restore;
  }

  private static boolean isSignState(String path) {
    return path.startsWith("signing/") && path.endsWith(".state");
  }

  private void mergeSignStatesAndCheckMove(Map<Path, SignRecord> saved) {
    Map<Path, SignRecord> merged = new TreeMap<>(SignStates.readAll(home));
    saved.forEach((path, record) -> merged.merge(path, record, SignStates::merge));
    states.addAll(merged.values());
    BackupManifest.Origin origin = backup.manifest().origin();
    if (origin.moveTo().isEmpty()) {
      return;
    }
    Duration age = Duration.between(Instant.parse(origin.created()), now).abs();
    if (!hold.pendingMoveMarker().readLines().equals(List.of(origin.moveTo().get()))) {
      notAMove = Optional.of("its ticket is for another home, or has been used");
    } else if (age.compareTo(MoveTicket.LIFETIME) > 0) {
      notAMove = Optional.of("it was not made within 24 hours of this machine's time");
    } else if (!merged.equals(saved)) {
      notAMove = Optional.of("this home has later signatures");
    }
  }

  private void requireDiskSpace() throws IOException {
    boolean repeated = hasAlreadyQuarantinedOldData();
    backup.forEach(
        entry -> {
          Path path = home.root().resolve(entry.path());
          long size = Files.size(backup.file(entry));
          if (!skipsFile(entry.path()) && findOrRegisterDuplicate(entry).isEmpty()) {
            room.addRequiredSpace(
                path, Math.max(0, size - (repeated ? path.toFile().length() : 0)), size);
          }
        });
    room.addRequiredSpace(home.chains().resolve("stores"), backup.measureBytesToConvert());
    Path quarantined = home.quarantine().resolve("data");
    for (Path old : pathsToQuarantine()) {
      room.addRequiredSpace(quarantined, new FileTree(disk, old).bytesNeededToMoveTo(quarantined));
    }
    room.requireFreeSpace();
  }

  /** Returns an earlier file with the same content, if this is a table that generations share. */
  private Optional<Path> findOrRegisterDuplicate(Checksums.Entry entry) {
    if (!entry.path().contains("/pages/") || !Contents.isImmutable(entry.path())) {
      return Optional.empty();
    }
    Path path = home.root().resolve(entry.path());
    return Optional.of(pageTables.computeIfAbsent(entry.sha256(), hash -> path))
        .filter(first -> !first.equals(path) && Volumes.shareMount(first, path));
  }

  public Outcome outcome() {
    BackupManifest.Origin origin = backup.manifest().origin();
    if (!origin.hasLocalSigningState()) {
      return Outcome.READY;
    }
    return origin.moveTo().isPresent() && notAMove.isEmpty() ? Outcome.MOVED : Outcome.HELD;
  }

  /** Returns why the backup of a move counts only as an ordinary backup here. */
  public Optional<String> whyNotAMove() {
    return notAMove;
  }

  /** Returns the files and folders that the restore will move to the home's quarantine. */
  public List<Path> pathsToQuarantine() {
    return hasAlreadyQuarantinedOldData() ? List.of() : listExistingData();
  }

  private boolean hasAlreadyQuarantinedOldData() {
    return hold.restoringMarker().readLines().contains(WRITING);
  }

  private List<Path> listExistingData() {
    return Stream.concat(
            Contents.DATA.stream().map(home.root()::resolve), Stream.of(home.journalAnchor()))
        .filter(path -> new FileTree(disk, path).containsAnyFile())
        .toList();
  }

  /** Returns whether the home keeps its own version of a file, or must not get the backup's. */
  private boolean skipsFile(String path) {
    return path.equals(Contents.ORDERS)
        ? outcome() != Outcome.MOVED
        : isPermanent(path) && disk.exists(home.root().resolve(path));
  }

  private static boolean isPermanent(String path) {
    return path.equals("format")
        || path.startsWith("config/")
        || (path.startsWith("signing/") && !path.equals("signing/journal.anchor"));
  }

  /**
   * Restores the backup, durably. The caller must have held the home's lock since the plan.
   *
   * @param converting receives the progress, if an earlier release has written the backup
   */
  public void run(Consumer<String> converting) throws IOException {
    try {
      RestoreNote note =
          RestoreNote.parse(hold.restoringMarker().readLines())
              .orElseGet(
                  () ->
                      new RestoreNote(
                          now.toEpochMilli(),
                          hasAlreadyQuarantinedOldData() ? List.of() : readJournalEnds()));
      if (backup.manifest().origin().network() == MainnetHandover.TARGET) {
        MainnetHandover.endAdminTokensOfEarlierNetwork(disk, home);
      }
      markRestoringAndQuarantineData(note);
      writeFiles();
      HomeCheck.runStartCheck(disk, home, backup.manifest().origin());
      convert(converting);
      writePendingRestoreEvent(note);
      if (outcome() == Outcome.MOVED) {
        hold.retiredMarker().clear();
        HomeFiles.homeSigning(disk, home, backup.manifest().origin().validator().orElseThrow())
            .resume();
      }
      if (outcome() != Outcome.HELD) {
        hold.pendingMoveMarker().clear();
      }
      hold.restoringMarker().clear();
    } catch (DiskFailure failure) {
      room.throwIfDiskFull(failure);
      throw failure;
    }
  }

  private void convert(Consumer<String> progress) {
    Conversion.ofHome(disk, home).run(progress);
    Conversion archive = Conversion.ofHome(disk, home.archive());
    if (archive.isDue()) {
      try (HomeLock lock = HomeLock.acquire(home.archive())) {
        archive.run(progress);
      }
    }
  }

  private List<HashChain> readJournalEnds() {
    try {
      return new JournalRepair(disk, home)
          .readKnownStreamEnds().stream().filter(end -> Streams.isKnown(end.stream())).toList();
    } catch (DiskFailure | StoreDamage unreadable) {
      return List.of(); // that may be the reason for the restore
    }
  }

  private void writePendingRestoreEvent(RestoreNote note) {
    long millis = Math.max(note.beganMillis(), now.toEpochMilli());
    long made = Instant.parse(backup.manifest().origin().created()).toEpochMilli();
    new PendingEvents(disk, home)
        .add(
            outcome() == Outcome.MOVED
                ? new HomeEvent.Moved(millis, HomeEvent.Moved.HOME, "")
                : new HomeEvent.Restored(
                    millis, backup.name(), made, readJournalEnds(), note.replaced()),
            last -> last instanceof Dated dated && dated.occurredMillis() >= note.beganMillis());
  }

  private void markRestoringAndQuarantineData(RestoreNote note) {
    boolean repeated = hasAlreadyQuarantinedOldData();
    if (!repeated) {
      hold.restoringMarker().set(note.toLines());
    }
    HomeSigning.forget(disk, home);
    if (outcome() == Outcome.MOVED) {
      new FileTree(disk, home.orders()).delete(); // out of date, even if the backup has none
    }
    for (Path old : listExistingData()) {
      if (repeated) {
        new FileTree(disk, old).delete();
      } else {
        new Quarantine(disk, home).moveIn(old);
      }
    }
    hold.restoringMarker().set(note.toLines(WRITING));
  }

  private void writeFiles() throws IOException {
    new FormatFile(home).writeIfAbsent(disk);
    new FormatFile(home).raiseToCurrent(disk);
    states.forEach(state -> FileSignState.overwrite(disk, home, state));
    Set<Path> folders = new TreeSet<>();
    // The main configuration comes last, because it is unreadable without the files that it
    // includes.
    for (boolean last : List.of(false, true)) {
      backup.forEach(
          entry -> {
            if (entry.path().equals(Contents.CONFIGURATION) == last && !skipsFile(entry.path())) {
              Path path = home.root().resolve(entry.path());
              write(entry, path);
              folders.add(path.resolveSibling(".").normalize());
            }
          });
    }
    folders.forEach(disk::syncDirectory);
  }

  /** A repeated restore keeps a permanent file, so such a file must appear whole or not at all. */
  private void write(Checksums.Entry entry, Path path) throws IOException {
    if (isPermanent(entry.path())) {
      new AtomicFile(disk, path).replaceBy(file -> backup.readVerified(entry, file::append));
    } else if (findOrRegisterDuplicate(entry).filter(first -> tryHardLink(path, first)).isEmpty()) {
      backup.extract(entry, disk, path);
    }
  }

  private boolean tryHardLink(Path link, Path file) {
    disk.mkdirs(link.resolveSibling(".").normalize());
    return FileCopy.tryLink(file, link);
  }
}
