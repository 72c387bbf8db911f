package org.alphadelta.node.metrics;

import java.util.Optional;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.consensus.engine.Engine;

/**
 * Measures the consensus rounds of one chain. A round ends with a decision or with the next round.
 * A round that block sync cuts short is not recorded. Not thread-safe.
 */
public final class RoundTimer {
  private record Running(long height, int round, long sinceNanos) {}

  private final ChainMetrics metrics;
  private final ChainKind kind;
  private final MonotonicClock clock;
  private Optional<Running> running = Optional.empty();

  public RoundTimer(ChainMetrics metrics, ChainKind kind, MonotonicClock clock) {
    this.metrics = metrics;
    this.kind = kind;
    this.clock = clock;
  }

  /** Takes the engine's state. Call it after each input of the engine. */
  public void recordDurationIfRoundEnded(Engine.View view) {
    Optional<Integer> round = view.decided() ? Optional.empty() : view.round();
    Optional<Running> before = running.filter(r -> r.height() == view.height());
    if (before.map(Running::round).equals(round)) {
      return;
    }
    long now = clock.nanos();
    before.ifPresent(ended -> metrics.recordRound(kind, now - ended.sinceNanos()));
    running = round.map(number -> new Running(view.height(), number, now));
  }
}
