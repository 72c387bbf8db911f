package org.alphadelta.node.bootstrap;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.genesis.FollowRule;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisState;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.Succession;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.genesis.CertificateStore;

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
  boolean reselectGenerationToJoin() {
    proven = truncateToStored(environment.trust().get().upgradesFromPinnedGeneration());
    Optional<GenesisPairId> before = joined.newestPair();
    Optional<GenesisPairId> current =
        new ChainPointer(environment.disk(), environment.home()).read();
    Succession next =
        environment
            .followPolicy(rule, current)
            .upgradesToJoin(proven, pair -> hasSignState(pair) && !isBeforeHomesFirstPair(pair));
    if (next.certificates().size() >= joined.certificates().size()
        || !proven.certificates().containsAll(joined.certificates())) {
      joined = next;
    }
    return !joined.newestPair().equals(before);
  }

  /**
   * Returns whether this home's first chains are later than a pair, and its validator has moved to
   * them. A home that was set up after an upgrade needs no earlier genesis.
   */
  private boolean isBeforeHomesFirstPair(GenesisPairId pair) {
    return provenPairs()
        .filter(this::isInHome)
        .findFirst()
        .filter(first -> first.isLaterThan(pair) && hasSignState(first))
        .isPresent();
  }

  private Stream<GenesisPairId> provenPairs() {
    return Stream.concat(
        proven.certificates().stream().map(UpgradeCertificates::source),
        proven.newestPair().stream());
  }

  private boolean isInHome(GenesisPairId pair) {
    return environment.disk().exists(environment.home().genesis(pair));
  }

  /** After a restart, only the certificates on disk can justify the cached genesis. */
  private Succession truncateToStored(Succession line) {
    CertificateStore files = new CertificateStore(environment.disk(), environment.home());
    return line.prefix(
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
  Optional<String> findRevokedUpgrade(GenesisState journal) {
    for (UpgradeCertificate followed :
        new CertificateStore(environment.disk(), environment.home()).readAll()) {
      GenesisPairId target = UpgradeCertificates.successor(followed.terms());
      Optional<Rejection> why = environment.trust().get().findConflictWithPins(followed);
      if (why.isPresent() && journal.hasAccepted(target)) {
        return Optional.of(
            "this node has joined "
                + target
                + " through an upgrade that the pin file rules out: "
                + why.get().sentence()
                + " Check the pin file. If it is right, join again with a new home; see docs/runbooks/nodes-disagree.md#a-node-is-shown-two-histories");
      }
    }
    return Optional.empty();
  }

  private boolean hasSignState(GenesisPairId pair) {
    return environment
        .keys()
        .map(keys -> environment.home().signState(pair.chain(ChainKind.ALPHA), keys.identity()))
        .filter(environment.disk()::exists)
        .isPresent();
  }

  /** Returns the upgrades that lead from the pinned generation to the one that this node joins. */
  Succession joinedSuccession() {
    return joined;
  }

  /** Returns whether stored certificates lead from the pin file to a pair. */
  boolean isProven(GenesisPairId pair) {
    return truncateToStored(environment.trust().get().upgradesFromPinnedGeneration())
        .findPrefixTo(pair)
        .isPresent();
  }

  boolean isJoinedGeneration(GenesisPair pair) {
    return joined.newestPins().matchesGeneration(pair.id());
  }

  /** Returns the proven pins of a pair's generation, or else those of the pin file. */
  Pins pinsOf(GenesisPairId pair) {
    return proven.findPrefixTo(pair).orElse(proven.prefix(0)).newestPins();
  }
}
