package org.alphadelta.journal;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.governance.GovernorEvent;
import org.alphadelta.governance.GovernorState;

/**
 * A snapshot of the governor actor, which records upgrade proposals and votes in the journal. With
 * it, the actor need not replay its whole journal stream at startup.
 *
 * @param position the sequence number and hash of the last record that the state includes; the
 *     snapshot is valid only if the journal has this same record
 * @param newest the latest journal record about each recent proposal, kept so that the next record
 *     about that proposal can refer to it as its cause
 */
public record GovernorSnapshot(
    LinkChain position, List<JournalRecord> newest, GovernorState state) {
  /**
   * The start of a made-up journal stream. A snapshot encodes the {@link GovernorState} as records
   * of this stream. Increase the number in the stream's name whenever a code change makes the same
   * events produce a different state. Old snapshots are then discarded.
   */
  private static final LinkChain STATE = LinkChain.start("state-2");

  private static final EventCodecs CODECS = NodeEvents.codecs();

  public GovernorSnapshot {
    newest = List.copyOf(newest);
  }

  /**
   * Encodes the snapshot as a list of values. The first is the position in the journal stream,
   * followed by the latest record of each recent proposal. The remaining values are a short list of
   * events that rebuilds the state.
   */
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
