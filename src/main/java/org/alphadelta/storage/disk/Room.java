package org.alphadelta.storage.disk;

import static com.google.common.base.Strings.lenientFormat;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;

/**
 * Adds up what a command is about to write on each volume, so that it can refuse before it starts.
 * It leaves {@link FreeSpaceCheck#SPARE_MIB}, because a node may share the volume.
 */
public final class Room {
  /**
   * A stream checks the room each time that it has written so much, which is far below the floor.
   */
  private static final long STEP_BYTES = 8 << 20;

  private record Need(Path folder, long bytes, long homeBytes) {}

  private final Map<Object, Need> volumes = new LinkedHashMap<>();

  /**
   * Opens a file whose size is not known in advance. A write fails with exit code 12 once the file
   * has grown large and the room is used up.
   */
  public static OutputStream openChecked(Path file) throws IOException {
    return new FilterOutputStream(Files.newOutputStream(file)) {
      private long uncheckedBytes;

      @Override
      public void write(byte[] bytes, int from, int length) throws IOException {
        uncheckedBytes += length;
        if (uncheckedBytes >= STEP_BYTES) {
          uncheckedBytes = 0;
          new Room().addRequiredSpace(file, STEP_BYTES).requireFreeSpace();
        }
        out.write(bytes, from, length);
      }
    };
  }

  /** Plans to write {@code bytes} at a path, which need not exist yet. */
  public Room addRequiredSpace(Path path, long bytes) {
    return addRequiredSpace(path, bytes, 0);
  }

  /**
   * Like {@link #addRequiredSpace(Path, long)}, for a home that must have room to start afterwards.
   *
   * @param homeBytes the file's final size. It counts as a database, to be safe.
   */
  public Room addRequiredSpace(Path path, long bytes, long homeBytes) {
    Path folder = Volumes.nearestExisting(path.toAbsolutePath().resolve("..").normalize());
    if (!Files.isDirectory(folder) || !Files.isWritable(folder)) {
      throw OperatorError.usage(
          folder + " is not a directory that this user can write. Check the path and its owner.");
    }
    volumes.merge(
        Volumes.volumeId(folder),
        new Need(folder, bytes, homeBytes),
        (one, other) ->
            new Need(
                one.folder(), one.bytes() + other.bytes(), one.homeBytes() + other.homeBytes()));
    return this;
  }

  /** Fails with exit code 12 if a volume is too full. */
  public void requireFreeSpace() {
    for (Need need : volumes.values()) {
      long neededMib = (need.bytes() >> 20) + requiredHeadroomMib(need);
      long freeMib = Volumes.freeBytes(need.folder()) >> 20;
      if (freeMib < neededMib) {
        throw new OperatorError(
            ExitCode.NO_ROOM,
            lenientFormat(
                "The disk of %s has %s MiB free, but %s MiB are needed. Free some space, or use"
                    + " another disk.",
                need.folder(), freeMib, neededMib));
      }
    }
  }

  /** A small volume for a few files, such as {@code signing/}, need only satisfy the node. */
  private static long requiredHeadroomMib(Need need) {
    long forStart =
        FreeSpaceCheck.FLOOR_MIB + 1 + FreeSpaceCheck.compactionReserveMib(need.homeBytes());
    return need.bytes() >> 20 == 0 ? forStart : Math.max(forStart, FreeSpaceCheck.SPARE_MIB);
  }

  /** Fails with exit code 12 if a write has failed because a planned volume has filled up since. */
  public void throwIfDiskFull(Exception failure) {
    for (Need need : volumes.values()) {
      if (Volumes.freeBytes(need.folder()) >> 20 == 0) {
        throw new OperatorError(
            ExitCode.NO_ROOM,
            lenientFormat(
                "The disk of %s is full (%s). Free some space, and run the command again.",
                need.folder(), failure.getMessage()));
      }
      Optional<String> noInodes = FreeSpaceCheck.at(need.folder()).probeInodeShortage();
      if (noInodes.isPresent()) {
        throw new OperatorError(ExitCode.NO_ROOM, noInodes.get());
      }
    }
  }
}
