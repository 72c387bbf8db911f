package org.alphadelta.store.chain;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.ProcessLocal;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.genesis.AccountsRoot;
import org.alphadelta.ledger.tree.StateChunk;
import org.alphadelta.ledger.tree.StateOutline;
import org.alphadelta.ledger.tree.StatePart;
import org.alphadelta.ledger.tree.StatePartitioner;
import org.alphadelta.ledger.tree.StateTree;
import org.alphadelta.store.disk.AtomicFile;
import org.alphadelta.store.disk.CheckedFile;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.FetchMarks;

/**
 * Stores state trees as files in one directory. A tree is divided into parts (subtrees). Each part
 * is stored in a chunk file, named by the part's hash, so trees with an equal part share the file.
 * An outline file, named by the tree's root hash, lists the parts.
 *
 * <p>A tree can thus be downloaded, served to peers or loaded into a chain's store with only one
 * chunk in memory at a time. The checksummed content of each file starts with the hash in its name,
 * so a file under another name counts as damaged.
 */
public final class StateFiles {
  private static final String OUTLINE = ".outline";
  private static final String CHECKED = ".checked";
  private static final String INHERITED = ".inherited";

  /**
   * The lock for writes, because a download and a local snapshot may write the same file at the
   * same time.
   */
  private static final Object ONE_WRITER = new Object();

  /**
   * A snapshot's chunks are written before the outline that lists them. Its writer holds the read
   * lock, so that they are not deleted as unlisted in between.
   */
  private static final ProcessLocal<ReadWriteLock> UNLISTED =
      new ProcessLocal<>(ReentrantReadWriteLock::new);

  private final Disk disk;
  private final Path directory;
  private final FetchMarks marks;

  /**
   * Opens a directory of state trees.
   *
   * @param directory a home's {@link HomeLayout#state}, or a directory next to a genesis file
   */
  public StateFiles(Disk disk, Path directory) {
    this.disk = disk;
    this.directory = directory;
    this.marks = new FetchMarks(disk, directory);
  }

  public Path directory() {
    return directory;
  }

  /**
   * Returns whether all chunks of these genesis accounts are stored and were validated for this
   * number of accounts. This reads every chunk.
   */
  public boolean has(AccountsRoot accounts) {
    return isChecked(accounts) && holds(accounts.root());
  }

  /**
   * Returns whether these accounts were validated and are stored permanently, not just for an open
   * proposal. This reads no chunk.
   */
  public boolean keeps(AccountsRoot accounts) {
    return isChecked(accounts) && !marks.has(accounts.root().hex());
  }

  private boolean isChecked(AccountsRoot accounts) {
    return checkedFile(accounts.root())
        .read(Codec.SMALL_BYTES)
        .filter(checkedAs(accounts)::equals)
        .isPresent();
  }

  /**
   * Records that a tree is about to be downloaded only because an open proposal names it. Does
   * nothing if the tree is already here for another reason.
   */
  public void markFetched(Hash root) {
    if (!disk.exists(outlineFile(root).path()) && !disk.exists(checkedFile(root).path())) {
      marks.add(root.hex());
    }
  }

  /** Returns the roots of the trees that were downloaded only for open proposals. */
  public List<Hash> fetched() {
    return marks.list().stream()
        .filter(name -> name.matches("[0-9a-f]{64}"))
        .map(Hash::ofHex)
        .toList();
  }

  /** Makes a tree permanent, so that {@link #fetched} no longer lists it. */
  public void keep(Hash root) {
    marks.remove(root.hex());
  }

  /** Marks a tree as the accounts that a chain inherits, so that no clean-up ever deletes it. */
  public void keepInherited(Hash root) {
    synchronized (ONE_WRITER) {
      if (!disk.exists(inheritedFile(root).path())) {
        inheritedFile(root).replace(root.bytes());
      }
    }
  }

  /** Undoes {@link #keepInherited}. */
  void releaseInherited(Hash root) {
    inheritedFile(root).delete();
  }

  private AtomicFile inheritedFile(Hash root) {
    return new AtomicFile(disk, directory.resolve(root.hex() + INHERITED));
  }

  /** Returns whether a tree's outline and all its chunks are readable. This reads every chunk. */
  public boolean holds(Hash root) {
    return outline(root).filter(all -> unreadable(all).isEmpty()).isPresent();
  }

  /**
   * Deletes a tree that {@link #fetched} lists, except for the chunks that other trees use. Call it
   * from {@link #unlessWriting}.
   *
   * @param shared true if a snapshot uses the tree, which then becomes the snapshot's to delete
   */
  void discard(Hash root, boolean shared) {
    checkedFile(root).delete();
    if (!shared) {
      synchronized (ONE_WRITER) {
        disk.list(directory).stream()
            .filter(AtomicFile::isLeftover)
            .filter(name -> isOf(root, name))
            .forEach(name -> disk.delete(directory.resolve(name)));
      }
      remove(Set.of(root));
    }
    marks.remove(root.hex());
  }

  private boolean isOf(Hash root, String name) {
    return name.startsWith(root.hex())
        || outline(root).stream()
            .flatMap(all -> all.parts().stream())
            .anyMatch(part -> name.startsWith(part.hash().hex()));
  }

  /**
   * Deletes the chunks that no outline lists. Returns false, and deletes nothing, while a snapshot
   * is being written.
   */
  public boolean removeUnlistedChunks() {
    return unlessWriting(() -> remove(Set.of()));
  }

  /** Runs code that writes chunks before their outline. No unlisted chunk is deleted meanwhile. */
  public static void writing(Runnable trees) {
    UNLISTED.get().readLock().lock();
    try {
      trees.run();
    } finally {
      UNLISTED.get().readLock().unlock();
    }
  }

  /** Runs a deletion and returns true, unless another thread is in {@link #writing}. */
  static boolean unlessWriting(Runnable deletion) {
    if (!UNLISTED.get().writeLock().tryLock()) {
      return false;
    }
    try {
      deletion.run();
      return true;
    } finally {
      UNLISTED.get().writeLock().unlock();
    }
  }

  /** Returns the total size in bytes of the stored chunk files that an outline lists. */
  public long bytes(StateOutline outline) {
    return outline.parts().stream().mapToLong(part -> chunkFile(part.hash()).size()).sum();
  }

  /**
   * Writes a marker file to record that all genesis accounts under this root hash have been
   * validated. {@link #has} requires the marker.
   */
  public void checked(AccountsRoot accounts) {
    checkedFile(accounts.root()).replace(checkedAs(accounts));
  }

  private static Bytes checkedAs(AccountsRoot accounts) {
    return Bytes.utf8(Long.toString(accounts.count()));
  }

  private AtomicFile checkedFile(Hash root) {
    return new AtomicFile(disk, directory.resolve(root.hex() + CHECKED));
  }

  /**
   * Divides a tree into chunks and writes them, and then their outline. Chunks that are already
   * stored are not written again. Call it from {@link #writing}.
   *
   * @param beforeChunk runs before each chunk, and may throw to abort
   */
  public void write(StateTree tree, Runnable beforeChunk) {
    write(
        StatePartitioner.divide(
            tree.leaves(),
            (part, chunk) -> {
              beforeChunk.run();
              Bytes content = chunk.canonical();
              if (!encodedChunk(part.hash()).equals(Optional.of(content))) {
                replace(chunkFile(part.hash()), part.hash(), content);
              }
            }));
  }

  public void write(StateOutline outline) {
    replace(outlineFile(outline.root()), outline.root(), outline.canonical());
  }

  public void write(StatePart part, StateChunk chunk) {
    writeEncoded(part, chunk.canonical());
  }

  /** Stores the canonical bytes of a part's chunk, which the caller has verified. */
  public void writeEncoded(StatePart part, Bytes chunk) {
    replace(chunkFile(part.hash()), part.hash(), chunk);
  }

  private static void replace(CheckedFile file, Hash name, Bytes content) {
    synchronized (ONE_WRITER) {
      file.replace(Bytes.join(List.of(name.bytes(), content)));
    }
  }

  /**
   * Returns the canonical bytes of a state tree's outline (its list of parts), or empty if it is
   * missing or damaged.
   */
  public Optional<Bytes> encodedOutline(Hash root) {
    return content(outlineFile(root), root);
  }

  /** Returns a state tree's outline (its list of parts), or empty if it is missing or damaged. */
  public Optional<StateOutline> outline(Hash root) {
    return encodedOutline(root)
        .flatMap(content -> StateOutline.CODEC.decode(content).toOptional())
        .filter(outline -> outline.isOf(root));
  }

  /**
   * Returns the canonical bytes of the chunk that holds one part of a state tree, or empty if it is
   * missing or damaged.
   */
  public Optional<Bytes> encodedChunk(Hash part) {
    return content(chunkFile(part), part);
  }

  /**
   * Returns the chunk that holds one part of a state tree, or empty if it is missing or damaged.
   */
  public Optional<StateChunk> chunk(StatePart part) {
    return part.entries() == 0
        ? Optional.of(new StateChunk(List.of()))
        : encodedChunk(part.hash())
            .flatMap(content -> StateChunk.CODEC.decode(content).toOptional());
  }

  /**
   * Returns the parts (subtrees) of a state tree that are listed in {@code outline} but have no
   * chunk file in this directory yet.
   */
  public List<StatePart> missing(StateOutline outline) {
    Set<String> here = new HashSet<>(disk.list(directory));
    return outline.parts().stream()
        .filter(part -> part.entries() > 0 && !here.contains(part.hash().hex()))
        .toList();
  }

  /**
   * Returns the parts (subtrees) of a state tree whose chunk files are missing or damaged. This
   * reads every chunk file of the tree.
   */
  public List<StatePart> unreadable(StateOutline outline) {
    return outline.parts().stream()
        .filter(part -> part.entries() > 0 && encodedChunk(part.hash()).isEmpty())
        .toList();
  }

  /**
   * Copies the state tree with this root hash to another directory. Chunk files that already exist
   * there are skipped.
   */
  void copy(Hash root, StateFiles to) {
    outline(root)
        .ifPresent(
            all -> {
              to.write(all);
              for (StatePart part : to.missing(all)) {
                encodedChunk(part.hash())
                    .ifPresent(chunk -> replace(to.chunkFile(part.hash()), part.hash(), chunk));
              }
              checkedFile(root).read(Codec.SMALL_BYTES).ifPresent(to.checkedFile(root)::replace);
            });
  }

  /** Deletes a damaged chunk, so that it counts as missing. */
  public void remove(StatePart part) {
    disk.delete(chunkFile(part.hash()).path());
  }

  /**
   * Deletes the state trees with these root hashes, except genesis or inherited accounts. Then
   * deletes every chunk file that no remaining tree uses. This also removes the chunk files of a
   * tree that was only partly written.
   */
  void remove(Set<Hash> trees) {
    List<String> names = disk.list(directory);
    Set<String> used = new HashSet<>();
    for (String name : names) {
      if (name.endsWith(OUTLINE)) {
        Hash tree = Hash.ofHex(name.substring(0, name.length() - OUTLINE.length()));
        if (trees.contains(tree) && !isPermanent(tree)) {
          disk.delete(directory.resolve(name));
        } else {
          outline(tree).ifPresent(all -> all.parts().forEach(part -> used.add(part.hash().hex())));
        }
      }
    }
    names.stream()
        .filter(name -> name.length() == 2 * Hash.LENGTH && !used.contains(name))
        .forEach(name -> disk.delete(directory.resolve(name)));
  }

  private boolean isPermanent(Hash root) {
    return disk.exists(checkedFile(root).path()) || disk.exists(inheritedFile(root).path());
  }

  private static Optional<Bytes> content(CheckedFile file, Hash name) {
    return file.read() instanceof CheckedFile.Content(Bytes content)
            && content.length() >= Hash.LENGTH
            && content.slice(0, Hash.LENGTH).equals(name.bytes())
        ? Optional.of(content.slice(Hash.LENGTH, content.length()))
        : Optional.empty();
  }

  private CheckedFile outlineFile(Hash root) {
    return new CheckedFile(
        disk, directory.resolve(root.hex() + OUTLINE), Hash.LENGTH + StateOutline.MAX_BYTES);
  }

  private CheckedFile chunkFile(Hash part) {
    return new CheckedFile(disk, directory.resolve(part.hex()), Hash.LENGTH + StateChunk.MAX_BYTES);
  }
}
