package org.alphadelta.storage.chain.snapshot;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.genesis.Inheritance;
import org.alphadelta.storage.disk.CheckedFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * Stores the proofs of inherited accounts that this node serves to peers, one file for each chain
 * that inherits. {@link StateFiles} stores the trees that they prove. A tree is written when a peer
 * first asks for it, or when this node downloads it. Both stay until the operator drops that chain.
 */
public final class InheritanceFiles {
  private static final String SUFFIX = ".inheritance";

  /** The source chains, the target chains and a download may all write the same proof. */
  private static final Object ONE_WRITER = new Object();

  private final Disk disk;
  private final StateFiles trees;

  public InheritanceFiles(Disk disk, HomeLayout home) {
    this.disk = disk;
    this.trees = new StateFiles(disk, home.state());
  }

  public StateFiles trees() {
    return trees;
  }

  /** Returns the canonical bytes of a chain's proof, or empty if it is missing or damaged. */
  public Optional<Bytes> readEncodedProof(ChainId heir) {
    return file(fileName(heir)).readIfIntact();
  }

  /** Returns a chain's proof, or empty if it is missing or damaged. It is not verified. */
  public Optional<Inheritance> readProof(ChainId heir) {
    return readEncodedProof(heir)
        .flatMap(content -> Inheritance.CODEC.decode(content).toOptional());
  }

  /**
   * Serves a verified proof. A proof from block 1 is never replaced by one from the source chain,
   * which fewer peers accept.
   */
  public void saveProof(ChainId heir, Inheritance proof) {
    synchronized (ONE_WRITER) {
      Optional<Inheritance> held = readProof(heir);
      boolean weaker =
          proof instanceof Inheritance.FromSource
              && held.filter(Inheritance.FromFirstBlock.class::isInstance).isPresent();
      if (!weaker && !held.equals(Optional.of(proof))) {
        file(fileName(heir)).replace(proof.canonical());
      }
    }
  }

  /** Copies a chain's proof and its tree to another home, if they are stored here. */
  void copy(ChainId heir, InheritanceFiles to) {
    readProof(heir)
        .ifPresent(
            proof -> {
              to.trees.markInherited(proof.root());
              trees.copy(proof.root(), to.trees);
              to.saveProof(heir, proof);
            });
  }

  /**
   * Lets a clean-up delete the trees that no other pair than this one has inherited, and returns
   * their roots.
   */
  Set<Hash> unmarkTreesInheritedOnlyBy(GenesisPairId pair) {
    List<String> own =
        Stream.of(ChainKind.values()).map(kind -> fileName(pair.chain(kind))).toList();
    Set<Hash> roots = readRoots(own::contains);
    roots.removeAll(readRoots(name -> !own.contains(name)));
    roots.forEach(trees::unmarkInherited);
    return roots;
  }

  private Set<Hash> readRoots(Predicate<String> names) {
    return disk.list(trees.directory()).stream()
        .filter(name -> name.endsWith(SUFFIX) && names.test(name))
        .flatMap(name -> file(name).readIfIntact(Inheritance.CODEC).stream())
        .map(Inheritance::root)
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Deletes a pair's proofs. */
  void delete(GenesisPairId pair) {
    for (ChainKind kind : ChainKind.values()) {
      new FileTree(disk, file(fileName(pair.chain(kind))).path()).delete();
    }
  }

  private static String fileName(ChainId heir) {
    return heir.genesis().hex() + SUFFIX;
  }

  private CheckedFile file(String name) {
    return new CheckedFile(disk, trees.directory().resolve(name), Inheritance.MAX_BYTES);
  }
}
