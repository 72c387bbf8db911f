package org.alphadelta.journal;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ObjectArrays;
import com.google.common.primitives.Longs;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * One event as stored in the journal. Each record contains the hash of the previous record of its
 * stream. The constructor accepts a wrong hash, so that a damaged record can be read and reported.
 * {@link #expectedLink} computes the correct hash.
 *
 * @param previous the hash of the previous record
 * @param timeMillis when the node made the record, in Unix milliseconds, which may be long before
 *     it reached the disk. Readers show {@link EventCodecs#occurredMillis}.
 * @param link this record's hash, over all other fields
 * @param correlation the proposal, upgrade or joining of a network that the record is about, if any
 * @param cause the preceding record about the same subject, if any
 */
@Encoded(maxBytes = JournalRecord.MAX_PAYLOAD + Codec.SMALL_BYTES)
public record JournalRecord(
    @Field(1) String stream,
    @Field(2) long sequence,
    @Field(3) Hash previous,
    @Field(4) String manifest,
    @Field(5) Bytes payload,
    @Field(6) long timeMillis,
    @Field(7) Hash link,
    @Field(8) Optional<Correlation> correlation,
    @Field(9) Optional<EventId> cause)
    implements Canonical {
  /** The value of {@code previous} in a stream's first record: 32 zero bytes. */
  public static final Hash NOTHING_BEFORE = Hash.of(new byte[Hash.LENGTH]);

  /** The maximum payload size in bytes (16 MiB). */
  public static final int MAX_PAYLOAD = 16 * 1024 * 1024;

  public static final Codec<JournalRecord> CODEC = Codec.of(JournalRecord.class);

  private static final NamePattern STREAM = new NamePattern("[a-z0-9][a-z0-9._-]{0,99}");
  private static final NamePattern MANIFEST =
      new NamePattern("[a-z][a-z0-9.-]{0,79}\\.[1-9][0-9]{0,3}");

  public JournalRecord {
    checkArgument(
        STREAM.matches(stream) && sequence >= 1 && timeMillis >= 0,
        "a record needs a valid stream name, a positive sequence number and a non-negative time,"
            + " found '%s', %s, %s",
        stream,
        sequence,
        timeMillis);
    checkArgument(
        MANIFEST.matches(manifest) && payload.length() <= MAX_PAYLOAD,
        "a record needs a manifest of the form 'name.version' and at most %s bytes, found '%s'"
            + " with %s",
        MAX_PAYLOAD,
        manifest,
        payload.length());
  }

  /** Returns whether a text is a valid stream name. */
  public static boolean isValidStreamName(String text) {
    return STREAM.matches(text);
  }

  /** Returns the record's stream and sequence number. */
  public EventId id() {
    return new EventId(stream, sequence);
  }

  /** Returns this record as readers show it after a handover. Its hash stays the same. */
  public JournalRecord asEarlier() {
    return withStreamNames(Streams::earlier);
  }

  /** Undoes {@link #asEarlier}. */
  public JournalRecord asStored() {
    return withStreamNames(Streams::storedName);
  }

  private JournalRecord withStreamNames(UnaryOperator<String> rename) {
    return new JournalRecord(
        rename.apply(stream),
        sequence,
        previous,
        manifest,
        payload,
        timeMillis,
        link,
        correlation,
        cause.map(id -> new EventId(rename.apply(id.stream()), id.sequence())));
  }

  /** Returns this record with its hash ({@code link}) recomputed from the other fields. */
  public JournalRecord withComputedLink() {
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

  /**
   * Returns whether a text is a valid event type name (manifest), such as {@code
   * governor.vote-cast.1}: lower-case words separated by dots, then a version number.
   */
  static boolean isValidManifest(String text) {
    return MANIFEST.matches(text);
  }

  /**
   * Computes the hash that this record should have in {@code link}, from all its other fields. The
   * optional fields {@code correlation} and {@code cause} are left out if both are absent.
   */
  public Hash expectedLink() {
    Bytes[] parts = {
      Bytes.utf8(Streams.storedName(stream)),
      encodeLong(sequence),
      previous.bytes(),
      Bytes.utf8(manifest),
      payload,
      encodeLong(timeMillis)
    };
    if (correlation.isPresent() || cause.isPresent()) {
      Bytes[] context = {
        correlation.map(Correlation::canonical).orElse(Bytes.EMPTY),
        cause.map(id -> id.asStored().canonical()).orElse(Bytes.EMPTY)
      };
      parts = ObjectArrays.concat(parts, context, Bytes.class);
    }
    return Sha256.tagged("adn/journal", parts);
  }

  private static Bytes encodeLong(long value) {
    return Bytes.of(Longs.toByteArray(value));
  }
}
