package org.alphadelta.protocol.genesis;

import static org.alphadelta.Records.with;
import static org.alphadelta.core.Hashes.hash;
import static org.alphadelta.protocol.genesis.TestGenesis.SOURCE;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/** Valid and invalid upgrade certificates of one chain, for comparing verifiers. */
public final class CertificateSamples {
  public static final Pins PINS = Pairs.pins(SOURCE);
  public static final UpgradeCertificate GOOD = TestGenesis.UPGRADE.certificate();

  private static final List<Integer> EVERYBODY = List.of(1, 2, 3, 4, 5);

  private CertificateSamples() {}

  /** Returns altered certificates, and correctly signed ones that keep or break each rule. */
  public static List<UpgradeCertificate> all() {
    List<UpgradeCertificate> all = new ArrayList<>(List.of(GOOD));
    UpgradeCertificatesTest.tamperings().forEach(one -> all.add((UpgradeCertificate) one.get()[1]));
    ProposalTerms terms = GOOD.terms();
    for (ProposalTerms other :
        List.of(
            terms,
            with(terms, "minGovernorValidators", 0),
            with(terms, "minGovernorValidators", 5),
            with(terms, "minPublicValidators", 2),
            with(terms, "sourceNetwork", NetworkId.DEVNET),
            with(terms, "alphaExpectedHash", hash("other")),
            with(terms, "deltaParams", terms.alphaParams()),
            with(terms, "deltaMinAlphaBlocks", 77L),
            terms(NetworkId.MAINNET, 0, Actors.TARGET),
            terms(NetworkId.MAINNET, 1, Actors.TARGET),
            terms(NetworkId.DEVNET, 0, Actors.TARGET),
            terms(NetworkId.TESTNET, 2, Actors.TARGET),
            terms(NetworkId.TESTNET, 1, Actors.committee(4, 4)),
            terms(NetworkId.TESTNET, 1, Actors.committee(List.of(1, 2, 6), List.of(3, 4, 5))))) {
      all.add(signed(other, EVERYBODY));
    }
    ProposalTerms few = terms(NetworkId.TESTNET, 1, Actors.committee(2, 0));
    all.add(signed(few, List.of(1, 2, 3)));
    all.add(signed(few, List.of(1, 2, 5)));
    return all;
  }

  /** Returns a valid certificate that contradicts {@link #GOOD}. */
  public static UpgradeCertificate rival() {
    return signed(GOOD.terms(), EVERYBODY);
  }

  private static ProposalTerms terms(NetworkId network, int generation, Committee next) {
    var target = TestGenesis.pair(network, generation, next, Optional.of(SOURCE.alpha().hash()));
    ProposalTerms terms = TestGenesis.terms(SOURCE, target, GOOD.terms().activationHeight());
    return with(with(terms, "minGovernorValidators", 1), "minPublicValidators", 0);
  }

  /** Returns the certificate of a committee that activates any terms, whoever has voted. */
  private static UpgradeCertificate signed(ProposalTerms terms, List<Integer> voters) {
    ChainId chain = GOOD.source().chain();
    Hash id = terms.id(chain, GOOD.proposer(), GOOD.sequence());
    List<SignedTransaction> votes =
        voters.stream()
            .map(
                i ->
                    TestChains.sign(chain, Actors.pair(i), 0, new Payload.CastVote(id, Ballot.YES)))
            .sorted(Comparator.comparing(vote -> vote.transaction().sender()))
            .toList();
    Committee remaining =
        GOOD.committee().without(new TreeSet<>(voters.stream().map(Actors::v).toList()));
    Header block =
        with(
            with(GOOD.activation(), "upgrade", Optional.of(id)), "nextCommittee", remaining.hash());
    return new UpgradeCertificate(
        GOOD.source(),
        GOOD.committee(),
        GOOD.attestations(),
        id,
        terms,
        GOOD.proposer(),
        GOOD.sequence(),
        votes,
        remaining,
        block,
        TestChains.commit(chain, block.height(), 0, block.hash(), GOOD.committee().keys()),
        List.of());
  }
}
