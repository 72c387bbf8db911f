package org.alphadelta.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.stream.Stream;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.StateClaim;

/** Copies and deletes directory trees, such as the home of a stopped node. */
public final class Directories {
  private Directories() {}

  /** Makes each copied home or signer's directory in a tree an original. */
  public static void adoptHomesIn(Path tree) throws IOException {
    try (Stream<Path> files = Files.walk(tree)) {
      for (Path claim :
          files.filter(file -> tree.relativize(file).endsWith("signing/claim")).toList()) {
        new StateClaim(new FileDisk(), new HomeLayout(claim.resolve("../.."))).renew();
      }
    }
  }

  public static void delete(Path directory) {
    if (!Files.exists(directory)) {
      return;
    }
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Copies a tree with its permissions, because a node rejects key files that others can read. As
   * with a snapshot of the disk, a home does not notice that it is a copy.
   */
  public static void copy(Path from, Path to) {
    try (Stream<Path> files = Files.walk(from)) {
      Files.createDirectories(to.getParent());
      for (Path file : files.toList()) {
        Path copy = to.resolve(from.relativize(file));
        if (!Files.isDirectory(copy)) {
          Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
        }
      }
      adoptHomesIn(to);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
