package org.alphadelta.protocol.genesis;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.proof.Fork;

/**
 * A verified sequence of consecutive network upgrades, with one certificate each. The first
 * certificate is verified against the governors that the operator trusts ({@code pinned}). Each
 * later certificate is verified against the new governors that the previous one names.
 */
public record Succession(Pins pinned, List<UpgradeCertificate> certificates) {
  /**
   * The maximum number of consecutive upgrades that a node follows from the generation that its
   * operator trusts. Leaked keys of old governors could otherwise certify an endless series. To go
   * further, the operator must list the governors of a newer generation in the pin file.
   */
  public static final int MAX_UPGRADES = 64;

  public Succession {
    certificates = List.copyOf(certificates);
  }

  /**
   * Returns the id of the Alpha and Delta chains that the last upgrade in this series created, or
   * empty if the series has no upgrades.
   */
  public Optional<GenesisPairId> newestPair() {
    return last().map(certificate -> UpgradeCertificates.successor(certificate.terms()));
  }

  /**
   * Returns the governors of the chains that the last upgrade in this series created. If the series
   * has no upgrades, returns the governors that the operator trusts.
   */
  public Pins newestPins() {
    return last().map(certificate -> successorPins(certificate.terms())).orElse(pinned);
  }

  Succession withUpgrade(UpgradeCertificate next) {
    return new Succession(pinned, Stream.concat(certificates.stream(), Stream.of(next)).toList());
  }

  /** Returns a series that holds only the first {@code upgrades} upgrades of this one. */
  public Succession prefix(int upgrades) {
    return new Succession(pinned, certificates.subList(0, upgrades));
  }

  /**
   * Returns the upgrades of this series that lead up to the network and generation of {@code pair},
   * or empty if the series never reaches them.
   */
  public Optional<Succession> findPrefixTo(GenesisPairId pair) {
    return IntStream.rangeClosed(0, certificates.size())
        .mapToObj(this::prefix)
        .filter(line -> line.newestPins().matchesGeneration(pair))
        .findFirst();
  }

  private Optional<UpgradeCertificate> last() {
    return certificates.isEmpty() ? Optional.empty() : Optional.of(certificates.getLast());
  }

  /**
   * Two valid certificates prove different upgrades of the same network and generation. The node
   * must stop and keep both certificates as evidence.
   */
  public record Contradiction(UpgradeCertificate one, UpgradeCertificate other) {
    /** Names the upgraded chains and both activation blocks. */
    public String sentence() {
      return lenientFormat(
          "two valid upgrade certificates of %s contradict each other: blocks %s and %s",
          UpgradeCertificates.source(one), one.activation().hash(), other.activation().hash());
    }

    /**
     * Says which keys the signatures of both histories prove guilty, like {@link
     * Fork#describeCulprits}.
     */
    public String describeCulprits(SignatureVerifier verifier) {
      return one.signedHistory()
          .merge(other.signedHistory())
          .findFork(one.source().chain(), one.founders(), verifier)
          .map(Fork::describeCulprits)
          .orElse(
              "They begin with different geneses, so their blocks prove nothing against a key.");
    }
  }

  /**
   * Orders upgrade certificates for sending to a peer that runs the chains {@code pair}. A message
   * may have space for only one, so the most useful comes first: the certificate of the upgrade
   * that replaces the peer's chains. Second is the certificate of the upgrade that created the
   * peer's generation, because the peer may hold a conflicting one. The certificates of later
   * upgrades follow.
   */
  public static List<UpgradeCertificate> orderForPeer(
      GenesisPairId pair, Collection<UpgradeCertificate> certificates) {
    List<UpgradeCertificate> ordered =
        certificates.stream()
            .sorted(Comparator.comparing(UpgradeCertificates::source, GenesisPairId.BY_SUCCESSION))
            .toList();
    int earlier =
        (int)
            ordered.stream()
                .filter(
                    c ->
                        GenesisPairId.BY_SUCCESSION.compare(UpgradeCertificates.source(c), pair)
                            < 0)
                .count();
    List<UpgradeCertificate> from = new ArrayList<>(ordered.subList(earlier, ordered.size()));
    if (earlier > 0) {
      from.add(Math.min(1, from.size()), ordered.get(earlier - 1));
    }
    return from;
  }

  /**
   * Returns the governors of the chains that an upgrade creates, with their network and generation.
   * A node that trusts the upgrade trusts these governors from then on.
   */
  public static Pins successorPins(ProposalTerms terms) {
    return Pins.of(UpgradeCertificates.successor(terms), terms.successor());
  }

  /** Sorts certificates by the generation that they upgrade. They need not be valid. */
  public static List<UpgradeCertificate> oldestFirst(Collection<UpgradeCertificate> certificates) {
    return certificates.stream()
        .sorted(
            Comparator.comparing(
                UpgradeCertificate::source,
                Comparator.comparing(GenesisHeader::network, Comparator.reverseOrder())
                    .thenComparingInt(GenesisHeader::generation)))
        .toList();
  }
}
