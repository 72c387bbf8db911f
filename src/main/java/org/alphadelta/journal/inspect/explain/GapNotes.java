package org.alphadelta.journal.inspect.explain;

import com.google.common.math.LongMath;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.JournalRecord;

/**
 * Tells what was observed during the gaps of a listing. A listing may cover only a small part of
 * its period, because it starts at a sequence number or stops after some lines. Towards such an
 * end, the incidents are read only for a day from the first gap, and further once a gap lies there.
 */
public final class GapNotes {
  private static final long FIRST_REACH_MILLIS = Duration.ofDays(1).toMillis();

  /** Reads at least the incidents that touch a period. */
  public interface Incidents {
    IncidentStory between(long sinceMillis, long untilMillis);
  }

  private final Incidents incidents;
  private long backMillis;
  private long aheadMillis;
  private long firstMillis;
  private Optional<Map<Hash, Supplier<String>>> notes = Optional.empty();

  public GapNotes(Incidents incidents, boolean mayStartLate, boolean mayStopEarly) {
    this.incidents = incidents;
    this.backMillis = mayStartLate ? FIRST_REACH_MILLIS : Long.MAX_VALUE;
    this.aheadMillis = mayStopEarly ? FIRST_REACH_MILLIS : Long.MAX_VALUE;
  }

  /** Returns the note on a record for which {@link IncidentStory#isMissOrStallEvent} holds. */
  public Optional<String> describe(JournalRecord gap, long occurredMillis) {
    if (notes.isEmpty()) {
      firstMillis = occurredMillis;
    }
    long earlier = LongMath.saturatedSubtract(firstMillis, occurredMillis);
    long later = LongMath.saturatedSubtract(occurredMillis, firstMillis);
    if (notes.isEmpty() || earlier > backMillis || later > aheadMillis) {
      backMillis = Math.max(backMillis, IncidentStory.widen(earlier));
      aheadMillis = Math.max(aheadMillis, IncidentStory.widen(later));
      notes =
          Optional.of(
              incidents
                  .between(
                      LongMath.saturatedSubtract(firstMillis, backMillis),
                      LongMath.saturatedAdd(firstMillis, aheadMillis))
                  .indexByRecord());
    }
    return Optional.ofNullable(notes.orElseThrow().get(gap.link()))
        .map(Supplier::get)
        .filter(text -> !text.isEmpty());
  }

  /** Makes the next gap read the journals again, because they have grown. */
  public void forget() {
    notes = Optional.empty();
  }
}
