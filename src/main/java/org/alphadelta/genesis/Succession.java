package org.alphadelta.genesis;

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
 * The line of upgrades from the pinned governors to the newest generation that certificates prove.
 * It never chooses between two.
 */
public sealed interface Succession {
  /**
   * Most upgrades that are followed from one pin file. Governors of an old generation whose keys
   * leaked can certify successors without end; later generations need newer pins.
   */
  int MAX_UPGRADES = 64;

  /**
   * Each certificate proves the next generation's governors; the first one is proven by the pinned
   * ones.
   */
  record Line(Pins pinned, List<UpgradeCertificate> certificates) implements Succession {
    public Line {
      certificates = List.copyOf(certificates);
    }

    /** The successor of the last certificate; empty when there is none for the pins. */
    public Optional<GenesisPairId> newest() {
      return last().map(certificate -> UpgradeCertificates.successor(certificate.terms()));
    }

    /** The governors of the newest generation. */
    public Pins pins() {
      return last().map(certificate -> successors(certificate.terms())).orElse(pinned);
    }

    /** The first upgrades of this line, so many of them. */
    public Line first(int upgrades) {
      return new Line(pinned, certificates.subList(0, upgrades));
    }

    /** The part of this line that ends with the generation of a pair, if that is on it. */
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

  /** Two valid certificates of one chain name different blocks: stop, keep both. */
  record Contradiction(UpgradeCertificate one, UpgradeCertificate other) implements Succession {
    /** For the operator: whose upgrade, and both blocks. */
    public String sentence() {
      return "two valid upgrade certificates of "
          + UpgradeCertificates.source(one)
          + " contradict each other: blocks "
          + one.activation().hash()
          + " and "
          + other.activation().hash();
    }
  }

  /**
   * The longest line among unordered certificates, up to {@link #MAX_UPGRADES}. Those that verify
   * nowhere on it are skipped.
   *
   * @param source the pair of the pinned generation, if it is known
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
   * Certificates in the order of their generations, beginning with the first that nodes of {@code
   * pair} lack: there may be room for one alone. The one that led to their generation, which may
   * contradict theirs, is the second.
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

  /** The governors that the terms of an upgrade name. */
  static Pins successors(ProposalTerms terms) {
    return new Pins(
        terms.targetNetwork(), terms.targetGeneration(), terms.successor().keys(Role.GOVERNOR));
  }
}
