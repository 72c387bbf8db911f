package org.alphadelta.genesis;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.governance.ProposalTerms;

/**
 * The series of upgrades that certificates prove, starting at the pinned governors. If two valid
 * certificates conflict, the result is a {@link Contradiction}; the node never chooses between
 * them.
 */
public sealed interface Succession {
  /**
   * The maximum number of upgrades followed from one pin file. Leaked keys of old governors could
   * otherwise certify an endless series. Later generations need a newer pin file.
   */
  int MAX_UPGRADES = 64;

  /**
   * A verified series of upgrades. The pinned governors vouch for the first certificate, and each
   * certificate names the governors that vouch for the next.
   */
  record Line(Pins pinned, List<UpgradeCertificate> certificates) implements Succession {
    public Line {
      certificates = List.copyOf(certificates);
    }

    /**
     * Returns the chain pair that the last upgrade created, or empty if there are no certificates.
     */
    public Optional<GenesisPairId> newest() {
      return last().map(certificate -> UpgradeCertificates.successor(certificate.terms()));
    }

    /** Returns the governors of the newest generation. */
    public Pins pins() {
      return last().map(certificate -> successors(certificate.terms())).orElse(pinned);
    }

    /** Returns the series cut to its first {@code upgrades} certificates. */
    public Line first(int upgrades) {
      return new Line(pinned, certificates.subList(0, upgrades));
    }

    /**
     * Returns the part of the series that ends at the chain pair's generation, or empty if the
     * series does not reach it.
     */
    public Optional<Line> until(GenesisPairId pair) {
      return IntStream.rangeClosed(0, certificates.size())
          .mapToObj(this::first)
          .filter(line -> line.pins().areOf(pair))
          .findFirst();
    }

    private Optional<UpgradeCertificate> last() {
      return certificates.isEmpty() ? Optional.empty() : Optional.of(certificates.getLast());
    }
  }

  /**
   * Two valid certificates prove different upgrades of one generation. The node must stop and keep
   * both.
   */
  record Contradiction(UpgradeCertificate one, UpgradeCertificate other) implements Succession {
    /**
     * Describes the contradiction for the operator, naming the source chain pair and both
     * activation blocks.
     */
    public String sentence() {
      return lenientFormat(
          "two valid upgrade certificates of %s contradict each other: blocks %s and %s",
          UpgradeCertificates.source(one), one.activation().hash(), other.activation().hash());
    }
  }

  /**
   * Builds the longest verified series of upgrades from unordered certificates, up to {@link
   * #MAX_UPGRADES}. Certificates that do not continue the series are skipped.
   *
   * @param source the genesis pair of the pinned generation, if it is known
   */
  static Succession longest(
      Pins pins,
      Optional<GenesisPairId> source,
      Collection<UpgradeCertificate> heap,
      SignatureVerifier verifier) {
    Line line = new Line(pins, List.of());
    Optional<GenesisPairId> pair = source;
    while (line.certificates().size() < MAX_UPGRADES) {
      Optional<UpgradeCertificate> next = Optional.empty();
      for (UpgradeCertificate candidate : heap) {
        if (UpgradeCertificates.verify(candidate, line.pins(), pair, verifier)
            instanceof UpgradeVerdict.Refused) {
          continue;
        }
        if (next.isPresent() && UpgradeCertificates.contradict(next.get(), candidate)) {
          return new Contradiction(next.get(), candidate);
        }
        next = next.or(() -> Optional.of(candidate));
      }
      if (next.isEmpty()) {
        return line;
      }
      List<UpgradeCertificate> longer = new ArrayList<>(line.certificates());
      longer.add(next.get());
      line = new Line(pins, longer);
      pair = line.newest();
    }
    return line;
  }

  /**
   * Orders certificates for a peer that runs {@code pair}, most useful first, because a message may
   * have space for only one. The upgrade from the peer's generation is first. The upgrade that led
   * to that generation is second, because it may contradict the peer's. Later upgrades follow.
   */
  static List<UpgradeCertificate> from(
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
   * Returns the governors of an upgrade's target committee, in the form of a pin file for the
   * target generation.
   */
  static Pins successors(ProposalTerms terms) {
    return new Pins(
        terms.targetNetwork(), terms.targetGeneration(), terms.successor().keys(Role.GOVERNOR));
  }
}
