package org.alphadelta.store.chain;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.genesis.Inheritance;
import org.alphadelta.store.disk.CheckedFile;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.HomeLayout;

/**
 * Stores the proofs of inherited accounts that this node serves to peers, one file for each chain
 * that inherits. {@link StateFiles} stores the trees that they prove. A proof is written after its
 * tree, and neither is ever deleted.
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
  public Optional<Bytes> offered(ChainId heir) {
    return file(heir).read() instanceof CheckedFile.Content(Bytes content)
        ? Optional.of(content)
        : Optional.empty();
  }

  /** Returns a chain's proof, or empty if it is missing or damaged. It is not verified. */
  public Optional<Inheritance> proof(ChainId heir) {
    return offered(heir).flatMap(content -> Inheritance.CODEC.decode(content).toOptional());
  }

  /**
   * Serves a verified proof whose tree is stored. A proof from block 1 is never replaced by one
   * from the source chain, which fewer peers accept.
   */
  public void offer(ChainId heir, Inheritance proof) {
    synchronized (ONE_WRITER) {
      Optional<Inheritance> held = proof(heir);
      boolean weaker =
          proof instanceof Inheritance.FromSource
              && held.filter(Inheritance.FromFirstBlock.class::isInstance).isPresent();
      if (!weaker && !held.equals(Optional.of(proof))) {
        file(heir).replace(proof.canonical());
      }
    }
  }

  /** Copies a chain's proof and its tree to another home, if they are stored here. */
  void copy(ChainId heir, InheritanceFiles to) {
    proof(heir)
        .ifPresent(
            proof -> {
              to.trees.keepInherited(proof.root());
              trees.copy(proof.root(), to.trees);
              to.offer(heir, proof);
            });
  }

  private CheckedFile file(ChainId heir) {
    return new CheckedFile(
        disk, trees.directory().resolve(heir.genesis().hex() + SUFFIX), Inheritance.MAX_BYTES);
  }
}
