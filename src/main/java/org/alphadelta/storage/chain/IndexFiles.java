package org.alphadelta.storage.chain;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.alphadelta.core.Hash;
import org.alphadelta.storage.chain.index.BlockIndexes;
import org.alphadelta.storage.chain.index.IndexRun;
import org.alphadelta.storage.chain.index.PrunedIds;
import org.alphadelta.storage.chain.index.RunFile;
import org.alphadelta.storage.chain.index.RunFolder;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileCopy;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.leveldb.LevelCopy;

/** Checks and copies the runs of a store whose node may be running. It changes none of them. */
public record IndexFiles(Disk disk, Path store) {
  private static final List<String> DERIVED = List.of(BlockIndexes.HASHES, BlockIndexes.ACCOUNTS);

  /** How often a folder is read again because the node has changed it meanwhile. */
  private static final int ATTEMPTS = 100;

  IndexFiles(Path store) {
    this(ReadOnlyDisk.unbuffered(), store);
  }

  /** Verifies every page of a store whose blocks are intact. */
  List<StoreDamage> audit() {
    try {
      Optional<Hash> genesis = StoredBlocks.readValue(store, BlockKeys.ORIGIN).map(Hash::of);
      return genesis.isEmpty()
          ? List.of()
          : audit(
              genesis.get(),
              StoredBlocks.readPrunedHeight(store),
              heights -> StoredBlocks.readHashes(store, heights));
    } catch (StoreDamage damage) {
      return List.of(damage);
    }
  }

  public List<StoreDamage> audit(
      Hash genesis, long pruned, Function<Set<Long>, Map<Long, Hash>> hashes) {
    List<StoreDamage> damages = new ArrayList<>(auditPrunedIds(genesis, pruned));
    DERIVED.forEach(folder -> damages.addAll(auditDerived(folder, pruned, hashes)));
    return damages;
  }

  private List<StoreDamage> auditPrunedIds(Hash genesis, long pruned) {
    for (int attempt = 1; ; attempt++) {
      List<String> names = listRuns(PrunedIds.FOLDER);
      List<StoreDamage> damages = new ArrayList<>();
      List<IndexRun.Heights> gaps =
          new PrunedIds(disk, store, PrunedIds.REMEMBERED, damages::add)
              .loadAndListLostRanges(genesis, pruned, true);
      if (damages.isEmpty()) {
        gaps.forEach(gap -> damages.add(PrunedIds.lostIdsError(store, gap)));
      }
      if (damages.isEmpty() || names.equals(listRuns(PrunedIds.FOLDER)) || attempt == ATTEMPTS) {
        return damages;
      }
    }
  }

  /** A missing run is no damage here, because an unfinished rebuild looks the same. */
  private List<StoreDamage> auditDerived(
      String name, long pruned, Function<Set<Long>, Map<Long, Hash>> hashes) {
    List<StoreDamage> damages = new ArrayList<>();
    RunFolder folder = new RunFolder(disk, store.resolve(name), damages::add);
    Set<Long> ends =
        folder.listFileNames().stream()
            .map(run -> run.heights().last())
            .filter(last -> last > pruned)
            .collect(Collectors.toSet());
    Map<Long, Hash> origins = ends.isEmpty() ? Map.of() : hashes.apply(ends);
    folder.load(run -> Optional.ofNullable(origins.get(run.last())), true);
    return damages.stream()
        .filter(damage -> disk.exists(damage.file()))
        .map(damage -> damage.withAdvice("; delete this file, and the node builds it again"))
        .toList();
  }

  /** Call it before LevelDB is copied, because a run that ends above the copy's head is useless. */
  void hardLinkDerivedIndexes(Path otherStore) throws IOException {
    for (String folder : DERIVED) {
      copy(folder, otherStore, FileCopy::linkOrCopy);
    }
  }

  /** Call it after LevelDB is copied, because pruning saves the ids before it commits. */
  void copyPrunedIds(Path otherStore, LevelCopy.Copier copier) throws IOException {
    copy(PrunedIds.FOLDER, otherStore, copier);
  }

  /** Updates the copy of a folder, until no merge has come in between. */
  private void copy(String folder, Path otherStore, LevelCopy.Copier copier) throws IOException {
    Path to = otherStore.resolve(folder);
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      List<String> names = listRuns(folder);
      for (String gone : disk.list(to, name -> !names.contains(name))) {
        Files.delete(to.resolve(gone));
      }
      for (String name : names) {
        Path copy = Files.createDirectories(to).resolve(name);
        try {
          if (!FileStatus.exists(copy)) {
            copier.copy(store.resolve(folder).resolve(name), copy);
          }
        } catch (NoSuchFileException merged) {
          Files.deleteIfExists(copy);
        }
      }
      if (names.equals(listRuns(folder))) {
        return;
      }
    }
  }

  private List<String> listRuns(String folder) {
    return disk.list(store.resolve(folder), name -> RunFile.Name.parse(name).isPresent());
  }
}
