package org.alphadelta.protocol.ledger;

import java.util.List;
import java.util.Optional;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Inheritance;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.tree.StateTree;

/** Chains that inherit the accounts of {@link SplitChains}, with the proofs of those accounts. */
public final class InheritingChains {
  public static final GenesisPair TARGET = inheriting(Pairs.successor(SplitChains.PAIR, 3, 1));

  public static final Inheritance ALPHA_PROOF = proof(Optional.empty());
  public static final Inheritance DELTA_PROOF = proof(Optional.of(SplitChains.DELTA_SPLIT));

  public static final StateTree ALPHA_ACCOUNTS =
      SplitChains.CHAINS.alphaHeads.get(SplitChains.ACTIVATION).state().trees().getFirst();

  private InheritingChains() {}

  private static GenesisPair inheriting(GenesisPair listed) {
    return GenesisGenerator.generatePair(
        listed.alpha().parameters().withInheritedAccounts(),
        listed.delta().parameters().withInheritedAccounts(),
        listed.alpha().header().predecessor());
  }

  private static Inheritance proof(Optional<SplitProof> closing) {
    GenesisPair source = SplitChains.PAIR;
    return new Inheritance.FromSource(
        source.alpha().header(), source.committee(), SplitChains.ALPHA_SPLIT, closing, List.of());
  }
}
