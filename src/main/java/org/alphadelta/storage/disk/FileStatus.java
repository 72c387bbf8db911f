package org.alphadelta.storage.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;

/**
 * Like the methods of {@link Files} with the same names, but these throw {@link DiskFailure} if
 * they cannot tell. The JDK answers "no" after an I/O error, and inside a folder that this user
 * cannot enter. A caller would take that for an empty store or a missing signing state.
 */
public final class FileStatus {
  private FileStatus() {}

  public static boolean exists(Path path, LinkOption... options) {
    return Files.exists(path, options) || read(path, options).isPresent();
  }

  public static boolean isDirectory(Path path) {
    return Files.isDirectory(path)
        || read(path).filter(BasicFileAttributes::isDirectory).isPresent();
  }

  public static boolean isRegularFile(Path path, LinkOption... options) {
    return Files.isRegularFile(path, options)
        || read(path, options).filter(BasicFileAttributes::isRegularFile).isPresent();
  }

  private static Optional<BasicFileAttributes> read(Path path, LinkOption... options) {
    try {
      return Optional.of(Files.readAttributes(path, BasicFileAttributes.class, options));
    } catch (NoSuchFileException absent) {
      return Optional.empty();
    } catch (IOException e) {
      // The JDK has no exception of its own for a path that leads through a regular file.
      Path parent = path.getParent();
      if (parent != null && !isDirectory(parent)) {
        return Optional.empty();
      }
      throw new DiskFailure("look for", path, e);
    }
  }
}
