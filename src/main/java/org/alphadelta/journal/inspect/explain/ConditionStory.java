package org.alphadelta.journal.inspect.explain;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.core.Durations;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.HomeEvent;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.NodeEvent.ConditionChanged;
import org.alphadelta.journal.NodeEvent.ConditionEnded;
import org.alphadelta.journal.NodeEvent.ConditionStarted;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.Timeline;

/** Explains the conditions that a node has had: when each began, why, and how long it lasted. */
public final class ConditionStory {
  /** The sentences about one condition, from its start to its end. */
  private static final class Episode {
    private final JournalRecord first;
    private final ConditionStarted start;
    private final List<Story.Sentence> sentences = new ArrayList<>();

    /** The beginning, which for a stall may lie before a restart. */
    private long sinceMillis;

    private Episode(JournalRecord first, ConditionStarted start) {
      this.first = first;
      this.start = start;
      this.sinceMillis = start.sinceMillis();
    }

    private void addSentence(String text, JournalRecord record) {
      sentences.add(new Story.Sentence(text, List.of(record.id())));
    }
  }

  /** The recorded end of a run. */
  private record End(JournalRecord record, String text) {}

  private final EventCodecs codecs;
  private final List<Episode> episodes = new ArrayList<>();
  private final Map<String, Episode> open = new HashMap<>();
  private final Map<String, Episode> interrupted = new HashMap<>();
  private Optional<End> stop = Optional.empty();

  /** Says how the previous run ended, and when the current one began. */
  private String restart = "";

  private ConditionStory(EventCodecs codecs) {
    this.codecs = codecs;
  }

  /** Explains each condition whose code passes the test, in the order of their starts. */
  public static Story of(Predicate<String> code, RecordSource source, EventCodecs codecs) {
    ConditionStory story = new ConditionStory(codecs);
    Timeline.of(source, List.of(Streams.NODE)).forEachEvent(codecs, story::onEvent);
    story.open.values().forEach(story::addUnfinishedSentence);
    List<Episode> told =
        story.episodes.stream().filter(episode -> code.test(episode.start.code())).toList();
    return new Story(
        told.isEmpty()
            ? List.of()
            : Stream.concat(
                    Stream.of(story.summarize(told)),
                    told.stream().flatMap(episode -> episode.sentences.stream()))
                .toList());
  }

  private Story.Sentence summarize(List<Episode> told) {
    List<String> lasting =
        told.stream().filter(open::containsValue).map(one -> one.start.key()).toList();
    Episode newest = told.getLast();
    return new Story.Sentence(
        lenientFormat(
            "%s. Of %s recorded, the newest is %s, from %s.",
            lasting.isEmpty()
                ? "None is active at the end of the journal"
                : "Active at the end of the journal: " + String.join(", ", lasting),
            told.size(),
            newest.start.key(),
            Timeline.formatTime(newest.sinceMillis)),
        List.of(newest.first.id()));
  }

  private void onEvent(JournalRecord record, Object event) {
    switch (event) {
      case ConditionStarted started -> onConditionStarted(record, started);
      case ConditionChanged changed ->
          Optional.ofNullable(open.get(changed.key()))
              .ifPresent(
                  one ->
                      one.addSentence(
                          "At " + formatTime(record) + ": " + codecs.describe(record), record));
      case ConditionEnded ended ->
          Optional.ofNullable(open.remove(ended.key()))
              .ifPresent(one -> onConditionEnded(one, record, ended));
      case HomeEvent home when home.mayHaveLostEvents() ->
          open.values().forEach(one -> one.addSentence(codecs.describe(record), record));
      case NodeEvent.NodeStopped stopped -> onRunEnded(record, "the node stopped");
      case NodeEvent.SeatLost lost ->
          onRunEnded(record, "machine " + lost.machine() + " left the seat");
      case NodeEvent.NodeStarted started -> onRunStarted(record);
      case NodeEvent.SeatTaken taken -> onRunStarted(record);
      default -> {}
    }
  }

  private void onRunEnded(JournalRecord record, String what) {
    stop = Optional.of(new End(record, what + " at " + formatTime(record)));
  }

  private void onRunStarted(JournalRecord record) {
    restart =
        stop.map(end -> "It had not ended when " + end.text())
                .orElse("Its end is unknown, like that of the node's run")
            + ". It started again at "
            + formatTime(record);
    stop = Optional.empty();
  }

  private void onConditionStarted(JournalRecord record, ConditionStarted started) {
    Episode episode = new Episode(record, started);
    episodes.add(episode);
    open.put(started.key(), episode);
    episode.addSentence("From " + formatTime(record) + ": " + codecs.describe(record), record);
    Episode before = interrupted.remove(started.key());
    if (before != null
        && started.code().equals(ConditionCode.CHAIN_STALLED.label())
        && started.height().equals(before.start.height())) {
      episode.sinceMillis = before.sinceMillis;
      episode.addSentence(
          "The height is the same as before the restart, so it has lasted since "
              + Timeline.formatTime(before.sinceMillis)
              + ".",
          before.first);
    }
  }

  private void onConditionEnded(Episode episode, JournalRecord record, ConditionEnded ended) {
    if (ended.lastedMillis().isEmpty()) {
      interrupted.put(ended.key(), episode);
      episode.addSentence(restart + ".", record);
      return;
    }
    long beforeRestartMillis = episode.start.sinceMillis() - episode.sinceMillis;
    episode.addSentence(
        lenientFormat(
            "It ended at %s, after %s.",
            formatTime(record), Durations.format(beforeRestartMillis + ended.lastedMillis().get())),
        record);
  }

  private void addUnfinishedSentence(Episode episode) {
    episode.addSentence(
        stop.map(
                at ->
                    lenientFormat(
                        "It had lasted %s when %s.",
                        Durations.format(codecs.occurredMillis(at.record()) - episode.sinceMillis),
                        at.text()))
            .orElse("The journal records no end, so whether it still lasts is unknown."),
        stop.map(End::record).orElse(episode.first));
  }

  private String formatTime(JournalRecord record) {
    return Timeline.formatTime(codecs.occurredMillis(record));
  }
}
