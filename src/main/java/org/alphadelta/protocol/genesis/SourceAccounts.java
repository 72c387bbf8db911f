package org.alphadelta.protocol.genesis;

import java.util.Optional;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.tree.StateTree;

/**
 * The accounts that a new chain inherits, read from this node's own stores of the source chains.
 *
 * @param proof proves the root of {@code tree}
 * @param tree is read on demand, so the source store must stay open
 * @param store the source store
 */
public record SourceAccounts(Inheritance proof, StateTree tree, BlockStore store) {
  /**
   * The stores of a source pair.
   *
   * @param genesis the source Alpha's genesis
   * @param delta empty if that store is not open
   */
  public record Stores(Genesis genesis, BlockStore alpha, Optional<? extends BlockStore> delta) {}

  /**
   * Like {@link #read}, and verifies the proof. Also returns empty if the stores are not those of
   * the predecessor of {@code target}.
   */
  public static Optional<SourceAccounts> readAndVerify(
      GenesisPair target, ChainKind kind, Stores source, SignatureVerifier verifier) {
    return read(kind, source).filter(found -> found.proof.check(target, verifier).isEmpty());
  }

  /**
   * Returns the accounts after the source Alpha's activation block, or after the source Delta's
   * closing block. Returns empty if the node has not executed that block, or if its store began
   * from a later snapshot.
   */
  public static Optional<SourceAccounts> read(ChainKind kind, Stores source) {
    Optional<? extends BlockStore> store =
        kind == ChainKind.ALPHA ? Optional.of(source.alpha()) : source.delta();
    Optional<SplitProof> activation = source.alpha().splitProof();
    Optional<SplitProof> last = store.flatMap(BlockStore::splitProof);
    if (activation.isEmpty() || last.isEmpty()) {
      return Optional.empty();
    }
    Inheritance proof =
        new Inheritance.FromSource(
            source.genesis().header(),
            source.genesis().parameters().committee(),
            activation.get(),
            last.filter(closing -> kind == ChainKind.DELTA),
            source.alpha().changes());
    return store
        .flatMap(blocks -> blocks.state(last.get().header().height()))
        .map(state -> new SourceAccounts(proof, state.trees().getFirst(), store.orElseThrow()));
  }
}
