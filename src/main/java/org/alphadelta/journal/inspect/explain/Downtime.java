package org.alphadelta.journal.inspect.explain;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.HomeEvent;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.protocol.governance.governor.RatifierEvent;

/** Adds the periods in which the node was not running to an explanation ({@link Story}). */
final class Downtime {
  private final Story.Draft draft;
  private final EventCodecs codecs;
  private Optional<EventId> lastOfProcess = Optional.empty();
  private Optional<JournalRecord> lastStart = Optional.empty();

  /**
   * A sentence about a node restart that has not been added to the explanation yet. It is held back
   * because a restart after the proposal's last event is usually irrelevant.
   */
  private Optional<Story.Sentence> pendingStart = Optional.empty();

  private long pendingStarts;

  /**
   * The newest restore or similar loss. The node may have run in the time that the journal lacks.
   */
  private Optional<JournalRecord> loss = Optional.empty();

  private Optional<JournalRecord> pendingLoss = Optional.empty();

  Downtime(Story.Draft draft, EventCodecs codecs) {
    this.draft = draft;

    this.codecs = codecs;
  }

  void onEvent(JournalRecord record, NodeEvent event) {
    if (event instanceof HomeEvent home && home.mayHaveLostEvents()) {
      loss = Optional.of(record);
      pendingLoss = draft.lastCitedEvent().map(any -> record);
    } else if (event instanceof NodeEvent.NodeStarted started) {
      boolean takesOver =
          !Streams.isEarlier(record.stream())
              && lastStart.filter(last -> Streams.isEarlier(last.stream())).isPresent();
      lastStart = Optional.of(record);
      if (draft.lastCitedEvent().isPresent() && takesOver) {
        String time = Timeline.formatTime(codecs.occurredMillis(record));
        pendingStart =
            Optional.of(
                new Story.Sentence(
                    "The mainnet build took over at " + time + ".", List.of(record.id())));
      } else if (draft.lastCitedEvent().isPresent()) {
        pendingStarts++;
        String text =
            "The node started again at "
                + Timeline.formatTime(codecs.occurredMillis(record))
                + (pendingStarts > 1 ? " (started " + pendingStarts + " times)" : "")
                + ". Previous run: "
                + started.lastEnd()
                + ".";
        pendingStart =
            Optional.of(
                new Story.Sentence(
                    text, Stream.concat(lastOfProcess.stream(), Stream.of(record.id())).toList()));
      }
    }
    lastOfProcess = Optional.of(record.id());
  }

  /**
   * Adds the restarts since the last event that was explained. Returns whether the node has
   * restarted.
   */
  boolean addPendingRestartSentences() {
    boolean any = pendingStart.isPresent();
    pendingLoss.ifPresent(draft::addSentence);
    pendingLoss = Optional.empty();
    pendingStart.ifPresent(sentence -> draft.addSentence(sentence.text(), sentence.events()));
    pendingStart = Optional.empty();
    pendingStarts = 0;
    return any;
  }

  /**
   * Adds a sentence to the explanation if the node was, or may have been, down when the chain
   * approved or closed a proposal.
   *
   * @param made the time of the deciding block, which the oldest journals lack
   * @param followsStart whether {@code record} is the first journal record about the proposal since
   *     the node last started
   */
  void noteIfDownAtDecision(
      JournalRecord record, RatifierEvent decision, Optional<Long> made, boolean followsStart) {
    if (lastStart.isEmpty()) {
      return;
    }
    long started = codecs.occurredMillis(lastStart.get());
    List<EventId> events = List.of(lastStart.get().id(), record.id());

    if (made.isPresent() && loss.isPresent() && made.get() < codecs.occurredMillis(loss.get())) {
      draft.addSentence(
          lenientFormat(
              "Whether the node ran when height %s was decided is unknown, because its journal may have lost events since.",
              decision.height()),
          List.of(loss.get().id(), record.id()));
    } else if (made.isPresent() && made.get() < started) {
      draft.addSentence(
          lenientFormat(
              "Height %s was decided while the node was down or catching up. The block is dated"
                  + " %s, and the node received it after starting at %s.",
              decision.height(), Timeline.formatTime(made.get()), Timeline.formatTime(started)),
          events);
    } else if (made.isEmpty() && followsStart) {
      draft.addSentence(
          lenientFormat(
              "The node recorded the decision %s s after that start. It may have been down at"
                  + " height %s, but the journal lacks that block's time.",
              (codecs.occurredMillis(record) - started) / 1_000, decision.height()),
          events);
    }
  }
}
