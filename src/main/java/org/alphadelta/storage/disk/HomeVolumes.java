package org.alphadelta.storage.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;

/**
 * The volumes of a node's home or a signer's directory, as a walk through its folders has found
 * them. A volume that is absent must never pass for an empty folder.
 *
 * <p>A link shows by itself that its volume is absent, because it leads nowhere. A mount point does
 * not, so the file {@code volumes} lists those that were mounted when the home was last locked.
 */
public final class HomeVolumes {
  /**
   * The folders at the top of a home or a signer's directory in which a running process stores
   * data. The others may be tiny, as {@code keys/}, or the operator's own, as a link to backups.
   */
  private static final Set<String> WITH_DATA =
      Set.of(
          "certificates",
          "chains",
          "genesis",
          "journal",
          "mempool",
          "params",
          "quarantine",
          "reader",
          "signer",
          "signing",
          "state");

  /** What else a start needs at the top. Any other entry there may lead to a share that hangs. */
  private static final Set<String> NEEDED =
      Set.of(
          "admin-tokens.json",
          "config",
          "engine",
          "format",
          "genesis.cache",
          "keys",
          "lock",
          "run",
          "signer.conf",
          "volumes");

  /** Ends the walk if a link leads into a large foreign tree. A chain pair has about 20. */
  private static final int MAX_FOLDERS = 10_000;

  private static final int MAX_LIST_BYTES = 1 << 20;

  private final HomeLayout home;
  private final List<Path> folders = new ArrayList<>();
  private final List<Path> deadLinks = new ArrayList<>();
  private final Map<Object, Path> firstOnVolume = new LinkedHashMap<>();

  /** The home, and the folders that are links or mount points, each with its device and inode. */
  private final Map<Path, Object> entrances = new LinkedHashMap<>();

  private final boolean isWhole;

  private HomeVolumes(HomeLayout home, boolean isWhole) {
    this.home = home;
    this.isWhole = isWhole;
  }

  /** Walks through the home's data, along links but not into hidden folders. It writes nothing. */
  public static HomeVolumes find(HomeLayout home) {
    return walk(home, false);
  }

  /** Fails with exit code 13 if any link at the top of a folder leads nowhere. */
  public static void requireLinksOf(Path folder) {
    walk(new HomeLayout(folder), true).requirePresent();
  }

  /** Fails with exit code 13 if a volume is absent, even the archive's, which no start awaits. */
  public static void requireWithArchive(HomeLayout home) {
    HomeVolumes found = find(home);
    found.noteEntry(home.archive().root(), new HashSet<>());
    found.requirePresent();
  }

  private static HomeVolumes walk(HomeLayout home, boolean isWhole) {
    HomeVolumes found = new HomeVolumes(home, isWhole);
    Set<Object> seen = new HashSet<>();
    found.noteEntry(home.root(), seen);
    for (int next = 0; next < Math.min(found.folders.size(), MAX_FOLDERS); next++) {
      found.scanFolder(found.folders.get(next), seen);
    }
    return found;
  }

  private void scanFolder(Path folder, Set<Object> seen) {
    try {
      if (folder.equals(home.root()) || Files.isWritable(folder)) {
        firstOnVolume.putIfAbsent(Volumes.volumeId(folder), folder);
      }
      new FileDisk()
          .list(folder, name -> !name.startsWith(".") && isNeeded(folder, name))
          .forEach(name -> noteEntry(folder.resolve(name), seen));
    } catch (DiskFailure failure) {
      // A running node may have deleted the folder, or it is closed to this user.
      if (Files.isReadable(folder)) {
        throw failure;
      }
    }
  }

  /** Notes a link that leads nowhere, or queues a folder that has not been seen. */
  private void noteEntry(Path path, Set<Object> seen) {
    Optional<BasicFileAttributes> target = readAttributes(path);
    if (target.isEmpty() && Files.isSymbolicLink(path)) {
      deadLinks.add(path);
    }
    boolean isRoot = path.equals(home.root());
    if (target.filter(BasicFileAttributes::isDirectory).isPresent()
        && (isRoot || mayHoldData(path))
        && seen.add(target.get().fileKey())) {
      folders.add(path);
      if (isRoot || Files.isSymbolicLink(path) || isMountPoint(path)) {
        entrances.put(path, target.get().fileKey());
      }
    }
  }

  private boolean isNeeded(Path folder, String name) {
    return isWhole || !isTop(folder) || WITH_DATA.contains(name) || NEEDED.contains(name);
  }

  private boolean mayHoldData(Path folder) {
    return !isTop(AtomicFile.parentOf(folder))
        || WITH_DATA.contains(String.valueOf(folder.getFileName()));
  }

  private boolean isTop(Path folder) {
    return folder.equals(home.root()) || folder.equals(home.builtInSigner());
  }

  /** Returns the home and its folders with data, parents first. */
  public List<Path> folders() {
    return List.copyOf(folders);
  }

  /** Returns the home, and the first folder on each other volume that is not read-only. */
  public List<Path> oneFolderPerVolume() {
    return List.copyOf(firstOnVolume.values());
  }

  /** Returns a line for the operator if a volume was absent during the walk. */
  public Optional<String> findAbsent() {
    if (!deadLinks.isEmpty()) {
      return Optional.of(describeDeadLink(deadLinks.getFirst()));
    }
    List<String> mounted = readMountList().lines().toList();
    return findUnmounted(mounted)
        .map(
            folder ->
                folder
                    + " was on a volume that is not mounted now. Mount it. If you have removed"
                    + " that volume for good, delete "
                    + home.mountList()
                    + ".");
  }

  private static String describeDeadLink(Path link) {
    try {
      return link
          + " is a link to "
          + Files.readSymbolicLink(link)
          + ", which does not exist. Mount its volume, or correct the link.";
    } catch (IOException e) {
      throw new DiskFailure("read the link", link, e);
    }
  }

  private Optional<Path> findUnmounted(List<String> mounted) {
    return mounted.isEmpty()
        ? Optional.empty()
        : folders.stream()
            .filter(folder -> mounted.contains(Volumes.realPath(folder).toString()))
            .filter(folder -> !isMountPoint(folder))
            .findFirst();
  }

  /** Fails with exit code 13 if a volume was absent during the walk. */
  public void requirePresent() {
    Optional<String> absent = findAbsent();
    if (absent.isPresent()) {
      throw OperatorError.notReady(absent.get());
    }
  }

  /**
   * Returns a line for the operator if a volume has gone since the walk. Open files would go on
   * working, but new ones would land in the empty mount point. A link may be deleted.
   */
  public Optional<String> findDetached() {
    return entrances.keySet().stream()
        .filter(
            path ->
                !readAttributes(path)
                    .map(BasicFileAttributes::fileKey)
                    .equals(Optional.ofNullable(entrances.get(path))))
        .filter(path -> path.equals(home.root()) || Files.exists(path, LinkOption.NOFOLLOW_LINKS))
        .findFirst()
        .map(path -> "the volume of " + path + " has gone. Mount it again.");
  }

  /** Durably lists the mount points, if they have changed. The caller holds the home's lock. */
  void recordMountPoints() {
    String mounted =
        entrances.keySet().stream()
            .filter(folder -> !folder.equals(home.root()) && isMountPoint(folder))
            .map(folder -> Volumes.realPath(folder) + "\n")
            .collect(Collectors.joining());
    if (!mounted.equals(readMountList())) {
      new AtomicFile(new FileDisk(), home.mountList()).replace(Bytes.utf8(mounted));
    }
  }

  private String readMountList() {
    return new ReadOnlyDisk().read(home.mountList(), MAX_LIST_BYTES).orElse(Bytes.EMPTY).utf8();
  }

  /** Compares devices, because systemd's sandbox makes even an empty mount point a bind mount. */
  private static boolean isMountPoint(Path folder) {
    try {
      return !Files.getAttribute(folder, "unix:dev")
          .equals(Files.getAttribute(folder.resolve(".."), "unix:dev"));
    } catch (IOException deletedOrClosed) {
      return false;
    }
  }

  private static Optional<BasicFileAttributes> readAttributes(Path path) {
    try (Underway call = Underway.beginDiskCall(path)) {
      return Optional.of(Files.readAttributes(path, BasicFileAttributes.class));
    } catch (IOException absent) {
      return Optional.empty();
    }
  }
}
