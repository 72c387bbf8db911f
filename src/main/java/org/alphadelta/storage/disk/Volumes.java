package org.alphadelta.storage.disk;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;

/**
 * Finds the mount points and symbolic links with which an operator has spread a home over several
 * volumes. This class only reads, and always reads the real file system. A path of a simulated disk
 * is therefore neither a mount point nor a link.
 */
public final class Volumes {
  /** Linux lists the mount points in the fifth column of this file; see proc_pid_mountinfo(5). */
  private static final Path MOUNTS = Path.of("/proc/self/mountinfo");

  private static final int MOUNT_POINT_COLUMN = 4;
  private static final Pattern OCTAL_ESCAPE = Pattern.compile("\\\\([0-7]{3})");

  private Volumes() {}

  /** Returns whether a path is a directory without entries, as an unused mount point is. */
  public static boolean isEmptyFolder(Path path) {
    return Files.isDirectory(path) && new FileDisk().list(path).isEmpty();
  }

  /** Returns the error (exit code 13) for an empty folder that must have files. */
  public static OperatorError emptyFolderError(Path folder) {
    return new OperatorError(
        ExitCode.NOT_READY,
        folder
            + " is empty, although it has been in use. Mount its volume. If the data is lost, see"
            + " docs/monitoring/damage.md.");
  }

  /** Returns the bytes that this user may still write at {@code path}, which need not exist yet. */
  public static long freeBytes(Path path) {
    // FileStore is not used because it cannot find the mount point in a chroot.
    try (Underway call = Underway.beginDiskCall(path)) {
      return nearestExisting(path).toFile().getUsableSpace();
    }
  }

  /**
   * Returns whether a path is a mount point or a link, or has one below it. Such a path must keep
   * its name.
   */
  public static boolean hasMountOrSymlink(Path path) {
    if (Files.isSymbolicLink(path)) {
      return true;
    }
    if (!Files.exists(path)) {
      return false;
    }
    Path real = realPath(path);
    return !deviceId(path).equals(deviceId(AtomicFile.parentOf(path.toAbsolutePath())))
        || mountPoints().anyMatch(mount -> mount.startsWith(real))
        || hasLinkBelow(path);
  }

  private static boolean hasLinkBelow(Path directory) {
    return new FileDisk()
        .list(directory).stream()
            .map(directory::resolve)
            .anyMatch(entry -> Files.isSymbolicLink(entry) || hasLinkBelow(entry));
  }

  /** Returns whether a rename can move a file between these paths, which need not exist yet. */
  public static boolean shareMount(Path one, Path other) {
    return deviceId(nearestExisting(one)).equals(deviceId(nearestExisting(other)))
        && mountOf(one).equals(mountOf(other));
  }

  /** Returns the path with all links resolved. The end of the path need not exist. */
  static Path realPath(Path path) {
    Path existing = nearestExisting(path);
    try {
      return existing.toRealPath().resolve(existing.relativize(path.toAbsolutePath()));
    } catch (IOException e) {
      throw new DiskFailure("resolve", path, e);
    }
  }

  /** Returns a value that is equal for existing directories that share their free space. */
  public static Object volumeId(Path folder) {
    // Directories with their own quota share a device, but report different sizes.
    return List.of(deviceId(folder), folder.toFile().getTotalSpace());
  }

  /** Returns the path itself if it exists, and otherwise its nearest ancestor that does. */
  public static Path nearestExisting(Path path) {
    Path at = path.toAbsolutePath();
    while (!Files.exists(at) && at.getParent() != null) {
      at = AtomicFile.parentOf(at);
    }
    return at;
  }

  private static Optional<Path> mountOf(Path path) {
    return mountPoints()
        .filter(realPath(path)::startsWith)
        .max(Comparator.comparingInt(Path::getNameCount));
  }

  private static Object deviceId(Path path) {
    try {
      return Files.getAttribute(path, "unix:dev");
    } catch (IOException e) {
      throw new DiskFailure("read the attributes of", path, e);
    }
  }

  /** Returns all mount points on Linux. Only this list reveals a bind mount within one device. */
  private static Stream<Path> mountPoints() {
    try {
      return new String(Files.readAllBytes(MOUNTS), StandardCharsets.UTF_8)
          .lines()
          .map(line -> Splitter.on(' ').splitToList(line).get(MOUNT_POINT_COLUMN))
          .flatMap(Volumes::parseMountPath);
    } catch (IOException notLinux) {
      return Stream.empty();
    }
  }

  private static Stream<Path> parseMountPath(String field) {
    String name =
        OCTAL_ESCAPE
            .matcher(field)
            .replaceAll(
                code ->
                    Matcher.quoteReplacement(
                        Character.toString(new BigInteger(code.group(1), 8).intValue())));
    try {
      return Stream.of(Path.of(name));
    } catch (InvalidPathException notInThisLocale) {
      return Stream.empty();
    }
  }
}
