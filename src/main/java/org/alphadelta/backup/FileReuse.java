package org.alphadelta.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;

/**
 * Puts the {@linkplain Contents#isImmutable files that never change} into a new backup. Such a file
 * becomes a hard link if an earlier backup, or another generation in the new one, has the same
 * bytes.
 *
 * <p>Every byte is compared with the home's file. A name and a size prove nothing, because LevelDB
 * uses its numbers again after a restore, and because the earlier backup may be damaged.
 */
final class FileReuse {
  private static final Pattern PATH =
      Pattern.compile("(?:archive/)?(?<chain>chains/[^/]+/[^/]+/)?(?<rest>.*)");

  private record Stored(Hash sha256, boolean isReused) {}

  private final HomeLayout copy;
  private final Optional<HomeLayout> earlier;
  private final Map<Path, Stored> stored = new HashMap<>();
  private final SortedSet<Path> suspects = new TreeSet<>();

  /** Takes the home inside the new backup, and the directory of an earlier backup. */
  FileReuse(HomeLayout copy, Optional<Path> earlier) {
    this.copy = copy;
    this.earlier = earlier.map(backup -> new HomeLayout(backup.resolve(StoredBackup.HOME)));
  }

  /**
   * Returns the newest earlier backup of the same validator in a folder. It must belong to the
   * owner of {@code own}, because another user could change a shared file later.
   */
  static Optional<Path> earlierBackup(Path folder, Path own, BackupManifest.Origin origin) {
    Optional<Path> newest = Optional.empty();
    Instant since = Instant.MIN;
    for (String name : new FileDisk().list(folder)) {
      Path backup = folder.resolve(name);
      try {
        if (!Files.getOwner(backup, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(own))) {
          continue;
        }
        BackupManifest.Origin other = StoredBackup.manifestOf(backup).origin();
        Instant created = Instant.parse(other.created());
        if (other.validator().equals(origin.validator())
            && !created.isBefore(since)
            && !created.isAfter(Instant.parse(origin.created()))) {
          newest = Optional.of(backup);
          since = created;
        }
      } catch (IOException | OperatorError noBackup) {
        // The folder may hold anything else.
      }
    }
    return newest;
  }

  /** Returns whether a file of the home will probably take no room. This reads no content. */
  boolean expects(String path, long size) {
    return Contents.isImmutable(path) && candidates(path, size).findAny().isPresent();
  }

  /**
   * Links or copies a file, and replaces {@code to}.
   *
   * @throws OperatorError with exit code 12 if the volume is too full
   */
  void copy(Path file, Path to) throws IOException {
    byte[] content = Files.readAllBytes(file);
    Files.deleteIfExists(to);
    Optional<Path> linked =
        candidates(copy.root().relativize(to).toString(), content.length)
            .filter(candidate -> links(candidate, to, file, content))
            .findFirst();
    if (linked.isEmpty()) {
      new Room().add(to, content.length).require();
      Files.write(to, content, StandardOpenOption.CREATE_NEW);
    }
    stored.put(
        to,
        new Stored(
            Sha256.plain(Bytes.of(content)),
            linked.filter(candidate -> !candidate.startsWith(copy.root())).isPresent()));
  }

  /** Generations share tables under the same name, and a handover moves chains to the archive. */
  private Stream<Path> candidates(String path, long size) {
    Matcher parts = PATH.matcher(path);
    boolean ofChain = parts.matches() && parts.group("chain") != null;
    Stream<Path> elsewhere =
        Stream.concat(earlier.stream(), Stream.of(copy))
            .flatMap(home -> Stream.of(home, home.archive()))
            .flatMap(home -> ofChain ? chains(home) : Stream.of(home.root()))
            .map(folder -> folder.resolve(parts.group("rest")));
    return Stream.concat(earlier.map(home -> home.root().resolve(path)).stream(), elsewhere)
        .distinct()
        .filter(
            file ->
                file.toFile().length() == size
                    && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS));
  }

  private static Stream<Path> chains(HomeLayout home) {
    return home.pairNames(new FileDisk()).stream()
        .map(home.chains()::resolve)
        .flatMap(pair -> Stream.of(ChainKind.values()).map(kind -> pair.resolve(kind.label())));
  }

  /** A link to the home's own file would be lost or damaged together with it. */
  private boolean links(Path candidate, Path link, Path original, byte[] content) {
    try {
      if (Files.isSameFile(candidate, original)) {
        return false;
      }
      if (!Arrays.equals(Files.readAllBytes(candidate), content)) {
        earlier
            .map(home -> home.root().resolve(copy.root().relativize(link)))
            .filter(candidate::equals)
            .ifPresent(suspects::add);
        return false;
      }
      Files.createLink(link, candidate);
      return true;
    } catch (IOException | UnsupportedOperationException noHardLinks) {
      return false;
    }
  }

  /** Returns the SHA-256 of any file in the new backup. */
  Hash sha256(Path file) throws IOException {
    Stored known = stored.get(file);
    return known != null ? known.sha256() : Checksums.of(file, piece -> {});
  }

  /** Returns whether the new backup shares a file with the earlier one. */
  boolean isReused(Path file) {
    Stored known = stored.get(file);
    return known != null && known.isReused();
  }

  /**
   * Returns the earlier backup's files that have the path and size of the home's, but other bytes.
   */
  SortedSet<Path> suspects() {
    return suspects;
  }
}
