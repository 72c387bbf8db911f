package org.alphadelta.operator.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.storage.chain.StoreFiles;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileCopy;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * Puts the {@linkplain Contents#isImmutable files that never change} into a new backup. Such a file
 * becomes a hard link if an earlier backup, or another generation in the new one, has the same
 * bytes.
 *
 * <p>A name and a size prove nothing, because a store uses its names again after a restore. Files
 * with a {@linkplain StoreFiles#readDigest digest} are compared by it, and stay unread otherwise.
 * All others are compared byte by byte.
 */
final class FileReuse {
  private static final Pattern PATH =
      Pattern.compile("(?:archive/)?(?<chain>chains/[^/]+/[^/]+/)?(?<rest>.*)");

  private final HomeLayout copy;
  private final Optional<HomeLayout> earlier;
  private final Set<Path> reused = new HashSet<>();
  private final SortedSet<Path> suspects = new TreeSet<>();

  /** The SHA-256 of each file of the earlier backup that may be linked unread. */
  private final Map<Path, Hash> trusted = new HashMap<>();

  /** The SHA-256 of each such link in the new backup. */
  private final Map<Path, Hash> unread = new HashMap<>();

  /** Takes the home inside the new backup, and the directory of an earlier backup. */
  FileReuse(HomeLayout copy, Optional<Path> earlier) {
    this.copy = copy;
    this.earlier = earlier.map(backup -> new HomeLayout(backup.resolve(StoredBackup.HOME)));
  }

  /**
   * Returns the newest earlier backup of the same validator in a folder. It must belong to the
   * owner of {@code own}, because another user could change a shared file later.
   */
  static Optional<Path> findEarlierBackup(Path folder, Path own, BackupManifest.Origin origin) {
    Optional<Path> newest = Optional.empty();
    Instant since = Instant.MIN;
    for (String name : new FileDisk().list(folder)) {
      Path backup = folder.resolve(name);
      try {
        if (!Files.getOwner(backup, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(own))) {
          continue;
        }
        BackupManifest.Origin other = StoredBackup.readManifest(backup).origin();
        Instant created = Instant.parse(other.created());
        if (other.validator().equals(origin.validator())
            && !created.isBefore(since)
            && !created.isAfter(Instant.parse(origin.created()))) {
          newest = Optional.of(backup);
          since = created;
        }
      } catch (IOException | DiskFailure | OperatorError noBackup) {
        // The folder may hold anything else.
      }
    }
    return newest;
  }

  /** Relies on the check that the earlier backup passed when it was made, if its list is whole. */
  void trustChecksumsOf(Path backup) {
    try {
      trusted.putAll(StoredBackup.readListedHashes(backup));
    } catch (IOException | OperatorError damaged) {
      // Every file is then compared byte by byte.
    }
  }

  /**
   * Removes the unread links, so that the next copy compares every byte. Otherwise damage to the
   * earlier backup would pass for damage to the home.
   */
  void deleteDigestOnlyHardLinks() throws IOException {
    trusted.clear();
    for (Path link : List.copyOf(unread.keySet())) {
      delete(link);
    }
  }

  private void delete(Path file) throws IOException {
    Files.deleteIfExists(file);
    reused.remove(file);
    unread.remove(file);
  }

  /** Returns whether a file of the home will probably take no room. This reads no content. */
  boolean isLikelyReusable(String path, long size) {
    return Contents.isImmutable(path) && findLinkCandidates(path, size).findAny().isPresent();
  }

  /**
   * Links or copies a file, and replaces {@code to}.
   *
   * @throws OperatorError with exit code 12 if the volume is too full
   */
  void linkOrCopy(Path file, Path to) throws IOException {
    delete(to);
    long size = Files.size(file);
    for (Path candidate :
        findLinkCandidates(copy.root().relativize(to).toString(), size).toList()) {
      Hash listed = trusted.get(candidate);
      if (listed != null && linkIfSameDigest(candidate, to, file)) {
        unread.put(to, listed);
      }
      if (wasLinkedByDigestOnly(to) || linkIfSameBytes(candidate, to, file)) {
        if (!candidate.startsWith(copy.root())) {
          reused.add(to);
        }
        return;
      }
    }
    FileCopy.copy(file, to);
  }

  private static boolean linkIfSameDigest(Path candidate, Path link, Path original) {
    try {
      Optional<Hash> digest = StoreFiles.readDigest(original);
      if (digest.isEmpty()
          || !digest.equals(StoreFiles.readDigest(candidate))
          || Files.isSameFile(candidate, original)) {
        return false;
      }
      return renewAndLink(candidate, link);
    } catch (IOException | DiskFailure prunedOrUnusable) {
      return false;
    }
  }

  /**
   * Links share their times. With those of the earlier backup, a job that deletes old files would
   * take this file out of the new backup.
   */
  private static boolean renewAndLink(Path candidate, Path link) throws IOException {
    FileTime now = FileTime.from(Instant.now());
    Files.getFileAttributeView(candidate, BasicFileAttributeView.class).setTimes(now, now, null);
    return FileCopy.tryLink(candidate, link);
  }

  /** Generations share tables under the same name, and a handover moves chains to the archive. */
  private Stream<Path> findLinkCandidates(String path, long size) {
    Matcher parts = PATH.matcher(path);
    boolean ofChain = parts.matches() && parts.group("chain") != null;
    Stream<Path> elsewhere =
        Stream.concat(earlier.stream(), Stream.of(copy))
            .flatMap(home -> Stream.of(home, home.archive()))
            .flatMap(home -> ofChain ? listChainFolders(home) : Stream.of(home.root()))
            .map(folder -> folder.resolve(parts.group("rest")));
    return Stream.concat(earlier.map(home -> home.root().resolve(path)).stream(), elsewhere)
        .distinct()
        .filter(
            file ->
                file.toFile().length() == size
                    && FileStatus.isRegularFile(file, LinkOption.NOFOLLOW_LINKS));
  }

  private static Stream<Path> listChainFolders(HomeLayout home) {
    return home.pairNames(new FileDisk()).stream()
        .map(home.chains()::resolve)
        .flatMap(pair -> Stream.of(ChainKind.values()).map(kind -> pair.resolve(kind.label())));
  }

  /** A link to the home's own file would be lost or damaged together with it. */
  private boolean linkIfSameBytes(Path candidate, Path link, Path original) {
    try {
      if (Files.isSameFile(candidate, original)) {
        return false;
      }
      // The original may have grown since its size was compared.
      long difference = Files.mismatch(candidate, original);
      if (difference >= 0 && difference < Files.size(candidate)) {
        earlier
            .map(home -> home.root().resolve(copy.root().relativize(link)))
            .filter(candidate::equals)
            .ifPresent(suspects::add);
        return false;
      }
      return renewAndLink(candidate, link);
    } catch (IOException unusable) {
      return false;
    }
  }

  /** Returns the SHA-256 of any file in the new backup. */
  Hash sha256(Path file) throws IOException {
    Hash known = unread.get(file);
    return known != null ? known : Checksums.hashFile(file, piece -> {});
  }

  /** Returns whether a file of the new backup was linked for its digest alone. */
  boolean wasLinkedByDigestOnly(Path file) {
    return unread.containsKey(file);
  }

  /** Returns whether the new backup shares a file with the earlier one. */
  boolean isReused(Path file) {
    return reused.contains(file);
  }

  /**
   * Returns the earlier backup's files that have the path and size of the home's, but other bytes.
   */
  SortedSet<Path> possiblyDamagedEarlierFiles() {
    return suspects;
  }
}
