package org.alphadelta.node.swap;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.journal.Obstacle;
import org.alphadelta.node.runtime.UpgradeProtocol.Foreseen;
import org.alphadelta.node.runtime.UpgradeProtocol.Supported;
import org.alphadelta.protocol.governance.Proposal;

/**
 * Checks whether this machine could carry out each open upgrade proposal, before the validator
 * votes. The operator needs to know in advance, because a Yes vote cannot be changed.
 *
 * <p>A failed check produces only a warning, and is not written to the journal. Any committee
 * member can submit a proposal that fails the check, and such a proposal must not make other nodes
 * report that they are not ready. The checks of all proposals share one rate limit.
 */
final class EarlyPreflight {
  private static final class Watched {
    final GenesisPairId source;
    final Proposal proposal;
    final RetryBackoff backoff = new RetryBackoff();
    long dueMillis;
    Optional<Obstacle> obstacle = Optional.empty();

    Watched(GenesisPairId source, Proposal proposal, long dueMillis) {
      this.source = source;
      this.proposal = proposal;
      this.dueMillis = dueMillis;
    }
  }

  private final BiFunction<GenesisPairId, Proposal, RebuiltPair> preflight;
  private final MonotonicClock clock;
  private final Map<Hash, Watched> watched = new TreeMap<>();
  private long restsUntilMillis;

  EarlyPreflight(BiFunction<GenesisPairId, Proposal, RebuiltPair> preflight, MonotonicClock clock) {
    this.preflight = preflight;
    this.clock = clock;
    this.restsUntilMillis = clock.millis();
  }

  /**
   * Checks whether this machine could carry out one of the open upgrade proposals, if a check is
   * due. Returns the warnings for all open proposals of the chain, or empty if the warnings have
   * not changed. No check runs while this validator has a Yes vote on an open proposal, because
   * checking other proposals could delay the upgrade that it voted for.
   */
  Optional<Foreseen> runDueCheck(Supported now) {
    Foreseen before = findings(now.source());
    List<Hash> ids = now.undecided().stream().map(Proposal::id).toList();
    watched
        .values()
        .removeIf(entry -> entry.source.equals(now.source()) && !ids.contains(entry.proposal.id()));
    for (Proposal proposal : now.undecided()) {
      watched.computeIfAbsent(
          proposal.id(), id -> new Watched(now.source(), proposal, clock.millis()));
    }
    watched.values().stream()
        .filter(entry -> entry.source.equals(now.source()) && now.proposals().isEmpty())
        .min(Comparator.comparingLong(entry -> entry.dueMillis))
        .filter(entry -> Math.max(entry.dueMillis, restsUntilMillis) <= clock.millis())
        .ifPresent(this::runPreflight);
    return Optional.of(findings(now.source())).filter(after -> !after.equals(before));
  }

  private void runPreflight(Watched entry) {
    long began = clock.millis();
    entry.obstacle =
        switch (preflight.apply(entry.source, entry.proposal)) {
          case RebuiltPair.Obstructed obstructed -> Optional.of(obstructed.obstacle());
          case RebuiltPair.Ready ready -> Optional.empty();
        };
    Duration took = Duration.ofMillis(clock.millis() - began);
    entry.dueMillis = clock.millis() + entry.backoff.nextDelay(took).toMillis();
    restsUntilMillis = clock.millis() + RetryBackoff.minimumDelay(took).toMillis();
  }

  private Foreseen findings(GenesisPairId source) {
    return new Foreseen(
        source,
        watched.values().stream()
            .filter(entry -> entry.source.equals(source))
            .flatMap(
                entry -> entry.obstacle.map(why -> describeObstacle(entry.proposal, why)).stream())
            .toList());
  }

  private static String describeObstacle(Proposal proposal, Obstacle obstacle) {
    return "if you vote Yes on proposal "
        + proposal.id().brief()
        + ", the upgrade will be blocked on this machine: "
        + obstacle.sentence();
  }
}
