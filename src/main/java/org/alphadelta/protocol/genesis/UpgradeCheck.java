package org.alphadelta.protocol.genesis;

import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.Role;
import org.alphadelta.protocol.governance.Approval;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ProposalRules;
import org.alphadelta.protocol.ledger.proof.ChainTrust;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * Verifies one upgrade certificate in this order: the old chain's genesis, its attestations,
 * proposal, votes, approval rules, activation block, validator changes and commit certificate.
 * Changing any byte of a certificate makes it invalid.
 */
final class UpgradeCheck {
  private final UpgradeCertificate certificate;
  private final Pins trusted;
  private final Optional<GenesisPairId> pair;
  private final SignatureVerifier verifier;
  private final ChainId chain;

  UpgradeCheck(
      UpgradeCertificate certificate,
      Pins trusted,
      Optional<GenesisPairId> pair,
      SignatureVerifier verifier) {
    this.certificate = certificate;
    this.trusted = trusted;
    this.pair = pair;
    this.verifier = verifier;
    this.chain = certificate.source().chain();
  }

  Optional<Rejection> checkAll() {
    return checkSource()
        .or(this::checkAttestations)
        .or(this::checkProposal)
        .or(this::checkVotes)
        .or(this::checkApproval)
        .or(this::checkActivation)
        .or(this::checkChangesAndActivationCommit)
        .or(this::checkNewCommitteeKeys);
  }

  private Optional<Rejection> checkSource() {
    GenesisHeader source = certificate.source();
    Committee committee = certificate.founders();
    return checkEqual("source kind", source.kind(), ChainKind.ALPHA)
        .or(() -> checkEqual("source network", source.network(), trusted.network()))
        .or(() -> checkEqual("source generation", source.generation(), trusted.generation()))
        .or(() -> checkEqual("source committee", committee.hash(), source.committee()))
        .or(
            () ->
                checkEqual("source governors", committee.keys(Role.GOVERNOR), trusted.governors()));
  }

  private Optional<Rejection> checkAttestations() {
    AttestationTally tally = AttestationTally.of(trusted);
    tally.preverify(certificate.attestations(), verifier);
    for (SignedAttestation one : certificate.attestations()) {
      AttestationTally.Added added = tally.verifyAndAdd(one, verifier);
      if (added.rejection().isPresent()) {
        return Optional.of(
            GenesisRejections.certificatePartRefused("attestation", added.rejection().get()));
      }
      if (!trusted.isCompatibleWithPinnedGenesis(one.attestation().pair())) {
        return checkEqual("source pair", one.attestation().pair(), trusted.genesis().orElseThrow());
      }
      tally = added.tally();
    }
    return switch (tally.result()) {
      case AttestationTally.Result.Short few ->
          Optional.of(
              GenesisRejections.certificateTooFew("equal attestations", few.have(), few.needed()));
      case AttestationTally.Result.Disputed both ->
          checkEqual("attested pairs", both.pairs().size(), 1);
      case AttestationTally.Result.Agreed agreed ->
          checkEqual("attested alpha genesis", agreed.pair().alpha(), certificate.source().hash())
              .or(
                  () ->
                      checkEqual(
                          "attestations of another pair",
                          certificate.attestations().size() - agreed.attestations().size(),
                          0))
              .or(() -> pair.flatMap(p -> checkEqual("source pair", agreed.pair(), p)));
    };
  }

  private Optional<Rejection> checkProposal() {
    return checkEqual(
            "proposal",
            certificate.proposal(),
            certificate.terms().id(chain, certificate.proposer(), certificate.sequence()))
        .or(
            () ->
                checkEqual(
                    "proposer in the committee",
                    certificate.committee().contains(certificate.proposer()),
                    true))
        .or(
            () ->
                ProposalRules.checkTermsExceptKeys(
                        certificate.terms(), chain, certificate.committee())
                    .map(why -> GenesisRejections.certificatePartRefused("terms", why)));
  }

  private Optional<Rejection> checkVotes() {
    verifier.preverify(
        certificate.yesVotes().stream()
            .filter(vote -> certificate.committee().contains(vote.transaction().sender()))
            .toList(),
        SignedTransaction::verify);
    for (SignedTransaction signed : certificate.yesVotes()) {
      Transaction vote = signed.transaction();
      Optional<Rejection> wrong =
          checkEqual("yes vote chain", vote.chain(), chain)
              .or(
                  () ->
                      checkEqual(
                          "yes vote",
                          vote.payload(),
                          new Payload.CastVote(certificate.proposal(), Ballot.YES)))
              .or(
                  () ->
                      checkEqual(
                          "yes voter " + vote.sender().brief() + " in the committee",
                          certificate.committee().contains(vote.sender()),
                          true))
              .or(
                  () ->
                      checkEqual(
                          "signature of yes voter " + vote.sender().brief() + " verifies",
                          signed.verify(verifier),
                          true));
      if (wrong.isPresent()) {
        return wrong;
      }
    }
    return checkEqual(
        "stayers",
        certificate.stayers().hash(),
        certificate.committee().without(yesVoters()).hash());
  }

  /**
   * Checks that the certificate's Yes votes satisfy the approval rules of the upgrade. A
   * certificate holds no readiness reports, so every Yes voter in the new committee is assumed to
   * be ready. That is safe, because the chain checked readiness before it committed the activation
   * block.
   */
  private Optional<Rejection> checkApproval() {
    SortedSet<PublicKey> yes = yesVoters();
    SortedSet<PublicKey> committed = new TreeSet<>(yes);
    committed.retainAll(certificate.terms().successor().keys());
    return Approval.of(certificate.terms(), certificate.committee(), yes, committed)
        .rules()
        .stream()
        .filter(rule -> !rule.ok())
        .findFirst()
        .map(rule -> GenesisRejections.certificateTooFew(rule.name(), rule.have(), rule.need()));
  }

  private Optional<Rejection> checkActivation() {
    Header block = certificate.activation();
    return checkEqual("activation height", block.height(), certificate.terms().activationHeight())
        .or(() -> checkEqual("upgrade", block.upgrade(), Optional.of(certificate.proposal())))
        .or(
            () ->
                checkEqual(
                    "activation proposer in the committee",
                    certificate.committee().contains(block.proposer()),
                    true));
  }

  /** The earlier checks have taken the certificate's last committee on trust. This proves it. */
  private Optional<Rejection> checkChangesAndActivationCommit() {
    return switch (new ChainTrust(chain, certificate.founders(), verifier)
        .verifyChanges(certificate.changes())) {
      case ChainTrust.Followed.Refused(Rejection why) ->
          Optional.of(GenesisRejections.certificatePartRefused("validator change", why));
      case ChainTrust.Followed.Proven(ChainTrust trust) ->
          trust
              .checkSplit(certificate.activation(), certificate.commit(), certificate.stayers())
              .map(why -> GenesisRejections.certificatePartRefused("activation block", why));
    };
  }

  /** Validates the target committee's keys. This comes last, so that a forgery cannot cause it. */
  private Optional<Rejection> checkNewCommitteeKeys() {
    return ProposalRules.checkKeys(certificate.terms(), certificate.committee())
        .map(why -> GenesisRejections.certificatePartRefused("terms", why));
  }

  private SortedSet<PublicKey> yesVoters() {
    SortedSet<PublicKey> voters = new TreeSet<>();
    certificate.yesVotes().forEach(v -> voters.add(v.transaction().sender()));
    return voters;
  }

  private static Optional<Rejection> checkEqual(String part, Object is, Object wanted) {
    return Objects.equals(is, wanted)
        ? Optional.empty()
        : Optional.of(
            GenesisRejections.certificatePartDiffers(part, is.toString(), wanted.toString()));
  }
}
