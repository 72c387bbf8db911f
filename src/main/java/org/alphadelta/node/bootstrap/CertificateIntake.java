package org.alphadelta.node.bootstrap;

import akka.actor.typed.ActorRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.bootstrap.GenesisStore.CertificatesContradict;
import org.alphadelta.node.bootstrap.GenesisStore.Contested;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.genesis.Succession;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.GoodbyeReason;

/**
 * Takes upgrade certificates in for the {@link GenesisStore}. It has {@link HeldCertificates} judge
 * and store them, drops peers that send invalid ones, and tells the node about conflicts.
 */
final class CertificateIntake {

  private final NodeEnvironment environment;
  private final HeldCertificates certificates;
  private final AttestationPool pool;
  private final ActorRef<GenesisStore.Notification> node;

  private Optional<ImportedUpgrade> imported = Optional.empty();
  private Optional<String> contradiction = Optional.empty();

  CertificateIntake(
      NodeEnvironment environment,
      HeldCertificates certificates,
      AttestationPool pool,
      ActorRef<GenesisStore.Notification> node) {
    this.environment = environment;
    this.certificates = certificates;
    this.pool = pool;
    this.node = node;
  }

  void startUpgradeProofSearch(GenesisStore.AwaitUpgrade await) {
    imported = Optional.of(new ImportedUpgrade(environment, await.pair(), await.replyTo()));
  }

  void onGenesisAccepted() {
    imported.ifPresent(ImportedUpgrade::markProven);
  }

  void tick(Set<PeerConnection> connections) {
    imported = imported.filter(search -> search.tick(connections));
    writePendingAndReportConflict();
  }

  void onPeerCertificates(PeerConnection.Received message, GenesisMessage.Certificates found) {
    PeerConnection from = message.connection();
    imported.ifPresent(search -> tallyImportedUpgradeOffer(search, from, found));
    List<Trust.Verdict> verdicts = new ArrayList<>();
    if (!verifyAndStore(found.certificates(), verdicts::add)) {
      from.close(GoodbyeReason.MISBEHAVED, "an upgrade certificate is invalid");
    }
    if (verdicts.stream().anyMatch(one -> one instanceof Trust.Verdict.Invalid)) {
      message.chargeAsInvalid();
    } else if (!found.certificates().stream().allMatch(this::isKnownUpgrade)) {
      message.chargeAsUseless();
    }
  }

  /** Honest certificates of one upgrade differ in their signatures. */
  private boolean isKnownUpgrade(UpgradeCertificate offered) {
    return certificates.trustedCertificates().stream()
        .anyMatch(
            known ->
                known.activation().equals(offered.activation())
                    && known.changes().size() == offered.changes().size());
  }

  void verifyAndStore(List<UpgradeCertificate> found) {
    verifyAndStore(found, verdict -> {});
  }

  /** Returns false if a certificate for a served pair is invalid, which no honest peer sends. */
  private boolean verifyAndStore(List<UpgradeCertificate> found, Consumer<Trust.Verdict> judged) {
    for (UpgradeCertificate certificate : Succession.oldestFirst(found)) {
      Trust.Verdict verdict = certificates.verifyAndAdd(certificate);
      judged.accept(verdict);
      switch (verdict) {
        case Trust.Verdict.New kept -> writePendingAndReportConflict();
        case Trust.Verdict.RuledOut rival ->
            certificates.contestedReason().ifPresent(why -> node.tell(new Contested(why)));
        case Trust.Verdict.Invalid(Rejection why) -> {
          LogCode.GENESIS_CERTIFICATE_INVALID.log(
              "ignoring an upgrade certificate of {}: {}",
              certificate.source().chain(),
              why.sentence());
          if (pool.findPairByAlphaHash(certificate.source().hash()).isPresent()) {
            return false;
          }
        }
        case Trust.Verdict.Ignored ignored -> {}
      }
    }
    return true;
  }

  private void tallyImportedUpgradeOffer(
      ImportedUpgrade search, PeerConnection from, GenesisMessage.Certificates found) {
    search
        .onCertificates(from, found.certificates())
        // The first honest offers always lack support, which is no reason for a warning.
        .filter(why -> !(why instanceof ImportedUpgrade.Unsupported))
        .ifPresent(
            why ->
                LogCode.GENESIS_CERTIFICATE_INVALID.log(
                    "ignoring the upgrade certificate from {}: {}",
                    from.address(),
                    why.sentence()));
    if (search.vouchedCertificate().isPresent()) {
      imported = Optional.empty();
      certificates.addConfirmed(search.vouchedCertificate().get());
      writePendingAndReportConflict();
    }
  }

  /** Also runs on each tick, because other actors can rule a certificate out or dispute it. */
  void writePendingAndReportConflict() {
    if (certificates.isWriteFailureFatal()) {
      certificates.writePending();
    } else {
      GenesisStore.runToleratingDiskFailure(environment.upkeep(), certificates::writePending);
    }

    if (contradiction.isEmpty()) {
      contradiction = certificates.describeContradiction();
      contradiction.ifPresent(reason -> node.tell(new CertificatesContradict(reason)));
    }
  }
}
