package org.alphadelta.chaos.attack;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.alphadelta.chaos.behavior.Context;
import org.alphadelta.chaos.behavior.Forger;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.Role;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.genesis.Attestation;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/** Makes genesis blocks, attestations, proposals and blocks that are well-formed but not true. */
final class Forgeries {
  private Forgeries() {}

  /**
   * Returns a valid genesis pair with the same governors and another transfer fee. Attackers that
   * use the same {@code variant} forge the same pair.
   */
  static GenesisPair genesisWithOtherFee(GenesisPair real, int variant) {
    return GenesisGenerator.generatePair(
        parametersWithOtherFee(real.alpha().parameters(), variant),
        parametersWithOtherFee(real.delta().parameters(), variant),
        real.alpha().header().predecessor());
  }

  /** Returns the parameters with another transfer fee. The variant must not be negative. */
  static GenesisParameters parametersWithOtherFee(GenesisParameters real, int variant) {
    ChainParameters c = real.chain();
    return copyParameters(
        real,
        real.generation(),
        real.committee(),
        new ChainParameters(
            c.blockIntervalMillis(),
            c.votingPeriod(),
            c.notice(),
            c.freeze(),
            c.horizon(),
            c.resubmissionPause(),
            c.transferFee() ^ (1L + variant),
            c.minBlockIntervalMillis(),
            c.memoByteFee(),
            c.newAccountFee(),
            c.rulesVersion(),
            c.maxBlockBytes()));
  }

  private static GenesisParameters copyParameters(
      GenesisParameters real, int generation, Committee committee, ChainParameters chain) {
    return new GenesisParameters(
        real.network(),
        generation,
        real.kind(),
        chain,
        real.deltaMinAlphaBlocks(),
        committee,
        real.accounts(),
        real.stored(),
        real.inherits());
  }

  /** Returns the next generation of a pair, with parameters that {@code change} has altered. */
  static GenesisPair successorGenesis(
      GenesisPair source, Committee committee, UnaryOperator<GenesisParameters> change) {
    UnaryOperator<GenesisParameters> next =
        old -> change.apply(copyParameters(old, old.generation() + 1, committee, old.chain()));
    return GenesisGenerator.generatePair(
        next.apply(source.alpha().parameters()),
        next.apply(source.delta().parameters()),
        Optional.of(source.alpha().hash()));
  }

  /** Returns valid terms of an upgrade from one pair to another. */
  static ProposalTerms upgradeTerms(GenesisPair source, GenesisPair target, long activationHeight) {
    GenesisHeader alpha = target.alpha().header();
    GenesisHeader delta = target.delta().header();
    return new ProposalTerms(
        source.id().network(),
        alpha.network(),
        alpha.generation(),
        activationHeight,
        alpha.hash(),
        new Cid(alpha.parameters()),
        delta.hash(),
        new Cid(delta.parameters()),
        alpha.deltaMinAlphaBlocks(),
        1,
        0,
        true,
        alpha,
        delta,
        target.committee(),
        Optional.empty());
  }

  /** Attests a pair in a governor's name, which need not be the signer's. */
  static SignedAttestation attest(GenesisPairId pair, PublicKey governor, Signer signer) {
    Attestation attestation = new Attestation(pair, governor);
    return new SignedAttestation(attestation, signer.sign(attestation.signingBytes()));
  }

  static SignedAttestation attest(GenesisPair pair, Signer signer) {
    return attest(pair.id(), signer.publicKey(), signer);
  }

  /**
   * Returns an empty block that follows the genesis. It is valid at height 1 if the anchor is.
   *
   * @param anchor the Alpha block that a Delta block refers to
   */
  static Block emptyBlockOnGenesis(
      Genesis genesis, long height, Hash stateRoot, PublicKey proposer, Optional<BlockId> anchor) {
    GenesisHeader first = genesis.header();
    return new Block(
        new Header(
            first.chain(),
            height,
            height,
            first.hash(),
            Block.transactionRoot(List.of()),
            stateRoot,
            first.committee(),
            first.committee(),
            proposer,
            Optional.empty(),
            anchor,
            Optional.empty(),
            0,
            Forger.fakeAncestorTree(height).root()),
        List.of());
  }

  /** Returns a certificate with the valid precommits of these keys. */
  static CommitCertificate signCommitCertificate(Header header, List<Signer> signers) {
    List<VoteSignature> signatures = new ArrayList<>();
    for (Signer signer : signers) {
      PublicKey key = signer.publicKey();
      Vote vote = new Vote(VoteType.PRECOMMIT, header.height(), 0, Optional.of(header.hash()), key);
      signatures.add(new VoteSignature(key, signer.sign(vote.signingBytes(header.chain()))));
    }
    return CommitCertificate.of(header.height(), 0, header.hash(), signatures);
  }

  static SignedTransaction signTransaction(
      GenesisPair pair, Signer signer, long sequence, Payload payload) {
    return SignedTransaction.sign(
        new Transaction(pair.id().chain(ChainKind.ALPHA), signer.publicKey(), sequence, payload),
        signer);
  }

  /** Returns the genesis pair that the node knows and that fits a message, the source first. */
  static Optional<GenesisPair> findKnownGenesis(Context context, Predicate<GenesisPairId> fits) {
    return Stream.of(PairName.values())
        .flatMap(name -> context.host().genesis(name).stream())
        .filter(pair -> fits.test(pair.id()))
        .findFirst();
  }

  /** Returns an upgrade that is valid if the signers, sorted by key, are enough of the founders. */
  static UpgradeCertificate upgradeCertificate(
      GenesisPair source, GenesisPair target, long height, List<Signer> signers) {
    PublicKey self = signers.getFirst().publicKey();
    Set<PublicKey> governors = source.committee().keys(Role.GOVERNOR);
    Committee remaining =
        source.committee().without(Set.copyOf(signers.stream().map(Signer::publicKey).toList()));
    GenesisHeader genesis = source.alpha().header();
    ProposalTerms terms = upgradeTerms(source, target, height);
    Hash id = terms.id(genesis.chain(), self, 0);
    Header activation =
        new Header(
            genesis.chain(),
            height,
            height,
            genesis.hash(),
            Block.transactionRoot(List.of()),
            genesis.stateRoot(),
            genesis.committee(),
            remaining.hash(),
            self,
            Optional.of(id),
            Optional.empty(),
            Optional.empty(),
            0,
            Forger.fakeAncestorTree(height).root());
    Payload yes = new Payload.CastVote(id, Ballot.YES);
    return new UpgradeCertificate(
        genesis,
        source.committee(),
        signers.stream()
            .filter(one -> governors.contains(one.publicKey()))
            .map(one -> attest(source, one))
            .toList(),
        id,
        terms,
        self,
        0,
        signers.stream().map(one -> signTransaction(source, one, 1, yes)).toList(),
        remaining,
        activation,
        signCommitCertificate(activation, signers),
        List.of());
  }
}
