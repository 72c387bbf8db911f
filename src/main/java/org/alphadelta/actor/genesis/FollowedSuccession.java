package org.alphadelta.actor.genesis;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.FollowRule;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.GenesisState;
import org.alphadelta.genesis.Pins;
import org.alphadelta.genesis.Succession;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.genesis.UpgradeCertificates;
import org.alphadelta.store.chain.ChainPointer;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.genesis.CertificateStore;
import org.alphadelta.store.signing.FileSignState;

/** Chooses the generation that this node joins, by following upgrade certificates from its pins. */
final class FollowedSuccession {
  private final NodeEnvironment environment;
  private final FollowRule rule;
  private Succession proven;
  private Succession joined;

  FollowedSuccession(NodeEnvironment environment, FollowRule rule) {
    this.environment = environment;
    this.rule = rule;
    this.proven = new Succession(environment.pins(), List.of());
    this.joined = proven;
  }

  /**
   * Returns whether this node should now join another generation. That is an earlier one if a
   * certificate has been ruled out or disputed.
   */
  boolean follow() {
    proven = durable(environment.trust().get().line());
    Optional<GenesisPairId> before = joined.newest();
    Optional<GenesisPairId> current =
        new ChainPointer(environment.disk(), environment.home()).read();
    Succession next =
        environment
            .standings(rule, current)
            .joined(proven, pair -> works(pair) && !hasBegunAfter(pair));
    if (next.certificates().size() >= joined.certificates().size()
        || !proven.certificates().containsAll(joined.certificates())) {
      joined = next;
    }
    return !joined.newest().equals(before);
  }

  /**
   * Returns whether this home's first chains are later than a pair, and its validator has moved to
   * them. A cluster's machine that was added after an upgrade needs no earlier genesis.
   */
  private boolean hasBegunAfter(GenesisPairId pair) {
    return Stream.concat(
            proven.certificates().stream().map(UpgradeCertificates::source),
            proven.newest().stream())
        .filter(one -> environment.disk().exists(environment.home().genesis(one)))
        .findFirst()
        .filter(first -> first.isLaterThan(pair) && works(first))
        .isPresent();
  }

  /** After a restart, only the certificates on disk can justify the cached genesis. */
  private Succession durable(Succession line) {
    CertificateStore files = new CertificateStore(environment.disk(), environment.home());
    return line.first(
        (int)
            line.certificates().stream()
                .map(files::path)
                .takeWhile(environment.disk()::exists)
                .count());
  }

  /**
   * Returns why the node must stop, if a new pin file excludes an upgrade that it has followed. A
   * home accepts only one genesis of a generation, so it could never follow the true upgrade.
   */
  Optional<String> misled(GenesisState journal) {
    for (UpgradeCertificate followed :
        new CertificateStore(environment.disk(), environment.home()).all()) {
      GenesisPairId target = UpgradeCertificates.successor(followed.terms());
      Optional<Rejection> why = environment.trust().get().revokes(followed);
      if (why.isPresent() && journal.hasAccepted(target)) {
        return Optional.of(
            "this node has joined "
                + target
                + " through an upgrade that the pin file rules out: "
                + why.get().sentence()
                + " Check the pin file. If it is right, join again with a new home; see docs/runbooks/joining.md");
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether this validator has a signing state for the chain pair. Without one it cannot
   * sign on these chains.
   */
  private boolean works(GenesisPairId pair) {
    return environment
        .keys()
        .map(
            keys ->
                new FileSignState(
                    environment.disk(),
                    environment.home(),
                    pair.chain(ChainKind.ALPHA),
                    keys.identity()))
        .filter(FileSignState::exists)
        .isPresent();
  }

  /** Returns the upgrades that lead from the pinned generation to the one that this node joins. */
  Succession joined() {
    return joined;
  }

  boolean joins(GenesisPair pair) {
    return joined.pins().areOf(pair.id());
  }

  /**
   * Returns whether only this cluster machine's other role has the certificate that leads to a
   * pair. Holder and standby share a genesis cache, but not their certificates.
   */
  boolean isProvenToOtherRole(GenesisPairId pair) {
    HomeLayout own = environment.home();
    HomeLayout other = own.equals(own.follower()) ? new HomeLayout(own.root()) : own.follower();
    return proven.until(pair).isEmpty()
        && new CertificateStore(environment.disk(), other)
            .all().stream()
                .anyMatch(one -> UpgradeCertificates.successor(one.terms()).equals(pair));
  }

  /** Returns the proven pins of a pair's generation, or else those of the pin file. */
  Pins pinsOf(GenesisPairId pair) {
    return proven.until(pair).orElse(proven.first(0)).pins();
  }
}
