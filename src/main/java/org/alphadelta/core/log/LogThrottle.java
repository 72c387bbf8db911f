package org.alphadelta.core.log;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.alphadelta.core.MonotonicClock;

/**
 * Applies each code's {@link LogLimit}. The limit counts by code and level, so new keys and
 * addresses gain an attacker neither lines nor memory. Not thread-safe.
 */
final class LogThrottle {
  private static final long WINDOW_NANOS = Duration.ofMinutes(1).toNanos();

  /** A line with this field is about one peer, which must not use up the limit of the others. */
  private static final String PEER = "peer";

  static final int LINES_PER_PEER = 5;

  private record Key(LogCode code, String level) {}

  /** The minute that began with a line of one code. */
  private static final class Window {
    private final long beganNanos;
    private final Set<String> texts = new HashSet<>();
    private final Map<Object, Integer> byPeer = new HashMap<>();
    private int written;
    private long suppressed;
    private LogContent last;

    private Window(long beganNanos, LogContent first) {
      this.beganNanos = beganNanos;
      this.last = first;
    }
  }

  private final MonotonicClock clock;
  private final Map<Key, Window> windows = new LinkedHashMap<>();

  LogThrottle(MonotonicClock clock) {
    this.clock = clock;
  }

  /** Returns whether to write the entry. Otherwise it is counted. */
  boolean tryAdmit(LogContent entry) {
    Window window =
        windows.computeIfAbsent(
            new Key(entry.code(), entry.level()), key -> new Window(clock.nanos(), entry));
    LogLimit limit = entry.code().limit();
    Object peer = entry.fields().get(PEER);
    if (window.written < limit.linesPerMinute()
        && window.byPeer.getOrDefault(peer, 0) < LINES_PER_PEER
        && (limit.showsRepeats() || window.texts.add(entry.message()))) {
      // A stack trace uses up as much of the limit as it has lines.
      window.written += 1 + entry.trace().size();
      if (peer != null) {
        window.byPeer.merge(peer, 1, Integer::sum);
      }
      return true;
    }
    window.suppressed++;
    window.last = entry;
    return false;
  }

  /** Ends the minutes that are over, and returns a line for each that suppressed any. */
  List<LogContent> closeExpiredWindows(Instant now) {
    return closeWindowsOlderThan(WINDOW_NANOS, now);
  }

  /** Ends all minutes, because the process exits. */
  List<LogContent> closeAllWindows(Instant now) {
    return closeWindowsOlderThan(0, now);
  }

  private List<LogContent> closeWindowsOlderThan(long ageNanos, Instant now) {
    long nanos = clock.nanos();
    List<LogContent> counts = new ArrayList<>();
    for (Window window : windows.values()) {
      if (nanos - window.beganNanos >= ageNanos && window.suppressed > 0) {
        counts.add(window.last.toSuppressionSummary(window.suppressed, now));
      }
    }
    windows.values().removeIf(window -> nanos - window.beganNanos >= ageNanos);
    return counts;
  }
}
