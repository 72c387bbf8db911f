package org.alphadelta.protocol.genesis;

import static org.alphadelta.Records.with;

import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.engine.SimStore;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ChangeRules;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.transaction.Payload;

/** An upgrade of chains whose four governors have first voted for other parameters. */
public final class RepricedUpgrade {
  public static final GenesisPair SOURCE = Pairs.testnet(4);

  private RepricedUpgrade() {}

  /** Returns the certificate. The validators without a Yes stay, and keep the voted parameters. */
  public static UpgradeCertificate certificate(List<Integer> yes) {
    TestChains chains = Pairs.chains(SOURCE);
    ChainParameters before = SOURCE.alpha().parameters().chain();
    ChainParameters after = with(with(before, "transferFee", 2L), "maxBlockBytes", 100_000);
    var set = new ValidatorChange.SetParameters(before, after, Optional.empty());
    Pairs.include(chains, 1, new Payload.ProposeChange(set));
    Hash change = chains.alpha.state().governance().changes().openChanges().getFirst().id();
    List.of(1, 2, 3)
        .forEach(i -> Pairs.include(chains, i, new Payload.VoteOnChange(change, Ballot.YES)));
    chains.alphaTo(chains.alpha.height() + before.notice() + ChangeRules.DELAY_BLOCKS + 1);

    GenesisPair target = Pairs.pair(1, SOURCE.committee(), 1, Optional.of(SOURCE.alpha().hash()));
    ProposalTerms terms =
        with(Pairs.terms(SOURCE, target, chains.alpha.height() + 30), "readinessRequired", false);
    Hash id = Pairs.propose(chains, 1, terms);
    yes.forEach(i -> Pairs.include(chains, i, new Payload.CastVote(id, Ballot.YES)));
    chains.alphaTo(terms.activationHeight());
    SimStore alpha = new SimStore();
    chains.storeAlpha(alpha);
    return UpgradeCertificates.assembleFromChain(
            chains.alpha, alpha, id, Pairs.attestations(SOURCE, 1, 4))
        .orElseThrow();
  }
}
