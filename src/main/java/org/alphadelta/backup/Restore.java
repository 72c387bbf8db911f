package org.alphadelta.backup;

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
import java.util.stream.Stream;
import org.alphadelta.consensus.signing.SignRecord;
import org.alphadelta.core.Hash;
import org.alphadelta.home.JournalRepair;
import org.alphadelta.journal.Dated;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.HomeEvent;
import org.alphadelta.journal.Streams;
import org.alphadelta.runtime.PendingEvents;
import org.alphadelta.store.disk.AtomicFile;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.FileTree;
import org.alphadelta.store.disk.FormatFile;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.Quarantine;
import org.alphadelta.store.disk.StoreDamage;
import org.alphadelta.store.disk.Volumes;
import org.alphadelta.store.signing.FileSignState;
import org.alphadelta.store.signing.SigningHold;
import org.alphadelta.store.signing.SigningOrigin;

/**
 * A restore that has been checked and has not yet changed anything.
 *
 * <p>The first write sets the marker {@code restoring} and the last write clears it, so a home that
 * is half restored does not run. The restore can then be repeated. Data that the home held before
 * goes to its quarantine. Its keys and configuration stay, and its signing states never fall.
 */
public final class Restore {
  /** The line in the marker once the old data is safe. Any data is then from this restore. */
  private static final String WRITING = "writing";

  /** What a restored home may do next. */
  public enum Outcome {
    /** The validator has moved here, and may sign at once. */
    MOVED,
    /** The validator signs nothing until it has been recovered. */
    HELD,
    /** The home is an observer, or a database or a remote signer decides what it may sign. */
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
    backup.extract(path -> isSignState(path) || path.startsWith("config/"), saved);
    if (!Files.exists(saved.config())) {
      throw backup.invalid("it has no configuration");
    }
    new FormatFile(to.home()).requireReadable();
    try {
      SignStates.of(saved);
      HomeCheck.pins(saved);
    } catch (StoreDamage damage) {
      throw backup.invalid(damage.what());
    }
    to.requireFits(backup.manifest(), saved);
    restore.planSigning(SignStates.of(saved));
    if (restore.outcome() != Outcome.MOVED) {
      restore.hold.requireNotRetired();
    }
    restore.planRoom();
    return restore;
  }

  private static boolean isSignState(String path) {
    return path.startsWith("signing/") && path.endsWith(".state");
  }

  private void planSigning(Map<Path, SignRecord> saved) {
    Map<Path, SignRecord> merged = new TreeMap<>(SignStates.of(home));
    saved.forEach((path, record) -> merged.merge(path, record, SignStates::merge));
    states.addAll(merged.values());
    BackupManifest.Origin origin = backup.manifest().origin();
    if (origin.moveTo().isEmpty()) {
      return;
    }
    Duration age = Duration.between(Instant.parse(origin.created()), now).abs();
    if (!hold.ticket().lines().equals(List.of(origin.moveTo().get()))) {
      notAMove = Optional.of("its ticket is for another home, or has been used");
    } else if (age.compareTo(MoveTicket.LIFETIME) > 0) {
      notAMove = Optional.of("it was not made within 24 hours of this machine's time");
    } else if (!merged.equals(saved)) {
      notAMove = Optional.of("this home has later signatures");
    }
  }

  private void planRoom() throws IOException {
    boolean repeated = isWriting();
    backup.forEach(
        entry -> {
          Path path = home.root().resolve(entry.path());
          long size = Files.size(backup.file(entry));
          if (!isKept(entry.path()) && twin(entry).isEmpty()) {
            room.add(path, Math.max(0, size - (repeated ? path.toFile().length() : 0)), size);
          }
        });
    Path quarantined = home.quarantine().resolve("data");
    for (Path old : replaced()) {
      room.add(quarantined, new FileTree(disk, old).bytesNeededAt(quarantined));
    }
    room.require();
  }

  /** Returns an earlier file with the same content, if this is a table that generations share. */
  private Optional<Path> twin(Checksums.Entry entry) {
    if (!entry.path().contains("/pages/") || !Contents.isImmutable(entry.path())) {
      return Optional.empty();
    }
    Path path = home.root().resolve(entry.path());
    return Optional.of(pageTables.computeIfAbsent(entry.sha256(), hash -> path))
        .filter(first -> !first.equals(path) && Volumes.shareMount(first, path));
  }

  public Outcome outcome() {
    BackupManifest.Origin origin = backup.manifest().origin();
    if (!origin.signsAlone()) {
      return Outcome.READY;
    }
    return origin.moveTo().isPresent() && notAMove.isEmpty() ? Outcome.MOVED : Outcome.HELD;
  }

  /** Returns why the backup of a move counts only as an ordinary backup here. */
  public Optional<String> notAMove() {
    return notAMove;
  }

  /** Returns the files and folders that the restore will move to the home's quarantine. */
  public List<Path> replaced() {
    return isWriting() ? List.of() : data();
  }

  private boolean isWriting() {
    return hold.restoring().lines().contains(WRITING);
  }

  private List<Path> data() {
    HomeLayout follower = home.follower();
    return Stream.concat(
            Contents.DATA.stream().map(home.root()::resolve),
            Stream.of(
                home.journalAnchor(),
                follower.journal(),
                follower.journalAnchor(),
                follower.laterGenesisCache(),
                follower.certificates()))
        .filter(path -> new FileTree(disk, path).holdsFile())
        .toList();
  }

  /** Returns whether the home has its own version of a file, which the backup does not replace. */
  private boolean isKept(String path) {
    return isPermanent(path) && disk.exists(home.root().resolve(path));
  }

  private static boolean isPermanent(String path) {
    return path.equals("format")
        || path.startsWith("config/")
        || (path.startsWith("signing/") && !path.equals("signing/journal.anchor"));
  }

  /** Restores the backup, durably. The caller must have held the home's lock since the plan. */
  public void run() throws IOException {
    try {
      RestoreNote note =
          RestoreNote.parse(hold.restoring().lines())
              .orElseGet(
                  () ->
                      new RestoreNote(now.toEpochMilli(), isWriting() ? List.of() : journalEnds()));
      makeWay(note);
      writeFiles();
      HomeCheck.start(disk, home, backup.manifest().origin());
      leaveEvent(note);
      if (outcome() == Outcome.MOVED) {
        hold.retired().clear();
        new SigningOrigin(disk, home, backup.manifest().origin().validator().orElseThrow())
            .resume();
      }
      if (outcome() != Outcome.HELD) {
        hold.ticket().clear();
      }
      hold.restoring().clear();
    } catch (DiskFailure failure) {
      room.explain(failure);
      throw failure;
    }
  }

  /** The backup of a cluster's machine has only that machine's own journal. */
  private HomeLayout journalOwner() {
    return backup.manifest().origin().clustered() ? home.follower() : home;
  }

  private List<HashChain> journalEnds() {
    try {
      return new JournalRepair(disk, journalOwner())
          .ends().stream().filter(end -> Streams.isKnown(end.stream())).toList();
    } catch (DiskFailure | StoreDamage unreadable) {
      return List.of(); // that may be the reason for the restore
    }
  }

  private void leaveEvent(RestoreNote note) {
    long millis = Math.max(note.beganMillis(), now.toEpochMilli());
    long made = Instant.parse(backup.manifest().origin().created()).toEpochMilli();
    new PendingEvents(disk, journalOwner())
        .add(
            outcome() == Outcome.MOVED
                ? new HomeEvent.Moved(millis, HomeEvent.Moved.HOME, "")
                : new HomeEvent.Restored(
                    millis, backup.name(), made, journalEnds(), note.replaced()),
            last -> last instanceof Dated dated && dated.occurredMillis() >= note.beganMillis());
  }

  private void makeWay(RestoreNote note) {
    boolean repeated = isWriting();
    if (!repeated) {
      hold.restoring().set(note.lines());
    }
    if (backup.manifest().origin().clustered()) {
      disk.mkdirs(home.follower().records());
    }
    new FileTree(disk, home.signingOrigin()).delete();
    for (Path old : data()) {
      if (repeated) {
        new FileTree(disk, old).delete();
      } else {
        new Quarantine(disk, home).take(old);
      }
    }
    hold.restoring().set(note.lines(WRITING));
  }

  private void writeFiles() throws IOException {
    new FormatFile(home).write(disk);
    new FormatFile(home).raise(disk);
    states.forEach(state -> FileSignState.overwrite(disk, home, state));
    Set<Path> folders = new TreeSet<>();
    // The main configuration comes last, because it is unreadable without the files that it
    // includes.
    for (boolean last : List.of(false, true)) {
      backup.forEach(
          entry -> {
            if (entry.path().equals(Contents.CONFIGURATION) == last && !isKept(entry.path())) {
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
      new AtomicFile(disk, path).replaceBy(file -> backup.read(entry, file::append));
    } else if (twin(entry).filter(first -> links(path, first)).isEmpty()) {
      backup.extract(entry, disk, path);
    }
  }

  private boolean links(Path link, Path file) {
    disk.mkdirs(link.resolveSibling(".").normalize());
    try {
      Files.createLink(link, file);
      return true;
    } catch (IOException | UnsupportedOperationException noHardLinks) {
      return false;
    }
  }
}
