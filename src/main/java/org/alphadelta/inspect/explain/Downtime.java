package org.alphadelta.inspect.explain;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.governance.RatifierEvent;
import org.alphadelta.inspect.read.Timeline;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;

/** The sentences of a story about the times in which the node did not run. */
final class Downtime {
  private final Story.Draft draft;
  private final BlockTimes times;
  private Optional<EventId> lastOfProcess = Optional.empty();
  private Optional<JournalRecord> lastStart = Optional.empty();

  /** The newest start since the story's last event. Starts after its end are no part of it. */
  private Optional<Story.Sentence> untold = Optional.empty();

  private long untoldStarts;

  Downtime(Story.Draft draft, BlockTimes times) {
    this.draft = draft;
    this.times = times;
  }

  void see(JournalRecord record, NodeEvent event) {
    if (event instanceof NodeEvent.NodeStarted started) {
      lastStart = Optional.of(record);
      if (draft.last().isPresent()) {
        untoldStarts++;
        String text =
            "The node was not running for a while before "
                + Timeline.time(record.timeMillis())
                + (untoldStarts > 1 ? ", the last of " + untoldStarts + " starts: " : ": ")
                + started.lastEnd()
                + ".";
        untold =
            Optional.of(
                new Story.Sentence(
                    text, Stream.concat(lastOfProcess.stream(), Stream.of(record.id())).toList()));
      }
    }
    lastOfProcess = Optional.of(record.id());
  }

  /** Tells the starts since the story's last event; returns whether there were any. */
  boolean tell() {
    boolean any = untold.isPresent();
    untold.ifPresent(sentence -> draft.say(sentence.text(), sentence.events()));
    untold = Optional.empty();
    untoldStarts = 0;
    return any;
  }

  /** {@code followsStart}: nothing else of the proposal was recorded since the last start. */
  void tellDecision(JournalRecord record, RatifierEvent decision, boolean followsStart) {
    if (lastStart.isEmpty()) {
      return;
    }
    long started = lastStart.get().timeMillis();
    List<EventId> events = List.of(lastStart.get().id(), record.id());
    Optional<Long> made = times.millis(decision);
    if (made.isPresent() && made.get() < started) {
      draft.say(
          "Height "
              + decision.height()
              + " was decided while the node was down or catching up: its block is of "
              + Timeline.time(made.get())
              + ", and the node learned of it after the start at "
              + Timeline.time(started)
              + ".",
          events);
    } else if (made.isEmpty() && followsStart) {
      draft.say(
          "The node recorded the decision "
              + (record.timeMillis() - started) / 1_000
              + " s after that start; whether it was down at height "
              + decision.height()
              + " only that block's time can tell, which is not here.",
          events);
    }
  }
}
