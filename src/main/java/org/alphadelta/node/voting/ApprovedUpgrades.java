package org.alphadelta.node.voting;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;

/**
 * Tracks the approved upgrade proposals and the stored certificates that prove their approval. If a
 * certificate contains this validator's Yes vote, the validator must carry out that upgrade. The
 * duty remains until the validator has left the old chains.
 */
public record ApprovedUpgrades(
    Set<Hash> approved, List<UpgradeCertificate> held, Set<GenesisPairId> left) {
  public static final ApprovedUpgrades NONE = new ApprovedUpgrades(Set.of(), List.of(), Set.of());

  public ApprovedUpgrades {
    approved = Set.copyOf(approved);
    held = List.copyOf(held);
    left = Set.copyOf(left);
  }

  public ApprovedUpgrades withApproved(Hash proposal) {
    return new ApprovedUpgrades(copyAndAdd(approved, proposal), held, left);
  }

  /** Returns a copy with the given complete list of stored certificates. */
  public ApprovedUpgrades withCertificates(List<UpgradeCertificate> certificates) {
    return new ApprovedUpgrades(approved, certificates, left);
  }

  /**
   * Returns a copy in which this validator has left the chain pair {@code source} through an
   * upgrade. {@link #certificatesToActivate} then no longer returns the certificate of that
   * upgrade.
   */
  public ApprovedUpgrades withSourceLeft(GenesisPairId source) {
    return new ApprovedUpgrades(approved, held, copyAndAdd(left, source));
  }

  /** Returns whether a certificate for this proposal is stored. */
  public boolean hasCertificateFor(Hash proposal) {
    return held.stream().anyMatch(c -> c.proposal().equals(proposal));
  }

  /**
   * Returns the certificate of an upgrade of {@code source} above {@code height}, if its chains
   * inherit their accounts and this validator has not left yet.
   */
  Optional<UpgradeCertificate> findInheritingUpgradeAbove(GenesisPairId source, long height) {
    return held.stream()
        .filter(c -> c.activation().height() > height && c.terms().alphaHeader().inheritsAccounts())
        .filter(c -> UpgradeCertificates.source(c).equals(source) && !left.contains(source))
        .findFirst();
  }

  /** Returns the stored certificate that has this activation block. */
  Optional<UpgradeCertificate> findByActivationBlock(Header block) {
    return held.stream().filter(c -> c.activation().equals(block)).findFirst();
  }

  /** Returns the certificates of approved proposals. */
  public List<UpgradeCertificate> approvedCertificates() {
    return held.stream().filter(c -> approved.contains(c.proposal())).toList();
  }

  /**
   * Returns the certificates of approved upgrades that this validator voted Yes on and has not
   * acted on yet, one per proposal.
   *
   * @param isOwn tests whether this validator holds a key
   */
  public List<UpgradeCertificate> certificatesToActivate(Predicate<PublicKey> isOwn) {
    List<UpgradeCertificate> due = new ArrayList<>();
    Set<Hash> done = new LinkedHashSet<>();
    for (UpgradeCertificate certificate : approvedCertificates()) {
      if (!left.contains(UpgradeCertificates.source(certificate))
          && certificate.yesVotes().stream()
              .map(vote -> vote.transaction().sender())
              .anyMatch(isOwn)
          && done.add(certificate.proposal())) {
        due.add(certificate);
      }
    }
    return due;
  }

  private static <T> Set<T> copyAndAdd(Set<T> some, T one) {
    Set<T> all = new LinkedHashSet<>(some);
    all.add(one);
    return all;
  }
}
