package org.alphadelta.storage.leveldb;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.core.Digits;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileStatus;

/**
 * Finds the files that a LevelDB currently uses (its live files). The file {@code CURRENT} names
 * the manifest, and the manifest names the tables and the first write-ahead log.
 */
final class LevelDirectory {
  private static final Pattern CURRENT = Pattern.compile("(MANIFEST-[0-9]{6,})\n");
  private static final Pattern LOG = Pattern.compile("([0-9]{6,})\\.log");
  private static final int CURRENT_BYTES = 64;

  private final Path directory;
  private final Path current;
  private final LevelFindings found;

  private LevelDirectory(Path directory, LevelFindings found) {
    this.directory = directory;
    this.current = directory.resolve("CURRENT");
    this.found = found;
  }

  /** Returns the manifest, or empty if there is no database or the manifest is unreadable. */
  static Optional<LevelManifest> readLiveManifest(Path directory) {
    return readLiveManifest(directory, new LevelFindings());
  }

  /**
   * Like {@link #readLiveManifest(Path)}, and adds the reason for an unreadable manifest to {@code
   * found}.
   */
  static Optional<LevelManifest> readLiveManifest(Path directory, LevelFindings found) {
    return new LevelDirectory(directory, found).readLiveManifest();
  }

  /** Returns the file that {@code CURRENT} names, or empty if there is none. */
  static Optional<Path> findManifestFile(Path directory) {
    return new LevelDirectory(directory, new LevelFindings()).readManifestPath();
  }

  /**
   * Returns the write-ahead logs that the database still uses according to its manifest, oldest
   * first.
   */
  static List<Path> listLiveLogs(Path directory, LevelManifest live) {
    return listNames(directory).stream()
        .filter(name -> isLive(LOG.matcher(name), live))
        .map(directory::resolve)
        .toList();
  }

  private static boolean isLive(Matcher log, LevelManifest live) {
    return log.matches() && live.needsLog(Digits.toLong(log.group(1)));
  }

  private static List<String> listNames(Path directory) {
    return new FileDisk().list(directory);
  }

  private Optional<LevelManifest> readLiveManifest() {
    if (FileStatus.exists(current)) {
      return readManifestPath().flatMap(this::readManifest);
    }
    if (listNames(directory).stream().anyMatch(n -> LOG.matcher(n).matches() || isTable(n))) {
      found.addDamage(current, 0, "the file is missing, although other LevelDB files exist");
    }
    return Optional.empty();
  }

  private Optional<Path> readManifestPath() {
    Matcher name;
    try (LevelInputFile file = LevelInputFile.open(current)) {
      byte[] content = file.readBytes(0, (int) Math.min(CURRENT_BYTES, file.size()));
      name = CURRENT.matcher(new String(content, StandardCharsets.ISO_8859_1));
    } catch (DiskFailure failure) {
      found.addReadFailure(failure);
      return Optional.empty();
    }
    Optional<Path> named =
        name.matches() ? Optional.of(directory.resolve(name.group(1))) : Optional.empty();
    if (named.filter(FileStatus::exists).isPresent()) {
      return named;
    }
    if (named.isEmpty() || listNames(directory).stream().anyMatch(n -> n.startsWith("MANIFEST-"))) {
      found.addDamage(current, 0, "the file does not name an existing LevelDB manifest");
    } else {
      found.addDamage(named.get(), 0, "the file is missing, although CURRENT refers to it");
    }
    return Optional.empty();
  }

  private Optional<LevelManifest> readManifest(Path path) {
    LevelManifest manifest = new LevelManifest();
    found.readLog(
        path,
        LevelLog.Content.OWN,
        LevelFiles.BATCH_BYTES,
        (offset, edit) -> manifest.applyEdit(edit));
    if (!found.hasDamages()
        && manifest.logNumber() == 0
        && listNames(directory).stream().anyMatch(this::isDataFile)) {
      found.addDamage(path, 0, "the manifest lists no files, although LevelDB data files exist");
    }
    return found.hasDamages() ? Optional.empty() : Optional.of(manifest);
  }

  /**
   * Returns whether a file is a LevelDB table or a non-empty write-ahead log. An empty log does not
   * count, because a crash during the creation of a database can leave one behind.
   */
  private boolean isDataFile(String name) {
    return isTable(name)
        || (LOG.matcher(name).matches() && directory.resolve(name).toFile().length() > 0);
  }

  private static boolean isTable(String name) {
    return name.endsWith(".sst") || name.endsWith(".ldb");
  }
}
