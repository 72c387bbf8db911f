package org.alphadelta.journal;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.governance.GovernorEvent;
import org.alphadelta.governance.GovernorState;

/**
 * A snapshot of the governor actor's state after one record of its journal stream. It is valid only
 * for a journal in which that record has the same hash, because the hash depends on all earlier
 * events.
 *
 * @param newest the latest record of each recent proposal, which the proposal's next record cites
 *     as its cause
 */
public record GovernorSnapshot(
    LinkChain position, List<JournalRecord> newest, GovernorState state) {
  /**
   * The stream name of the records that encode the state. Change its number whenever the same
   * events lead to a different state, so that old snapshots are discarded.
   */
  private static final LinkChain STATE = LinkChain.start("state-1");

  private static final EventCodecs CODECS = NodeEvents.codecs();

  public GovernorSnapshot {
    newest = List.copyOf(newest);
  }

  /** Encodes the position, the newest records, and then the state as a compacted list of events. */
  public List<Bytes> encode() {
    List<Bytes> values = new ArrayList<>(List.of(position.canonical()));
    newest.forEach(record -> values.add(record.canonical()));
    state
        .compacted()
        .forEach(event -> values.add(STATE.next(event, CODECS, 0).record().canonical()));
    return values;
  }

  /**
   * Decodes the output of {@link #encode}.
   *
   * @throws IllegalArgumentException if the values are not a snapshot of this version
   */
  public static GovernorSnapshot decode(List<Bytes> values) {
    checkArgument(!values.isEmpty(), "the snapshot is empty");
    List<JournalRecord> newest = new ArrayList<>();
    GovernorState state = GovernorState.EMPTY;
    for (Bytes value : values.subList(1, values.size())) {
      JournalRecord record = JournalRecord.CODEC.decode(value).orThrow();
      if (record.stream().equals(Streams.GOVERNOR)) {
        newest.add(record);
      } else if (record.stream().equals(STATE.stream())
          && CODECS.read(record) instanceof EventReading.Known known
          && known.event() instanceof GovernorEvent event) {
        state = state.after(event);
      } else {
        throw new IllegalArgumentException("the snapshot was written by another version of adn");
      }
    }
    return new GovernorSnapshot(LinkChain.CODEC.decode(values.getFirst()).orThrow(), newest, state);
  }
}
