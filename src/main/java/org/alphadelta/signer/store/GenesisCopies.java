package org.alphadelta.signer.store;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.signer.policy.SignerRejections;

/**
 * The folder {@code genesis/}, from which the signer checks attestations and shows upgrades to its
 * operator. A genesis hash covers the header, and the header covers the parameters, so a copy may
 * come from a hostile node.
 */
public final class GenesisCopies {
  private final HashedFiles<Genesis> files;

  public GenesisCopies(SignerHome home) {
    this.files = filesOf(home);
  }

  static HashedFiles<Genesis> filesOf(SignerHome home) {
    return new HashedFiles<>(home, "genesis", Genesis.CODEC);
  }

  /** Returns a stored Alpha genesis, with the first of {@code deltas} that is anchored to it. */
  public Optional<GenesisPair> findPair(Hash alpha, Collection<Hash> deltas) {
    return files
        .read(alpha)
        .flatMap(
            first ->
                deltas.stream()
                    .flatMap(delta -> files.read(delta).stream())
                    .filter(
                        delta -> delta.header().anchor().equals(Optional.of(new BlockId(0, alpha))))
                    .findFirst()
                    .map(delta -> new GenesisPair(first, delta)));
  }

  /** Returns a pair, if both halves are stored and belong together. */
  public Optional<GenesisPair> findPair(GenesisPairId id) {
    return findPair(id.alpha(), List.of(id.delta()));
  }

  public Optional<Genesis> find(Hash genesis) {
    return files.read(genesis);
  }

  public boolean has(Hash genesis) {
    return files.has(genesis);
  }

  /** Deletes the damaged copies of a pair, so that the node sends them again. */
  public void dropDamaged(GenesisPairId pair) {
    Stream.of(pair.alpha(), pair.delta())
        .filter(hash -> files.read(hash).isEmpty())
        .forEach(files::delete);
  }

  /** Stores a wanted genesis, and deletes those that are no longer wanted. */
  public Optional<Rejection> storeIfWanted(Genesis genesis, Collection<Hash> wanted) {
    if (!wanted.contains(genesis.hash()) || !genesis.parametersMatchHeader()) {
      return Optional.of(SignerRejections.wrongGenesis(genesis.header().chain()));
    }
    files.ids().stream().filter(hash -> !wanted.contains(hash)).forEach(files::delete);
    if (!has(genesis.hash())) {
      files.write(genesis.hash(), genesis);
    }
    return Optional.empty();
  }
}
