package org.alphadelta.store.chain;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.genesis.AccountsRoot;
import org.alphadelta.ledger.tree.StateChunk;
import org.alphadelta.ledger.tree.StateOutline;
import org.alphadelta.ledger.tree.StatePart;
import org.alphadelta.store.disk.AtomicFile;
import org.alphadelta.store.disk.CheckedFile;
import org.alphadelta.store.disk.Disk;

/**
 * Trees of state in one folder: of each tree its outline, named by the root, and its chunks, named
 * by their parts, so that trees share equal ones. A download continues in it, peers are served from
 * it, and a chain's store is filled from it; none of them has more than a chunk in memory.
 */
public final class StateFiles {
  private static final String OUTLINE = ".outline";
  private static final String CHECKED = ".checked";

  /** A download and a snapshot may have the same file to write. */
  private static final Object ONE_WRITER = new Object();

  private final Disk disk;
  private final Path directory;

  /** {@code directory}: that of a home ({@link HomeLayout#state}), or one beside a genesis file. */
  public StateFiles(Disk disk, Path directory) {
    this.disk = disk;
    this.directory = directory;
  }

  public Path directory() {
    return directory;
  }

  /**
   * Whether these accounts are here as a whole, and were checked for this network and number. Reads
   * every chunk.
   */
  public boolean has(NetworkId network, AccountsRoot accounts) {
    return checkedFile(accounts.root())
        .read(Codec.SMALL_BYTES)
        .filter(checkedAs(network, accounts)::equals)
        .flatMap(checked -> outline(accounts.root()))
        .filter(all -> missing(all).isEmpty() && unreadable(all).isEmpty())
        .isPresent();
  }

  /** Says that all of these accounts have been checked. */
  public void checked(NetworkId network, AccountsRoot accounts) {
    checkedFile(accounts.root()).replace(checkedAs(network, accounts));
  }

  private static Bytes checkedAs(NetworkId network, AccountsRoot accounts) {
    return Bytes.utf8(network.label() + " " + accounts.count());
  }

  private AtomicFile checkedFile(Hash root) {
    return new AtomicFile(disk, directory.resolve(root.hex() + CHECKED));
  }

  public void write(StateOutline outline) {
    replace(outlineFile(outline.root()), outline.canonical());
  }

  public void write(StatePart part, StateChunk chunk) {
    replace(chunkFile(part.hash()), chunk.canonical());
  }

  private static void replace(CheckedFile file, Bytes content) {
    synchronized (ONE_WRITER) {
      file.replace(content);
    }
  }

  /** The canonical bytes of a tree's outline, as they were written; empty when it is missing. */
  public Optional<Bytes> encodedOutline(Hash root) {
    return content(outlineFile(root));
  }

  /** The parts of a tree; empty when it is not here, or its outline is damaged. */
  public Optional<StateOutline> outline(Hash root) {
    return encodedOutline(root)
        .flatMap(content -> StateOutline.CODEC.decode(content).toOptional())
        .filter(outline -> outline.isOf(root));
  }

  /** The canonical bytes of a part's chunk, as they were written; empty when it is missing. */
  public Optional<Bytes> encodedChunk(Hash part) {
    return content(chunkFile(part));
  }

  /** A part's chunk; empty when it is missing or damaged. */
  public Optional<StateChunk> chunk(StatePart part) {
    return part.entries() == 0
        ? Optional.of(new StateChunk(List.of()))
        : encodedChunk(part.hash())
            .flatMap(content -> StateChunk.CODEC.decode(content).toOptional());
  }

  /** The parts whose chunks are still to come. */
  public List<StatePart> missing(StateOutline outline) {
    Set<String> here = new HashSet<>(disk.list(directory));
    return outline.parts().stream()
        .filter(part -> part.entries() > 0 && !here.contains(part.hash().hex()))
        .toList();
  }

  /** The parts whose chunks are missing, or not as they were written. Reads every chunk. */
  public List<StatePart> unreadable(StateOutline outline) {
    return outline.parts().stream()
        .filter(part -> part.entries() > 0 && encodedChunk(part.hash()).isEmpty())
        .toList();
  }

  /** Copies what is here of a tree, and missing there. */
  void copy(Hash root, StateFiles to) {
    outline(root)
        .ifPresent(
            all -> {
              to.write(all);
              for (StatePart part : to.missing(all)) {
                encodedChunk(part.hash())
                    .ifPresent(chunk -> replace(to.chunkFile(part.hash()), chunk));
              }
              checkedFile(root).read(Codec.SMALL_BYTES).ifPresent(to.checkedFile(root)::replace);
            });
  }

  /** Removes a damaged chunk, so that it is missing. */
  public void remove(StatePart part) {
    disk.delete(chunkFile(part.hash()).path());
  }

  /**
   * Deletes trees, but none of a genesis, and then every chunk that no tree has: also those of a
   * tree that was never written to its end, because its outline comes last.
   */
  void remove(Set<Hash> trees) {
    List<String> names = disk.list(directory);
    Set<String> used = new HashSet<>();
    for (String name : names) {
      if (name.endsWith(OUTLINE)) {
        Hash tree = Hash.ofHex(name.substring(0, name.length() - OUTLINE.length()));
        if (trees.contains(tree) && !disk.exists(checkedFile(tree).path())) {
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

  private static Optional<Bytes> content(CheckedFile file) {
    return file.read() instanceof CheckedFile.Content(Bytes content)
        ? Optional.of(content)
        : Optional.empty();
  }

  private CheckedFile outlineFile(Hash root) {
    return new CheckedFile(disk, directory.resolve(root.hex() + OUTLINE), StateOutline.MAX_BYTES);
  }

  private CheckedFile chunkFile(Hash part) {
    return new CheckedFile(disk, directory.resolve(part.hex()), StateChunk.MAX_BYTES);
  }
}
