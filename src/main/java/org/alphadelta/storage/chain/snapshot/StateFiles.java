package org.alphadelta.storage.chain.snapshot;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.ProcessLocal;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.ledger.tree.StateChunk;
import org.alphadelta.protocol.ledger.tree.StateOutline;
import org.alphadelta.protocol.ledger.tree.StatePart;
import org.alphadelta.protocol.ledger.tree.StatePartitioner;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.CheckedFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FetchMarks;

/**
 * Stores state trees as files in one directory. A tree is divided into parts (subtrees). Each part
 * is stored in a chunk file, named by the part's hash, so trees with an equal part share the file.
 * An outline file, named by the tree's root hash, lists the parts. The outline of a section is
 * stored like a chunk.
 *
 * <p>A tree can thus be downloaded, served to peers or loaded into a chain's store with only one
 * chunk in memory at a time. The checksummed content of each file starts with the hash in its name,
 * so a file under another name counts as damaged.
 */
public final class StateFiles {
  private static final String OUTLINE = ".outline";
  private static final String CHECKED = ".checked";
  private static final String INHERITED = ".inherited";
  private static final Pattern CHUNK = Pattern.compile("[0-9a-f]{64}");
  private static final int HEX_DIGITS = 16;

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
  public boolean hasValidatedAccounts(AccountsRoot accounts) {
    return isValidated(accounts) && hasCompleteTree(accounts.root());
  }

  /**
   * Returns whether these accounts were validated and are stored permanently, not just for an open
   * proposal. This reads no chunk.
   */
  public boolean hasPermanentAccounts(AccountsRoot accounts) {
    return isValidated(accounts) && !marks.has(accounts.root().hex());
  }

  private boolean isValidated(AccountsRoot accounts) {
    return validationMarkerFile(accounts.root())
        .read(Codec.SMALL_BYTES)
        .filter(validationMarker(accounts)::equals)
        .isPresent();
  }

  /**
   * Records that a tree is about to be downloaded only because an open proposal names it. Does
   * nothing if the tree is already here for another reason.
   */
  public void markProposalOnlyIfNew(Hash root) {
    if (!disk.exists(outlineFile(root).path()) && !disk.exists(validationMarkerFile(root).path())) {
      marks.add(root.hex());
    }
  }

  /** Returns the roots of the trees that were downloaded only for open proposals. */
  public List<Hash> listProposalOnlyTrees() {
    return marks.list().stream().filter(CHUNK.asMatchPredicate()).map(Hash::ofHex).toList();
  }

  /** Makes a tree permanent, so that {@link #listProposalOnlyTrees} no longer lists it. */
  public void markPermanent(Hash root) {
    marks.remove(root.hex());
  }

  /** Marks a tree as the accounts that a chain inherits, so that no clean-up ever deletes it. */
  public void markInherited(Hash root) {
    synchronized (ONE_WRITER) {
      if (!disk.exists(inheritedFile(root).path())) {
        inheritedFile(root).replace(root.bytes());
      }
    }
  }

  /** Undoes {@link #markInherited}. */
  void unmarkInherited(Hash root) {
    inheritedFile(root).delete();
  }

  private AtomicFile inheritedFile(Hash root) {
    return new AtomicFile(disk, directory.resolve(root.hex() + INHERITED));
  }

  /** Returns whether a tree's outline and all its chunks are readable. This reads every chunk. */
  public boolean hasCompleteTree(Hash root) {
    return readOutline(root).filter(all -> findUnreadableParts(all).isEmpty()).isPresent();
  }

  /**
   * Deletes a tree that {@link #listProposalOnlyTrees} lists, except for the chunks that other
   * trees use. Call it from {@link #tryRunCleanup}.
   *
   * @param shared true if a snapshot uses the tree, which then becomes the snapshot's to delete
   */
  void deleteProposalOnlyTree(Hash root, boolean shared) {
    validationMarkerFile(root).delete();
    if (!shared) {
      synchronized (ONE_WRITER) {
        disk.list(directory, AtomicFile::isTemporaryName).stream()
            .filter(name -> isFileOfTree(root, name))
            .forEach(name -> disk.delete(directory.resolve(name)));
      }
      deleteTreesAndOrphans(Set.of(root));
    }
    marks.remove(root.hex());
  }

  private boolean isFileOfTree(Hash root, String name) {
    return name.startsWith(root.hex())
        || readOutline(root).stream()
            .flatMap(this::nonEmptyParts)
            .anyMatch(part -> name.startsWith(part.storageHash().hex()));
  }

  /**
   * Deletes the chunks that no outline lists. Returns false, and deletes nothing, while a snapshot
   * is being written.
   */
  public boolean tryDeleteOrphanChunks() {
    return tryRunCleanup(() -> deleteTreesAndOrphans(Set.of()));
  }

  /** Runs code that writes chunks before their outline. No unlisted chunk is deleted meanwhile. */
  public static void runWithCleanupBlocked(Runnable trees) {
    UNLISTED.get().readLock().lock();
    try {
      trees.run();
    } finally {
      UNLISTED.get().readLock().unlock();
    }
  }

  /**
   * Runs a deletion and returns true, unless another thread is in {@link #runWithCleanupBlocked}.
   */
  static boolean tryRunCleanup(Runnable deletion) {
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

  public long chunkFileBytes(StatePart part) {
    return chunkFile(part.storageHash()).size();
  }

  /**
   * Writes a marker file to record that all genesis accounts under this root hash have been
   * validated. {@link #hasValidatedAccounts} requires the marker.
   */
  public void markValidated(AccountsRoot accounts) {
    validationMarkerFile(accounts.root()).replace(validationMarker(accounts));
  }

  private static Bytes validationMarker(AccountsRoot accounts) {
    return Bytes.utf8(
        accounts.count() + accounts.restart().map(old -> " and " + old.receipts()).orElse(""));
  }

  private AtomicFile validationMarkerFile(Hash root) {
    return new AtomicFile(disk, directory.resolve(root.hex() + CHECKED));
  }

  /**
   * Divides a tree into chunks and writes them, and then their outline. Chunks that are already
   * stored are not written again. Call it from {@link #runWithCleanupBlocked}.
   *
   * @param beforeChunk runs before each chunk, and may throw to abort
   */
  public void write(StateTree tree, Runnable beforeChunk) {
    write(
        StatePartitioner.divide(
            tree.leaves(),
            (part, chunk) -> {
              beforeChunk.run();
              writeUnlessStored(part, chunk.canonical());
            },
            (part, section) -> writeUnlessStored(part, section.canonical()),
            StateOutline.MAX_PARTS));
  }

  private void writeUnlessStored(StatePart part, Bytes content) {
    if (!readEncodedChunk(part.storageHash()).equals(Optional.of(content))) {
      writeEncoded(part, content);
    }
  }

  public void write(StateOutline outline) {
    replace(outlineFile(outline.root()), outline.root(), outline.canonical());
  }

  public void write(StatePart part, StateChunk chunk) {
    writeEncoded(part, chunk.canonical());
  }

  /** Stores the canonical bytes of a part's chunk or section, which the caller has verified. */
  public void writeEncoded(StatePart part, Bytes chunk) {
    replace(chunkFile(part.storageHash()), part.storageHash(), chunk);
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
  public Optional<Bytes> readEncodedOutline(Hash root) {
    return readContent(outlineFile(root), root);
  }

  /** Returns a state tree's outline (its list of parts), or empty if it is missing or damaged. */
  public Optional<StateOutline> readOutline(Hash root) {
    return readEncodedOutline(root)
        .flatMap(content -> StateOutline.CODEC.decode(content).toOptional())
        .filter(outline -> outline.matches(root));
  }

  /**
   * Returns the canonical bytes of the chunk that holds one part of a state tree, or empty if it is
   * missing or damaged.
   */
  public Optional<Bytes> readEncodedChunk(Hash part) {
    return readContent(chunkFile(part), part);
  }

  /**
   * Returns the chunk that holds one part of a state tree, or empty if it is missing or damaged.
   */
  public Optional<StateChunk> readChunk(StatePart part) {
    return part.entries() == 0
        ? Optional.of(new StateChunk(List.of()))
        : readEncodedChunk(part.hash())
            .flatMap(content -> StateChunk.CODEC.decode(content).toOptional());
  }

  /**
   * Returns the outline of a section, or empty if it is missing or damaged, or the part is none.
   */
  public Optional<StateOutline> readSection(StatePart part) {
    return part.section().flatMap(this::readEncodedChunk).flatMap(part::decodeOutline);
  }

  /** Streams the parts of a tree that need a file, including those of its stored sections. */
  private Stream<StatePart> nonEmptyParts(StateOutline outline) {
    return outline.parts().stream()
        .flatMap(
            part ->
                Stream.concat(
                    Stream.of(part), readSection(part).stream().flatMap(this::nonEmptyParts)))
        .filter(part -> part.entries() > 0);
  }

  /** Returns the parts that have no file yet. It does not look for the chunks of sections. */
  public List<StatePart> findMissingParts(StateOutline outline) {
    return outline.parts().stream()
        .filter(
            part ->
                part.isSection()
                    ? readSection(part).isEmpty()
                    : part.entries() > 0 && !disk.exists(chunkFile(part.hash()).path()))
        .toList();
  }

  /** Returns the parts of a tree whose files are missing or damaged. This reads every file. */
  public List<StatePart> findUnreadableParts(StateOutline outline) {
    return nonEmptyParts(outline)
        .filter(part -> readEncodedChunk(part.storageHash()).isEmpty())
        .toList();
  }

  /**
   * Copies the state tree with this root hash to another directory. Chunk files that already exist
   * there are skipped.
   */
  void copy(Hash root, StateFiles to) {
    readOutline(root)
        .ifPresent(
            all -> {
              to.write(all);
              nonEmptyParts(all)
                  .filter(part -> !to.disk.exists(to.chunkFile(part.storageHash()).path()))
                  .forEach(
                      part ->
                          readEncodedChunk(part.storageHash())
                              .ifPresent(chunk -> to.writeEncoded(part, chunk)));
              validationMarkerFile(root)
                  .read(Codec.SMALL_BYTES)
                  .ifPresent(to.validationMarkerFile(root)::replace);
            });
  }

  /** Deletes a damaged chunk, so that it counts as missing. */
  public void deleteChunk(StatePart part) {
    disk.delete(chunkFile(part.hash()).path());
  }

  /**
   * Deletes the state trees with these root hashes, except genesis or inherited accounts. Then
   * deletes every chunk file that no remaining tree uses. This also removes the chunk files of a
   * tree that was only partly written.
   */
  void deleteTreesAndOrphans(Set<Hash> trees) {
    LongStream.Builder listed = LongStream.builder();
    for (String name : disk.list(directory, any -> any.endsWith(OUTLINE))) {
      Hash tree = Hash.ofHex(name.substring(0, name.length() - OUTLINE.length()));
      if (trees.contains(tree) && !isPermanent(tree)) {
        disk.delete(directory.resolve(name));
      } else {
        readOutline(tree)
            .ifPresent(
                all ->
                    nonEmptyParts(all)
                        .forEach(
                            part -> listed.accept(namePrefixAsLong(part.storageHash().hex()))));
      }
    }
    // The names of a million chunks would not fit into the heap, so they are read in 16 passes.
    long[] used = listed.build().sorted().toArray();
    for (int digit = 0; digit < HEX_DIGITS; digit++) {
      char first = Character.forDigit(digit, HEX_DIGITS);
      disk.list(
              directory,
              name ->
                  name.charAt(0) == first
                      && CHUNK.matcher(name).matches()
                      && Arrays.binarySearch(used, namePrefixAsLong(name)) < 0)
          .forEach(name -> disk.delete(directory.resolve(name)));
    }
  }

  /** Returns the first 64 bits of a file's name. A collision only keeps an unused file. */
  private static long namePrefixAsLong(String name) {
    return HexFormat.fromHexDigitsToLong(name, 0, 2 * Long.BYTES);
  }

  private boolean isPermanent(Hash root) {
    return disk.exists(validationMarkerFile(root).path())
        || disk.exists(inheritedFile(root).path());
  }

  private static Optional<Bytes> readContent(CheckedFile file, Hash name) {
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
