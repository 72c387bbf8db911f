package org.alphadelta.actor.genesis;

import static com.google.common.base.Strings.lenientFormat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.genesis.LastChange;
import org.alphadelta.genesis.Pins;
import org.alphadelta.genesis.Succession;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.genesis.UpgradeCertificates;
import org.alphadelta.genesis.UpgradeVerdict;
import org.alphadelta.log.LogCode;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.genesis.GenesisFiles;
import org.alphadelta.store.genesis.GenesisSummary;
import org.alphadelta.store.genesis.LastChanges;
import org.alphadelta.store.signing.CertificateStore;

/**
 * Verifies and stores upgrade certificates, each of which proves that an upgrade was approved. A
 * certificate is verified against the governors (the validators whose votes approve upgrades) of
 * the old chain. This node reads those governors from a genesis that it serves. Otherwise it starts
 * from the governors that the operator trusts, and follows the certificates of earlier upgrades.
 *
 * <p>The keys of a generation below the pinned one are <em>retired</em> and may have leaked. If
 * they certify a second upgrade of their chain, the certificate is stored as evidence, and is
 * neither used nor served.
 *
 * <p>A certificate that omits a known validator change is ignored; see {@link LastChanges}.
 */
final class HeldCertificates {
  /** The most certificates that are stored for one retired generation. */
  static final int MAX_PER_RETIRED_GENERATION = 4;

  private final NodeEnvironment environment;
  private final CertificateStore files;
  private final LastChanges changes;
  private List<UpgradeCertificate> held;

  /** Verified certificates that have not been written to disk yet. */
  private final List<UpgradeCertificate> unwritten = new ArrayList<>();

  /** The certificates in {@link #held} and {@link #unwritten} that are only evidence. */
  private final List<UpgradeCertificate> evidence = new ArrayList<>();

  HeldCertificates(NodeEnvironment environment) {
    this.environment = environment;
    this.files = new CertificateStore(environment.disk(), environment.home());
    this.changes = new LastChanges(environment.disk(), environment.home());
    this.held = changes.inForce(files.all());
    setEvidenceAside();
  }

  /**
   * Durably notes a validator change, and drops the certificates that omit it. Returns whether
   * there were any.
   */
  boolean changed(GenesisPairId pair, LastChange change) {
    List<UpgradeCertificate> outdated = known().filter(change::isMissingFrom).toList();
    held = held.stream().filter(one -> !outdated.contains(one)).toList();
    unwritten.removeAll(outdated);
    changes.record(pair, change);
    return !outdated.isEmpty();
  }

  private boolean isOutdated(UpgradeCertificate certificate) {
    return changes.known(proven()).stream().anyMatch(change -> change.isMissingFrom(certificate));
  }

  /** Returns the certificates that are on disk, except mere evidence. */
  List<UpgradeCertificate> all() {
    return held.stream().filter(one -> !isEvidence(one)).toList();
  }

  /**
   * Returns all verified upgrade certificates, except mere evidence, even if not on disk yet. An
   * unwritten certificate is safe to use: the upgrade actor journals its own copy, and peers verify
   * every certificate that they receive.
   */
  List<UpgradeCertificate> proven() {
    return known().filter(one -> !isEvidence(one)).toList();
  }

  /** Returns the files with certificates by which retired keys contradict an upgrade. */
  List<Path> evidence() {
    return held.stream().filter(this::isEvidence).map(files::path).toList();
  }

  private Stream<UpgradeCertificate> known() {
    return Stream.concat(held.stream(), unwritten.stream());
  }

  private boolean isEvidence(UpgradeCertificate certificate) {
    return evidence.stream().anyMatch(one -> UpgradeCertificates.isSame(one, certificate));
  }

  private List<UpgradeCertificate> rivals(UpgradeCertificate certificate) {
    return known().filter(one -> UpgradeCertificates.contradict(one, certificate)).toList();
  }

  /**
   * Settles each dispute within a retired generation. The first certificate that leads to a genesis
   * in this home stays in use, and all others become evidence.
   */
  private void setEvidenceAside() {
    List<UpgradeCertificate> disputed =
        proven().stream().filter(one -> isRetired(one) && !rivals(one).isEmpty()).toList();
    if (disputed.isEmpty()) {
      return;
    }
    List<GenesisPairId> own =
        GenesisFiles.read(environment.disk(), environment.home()).pairs().stream()
            .map(GenesisSummary::pair)
            .toList();
    List<UpgradeCertificate> used = new ArrayList<>();
    for (UpgradeCertificate one : disputed) {
      boolean isOwn =
          own.contains(UpgradeCertificates.successor(one.terms()))
              && used.stream().noneMatch(other -> UpgradeCertificates.contradict(one, other));
      (isOwn ? used : evidence).add(one);
    }
  }

  private boolean isRetired(UpgradeCertificate certificate) {
    return environment.pins().retires(certificate.source().chain());
  }

  /**
   * Verifies an upgrade certificate and queues it for {@link #write}. Returns false if it is
   * already known, if it cannot be verified against any governors that this node knows, or if there
   * is enough evidence against its retired signers.
   */
  boolean keep(UpgradeCertificate certificate, AttestationPool pairs) {
    // Skip the signature checks for a known certificate.
    if (known().anyMatch(one -> UpgradeCertificates.isSame(one, certificate))) {
      return false;
    }
    if (isOutdated(certificate)) {
      LogCode.GENESIS_CERTIFICATE_OUTDATED.log(
          "ignoring an upgrade certificate of {} that omits a validator change; an earlier"
              + " committee may have forged it",
          certificate.source().chain());
      return false;
    }
    boolean valid =
        isRetired(certificate)
            ? isWantedOfRetired(certificate, pairs)
            : isOfHeldPair(certificate, pairs) || isOnLine(certificate, pairs);
    if (valid) {
      unwritten.add(certificate);
      setEvidenceAside();
    }
    return valid;
  }

  /** The governors of a retired generation are known from its genesis or its certificates. */
  private boolean isWantedOfRetired(UpgradeCertificate certificate, AttestationPool pairs) {
    List<UpgradeCertificate> rivals = rivals(certificate);
    if (rivals.isEmpty()) {
      return isOfHeldPair(certificate, pairs);
    }
    UpgradeCertificate rival = rivals.getFirst();
    return rivals.size() < MAX_PER_RETIRED_GENERATION
        && verifies(certificate, UpgradeCertificates.source(rival), rival.founders());
  }

  /**
   * Returns whether the node must stop if {@link #write} fails to save the queued upgrade
   * certificates. It must stop if it has never started a chain, because without the certificates it
   * could start from an outdated genesis. It must also stop if two certificates conflict, because
   * the conflict would otherwise go unreported.
   */
  boolean mustWrite() {
    return !unwritten.isEmpty()
        && (!environment.disk().exists(environment.home().current())
            || UpgradeCertificates.contradiction(proven()).isPresent());
  }

  /**
   * Writes the queued certificates. Returns false if none was queued.
   *
   * @throws DiskFailure if a write fails; the next call retries it
   */
  boolean write() {
    if (unwritten.isEmpty()) {
      return false;
    }
    unwritten.forEach(files::keep);
    held = changes.inForce(files.all());
    unwritten.clear();
    return true;
  }

  /**
   * Returns whether a certificate claims to upgrade a pair that this node serves, and is invalid.
   * No honest peer sends such a certificate, because it would have verified it against the same
   * governors.
   */
  boolean isForged(UpgradeCertificate certificate, AttestationPool pairs) {
    return proven().stream().noneMatch(h -> UpgradeCertificates.isSame(h, certificate))
        && pairs.ofAlpha(certificate.source().hash()).isPresent()
        && !isOutdated(certificate)
        && !isOfHeldPair(certificate, pairs);
  }

  private boolean isOfHeldPair(UpgradeCertificate certificate, AttestationPool pairs) {
    return pairs
        .ofAlpha(certificate.source().hash())
        .filter(source -> verifies(certificate, source.id(), source.committee()))
        .isPresent();
  }

  private boolean verifies(UpgradeCertificate certificate, GenesisPairId id, Committee committee) {
    Pins pinned = environment.pins();
    var governors =
        new Pins(
            id.network(),
            id.generation(),
            committee.keys(Role.GOVERNOR),
            Optional.of(id),
            pinned.areOf(id) ? pinned.blocks() : Map.of());
    return UpgradeCertificates.verify(
            certificate, governors, Optional.of(id), environment.verifier())
        instanceof UpgradeVerdict.Verified;
  }

  /**
   * Returns whether a certificate belongs to the sequence of upgrades that starts at the genesis
   * that the operator trusts. Also returns true for a valid certificate that conflicts with one in
   * that sequence, so that the caller keeps it as evidence.
   */
  private boolean isOnLine(UpgradeCertificate certificate, AttestationPool pairs) {
    List<UpgradeCertificate> all = new ArrayList<>(proven());
    all.add(certificate);
    Pins pins = environment.pins();
    Optional<GenesisPairId> source = pairs.ids().stream().filter(pins::areOf).findFirst();
    return switch (Succession.longest(pins, source, all, environment.verifier())) {
      case Succession.Line line -> line.certificates().contains(certificate);
      case Succession.Contradiction both ->
          both.one().equals(certificate) || both.other().equals(certificate);
    };
  }

  /** Returns a message for the operator if two stored certificates in use conflict. */
  Optional<String> contradiction() {
    return UpgradeCertificates.contradiction(all())
        .map(
            both ->
                lenientFormat(
                    "%s; both are kept, in %s and %s",
                    both.sentence(), files.path(both.one()), files.path(both.other())));
  }
}
