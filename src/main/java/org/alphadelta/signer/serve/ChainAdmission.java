package org.alphadelta.signer.serve;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.genesis.UpgradeVerdict;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.signer.ChainList;
import org.alphadelta.signer.guard.ChainGuard;
import org.alphadelta.signer.policy.Approved;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.policy.ShownUpgrade;
import org.alphadelta.signer.policy.SignerRejections;
import org.alphadelta.signer.store.RefusalLog;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.signer.store.SignerLog;
import org.alphadelta.storage.genesis.CertificateStore;

/**
 * Decides when the signer begins to serve a chain pair, and ends the approvals that can allow
 * nothing more, within one transaction.
 *
 * <p>The first pair needs the approval of its genesis. Each later pair needs an upgrade
 * certificate, in these steps.
 *
 * <ol>
 *   <li>The certificate is verified from its source genesis.
 *   <li>The source Alpha's guard follows it. That compares it with the committee that the signer
 *       knows, and gives a Yes voter its last signable height.
 *   <li>The operator must have approved this validator's Yes in the certificate, or the certificate
 *       itself.
 *   <li>A validator that had stayed gets its last signable heights on the source chains that have
 *       split.
 *   <li>The new chains get their signing states. Those also allow their network and the
 *       attestation.
 * </ol>
 *
 * @param verifier returns the result of {@link #verify}, which it may remember
 */
public record ChainAdmission(
    SignerHome home,
    NetworkId network,
    ServedChains chains,
    ApprovalRules approvals,
    RefusalLog refusals,
    Function<UpgradeCertificate, Optional<Rejection>> verifier) {

  /**
   * Fails with exit code 10 if the validator may have signed on these chains, and the signer does
   * not know how far.
   */
  public static void requireSigningHistoryKnown(
      SignerHome home, GenesisPairId pair, List<UpgradeCertificate> verified) {
    if (!home.readState().knowsSignaturesOn(pair, verified, key -> true)) {
      throw OperatorError.safetyStop(SignerRejections.mayHaveSigned(pair).message());
    }
  }

  /** Returns why the signer would not begin with this genesis, even with an approval. */
  public static Optional<Rejection> whyCannotServeGenesis(
      GenesisPairId pair, NetworkId network, ChainList served) {
    if (served.has(pair)) {
      return Optional.empty();
    }
    if (served.hasChainOlderThan(pair)) {
      return Optional.of(SignerRejections.needsCertificate(pair));
    }
    return pair.network() == network || served.has(pair.network())
        ? Optional.empty()
        : Optional.of(SignerRejections.otherNetwork(pair.network()));
  }

  /**
   * Returns why a certificate does not continue the signer's chains. It does not verify the
   * certificate.
   */
  public static Optional<Rejection> whyCannotFollowUpgrade(
      UpgradeCertificate certificate, NetworkId network, ChainList served) {
    ChainId source = certificate.source().chain();
    GenesisPairId target = UpgradeCertificates.successor(certificate.terms());
    if (served.chains().contains(source)) {
      return Optional.empty();
    }
    if (served.hasChainOlderThan(target)) {
      return Optional.of(SignerRejections.unknownSource(source));
    }
    return source.network() == network
        ? Optional.empty()
        : whyCannotServeGenesis(target, network, served);
  }

  /** Verifies a certificate from the source genesis that it names itself. */
  public static Optional<Rejection> verify(UpgradeCertificate certificate) {
    SortedSet<PublicKey> governors = certificate.founders().keys(Role.GOVERNOR);
    if (governors.isEmpty()) {
      return Optional.of(SignerRejections.invalidCertificate("it names no governor"));
    }
    Pins founders =
        new Pins(certificate.source().network(), certificate.source().generation(), governors);
    return UpgradeCertificates.verify(certificate, founders, Ed25519.verifier())
            instanceof UpgradeVerdict.Refused(Rejection why)
        ? Optional.of(SignerRejections.invalidCertificate(why.sentence()))
        : Optional.empty();
  }

  /**
   * Returns empty if the pair is served, or is served from now on because its genesis is approved.
   */
  Optional<Rejection> verifyAndServeIfApproved(GenesisPairId pair) {
    Optional<Rejection> refusal = whyCannotServeGenesis(pair, network, chains.list());
    return refusal.isPresent() || chains.list().has(pair)
        ? refusal
        : startServingIfApproved(pair, List.of(), Permission.forGenesis(pair));
  }

  /** Returns empty if the certificate has taken effect, now or earlier. */
  Optional<Rejection> verifyAndServeIfApproved(UpgradeCertificate certificate) {
    Optional<Rejection> refusal =
        whyCannotFollowUpgrade(certificate, network, chains.list())
            .or(() -> verifier.apply(certificate));
    Optional<ChainGuard> source = chains.findGuard(certificate.source().chain());
    if (refusal.isEmpty() && source.isPresent()) {
      refusal = replayCommitteeChangesAndSplit(source.get(), certificate);
    }
    GenesisPairId target = UpgradeCertificates.successor(certificate.terms());
    if (refusal.isPresent() || chains.list().hasPairOrLater(target)) {
      return refusal;
    }
    // The machine that has sent it may die before the approval, and its siblings may need it later.
    Hash upgraded = certificate.source().hash();
    if (source.isPresent() && home.certificates().read(upgraded).isEmpty()) {
      home.certificates().write(upgraded, certificate);
    }
    return startServingIfApproved(
        target,
        // Only the source's guard can tell that the certificate belongs to this validator's chains.
        source.isPresent() ? List.of(certificate) : List.of(),
        findApprovedYes(certificate)
            .filter(yes -> source.isPresent())
            .orElseGet(() -> Permission.forCertificate(certificate)));
  }

  /**
   * Keys that have left can forge a certificate that is valid from the genesis, but the guard has
   * followed their successors. A node may have shown the guard the same changes, so only the
   * outcome counts.
   */
  private static Optional<Rejection> replayCommitteeChangesAndSplit(
      ChainGuard guard, UpgradeCertificate certificate) {
    var unused = guard.verifyAndSetGenesisCommittee(certificate.source(), certificate.founders());
    for (CommitteeChange change :
        certificate.changes().stream().skip(guard.committeeEpoch()).toList()) {
      unused = guard.applyCommitteeChange(change);
    }
    unused =
        guard.applyCommitteeChange(
            new CommitteeChange(
                certificate.activation(), certificate.commit(), certificate.stayers()));
    return guard.splitHeader().equals(Optional.of(certificate.activation()))
        ? Optional.empty()
        : Optional.of(SignerRejections.otherHistory(certificate.source().chain()));
  }

  /** A node may have withheld the signed Yes. The validator then stays on the source chains. */
  private Optional<Permission> findApprovedYes(UpgradeCertificate certificate) {
    boolean hasVoted =
        certificate.yesVotes().stream().anyMatch(vote -> chains.isOwn(vote.transaction().sender()));
    return approvals
        .findApproved(Permission.yesId(certificate.source().chain(), certificate.proposal()))
        .filter(yes -> hasVoted)
        .map(Approved::permission);
  }

  private Optional<Rejection> startServingIfApproved(
      GenesisPairId pair, List<UpgradeCertificate> proof, Permission permission) {
    if (!chains.isSigningHistoryKnown(pair, proof)) {
      // No node may run those chains yet, and a recovery must know them.
      proof.forEach(new CertificateStore(home.disk(), home.layout())::save);
      return Optional.of(
          chains.list().hasPairOrLater(pair)
              ? SignerRejections.chainSuperseded(pair.chain(ChainKind.ALPHA))
              : SignerRejections.mayHaveSigned(pair));
    }
    if (!approvals.tryUse(permission)) {
      return Optional.of(approvals.requestApproval(permission, refusals));
    }
    for (UpgradeCertificate upgrade : proof) {
      for (ChainKind kind : ChainKind.values()) {
        Optional<ChainGuard> source =
            chains.findGuard(UpgradeCertificates.source(upgrade).chain(kind));
        if (source.isPresent()) {
          source.get().stopSigningAtSplit();
        }
      }
    }
    chains.startServing(pair, proof);
    approvals.removeApproval(permission, SignerLog.Event.FULFILLED);
    return Optional.empty();
  }

  /** Acts on new approvals, and removes the approvals and requests that are over. */
  void serveApprovedChainsAndPruneApprovals(Consumer<Rejection> onRefusal) {
    approvals.removeExpired();
    for (Approved approval : approvals.listApproved()) {
      Permission permission = approval.permission();
      if (areTargetChainsServed(permission)) {
        approvals.removeApproval(permission, SignerLog.Event.FULFILLED);
      } else if (isUpgradeYesObsolete(permission)) {
        approvals.removeApproval(permission, SignerLog.Event.CLOSED);
      } else {
        tryServeApprovedChains(permission).ifPresent(onRefusal);
      }
    }
    for (Permission request : approvals.listPending()) {
      boolean isPassed =
          request
              .upgrade()
              .filter(upgrade -> chains.list().hasPairOrLater(upgrade.target()))
              .isPresent();
      if (areTargetChainsServed(request)
          || isUpgradeYesObsolete(request)
          || (isPassed && !request.isUpgradeYes())) {
        approvals.dropRequest(request);
      }
    }
  }

  private Optional<Rejection> tryServeApprovedChains(Permission permission) {
    if (permission.chains().isPresent() && permission.upgrade().isEmpty()) {
      return verifyAndServeIfApproved(permission.chains().get());
    }
    Optional<UpgradeCertificate> attached =
        home.certificates()
            .read(permission.id())
            .or(
                () ->
                    permission
                        .upgrade()
                        .filter(any -> !permission.isUpgradeYes())
                        .flatMap(upgrade -> home.certificates().read(upgrade.source().genesis())));
    return attached.isPresent() ? verifyAndServeIfApproved(attached.get()) : Optional.empty();
  }

  private boolean areTargetChainsServed(Permission permission) {
    return permission
        .chains()
        .or(() -> permission.upgrade().map(ShownUpgrade::target))
        .filter(chains.list()::has)
        .isPresent();
  }

  /**
   * Returns whether a Yes can no longer take this validator anywhere. That is proven if the chain
   * has split for another proposal. It is also proven if the guard has accepted a block above the
   * activation height, which it never does for a validator that has left.
   */
  private boolean isUpgradeYesObsolete(Permission permission) {
    if (!permission.isUpgradeYes()) {
      return false;
    }
    ShownUpgrade upgrade = permission.upgrade().orElseThrow();
    Optional<ChainGuard> guard = chains.findGuard(upgrade.source());
    return guard
            .flatMap(ChainGuard::splitHeader)
            .flatMap(Header::upgrade)
            .filter(approved -> !approved.equals(upgrade.proposal()))
            .isPresent()
        || guard.map(source -> source.signingState().memory().finalHeight()).orElse(0L)
            > upgrade.terms().activationHeight();
  }
}
