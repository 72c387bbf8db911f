package org.alphadelta.store.chain;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.alphadelta.core.Hash;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.StoreDamage;
import org.alphadelta.store.leveldb.LevelCopy;

/** Checks and copies the runs of a store from outside. It changes no file of the store. */
public record IndexFiles(Disk disk, Path store) {
  static StoreDamage lost(Path store, IndexRun.Heights gap) {
    return new StoreDamage(
        store.resolve(PrunedIds.FOLDER),
        0,
        lenientFormat(
            "the transaction ids of the pruned blocks %s to %s are missing",
            gap.first(), gap.last()));
  }

  /**
   * Returns the damage of the pruned ids. Unless {@code everyPage}, it reads only each file's end.
   */
  List<StoreDamage> checkPrunedIds(Hash genesis, long pruned, boolean everyPage) {
    List<StoreDamage> damages = new ArrayList<>();
    new PrunedIds(disk, store, PrunedIds.REMEMBERED, damages::add)
        .load(genesis, pruned, everyPage)
        .forEach(gap -> damages.add(lost(store, gap)));
    return damages;
  }

  /**
   * Reads all runs that a node can build again. The store must be closed, and otherwise intact.
   *
   * @param gaps receives a folder and a sentence for each run that is lacking before a later one.
   *     That is no damage, because an unfinished rebuild looks the same.
   */
  public void checkDerived(Consumer<StoreDamage> found, BiConsumer<Path, String> gaps) {
    if (disk.exists(store.resolve(BlockIndexes.HASHES))) {
      checkDerived(
          StoredBlocks.pruned(store), heights -> StoredBlocks.hashes(store, heights), found, gaps);
    }
  }

  void checkDerived(
      long pruned,
      Function<Set<Long>, Map<Long, Hash>> hashes,
      Consumer<StoreDamage> found,
      BiConsumer<Path, String> gaps) {
    for (String name : List.of(BlockIndexes.HASHES, BlockIndexes.ACCOUNTS)) {
      Path path = store.resolve(name);
      RunFolder folder =
          new RunFolder(
              disk,
              path,
              damage ->
                  found.accept(
                      new StoreDamage(
                          damage.file(),
                          damage.offset(),
                          damage.what() + "; delete this file, and the node builds it again")));
      Map<Long, Hash> origins =
          hashes.apply(
              folder.names().stream()
                  .map(run -> run.heights().last())
                  .filter(last -> last > pruned)
                  .collect(Collectors.toSet()));
      folder.load(run -> Optional.ofNullable(origins.get(run.last())), true);
      List<IndexRun> runs = folder.runs();
      if (!runs.isEmpty()) {
        // The index by account may begin later than the blocks.
        long first =
            name.equals(BlockIndexes.HASHES) ? pruned + 1 : runs.getFirst().heights().first();
        for (IndexRun.Heights gap :
            new IndexRun.Heights(first, runs.getLast().heights().last()).gapsIn(runs)) {
          gaps.accept(
              path,
              lenientFormat(
                  "the blocks %s to %s are not indexed; the node does that after its start",
                  gap.first(), gap.last()));
        }
      }
    }
  }

  /** Updates the copy of one folder. If a running node merges meanwhile, the copy has a gap. */
  void copy(String folder, Path otherStore, LevelCopy.Copier copier) throws IOException {
    Path from = store.resolve(folder);
    Path to = otherStore.resolve(folder);
    List<String> names = disk.list(from, name -> RunFile.Name.parse(name).isPresent());
    for (String gone : disk.list(to, name -> !names.contains(name))) {
      Files.delete(to.resolve(gone));
    }
    for (String name : names) {
      Path copy = Files.createDirectories(to).resolve(name);
      try {
        if (!Files.exists(copy)) {
          copier.copy(from.resolve(name), copy);
        }
      } catch (NoSuchFileException merged) {
        Files.deleteIfExists(copy);
      }
    }
  }
}
