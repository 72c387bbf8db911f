package org.alphadelta.operator.backup;

import com.google.common.base.Splitter;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileStatus;

/**
 * The paths that a backup may hold. The same list chooses the files of a new backup and limits what
 * a restore writes. It names what is included, so no key, password or token can get into a backup,
 * wherever the configuration keeps it. The configuration itself is copied without its credentials.
 */
final class Contents {
  static final String CONFIGURATION = "config/adn.conf";

  /**
   * Only a move carries these, because an older copy could pay an order that was given up since.
   */
  static final String ORDERS = "signing/orders.outbox";

  /** The entries at the top of a home that a restore replaces as a whole. */
  static final List<String> DATA =
      List.of(
          "chains",
          "journal",
          "mempool",
          "params",
          "state",
          "genesis.cache",
          "upgrade-info.json",
          "archive");

  /** A name cannot start with a dot, so a path cannot leave the home. */
  private static final Pattern PLAIN_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,199}");

  private static final int MAX_DEPTH = 8;
  private static final Pattern FILE =
      Pattern.compile(
          "(archive/)?("
              + "config/([^/]+\\.conf|pins\\.json)"
              + "|signing/(journal\\.(anchor|pending)|origin|validator|stopped|[^/]+\\.(state|slot)|certificates/[^/]+)"
              + "|(journal|mempool|params|state)/[^/]+"
              + "|chains/(current|[^/]+/(genesis\\.pair|attestations|dropped))"
              + "|chains/[^/]+/(alpha|delta)/(consensus\\.log|blocks/(pages/)?[^/]+)"
              + "|chains/[^/]+/(alpha|delta)/blocks/(segments/[^/]+\\.blocks|pruned-ids/[^/]+\\.run)"
              + "|genesis\\.cache|upgrade-info\\.json|format)");

  /**
   * A store's tables, segments, pages and runs, and the files whose name is the hash of their
   * content.
   */
  private static final Pattern IMMUTABLE =
      Pattern.compile(".*\\.(sst|ldb|blocks|pages|run)|(archive/)?(params|state)/[^.]*");

  private Contents() {}

  /**
   * Returns whether nothing writes to a copy of this file, as long as its store is not opened. In a
   * home, the newest segment and page file still grow.
   */
  static boolean isImmutable(String path) {
    return IMMUTABLE.matcher(path).matches();
  }

  /** Returns whether a file holds settings of the node or of its archive. */
  static boolean isConfiguration(String path) {
    return path.matches("(archive/)?config/.*\\.conf");
  }

  /** Returns whether a backup may hold a file with this path, relative to the home. */
  static boolean allows(String path) {
    return isSafePath(path)
        && (FILE.matcher(path).matches() || path.equals(ORDERS))
        && !AtomicFile.isTemporaryName(path)
        && !path.endsWith("/LOCK");
  }

  private static boolean isSafePath(String path) {
    List<String> names = Splitter.on('/').splitToList(path);
    return names.size() <= MAX_DEPTH && names.stream().allMatch(PLAIN_NAME.asMatchPredicate());
  }

  /** Returns the allowed files at or below {@code path} in a home, sorted. It follows links. */
  static List<String> listFilesBelow(Path home, String path) {
    Path at = home.resolve(path);
    if (!FileStatus.isDirectory(at)) {
      return allows(path) && FileStatus.isRegularFile(at) ? List.of(path) : List.of();
    }
    return new FileDisk()
        .list(at).stream()
            .map(name -> path + "/" + name)
            .filter(Contents::isSafePath)
            .flatMap(child -> listFilesBelow(home, child).stream())
            .toList();
  }

  /** Returns all allowed files of a home, sorted. */
  static List<String> listFiles(Path home) {
    return Stream.of(List.of("format", "signing"), DATA, List.of("config"))
        .flatMap(List::stream)
        .flatMap(top -> listFilesBelow(home, top).stream())
        .sorted()
        .toList();
  }
}
