package org.alphadelta.storage.leveldb;

import com.google.common.base.Joiner;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.ProcessLocal;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileTree;
import org.fusesource.leveldbjni.internal.NativeDB;

/**
 * Loads LevelDB's native library, once per process, and finds a place for other native libraries.
 * The packages ship them unpacked. Otherwise, a library must be unpacked into a directory whose
 * volume is not mounted {@code noexec}, and the file is deleted as soon as it is loaded.
 */
public final class NativeLibrary {
  private static final String PREFIX = "adn-leveldb";

  /** The directories to try, in order. */
  private static final ProcessLocal<List<Path>> PLACES =
      new ProcessLocal<>(
          () -> new ArrayList<>(List.of(Path.of(System.getProperty("java.io.tmpdir")))));

  /** The values of {@code os.name} and {@code os.arch} for which the jar has LevelDB's library. */
  private static final Set<String> PLATFORMS =
      Set.of("Linux amd64", "Linux aarch64", "Linux i386", "Mac OS X x86_64");

  private static final AtomicBoolean LOADED = new AtomicBoolean();

  private NativeLibrary() {}

  /**
   * Makes {@code scratch} the first directory to try, before the JVM's temporary directory. Deletes
   * any copy of the library that a killed process has left there.
   */
  public static synchronized void preferDirectory(Path scratch) {
    FileDisk disk = new FileDisk();
    disk.mkdirs(scratch);
    disk.list(scratch).stream()
        .filter(name -> name.startsWith(PREFIX))
        .forEach(name -> new FileTree(disk, scratch.resolve(name)).delete());
    PLACES.get().remove(scratch);
    PLACES.get().addFirst(scratch);
  }

  /** Returns whether LevelDB has a native library for this platform. */
  static boolean isPlatformSupported() {
    return PLATFORMS.contains(System.getProperty("os.name") + " " + System.getProperty("os.arch"));
  }

  /**
   * Loads LevelDB's library, unless it is loaded.
   *
   * @throws OperatorError with exit code 2 if that is impossible
   */
  static void load() {
    if (!LOADED.get() && !unpack(NativeLibrary::loadFrom)) {
      throw OperatorError.usage(
          "Cannot unpack LevelDB's native library, because these directories are mounted noexec or are not writable: "
              + Joiner.on(", ").join(PLACES.get())
              + ". Install a package of adn, or name another directory with ADN_JAVA_OPTS=-Djava.io.tmpdir=DIR.");
    }
  }

  /**
   * Returns the directory with a package's native libraries, if it is the first in {@code
   * java.library.path}. The launcher puts it there.
   */
  public static Optional<Path> findInstalledDirectory() {
    return Optional.of(
            new File(System.getProperty("java.library.path", "").split(File.pathSeparator, 2)[0]))
        .filter(folder -> folder.isAbsolute() && new File(folder, "libleveldbjni.so").isFile())
        .map(File::toPath);
  }

  /**
   * Runs {@code loader} with the {@link #findInstalledDirectory} directory. Without one, it gets a
   * new directory into which it can unpack a library, and which is then deleted. Returns false if
   * there is no such directory, and else the loader's result.
   *
   * @param spares existing directories to try last
   */
  public static synchronized boolean unpack(Predicate<Path> loader, Path... spares) {
    Optional<Path> installed = findInstalledDirectory();
    if (installed.isPresent()) {
      return loader.test(installed.get());
    }
    for (Path place : Stream.concat(PLACES.get().stream(), Stream.of(spares)).toList()) {
      Optional<Path> folder = createExecutableFolder(place);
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
  private static Optional<Path> createExecutableFolder(Path place) {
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
      LOADED.set(true);
      return true;
    } catch (LinkageError failure) {
      throw OperatorError.usage(
          "Cannot load LevelDB's native library from "
              + folder
              + ". Check that glibc and libstdc++ are installed, and that programs may run from there. "
              + failure.getMessage());
    }
  }
}
