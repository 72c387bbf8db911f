package org.alphadelta.node.runtime;

import java.util.List;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Inheritance.FromFirstBlock;
import org.alphadelta.protocol.genesis.Inheritance.FromSource;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.tree.StateTree;

/**
 * An upgrade in which all four validators leave for chains that inherit their accounts. Validator 5
 * is a new member. Tests must not add blocks to the source chains.
 */
public final class InheritingUpgrade {
  public static final GenesisPair SOURCE = Pairs.testnet(4);
  public static final GenesisPair TARGET = target();
  private static final int ACTIVATION = 32;
  private static final List<Integer> VOTERS = List.of(1, 2, 3, 4);

  public static final InheritingUpgrade REAL = new InheritingUpgrade(false);

  /** Another history of the same upgrade, which the retired keys have signed later. */
  public static final InheritingUpgrade RIVAL = new InheritingUpgrade(true);

  public static final UpgradeCertificate CERTIFICATE =
      Pairs.certificate(SOURCE, TARGET, ACTIVATION, VOTERS);

  public final TestChains source = Pairs.chains(SOURCE);

  private InheritingUpgrade(boolean theft) {
    if (theft) {
      Pairs.include(source, 2, TestChains.pay(Actors.v(9), 500));
    }
    source.upgrade(
        Records.with(Pairs.terms(SOURCE, TARGET, ACTIVATION), "readinessRequired", false), VOTERS);
    source.deltaBlock();
  }

  private static GenesisPair target() {
    GenesisPair listed = Pairs.successor(SOURCE, 5, 1);
    return GenesisGenerator.generatePair(
        listed.alpha().parameters().withInheritedAccounts(),
        listed.delta().parameters().withInheritedAccounts(),
        Optional.of(SOURCE.alpha().hash()));
  }

  public StateTree accounts(ChainKind kind) {
    return (kind == ChainKind.ALPHA ? source.alpha : source.delta).state().trees().getFirst();
  }

  public FromSource fromSource(ChainKind kind) {
    return new FromSource(
        SOURCE.alpha().header(),
        SOURCE.committee(),
        split(source.alphaBlocks.getLast(), source.alpha),
        kind == ChainKind.DELTA
            ? Optional.of(split(source.deltaBlocks.getLast(), source.delta))
            : Optional.empty(),
        List.of());
  }

  private static SplitProof split(CertifiedBlock block, ChainHead after) {
    return SplitProof.of(block, after.committee(), after.state()).orElseThrow();
  }

  /** Returns the target chains at height 0, with these accounts. */
  public static TestChains heirs(StateTree alpha, StateTree delta) {
    return new TestChains(
        List.of(
            GenesisGenerator.origin(TARGET.alpha(), alpha),
            GenesisGenerator.origin(TARGET.delta(), delta)));
  }

  /** Returns block 1 of a target chain that has inherited these accounts. */
  public static FromFirstBlock firstBlock(ChainKind kind, StateTree accounts) {
    TestChains heirs = heirs(accounts, accounts);
    heirs.alphaTo(3);
    CertifiedBlock first =
        kind == ChainKind.ALPHA ? heirs.alphaBlocks.getFirst() : heirs.deltaBlock();
    return new FromFirstBlock(first.block().header(), first.certificate());
  }
}
