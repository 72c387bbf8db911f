package org.alphadelta.journal;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * One event as stored: its sequence number in its stream, the link of the previous record,
 * manifest, payload, the time it was persisted (milliseconds since 1970-01-01 UTC, informative
 * only) and the link over all of these. A record may have a wrong link, so that an inspector can
 * show it; {@link #expectedLink} is the right one.
 *
 * @param correlation what it belongs to; records of earlier versions have none
 * @param cause the newest record of the same subject when this one was decided
 */
public record JournalRecord(
    String stream,
    long sequence,
    Hash previous,
    String manifest,
    Bytes payload,
    long timeMillis,
    Hash link,
    Optional<Correlation> correlation,
    Optional<EventId> cause)
    implements Canonical {
  /** The predecessor of a stream's first record: 32 zero bytes. */
  public static final Hash NOTHING_BEFORE = Hash.of(new byte[Hash.LENGTH]);

  /** A larger payload is refused: 16 MiB. */
  public static final int MAX_PAYLOAD = 16 * 1024 * 1024;

  public static final Codec<JournalRecord> CODEC =
      Codec.of(
          "journal record",
          MAX_PAYLOAD + Codec.SMALL_BYTES,
          Field.of(1, "stream", FieldType.TEXT, JournalRecord::stream),
          Field.of(2, "sequence", FieldType.UINT64, JournalRecord::sequence),
          Field.of(3, "previous", FieldType.HASH, JournalRecord::previous),
          Field.of(4, "manifest", FieldType.TEXT, JournalRecord::manifest),
          Field.of(5, "payload", FieldType.BYTES, JournalRecord::payload),
          Field.of(6, "time_millis", FieldType.UINT64, JournalRecord::timeMillis),
          Field.of(7, "link", FieldType.HASH, JournalRecord::link),
          Field.optional(
              8, "correlation", FieldType.message(Correlation.CODEC), JournalRecord::correlation),
          Field.optional(9, "cause", FieldType.message(EventId.CODEC), JournalRecord::cause),
          JournalRecord::new);

  private static final NamePattern STREAM = new NamePattern("[a-z0-9][a-z0-9._-]{0,99}");
  private static final NamePattern MANIFEST =
      new NamePattern("[a-z][a-z0-9.-]{0,79}\\.[1-9][0-9]{0,3}");

  public JournalRecord {
    if (!STREAM.matches(stream) || sequence < 1 || timeMillis < 0) {
      throw new IllegalArgumentException(
          "a record has a stream, a sequence from 1 and a time, found '"
              + stream
              + "', "
              + sequence
              + ", "
              + timeMillis);
    }
    if (!MANIFEST.matches(manifest) || payload.length() > MAX_PAYLOAD) {
      throw new IllegalArgumentException(
          "a record has a manifest 'name.version' and at most "
              + MAX_PAYLOAD
              + " bytes, found '"
              + manifest
              + "' with "
              + payload.length());
    }
  }

  /** Its stream, and its number there. */
  public EventId id() {
    return new EventId(stream, sequence);
  }

  /** Whether a stream may begin with this record: it is the first, or takes the place of others. */
  public boolean isBeginning() {
    return sequence == 1 ? previous.equals(NOTHING_BEFORE) : manifest.equals(StreamPruned.MANIFEST);
  }

  /**
   * The link of the stream's record {@code number}, as far as this one knows it: its own, or that
   * of the record before it, which an operator may have deleted.
   */
  public Optional<Hash> linkAt(long number) {
    if (number == sequence) {
      return Optional.of(link);
    }
    return number == sequence - 1 && isBeginning() ? Optional.of(previous) : Optional.empty();
  }

  /** This record with the link that follows from its contents. */
  public JournalRecord linked() {
    return new JournalRecord(
        stream,
        sequence,
        previous,
        manifest,
        payload,
        timeMillis,
        expectedLink(),
        correlation,
        cause);
  }

  /** Whether a text is a valid manifest: lower-case words and dots, ended by a version. */
  static boolean isManifest(String text) {
    return MANIFEST.matches(text);
  }

  /** The link over these contents; correlation and cause are left out where there is neither. */
  public Hash expectedLink() {
    List<Bytes> parts = new ArrayList<>();
    parts.add(Bytes.utf8(stream));
    parts.add(number(sequence));
    parts.add(previous.bytes());
    parts.add(Bytes.utf8(manifest));
    parts.add(payload);
    parts.add(number(timeMillis));
    if (correlation.isPresent() || cause.isPresent()) {
      parts.add(correlation.map(Correlation::canonical).orElse(Bytes.EMPTY));
      parts.add(cause.map(EventId::canonical).orElse(Bytes.EMPTY));
    }
    return Sha256.tagged("adn/journal", parts.toArray(Bytes[]::new));
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }

  private static Bytes number(long value) {
    return Bytes.of(ByteBuffer.allocate(Long.BYTES).putLong(0, value).array());
  }
}
