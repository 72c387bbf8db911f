package org.alphadelta.storage.signing;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;

/**
 * The marker files that keep a home from signing during a restore or a move. A marker counts by its
 * existence, so damage to its content cannot lift it. Changes are durable on return, and the caller
 * must hold the home's lock to make them.
 */
public record SigningHold(Disk disk, HomeLayout home) {
  private static final int MAX_MARKER_BYTES = 4096;

  /** A marker file with a few lines of text. */
  public record Marker(Disk disk, Path path) {
    public boolean isSet() {
      return disk.exists(path);
    }

    /** Returns the marker's lines, or an empty list if it is not set. */
    public List<String> readLines() {
      return new ReadOnlyDisk()
          .read(path, MAX_MARKER_BYTES)
          .orElse(Bytes.EMPTY)
          .utf8()
          .lines()
          .toList();
    }

    public void set(List<String> lines) {
      String text = lines.stream().map(line -> line + "\n").collect(Collectors.joining());
      new AtomicFile(disk, path).replace(Bytes.utf8(text));
    }

    public void clear() {
      new FileTree(disk, path).delete();
    }
  }

  public static SigningHold of(HomeLayout home) {
    return new SigningHold(new FileDisk(), home);
  }

  /** Returns the marker that is set from the first write of a restore to its last. */
  public Marker restoringMarker() {
    return new Marker(disk, home.root().resolve("restoring"));
  }

  /** Returns the marker of a home whose validator has moved away. Its line is the move's ticket. */
  public Marker retiredMarker() {
    return new Marker(disk, home.signing().resolve("retired"));
  }

  /** Returns the marker of a home that awaits a moving validator. Its line is the move's ticket. */
  public Marker pendingMoveMarker() {
    return new Marker(disk, home.signing().resolve("ticket"));
  }

  /**
   * Returns the marker of {@code adn signer stop}. The node still starts, but each new signing
   * state forbids every height.
   */
  public Marker stoppedMarker() {
    return new Marker(disk, home.signing().resolve("stopped"));
  }

  /** Returns the marker of a home whose key has signed outside its signer. Its line says how. */
  public Marker bypassedMarker() {
    return new Marker(disk, home.signing().resolve("bypassed"));
  }

  /** Returns one line that says why the home must not sign, or empty if it may. */
  public Optional<String> reason() {
    return describeUnfinishedRestore()
        .or(this::describeRetirement)
        .or(this::describePendingMove)
        .or(() -> bypassedMarker().readLines().stream().findFirst());
  }

  /** Fails with exit code 10 if the home must not sign. */
  public void requireNone() {
    throwIfPresent(reason());
  }

  /** Fails with exit code 10 if a restore has written only a part of the home. */
  public void requireRestoreFinished() {
    throwIfPresent(describeUnfinishedRestore());
  }

  /** Fails with exit code 10 if the validator has moved to another home. */
  public void requireNotRetired() {
    throwIfPresent(describeRetirement());
  }

  /** Fails with exit code 10 if the home awaits a validator, which still runs in another home. */
  public void requireNoPendingMove() {
    throwIfPresent(describePendingMove());
  }

  private Optional<String> describePendingMove() {
    return describeIfSet(
        pendingMoveMarker(),
        "awaits a validator that is moving here. Restore the backup of that move first. If this"
            + " is the validator's own home, delete signing/ticket; see docs/runbooks/restore.md#move-a-validator.");
  }

  private Optional<String> describeUnfinishedRestore() {
    return describeIfSet(
        restoringMarker(),
        "is a backup or an unfinished restore. Run 'adn backup restore BACKUP --home DIR' to get a home that starts.");
  }

  private Optional<String> describeRetirement() {
    return describeIfSet(
        retiredMarker(),
        "is retired, because its validator has moved to another home. Run the validator there;"
            + " see docs/runbooks/restore.md#move-a-validator.");
  }

  private Optional<String> describeIfSet(Marker marker, String what) {
    return marker.isSet() ? Optional.of(home.root() + " " + what) : Optional.empty();
  }

  private static void throwIfPresent(Optional<String> reason) {
    if (reason.isPresent()) {
      throw OperatorError.safetyStop(reason.get());
    }
  }
}
