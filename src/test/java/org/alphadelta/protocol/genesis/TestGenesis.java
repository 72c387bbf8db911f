package org.alphadelta.protocol.genesis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.CastBallot;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * Creates genesis pairs, attestations and complete upgrades with their certificates, for the test
 * validators.
 */
final class TestGenesis {
  static final ChainParameters NUMBERS = new ChainParameters(400, 5, 8, 2, 100, 3, 1, 0, 0, 0);

  /** Generation 0 of the testnet, with four governors and one public validator. */
  static final GenesisPair SOURCE = testnet(0, Actors.committee(4, 1));

  /** An upgrade of {@link #SOURCE} that all validators but number 4 vote for. */
  static final Upgrade UPGRADE =
      upgrade(SOURCE, NetworkId.TESTNET, 1, Actors.TARGET, List.of(1, 2, 3, 5));

  private TestGenesis() {}

  static GenesisParameters parameters(
      NetworkId network, int generation, ChainKind kind, Committee committee) {
    List<GenesisAccount> accounts = new ArrayList<>();
    committee.keys().forEach(k -> accounts.add(new GenesisAccount(k, 1000)));
    return GenesisParameters.of(network, generation, kind, NUMBERS, 3, committee, accounts);
  }

  static GenesisPair pair(
      NetworkId network, int generation, Committee committee, Optional<Hash> predecessor) {
    return GenesisGenerator.generatePair(
        parameters(network, generation, ChainKind.ALPHA, committee),
        parameters(network, generation, ChainKind.DELTA, committee),
        predecessor);
  }

  /** Returns a testnet pair without a predecessor. */
  static GenesisPair testnet(int generation, Committee committee) {
    return pair(NetworkId.TESTNET, generation, committee, Optional.empty());
  }

  static SignedAttestation sign(Attestation attestation, KeyPair signer) {
    return new SignedAttestation(attestation, signer.sign(attestation.signingBytes()));
  }

  /** Returns an attestation from every governor. */
  static List<SignedAttestation> attestations(GenesisPair pair) {
    return pair.committee().keys(Role.GOVERNOR).stream()
        .map(key -> Pairs.attestation(pair, Actors.pair(key)))
        .toList();
  }

  static ProposalTerms terms(GenesisPair source, GenesisPair target, long activation) {
    return Records.with(Pairs.terms(source, target, activation), "readinessRequired", false);
  }

  /**
   * An approved upgrade: both pairs, the certificate, and the chains after the activation block.
   */
  record Upgrade(
      GenesisPair source, GenesisPair target, UpgradeCertificate certificate, TestChains chains) {}

  static Upgrade upgrade(
      GenesisPair source, NetworkId network, int generation, Committee next, List<Integer> yes) {
    return upgrade(source, network, generation, next, yes, 30);
  }

  static Upgrade upgrade(
      GenesisPair source,
      NetworkId network,
      int generation,
      Committee next,
      List<Integer> yes,
      long activation) {
    GenesisPair target = pair(network, generation, next, Optional.of(source.alpha().hash()));
    TestChains chains =
        new TestChains(
            List.of(
                GenesisGenerator.origin(source.alpha()), GenesisGenerator.origin(source.delta())));
    chains.alphaTo(4);
    Hash id = chains.upgrade(terms(source, target, activation), yes);
    Proposal proposal = chains.alpha.state().governance().proposal(id).orElseThrow();
    return new Upgrade(
        source,
        target,
        UpgradeCertificates.assemble(
            source.alpha().header(),
            source.committee(),
            List.of(),
            attestations(source),
            proposal,
            yesVotes(chains, id),
            chains.alphaBlocks.get((int) activation - 1).block().header(),
            chains.alphaBlocks.get((int) activation - 1).certificate()),
        chains);
  }

  /**
   * Finds each Yes voter's transaction as a node does, by the transaction id recorded in chain
   * state.
   */
  private static List<SignedTransaction> yesVotes(TestChains chains, Hash proposal) {
    List<SignedTransaction> votes = new ArrayList<>();
    var governance = chains.alpha.state().governance();
    for (var voter : governance.yesVoters(proposal)) {
      CastBallot cast = governance.vote(proposal, voter).orElseThrow();
      chains.alphaBlocks.get((int) cast.height() - 1).block().transactions().stream()
          .filter(t -> t.id().equals(cast.transaction()))
          .forEach(votes::add);
    }
    return votes;
  }
}
