package org.alphadelta.journal.inspect.read;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.journal.SkimmedRecord;
import org.alphadelta.journal.Streams;

/**
 * The beginning of a stream that a question about a later time need not decode. It is found by
 * skimming each record and not by bisection, because a clock may have been set back.
 *
 * @param last the sequence number of the last skipped record, or 0
 * @param landmarks the skipped records of the stream {@code node} that still matter afterwards: the
 *     node's origin, its last start or stop, the conditions that have not ended, and the first
 *     report of each chain's newest stall, which dates all later reports at the same height
 */
public record SkippedPast(long last, List<Long> landmarks) {
  /** These records before the period are read too, because a start refers to those before it. */
  private static final int LEAD_RECORDS = 32;

  public SkippedPast {
    landmarks = List.copyOf(landmarks);
  }

  /** Skips up to the first record that is dated {@code millis} or later, missing or unreadable. */
  static SkippedPast before(long millis, RecordSource source, String stream) {
    Search search = new Search(millis);
    // The other streams are short, and their events may keep their times where skimming does not
    // look.
    if (millis > 0 && (Streams.is(stream, Streams.NODE) || Streams.isAudit(stream))) {
      source.skim(stream, search);
    }
    long last = Math.max(0, search.passed - LEAD_RECORDS);
    return new SkippedPast(last, search.landmarks().filter(one -> one <= last).sorted().toList());
  }

  /** The records of a stall's first report, from its start to its end. */
  private record Stall(long height, List<Long> records) {}

  private static final class Search implements Predicate<SkimmedRecord> {
    private final long beforeMillis;
    private final List<Long> origins = new ArrayList<>();
    private final Map<Bytes, List<Long>> openConditions = new HashMap<>();
    private final Map<Bytes, Stall> stalls = new HashMap<>();
    private List<Long> lastStartOrStop = List.of();
    private long passed;

    private Search(long beforeMillis) {
      this.beforeMillis = beforeMillis;
    }

    @Override
    public boolean test(SkimmedRecord record) {
      if (record.sequence() != passed + 1 || record.latestMillis() >= beforeMillis) {
        return false;
      }
      passed++;
      switch (record.manifest()) {
        case "node.condition-started.1" -> onConditionStarted(record);
        case "node.condition-changed.1" ->
            openConditions.getOrDefault(record.topic(), new ArrayList<>()).add(passed);
        case "node.condition-ended.1" ->
            Optional.ofNullable(openConditions.remove(record.topic()))
                .ifPresent(records -> records.add(passed));
        case "node.started.1", "node.stopped.1", "node.seat-taken.1", "node.seat-lost.1" -> {
          openConditions.clear();
          lastStartOrStop = List.of(passed);
        }
        case "node.journal-began.1",
            "node.sign-state-created.1",
            "node.accounts-inherited.1",
            "node.accounts-inherited.2",
            "node.info.restored.1" ->
            origins.add(passed);
        default -> {}
      }
      return true;
    }

    private void onConditionStarted(SkimmedRecord record) {
      List<Long> records = new ArrayList<>(List.of(passed));
      openConditions.put(record.topic(), records);
      if (record.height() > 0 && isStall(record)) {
        stalls.merge(
            record.topic(),
            new Stall(record.height(), records),
            (first, next) -> first.height() == next.height() ? first : next);
      }
    }

    /** The code follows its tag and its length, which take a byte each. */
    private static boolean isStall(SkimmedRecord record) {
      return new String(record.topic().toArray(), StandardCharsets.ISO_8859_1)
          .startsWith(ConditionCode.CHAIN_STALLED.label(), 2);
    }

    private Stream<Long> landmarks() {
      List<List<Long>> all = new ArrayList<>(List.of(origins, lastStartOrStop));
      all.addAll(openConditions.values());
      stalls.values().forEach(stall -> all.add(stall.records()));
      return all.stream().flatMap(List::stream).distinct();
    }
  }
}
