package org.alphadelta.journal;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.Hash;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * The position of a journal stream: the sequence number and hash ({@code link}) of its last record.
 * Each event-sourced actor keeps this immutable value in its state.
 */
@Encoded(name = "stream position")
public record HashChain(@Field(1) String stream, @Field(2) long sequence, @Field(3) Hash link)
    implements Canonical {
  public static final Codec<HashChain> CODEC = Codec.of(HashChain.class);

  /** Returns the position of a stream in a list, or its start if the list lacks it. */
  public static HashChain findOrStart(List<HashChain> ends, String stream) {
    return ends.stream()
        .filter(end -> end.stream().equals(stream))
        .findFirst()
        .orElse(start(stream));
  }

  /** Returns the position that a record claims to follow. */
  public static HashChain positionBefore(JournalRecord record) {
    return new HashChain(record.stream(), record.sequence() - 1, record.previous());
  }

  /** Returns the position before a stream's first record. */
  public static HashChain start(String stream) {
    return new HashChain(stream, 0, JournalRecord.NOTHING_BEFORE);
  }

  /**
   * Wraps an event as the next record of this stream. {@code timeMillis} is the time of the command
   * that caused it.
   */
  public <E extends Canonical> HashLinked<E> buildNextRecord(
      E event, EventCodecs codecs, long timeMillis) {
    return buildNextRecord(event, codecs, timeMillis, subject -> Optional.empty());
  }

  /**
   * Wraps an event as the next record of this stream, and notes which earlier record caused it.
   * {@code causes} receives the id of the proposal or genesis that the event is about, and returns
   * that earlier record.
   */
  public <E extends Canonical> HashLinked<E> buildNextRecord(
      E event, EventCodecs codecs, long timeMillis, Function<Hash, Optional<EventId>> causes) {
    EventCodec<?> codec = codecs.codecOf(event);
    Optional<Correlation> correlation = codec.correlation(event);
    JournalRecord open =
        new JournalRecord(
            stream,
            sequence + 1,
            link,
            codec.manifestOf(event),
            event.canonical(),
            timeMillis,
            link,
            correlation,
            correlation.map(Correlation::id).flatMap(causes));
    return new HashLinked<>(open.withComputedLink(), event);
  }

  /**
   * Returns the stream's position (last sequence number and hash) after {@code linked} is appended.
   *
   * @throws UnsafeState if the record is not the stream's next one or has a wrong hash; the caller
   *     must then write nothing more to the journal
   */
  public HashChain withRecord(HashLinked<?> linked) {
    JournalRecord record = linked.record();
    boolean follows = record.sequence() == sequence + 1 && record.previous().equals(link);
    if (!record.stream().equals(stream)
        || !follows
        || !record.link().equals(record.expectedLink())) {
      throw new UnsafeState(
          lenientFormat(
              "the journal's hash chain is broken: stream %s is at record %s with link %s,"
                  + " but the next record is %s %s with previous link %s and link %s (computed:"
                  + " %s)",
              stream,
              sequence,
              link,
              record.stream(),
              record.sequence(),
              record.previous(),
              record.link(),
              record.expectedLink()));
    }
    return new HashChain(stream, record.sequence(), record.link());
  }

  /**
   * Checks a page of records, and returns the sequence number that follows it.
   *
   * @throws JournalDamage if a record is changed or missing
   */
  public static long requireLinked(String stream, long from, List<JournalRecord> records) {
    long next = from;
    for (int i = 0; i < records.size(); i++) {
      JournalRecord record = records.get(i);
      boolean follows =
          record.sequence() == next
              && (i == 0 || record.previous().equals(records.get(i - 1).link()));
      if (!follows
          || !record.stream().equals(stream)
          || !record.link().equals(record.expectedLink())) {
        throw JournalDamage.missing(stream, next);
      }
      next++;
    }
    return next;
  }
}
