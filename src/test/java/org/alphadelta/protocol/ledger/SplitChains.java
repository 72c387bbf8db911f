package org.alphadelta.protocol.ledger;

import java.util.List;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.core.Hash;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.transaction.Payload;

/**
 * A chain pair that validators 1 to 3 have left in an upgrade. Validator 4 has since added a block
 * with a transfer to each chain. Tests share this fixture and must not add blocks.
 */
public final class SplitChains {
  public static final int ACTIVATION = 32;
  public static final GenesisPair PAIR = Pairs.testnet(4);
  public static final TestChains CHAINS = Pairs.chains(PAIR);
  public static final Hash PROPOSAL = approve();
  public static final SplitProof ALPHA_SPLIT = split(CHAINS.alphaBlocks.getLast(), CHAINS.alpha);
  public static final SplitProof DELTA_SPLIT = split(CHAINS.deltaBlock(), CHAINS.delta);

  /** Delta after its closing block. */
  public static final ChainHead CLOSED_DELTA = CHAINS.delta;

  static {
    Payload pay = TestChains.pay(Actors.v(1), 250);
    CHAINS.alphaBlock(TestChains.sign(CHAINS.alpha, Actors.pair(4), pay));
    CHAINS.deltaBlock(TestChains.sign(CHAINS.delta, Actors.pair(4), pay));
  }

  private SplitChains() {}

  private static Hash approve() {
    GenesisPair next = Pairs.successor(PAIR, 3, 1);
    ProposalTerms terms =
        Records.with(Pairs.terms(PAIR, next, ACTIVATION), "readinessRequired", false);
    Hash id = Pairs.propose(CHAINS, 1, terms);
    for (int voter : List.of(1, 2, 3)) {
      Pairs.include(CHAINS, voter, new Payload.CastVote(id, Ballot.YES));
    }
    Pairs.include(CHAINS, 1, new Payload.AttestReadiness(id, next.id().alpha(), next.id().delta()));
    CHAINS.deltaBlock();
    CHAINS.alphaTo(ACTIVATION);
    return id;
  }

  private static SplitProof split(CertifiedBlock block, ChainHead after) {
    Optional<SplitProof> split = SplitProof.of(block, after.committee(), after.state());
    return split.orElseThrow();
  }
}
