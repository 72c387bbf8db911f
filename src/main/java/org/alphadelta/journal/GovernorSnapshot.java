package org.alphadelta.journal;

import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.governance.GovernorEvent;
import org.alphadelta.governance.GovernorState;

/**
 * The governor's state after one record of its stream. It counts only for a journal that has this
 * record's link, which commits to all events before it.
 *
 * @param newest the newest record of each recent proposal, which the next one names as its cause
 */
public record GovernorSnapshot(
    LinkChain position, List<JournalRecord> newest, GovernorState state) {
  /**
   * The stream of the records that stand for the state. A version that makes another state of the
   * same events takes another number, and so drops the snapshots of this one.
   */
  private static final LinkChain STATE = LinkChain.start("state-1");

  private static final EventCodecs CODECS = NodeEvents.codecs();

  public GovernorSnapshot {
    newest = List.copyOf(newest);
  }

  /** The position, then records. The state is written as events, which have their layouts. */
  public List<Bytes> encode() {
    List<Bytes> values = new ArrayList<>(List.of(position.canonical()));
    newest.forEach(record -> values.add(record.canonical()));
    state
        .compacted()
        .forEach(event -> values.add(STATE.next(event, CODECS, 0).record().canonical()));
    return values;
  }

  /**
   * Reads what {@link #encode} wrote.
   *
   * @throws IllegalArgumentException when the values are anything else
   */
  public static GovernorSnapshot decode(List<Bytes> values) {
    if (values.isEmpty()) {
      throw new IllegalArgumentException("a snapshot without a position");
    }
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
        throw new IllegalArgumentException("a snapshot of another version");
      }
    }
    return new GovernorSnapshot(LinkChain.CODEC.decode(values.getFirst()).orThrow(), newest, state);
  }
}
