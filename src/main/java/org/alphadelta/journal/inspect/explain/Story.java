package org.alphadelta.journal.inspect.explain;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.PairStarted;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.protocol.genesis.GenesisEvent;

/**
 * The output of {@code adn journal explain}: a list of sentences, each with the journal events that
 * it is based on. The list is empty if the journal has no events on the requested subject. The
 * verdict comes first.
 */
public record Story(List<Sentence> sentences) {
  static final Story NONE = new Story(List.of());

  /** A sentence and the events that it is based on. */
  public record Sentence(String text, List<EventId> events) {
    public Sentence {
      events = List.copyOf(events);
    }

    /** Returns the sentence followed by its event ids in brackets. */
    @Override
    public String toString() {
      return events.isEmpty()
          ? text
          : text + " [" + String.join(", ", events.stream().map(EventId::toString).toList()) + "]";
    }
  }

  public Story {
    sentences = List.copyOf(sentences);
  }

  /**
   * Scans a journal for the networks that its chains belong to. Returns a copy of {@code codecs}
   * that prints each validator address with the prefix of the right network.
   */
  public static EventCodecs codecsWithNetworks(EventCodecs codecs, RecordSource source) {
    EventCodecs[] named = {codecs};
    List<String> without =
        List.of(
            Streams.GOVERNOR, Streams.RATIFIER, Streams.VALIDATORS, Streams.NODE, Streams.AUDIT);
    List<String> streams =
        source.streams().stream()
            .filter(stream -> !without.contains(Streams.storedName(stream)))
            .toList();
    Timeline.of(source, streams)
        .forEachEvent(
            codecs,
            (record, event) -> {
              if (event instanceof GenesisEvent genesis) {
                named[0] = named[0].withNetworkOfPair(genesis.pair());
              } else if (event instanceof PairStarted started) {
                named[0] = named[0].withNetworkOfPair(started.target());
              }
            });
    return named[0];
  }

  /** Collects the sentences of a {@link Story} while the journal is being read. */
  static final class Draft {
    private final EventCodecs codecs;
    private final List<Sentence> sentences = new ArrayList<>();

    Draft(EventCodecs codecs) {
      this.codecs = codecs;
    }

    void addSentence(String text, List<EventId> events) {
      sentences.add(new Sentence(text, events));
    }

    void addSentence(String text, EventId event) {
      addSentence(text, List.of(event));
    }

    /**
     * Adds a sentence to the explanation: the one-line description that {@link EventCodecs} gives
     * for this journal record, after its block's time if it has one.
     */
    void addSentence(JournalRecord record) {
      String when =
          codecs.findEventTimeMillis(record).map(own -> Timeline.formatTime(own) + ": ").orElse("");
      addSentence(when + codecs.describe(record), record.id());
    }

    /** Puts a sentence before all others. */
    void prependSentence(String text, List<EventId> events) {
      sentences.addFirst(new Sentence(text, events));
    }

    void prependSentence(String text, EventId event) {
      prependSentence(text, List.of(event));
    }

    Optional<EventId> lastCitedEvent() {
      return sentences.isEmpty()
          ? Optional.empty()
          : Optional.of(sentences.getLast().events().getLast());
    }

    Story toStory() {
      return new Story(sentences);
    }
  }
}
