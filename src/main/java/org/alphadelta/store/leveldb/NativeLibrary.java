package org.alphadelta.store.leveldb;

import com.google.common.base.Suppliers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.core.ProcessLocal;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.FileTree;
import org.fusesource.leveldbjni.internal.NativeDB;

/**
 * Loads LevelDB's native library, once per process, and finds a place for other native libraries. A
 * library must be unpacked into a directory whose volume is not mounted {@code noexec}. The
 * unpacked file is deleted as soon as it is loaded.
 */
public final class NativeLibrary {
  private static final String PREFIX = "adn-leveldb";

  /** The directories to try, in order. */
  private static final ProcessLocal<List<Path>> PLACES =
      new ProcessLocal<>(
          () -> new ArrayList<>(List.of(Path.of(System.getProperty("java.io.tmpdir")))));

  private static final Supplier<Boolean> LOADED =
      Suppliers.memoize(() -> unpack(NativeLibrary::loadFrom));

  private NativeLibrary() {}

  /**
   * Makes {@code scratch} the first directory to try, before the JVM's temporary directory. Deletes
   * any copy of the library that a killed process has left there.
   */
  public static synchronized void prefer(Path scratch) {
    FileDisk disk = new FileDisk();
    disk.mkdirs(scratch);
    disk.list(scratch).stream()
        .filter(name -> name.startsWith(PREFIX))
        .forEach(name -> new FileTree(disk, scratch.resolve(name)).delete());
    PLACES.get().remove(scratch);
    PLACES.get().addFirst(scratch);
  }

  /**
   * Loads the library at the first call. Returns false if no directory allows that, or if the jar
   * has no library for this platform.
   */
  static boolean load() {
    return LOADED.get();
  }

  /**
   * Runs {@code loader} with a new directory into which it can unpack a library, and then deletes
   * the directory. Returns false if there is no such directory, and else the loader's result.
   *
   * @param spares existing directories to try last
   */
  public static synchronized boolean unpack(Predicate<Path> loader, Path... spares) {
    for (Path place : Stream.concat(PLACES.get().stream(), Stream.of(spares)).toList()) {
      Optional<Path> folder = executableFolderIn(place);
      if (folder.isPresent()) {
        try {
          return loader.test(folder.get());
        } finally {
          delete(folder.get());
        }
      }
    }
    return false;
  }

  private static void delete(Path folder) {
    try {
      new FileTree(new FileDisk(), folder).delete();
    } catch (DiskFailure stillMapped) {
      // NFS keeps a loaded file under another name, so its directory cannot be deleted yet.
    }
  }

  /** Creates a private directory, because other users could replace a file in a shared one. */
  private static Optional<Path> executableFolderIn(Path place) {
    try {
      Path folder = Files.createTempDirectory(place, PREFIX);
      Path probe = folder.resolve("probe");
      Files.createFile(
          probe,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      if (Files.isExecutable(probe)) {
        return Optional.of(folder);
      }
      new FileTree(new FileDisk(), folder).delete();
      return Optional.empty();
    } catch (IOException | DiskFailure unwritable) {
      return Optional.empty();
    }
  }

  private static boolean loadFrom(Path folder) {
    System.setProperty("library.leveldbjni.path", folder.toString());
    try {
      NativeDB.LIBRARY.load();
      return true;
    } catch (LinkageError unavailable) {
      return false;
    }
  }
}
