package org.alphadelta.node.cluster;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.StoredEntry;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.node.runtime.Journaled;

/**
 * Replays the validator's streams as this machine's actors would if it took the seat. Threads may
 * race: each stores a true result for a prefix of a stream, and the next call goes on from there.
 */
final class TrialReplay {
  private final EventCodecs codecs;
  private final Map<String, Journaled<?, ?>> actors;
  private final Map<String, Progress> streams = new ConcurrentSkipListMap<>();

  /** The state of a stream, and the reason why its next record cannot be replayed. */
  private record Progress(Journaled<?, ?> state, Optional<String> obstacle) {}

  TrialReplay(EventCodecs codecs, List<Journaled<?, ?>> actors) {
    this.codecs = codecs;
    this.actors = Maps.uniqueIndex(actors, actor -> actor.chain().stream());
  }

  /** Returns the streams that this build writes. */
  Set<String> streamsThisBuildWrites() {
    return Sets.union(actors.keySet(), Set.of(Streams.AUDIT));
  }

  List<Journaled<?, ?>> states() {
    return streams.values().stream()
        .<Journaled<?, ?>>map(Progress::state)
        .filter(state -> state.chain().sequence() > 0 && actors.containsKey(state.chain().stream()))
        .toList();
  }

  /** Returns the first obstacle that is a row without a valid MAC. */
  Optional<String> findForgery() {
    return streams.values().stream()
        .flatMap(stream -> stream.obstacle().stream())
        .filter(why -> why.endsWith(RowMacs.FAILS))
        .findFirst();
  }

  /** Makes the next call of {@link #replayNewRecords} read each stream from its start. */
  void reset() {
    streams.clear();
  }

  Optional<String> findReplayFailure() {
    return streams.values().stream().flatMap(stream -> stream.obstacle().stream()).findFirst();
  }

  /**
   * Replays the new records of these streams, and forgets all other streams. Returns the first
   * obstacle.
   *
   * @param ends the ends that the caller knows, which spare the reading of unchanged streams
   */
  Optional<String> replayNewRecords(
      RecordSource source, List<String> names, Collection<HashChain> ends) {
    streams.keySet().retainAll(names);
    Optional<String> obstacle = Optional.empty();
    for (String name : names) {
      Journaled<?, ?> state =
          Optional.ofNullable(streams.get(name)).orElseGet(() -> initialProgress(name)).state();
      Progress progress =
          ends.contains(state.chain())
              ? new Progress(state, Optional.empty())
              : Streams.isAudit(name) ? replayLast(source, name) : replay(source, state);
      streams.put(name, progress);
      obstacle = obstacle.or(progress::obstacle);
    }
    return obstacle;
  }

  private Progress initialProgress(String name) {
    return new Progress(
        actors.getOrDefault(name, Journaled.initialState(name, "", (same, event) -> same)),
        Optional.empty());
  }

  /** The audit's writer continues from the last record, and needs no earlier one. */
  private Progress replayLast(RecordSource source, String name) {
    long last = source.readLastSequence(name);
    Optional<StoredEntry> entry = source.find(new EventId(name, last));
    Hash previous =
        entry
            .flatMap(StoredEntry::asRecord)
            .map(JournalRecord::previous)
            .orElse(JournalRecord.NOTHING_BEFORE);
    Journaled<?, ?> before =
        new Journaled<>(new HashChain(name, last - 1, previous), "", (same, event) -> same);
    return entry.map(found -> replayEntry(before, found)).orElseGet(() -> initialProgress(name));
  }

  private Progress replay(RecordSource source, Journaled<?, ?> known) {
    HashChain at = known.chain();
    boolean isSameHistory =
        source
            .findRecordHash(new EventId(at.stream(), at.sequence()))
            .equals(Optional.of(at.link()));
    Progress progress =
        isSameHistory ? new Progress(known, Optional.empty()) : initialProgress(at.stream());
    // The first page is small, because a record that cannot be replayed is read at every poll.
    for (int limit = 2; ; limit = Timeline.PAGE) {
      List<StoredEntry> page =
          source.readPage(at.stream(), progress.state().chain().sequence() + 1, limit);
      for (StoredEntry entry : page) {
        progress = replayEntry(progress.state(), entry);
        if (progress.obstacle().isPresent()) {
          return progress;
        }
      }
      if (page.size() < limit) {
        return progress;
      }
    }
  }

  private Progress replayEntry(Journaled<?, ?> state, StoredEntry entry) {
    if (SharedJournal.isForged(entry)) {
      String event = state.chain().stream() + ":" + entry.sequence();
      return new Progress(state, Optional.of("the journal event " + event + " " + RowMacs.FAILS));
    }
    Optional<JournalRecord> record =
        entry.asRecord().filter(found -> found.sequence() == entry.sequence());
    try {
      Optional<Canonical> event = record.flatMap(codecs::decodeForReplay);
      if (event.isPresent()) {
        return new Progress(state.replay(record.orElseThrow(), event.get()), Optional.empty());
      }
    } catch (RuntimeException broken) {
      return blockedProgress(
          state, "does not follow from the earlier ones; run 'adn journal verify'");
    }
    return blockedProgress(
        state,
        record.map(codecs::decode).orElse(null) instanceof EventReading.Unknown(String type)
            ? "has the unknown type " + type + "; install the release that wrote it"
            : "is damaged; run 'adn journal verify'");
  }

  private static Progress blockedProgress(Journaled<?, ?> state, String why) {
    EventId next = new EventId(state.chain().stream(), state.chain().sequence() + 1);
    return new Progress(state, Optional.of("the journal event " + next + " " + why));
  }
}
