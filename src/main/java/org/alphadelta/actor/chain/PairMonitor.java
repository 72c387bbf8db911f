package org.alphadelta.actor.chain;

import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.ledger.ChainHead;
import org.slf4j.Logger;

/**
 * Round and liveness of both chains of a pair, as of the last look. Logs one line when a chain
 * stands still, one if the loss of its quorum shows only later, and one when it goes on.
 */
final class PairMonitor {
  private final GenesisPairId pair;
  private final ChainEnvironment environment;
  private final Logger log;
  private final Map<ChainKind, ChainMonitor> watches = new EnumMap<>(ChainKind.class);
  private final Map<ChainKind, Liveness> liveness = new EnumMap<>(ChainKind.class);
  private final Map<ChainKind, Integer> rounds = new EnumMap<>(ChainKind.class);

  PairMonitor(GenesisPairId pair, ChainEnvironment environment, Logger log) {
    this.pair = pair;
    this.environment = environment;
    this.log = log;
  }

  int round(ChainKind kind) {
    return rounds.getOrDefault(kind, 0);
  }

  Liveness liveness(ChainKind kind) {
    return liveness.getOrDefault(kind, Liveness.IDLE);
  }

  /** A new height begins with round 0. */
  void advanced(ChainKind kind) {
    rounds.put(kind, 0);
  }

  /**
   * {@code answer}: of agreement, empty when it was late; {@code awaited}: the committee that owes
   * the next block, empty when none is due.
   */
  void looked(
      Optional<Consensus.Standing> answer, Optional<ChainLedger.View> chain, Committee awaited) {
    chain.ifPresent(view -> looked(answer.orElse(Consensus.Standing.UNKNOWN), view, awaited));
  }

  private void looked(Consensus.Standing standing, ChainLedger.View view, Committee awaited) {
    ChainKind kind = view.head().chain().kind();
    rounds.put(kind, standing.round());
    Set<PublicKey> heard = new LinkedHashSet<>(standing.heard());
    environment.self().ifPresent(heard::add);
    Liveness now =
        watches
            .computeIfAbsent(kind, key -> watch(view))
            .take(
                new ChainMonitor.Look(
                    environment.monotonic().millis(),
                    view.height(),
                    awaited,
                    Math.max(0, standing.round()),
                    heard));
    Liveness before = liveness(kind);
    liveness.put(kind, now);
    if (now.isWorseThan(before)) {
      log.warn("{}", now.warning(pair, kind, view.height()));
    } else if (before.stalled() && !now.stalled()) {
      // A log that shows the standstill must show its end too.
      log.warn("{} g{} goes on at height {}", kind, pair.generation(), view.height());
    }
  }

  private ChainMonitor watch(ChainLedger.View view) {
    ChainHead head = view.head();
    return new ChainMonitor(environment.settings().timeouts(head.kind(), head.parameters()));
  }
}
