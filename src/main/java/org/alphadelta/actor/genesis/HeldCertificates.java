package org.alphadelta.actor.genesis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.Pins;
import org.alphadelta.genesis.Succession;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.genesis.UpgradeCertificates;
import org.alphadelta.genesis.UpgradeVerdict;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.signing.CertificateStore;

/**
 * The upgrade certificates of this home. One is kept when the governors of a held pair prove it, or
 * the pinned ones by way of those that are kept already.
 */
final class HeldCertificates {
  private final NodeEnvironment environment;
  private final CertificateStore files;
  private List<UpgradeCertificate> held;

  /** Proven ones that the disk has refused so far. */
  private final List<UpgradeCertificate> unwritten = new ArrayList<>();

  HeldCertificates(NodeEnvironment environment) {
    this.environment = environment;
    this.files = new CertificateStore(environment.disk(), environment.home());
    this.held = files.all();
  }

  /** The durable ones. */
  List<UpgradeCertificate> all() {
    return held;
  }

  /** Also those that are not durable yet: the upgrade journals its own, and peers verify them. */
  List<UpgradeCertificate> proven() {
    return Stream.concat(held.stream(), unwritten.stream()).toList();
  }

  /**
   * Keeps a certificate, to be written by {@link #write}; false when it is known or nothing here
   * proves it.
   */
  boolean keep(UpgradeCertificate certificate, AttestationPool pairs) {
    // A replayed one costs a look-up and no signature check.
    boolean known = proven().stream().anyMatch(h -> UpgradeCertificates.isSame(h, certificate));
    return !known
        && (isOfHeldPair(certificate, pairs) || isOnLine(certificate, pairs))
        && unwritten.add(certificate);
  }

  boolean hasUnwritten() {
    return !unwritten.isEmpty();
  }

  /**
   * Makes all of them durable; false when they were.
   *
   * @throws DiskFailure when the disk refuses one; it is tried again with the next call
   */
  boolean write() {
    if (unwritten.isEmpty()) {
      return false;
    }
    unwritten.forEach(files::keep);
    held = files.all();
    unwritten.clear();
    return true;
  }

  private boolean isOfHeldPair(UpgradeCertificate certificate, AttestationPool pairs) {
    return pairs
        .ofAlpha(certificate.source().hash())
        .filter(source -> verifies(certificate, source))
        .isPresent();
  }

  private boolean verifies(UpgradeCertificate certificate, GenesisPair source) {
    GenesisPairId id = source.id();
    Pins governors =
        new Pins(id.network(), id.generation(), source.committee().keys(Role.GOVERNOR));
    return UpgradeCertificates.verify(
            certificate, governors, Optional.of(id), environment.verifier())
        instanceof UpgradeVerdict.Verified;
  }

  /** Whether the certificate continues the line from the pins, or contradicts one on it. */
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

  /** Two of them that contradict each other, with their files, for the operator. */
  Optional<String> contradiction() {
    return UpgradeCertificates.contradiction(held)
        .map(
            both ->
                both.sentence()
                    + "; both are kept, in "
                    + files.path(both.one())
                    + " and "
                    + files.path(both.other()));
  }
}
