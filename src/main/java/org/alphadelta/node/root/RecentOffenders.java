package org.alphadelta.node.root;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.node.root.NodePort.Offence;

/**
 * Separates new evidence from old. Evidence is kept for ever, so only new evidence is a condition,
 * and old evidence is a fact in the status.
 */
final class RecentOffenders {
  static final Duration RECENT = Duration.ofDays(1);

  private final MonotonicClock clock;
  private final Map<String, Set<Offence>> known = new HashMap<>();
  private final Map<PublicKey, Long> foundMillis = new TreeMap<>();

  RecentOffenders(MonotonicClock clock) {
    this.clock = clock;
  }

  /** Takes all offences of a journal stream. Its first report is the replay of earlier runs. */
  void recordOffences(String stream, List<? extends Offence> all) {
    Set<Offence> before = known.put(stream, Set.copyOf(all));
    if (before != null) {
      all.stream()
          .filter(offence -> !before.contains(offence))
          .forEach(offence -> foundMillis.put(offence.offender(), clock.millis()));
    }
  }

  List<PublicKey> expireAndList() {
    foundMillis.values().removeIf(found -> clock.millis() - found > RECENT.toMillis());
    return List.copyOf(foundMillis.keySet());
  }
}
