package org.alphadelta.protocol.genesis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.codec.Ascending;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.CastBallot;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * Assembles upgrade certificates, and verifies them offline against a list of trusted governors.
 * Validators that are not governors cannot forge a certificate, because it needs genesis
 * attestations from 67 % of the founding governors, and Yes votes from 67 % of the last governors.
 */
public final class UpgradeCertificates {
  private UpgradeCertificates() {}

  /**
   * Assembles an upgrade certificate without verifying it. The attestations and the Yes votes are
   * sorted by signer. Only as many attestations are kept as a verifier needs.
   *
   * @param changes the validator changes that lead from the founders to the voters, oldest first
   * @throws IllegalArgumentException if a voter occurs twice
   */
  public static UpgradeCertificate assemble(
      GenesisHeader source,
      Committee founders,
      List<CommitteeChange> changes,
      List<SignedAttestation> attestations,
      Proposal proposal,
      List<SignedTransaction> yesVotes,
      Header activation,
      CommitCertificate commit) {
    SortedSet<PublicKey> voters = new TreeSet<>();
    yesVotes.forEach(v -> voters.add(v.transaction().sender()));
    Committee committee = changes.isEmpty() ? founders : changes.getLast().next();
    return new UpgradeCertificate(
        source,
        founders,
        selectAttestationQuorum(source, founders, attestations),
        proposal.id(),
        proposal.terms(),
        proposal.proposer(),
        proposal.sequence(),
        Ascending.sorted(yesVotes, v -> v.transaction().sender()),
        committee.without(voters),
        activation,
        commit,
        changes);
  }

  /** A verifier accepts only equal attestations of the source, one from each founding governor. */
  private static List<SignedAttestation> selectAttestationQuorum(
      GenesisHeader source, Committee founders, List<SignedAttestation> attestations) {
    SortedSet<PublicKey> governors = founders.keys(Role.GOVERNOR);
    SortedMap<Hash, SortedMap<PublicKey, SignedAttestation>> byDelta = new TreeMap<>();
    for (SignedAttestation signed : attestations) {
      Attestation one = signed.attestation();
      if (governors.contains(one.governor())
          && one.pair().chain(ChainKind.ALPHA).equals(source.chain())) {
        byDelta
            .computeIfAbsent(one.pair().delta(), key -> new TreeMap<>())
            .put(one.governor(), signed);
      }
    }
    return byDelta.values().stream().max(Comparator.comparingInt(SortedMap::size)).stream()
        .flatMap(equal -> equal.values().stream())
        .limit(Quorum.governanceThreshold(governors.size()))
        .toList();
  }

  /**
   * Assembles the certificate of an approved proposal from the Alpha chain's blocks up to {@code
   * head}. Returns empty while the activation block, a Yes vote or an attestation is missing.
   */
  public static Optional<UpgradeCertificate> assembleFromChain(
      ChainHead head, BlockStore store, Hash approved, List<SignedAttestation> attestations) {
    if (head.split().isEmpty()) {
      return Optional.empty();
    }
    Optional<Proposal> proposal = head.state().governance().proposal(approved);
    Optional<CertifiedBlock> block = store.certifiedBlock(head.split().getAsLong());
    return proposal.isEmpty() || block.isEmpty()
        ? Optional.empty()
        : Optional.of(
                assemble(
                    head.origin().genesis(),
                    head.origin().founders(),
                    store.changes(),
                    attestations,
                    proposal.get(),
                    readYesVotes(head, store, approved),
                    block.get().block().header(),
                    block.get().certificate()))
            .filter(UpgradeCertificates::isComplete);
  }

  private static boolean isComplete(UpgradeCertificate built) {
    return Quorum.isGovernanceQuorum(
            built.attestations().size(), built.founders().keys(Role.GOVERNOR).size())
        && built.stayers().hash().equals(built.activation().nextCommittee());
  }

  private static List<SignedTransaction> readYesVotes(
      ChainHead head, BlockStore store, Hash proposal) {
    List<SignedTransaction> votes = new ArrayList<>();
    for (CastBallot vote : head.state().governance().votesOn(proposal).values()) {
      if (vote.ballot() == Ballot.YES) {
        store.block(vote.height()).stream()
            .flatMap(b -> b.block().transactions().stream())
            .filter(t -> t.id().equals(vote.transaction()))
            .findFirst()
            .ifPresent(votes::add);
      }
    }
    return votes;
  }

  /**
   * Verifies an upgrade certificate offline. {@code trusted} must list the governors of the chain
   * that approved the upgrade. Only {@link Trust} compares it with a pinned block.
   */
  public static UpgradeVerdict verify(
      UpgradeCertificate certificate, Pins trusted, SignatureVerifier verifier) {
    return verify(certificate, trusted, Optional.empty(), verifier);
  }

  /**
   * Verifies an upgrade certificate against the governors in {@code trusted}. If {@code source} is
   * present, also checks that it identifies the Alpha and Delta chains that approved the upgrade.
   */
  public static UpgradeVerdict verify(
      UpgradeCertificate certificate,
      Pins trusted,
      Optional<GenesisPairId> source,
      SignatureVerifier verifier) {
    UpgradeCheck check = new UpgradeCheck(certificate, trusted, source, verifier);
    return check
        .checkAll()
        .<UpgradeVerdict>map(UpgradeVerdict.Refused::new)
        .orElseGet(() -> toVerifiedVerdict(certificate));
  }

  /**
   * Returns whether two valid certificates prove conflicting upgrades of the same network and
   * generation. They conflict if they differ in the old chain's genesis, a validator change or the
   * activation block.
   */
  public static boolean contradict(UpgradeCertificate one, UpgradeCertificate other) {
    return one.history().contradicts(other.history());
  }

  /**
   * Returns the id of the Alpha and Delta chains that the upgrade started from, taken from the
   * governors' attestations in the certificate.
   */
  public static GenesisPairId source(UpgradeCertificate certificate) {
    return certificate.attestations().getFirst().attestation().pair();
  }

  private static UpgradeVerdict toVerifiedVerdict(UpgradeCertificate certificate) {
    return new UpgradeVerdict.Verified(
        source(certificate),
        successor(certificate.terms()),
        Succession.successorPins(certificate.terms()));
  }

  /** Returns the id of the Alpha and Delta chains that an upgrade with these terms creates. */
  public static GenesisPairId successor(ProposalTerms terms) {
    return new GenesisPairId(
        terms.targetNetwork(),
        terms.targetGeneration(),
        terms.alphaExpectedHash(),
        terms.deltaExpectedHash());
  }
}
