package org.alphadelta.swap;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.alphadelta.actor.UpgradeProtocol.Foreseen;
import org.alphadelta.actor.UpgradeProtocol.Supported;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.governance.Proposal;

/**
 * Preflight of proposals before this validator's vote, because a Yes is final. Its findings are
 * warnings and no events: any member can propose what blocks, and must not make others unready by
 * that. All proposals together take the share of time that one does.
 */
final class EarlyPreflight {
  private static final class Watched {
    final GenesisPairId source;
    final Proposal proposal;
    final RetryBackoff pause = new RetryBackoff();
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
   * Checks one proposal if that is due, but none beside one with a Yes, whose activation must not
   * wait for it. Returns the findings of the source if they have changed.
   */
  Optional<Foreseen> look(Supported now) {
    Foreseen before = findings(now.source());
    List<Hash> ids = now.undecided().stream().map(Proposal::id).toList();
    watched
        .values()
        .removeIf(one -> one.source.equals(now.source()) && !ids.contains(one.proposal.id()));
    for (Proposal proposal : now.undecided()) {
      watched.computeIfAbsent(
          proposal.id(), id -> new Watched(now.source(), proposal, clock.millis()));
    }
    watched.values().stream()
        .filter(one -> one.source.equals(now.source()) && now.proposals().isEmpty())
        .min(Comparator.comparingLong(one -> one.dueMillis))
        .filter(one -> Math.max(one.dueMillis, restsUntilMillis) <= clock.millis())
        .ifPresent(this::check);
    return Optional.of(findings(now.source())).filter(after -> !after.equals(before));
  }

  private void check(Watched one) {
    long began = clock.millis();
    one.obstacle =
        switch (preflight.apply(one.source, one.proposal)) {
          case RebuiltPair.Obstructed obstructed -> Optional.of(obstructed.obstacle());
          case RebuiltPair.Ready ready -> Optional.empty();
        };
    Duration took = Duration.ofMillis(clock.millis() - began);
    one.dueMillis = clock.millis() + one.pause.next(took).toMillis();
    restsUntilMillis = clock.millis() + RetryBackoff.least(took).toMillis();
  }

  private Foreseen findings(GenesisPairId source) {
    return new Foreseen(
        source,
        watched.values().stream()
            .filter(one -> one.source.equals(source))
            .flatMap(one -> one.obstacle.map(why -> sentence(one.proposal, why)).stream())
            .toList());
  }

  private static String sentence(Proposal proposal, Obstacle obstacle) {
    return "a Yes to proposal "
        + proposal.id().brief()
        + " would be blocked here: "
        + obstacle.sentence();
  }
}
