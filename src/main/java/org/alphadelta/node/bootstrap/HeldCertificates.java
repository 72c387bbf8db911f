package org.alphadelta.node.bootstrap;

import static com.google.common.base.Strings.lenientFormat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.core.log.UpkeepTask;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.genesis.UpgradeVerdict;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.genesis.TrustStore;

/**
 * Puts upgrade certificates to the node's {@link Trust}, and stores them according to its verdict.
 */
final class HeldCertificates {
  /** The most certificates that are kept as evidence. */
  static final int MAX_EVIDENCE = 8;

  private final NodeEnvironment environment;
  private final TrustStore trust;
  private final CertificateStore files;
  private final CertificateStore evidence;

  /** Verified certificates that have not been written to disk yet. */
  private final List<UpgradeCertificate> unwritten = new ArrayList<>();

  private Optional<Rejection> contested = Optional.empty();

  HeldCertificates(NodeEnvironment environment) {
    this.environment = environment;
    this.trust = environment.trust();
    this.files = new CertificateStore(environment.disk(), environment.home());
    this.evidence = CertificateStore.ofEvidence(environment.disk(), environment.home());
  }

  /** Returns the certificates in use that are on disk. */
  List<UpgradeCertificate> storedCertificates() {
    return trustedCertificates().stream().filter(one -> !unwritten.contains(one)).toList();
  }

  /**
   * Returns the certificates in use. An unwritten certificate is safe to use: the upgrade actor
   * journals its own copy, and peers verify every certificate that they receive.
   */
  List<UpgradeCertificate> trustedCertificates() {
    return trust.get().undisputedCertificates();
  }

  /** Judges a certificate. A new one is queued for {@link #writePending}. */
  Trust.Verdict verifyAndAdd(UpgradeCertificate certificate) {
    Trust.Verdict verdict = trust.get().evaluateCertificate(certificate, environment.verifier());
    if (verdict instanceof Trust.Verdict.New) {
      unwritten.add(certificate);
      trust.updateAndSave(known -> known.withVerifiedCertificate(certificate));
    }
    return verdict instanceof Trust.Verdict.RuledOut out
        ? verifyAndRecordRival(certificate, out)
        : verdict;
  }

  /** Keeps a verified certificate of an upgrade that is known to have taken place. */
  void addConfirmed(UpgradeCertificate certificate) {
    unwritten.add(certificate);
    trust.updateAndSave(known -> known.withConfirmedUpgrade(certificate));
  }

  /** Spends signature checks only while they can add something. */
  private Trust.Verdict verifyAndRecordRival(
      UpgradeCertificate rival, Trust.Verdict.RuledOut verdict) {
    Disk disk = environment.disk();
    boolean wanted =
        !disk.exists(evidence.path(rival))
            && disk.list(environment.home().rivalCertificates()).size() < MAX_EVIDENCE;
    boolean contests =
        contested.isEmpty()
            && verdict.why() instanceof Trust.OwnContradicted
            && !trust.pins().isBeforePinnedGeneration(rival.source().chain())
            && !disk.exists(environment.home().genesis(UpgradeCertificates.source(rival)));
    if (!wanted && !contests) {
      return verdict;
    }
    if (UpgradeCertificates.verify(rival, verdict.governors(), environment.verifier())
        instanceof UpgradeVerdict.Refused(Rejection why)) {
      return new Trust.Verdict.Invalid(why);
    }
    if (contests) {
      contested = Optional.of(verdict.why());
    }
    if (wanted) {
      writeEvidence(rival, verdict.why());
    }
    return verdict;
  }

  private void writeEvidence(UpgradeCertificate rival, Rejection why) {
    Path folder = environment.home().rivalCertificates();
    try {
      evidence.save(rival);
      environment.upkeep().clear(UpkeepTask.EVIDENCE, folder);
      LogCode.GENESIS_RIVAL_CERTIFICATE.log(
          "ignoring an upgrade certificate ({}); kept as evidence in {}",
          why.sentence(),
          evidence.path(rival));
    } catch (DiskFailure failure) {
      environment.upkeep().reportFailure(UpkeepTask.EVIDENCE, folder, failure);
    }
  }

  /**
   * Returns how a valid rival differs from an upgrade that this node followed without running its
   * source chains.
   */
  Optional<Rejection> contestedReason() {
    return contested;
  }

  /**
   * Returns whether the node must stop if {@link #writePending} fails. It must stop if it has never
   * started a chain, because without the certificates it could start from an outdated genesis. It
   * must also stop if two certificates conflict.
   */
  boolean isWriteFailureFatal() {
    return !unwritten.isEmpty()
        && (!environment.disk().exists(environment.home().currentPairFile())
            || trust.get().findConflictingCertificates().isPresent());
  }

  /**
   * Writes the queued certificates, and any histories that an earlier write has failed to store.
   *
   * @throws DiskFailure if a write fails; the next call retries it
   */
  void writePending() {
    unwritten.forEach(files::save);
    unwritten.clear();
    trust.updateAndSave(UnaryOperator.identity());
  }

  /**
   * Returns a message for the operator if two certificates conflict, and nothing rules out either.
   */
  Optional<String> describeContradiction() {
    return trust
        .get()
        .findConflictingCertificates()
        .map(
            both ->
                lenientFormat(
                    "%s; both are kept, in %s and %s; run 'adn genesis pin' against a node that you trust, and restart with that pin file. %s",
                    both.sentence(),
                    files.path(both.one()),
                    files.path(both.other()),
                    both.describeCulprits(environment.verifier())));
  }
}
