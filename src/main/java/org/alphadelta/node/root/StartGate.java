package org.alphadelta.node.root;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.bootstrap.GenesisFetcher;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.SignedAttestation;

/**
 * Decides when a node may start its chains, and which chain pair it runs. The start is allowed once
 * all of the following have happened, in any order:
 *
 * <ul>
 *   <li>The {@code Governor} actor has replayed its journal.
 *   <li>The {@code Ratifier} actor has replayed its journal.
 *   <li>The upgrade actor, if the build has one, has replayed its journal.
 *   <li>A genesis is known: this validator has switched to one in an upgrade, or {@link
 *       GenesisFetcher} has verified one. If there are both, the upgrade's genesis is used.
 * </ul>
 */
record StartGate(
    boolean governor,
    boolean ratifier,
    boolean upgrade,
    Optional<GenesisPairId> upgraded,
    Optional<GenesisFetcher.Verified> verified) {

  /**
   * The genesis of the chains that the node will run, and the genesis pairs of the older chains
   * that upgrades have replaced. The older chains are opened first.
   */
  record Start(GenesisPair pair, List<GenesisPair> predecessors, boolean upgraded) {
    Start {
      predecessors = List.copyOf(predecessors);
    }

    /**
     * Returns whether the file {@code chains/current}, which names the current chain pair, can stay
     * unchanged at startup. It can stay if it names the pair that the node is about to run. It can
     * also stay if it names a later pair, to which this validator may have been upgrading before
     * the restart.
     *
     * @param to the chain pair that the file names now
     * @param mayVote whether this node may be in the committee of the pair that it is about to run
     */
    boolean mayKeepCurrentPairFile(GenesisPairId to, boolean mayVote) {
      boolean swaps = upgraded || mayVote;
      return to.equals(pair.id()) || (swaps && to.isLaterThan(pair.id()));
    }
  }

  /**
   * Returns the initial state, in which no start condition is met. A build without upgrade code
   * does not wait for the upgrade actor.
   */
  static StartGate closed(boolean withUpgrade) {
    return new StartGate(false, false, !withUpgrade, Optional.empty(), Optional.empty());
  }

  StartGate withGovernorRecovered() {
    return new StartGate(true, ratifier, upgrade, upgraded, verified);
  }

  StartGate withRatifierRecovered() {
    return new StartGate(governor, true, upgrade, upgraded, verified);
  }

  /**
   * Records that the upgrade actor has replayed its journal. {@code current} is the chain pair that
   * an upgrade has started, if any.
   */
  StartGate withUpgradeRecovered(Optional<GenesisPairId> current) {
    return new StartGate(governor, ratifier, true, current, verified);
  }

  StartGate withVerifiedGenesis(GenesisFetcher.Verified now) {
    return new StartGate(governor, ratifier, upgrade, upgraded, Optional.of(now));
  }

  boolean isOpen() {
    return governor && ratifier && upgrade && (upgraded.isPresent() || verified.isPresent());
  }

  /**
   * Chooses the chain pair to run at startup, and finds the older pairs that it replaced. A pair
   * that this validator has upgraded to takes precedence over the verified genesis.
   *
   * @param home the genesis pairs in the node's home directory
   * @throws UnsafeState if the genesis of the chosen pair is missing
   */
  Start chooseStart(List<GenesisPair> home) {
    Optional<GenesisPair> first = verified.map(GenesisFetcher.Verified::pair);
    GenesisPairId now = upgraded.or(() -> first.map(GenesisPair::id)).orElseThrow();
    GenesisPair pair =
        first
            .filter(p -> p.id().equals(now))
            .or(() -> home.stream().filter(p -> p.id().equals(now)).findFirst())
            .orElseThrow(() -> new UnsafeState("the home directory has no genesis for " + now));
    return new Start(pair, predecessors(pair, home), upgraded.isPresent());
  }

  /** Returns the attestations with which this genesis pair was verified. */
  List<SignedAttestation> attestations(GenesisPairId pair) {
    return verified
        .filter(v -> v.pair().id().equals(pair))
        .map(GenesisFetcher.Verified::attestations)
        .orElse(List.of());
  }

  /**
   * Returns the older chain pairs that were replaced, upgrade by upgrade, until {@code pair} was
   * reached. The newest comes first. Chain pairs that were prepared for an upgrade but never
   * activated are left out.
   */
  static List<GenesisPair> predecessors(GenesisPair pair, List<GenesisPair> home) {
    List<GenesisPair> line = new ArrayList<>();
    Optional<Hash> before = pair.alpha().header().predecessor();
    while (before.isPresent() && line.size() < home.size()) {
      Hash wanted = before.get();
      Optional<GenesisPair> found =
          home.stream().filter(p -> p.alpha().hash().equals(wanted)).findFirst();
      found.ifPresent(line::add);
      before = found.flatMap(p -> p.alpha().header().predecessor());
    }
    return line;
  }
}
