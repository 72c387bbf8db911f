package org.alphadelta.journal.inspect.read;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Optional;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.journal.AkkaEnvelope;
import org.alphadelta.journal.JournalRecord;

/**
 * The value stored under one sequence number of a journal stream. It is either a decoded record or
 * bytes that cannot be decoded.
 */
public sealed interface StoredEntry {
  /** Returns the sequence number under which the entry is stored, starting at 1. */
  long sequence();

  default Optional<JournalRecord> asRecord() {
    return this instanceof Recorded recorded ? Optional.of(recorded.record()) : Optional.empty();
  }

  /** A decoded record that has not been verified yet. */
  record Recorded(long sequence, JournalRecord record) implements StoredEntry {}

  /** An entry that cannot be decoded as a journal record. */
  record Unreadable(long sequence, String why) implements StoredEntry {}

  /**
   * Decodes a journal record from the protobuf envelope in which Akka Persistence stores it.
   * Returns {@link Unreadable} if the bytes are invalid or do not match {@code sequence}.
   */
  static StoredEntry of(long sequence, byte[] envelope) {
    AkkaEnvelope read;
    try {
      read = AkkaEnvelope.parse(envelope);
    } catch (IllegalArgumentException e) {
      return new Unreadable(sequence, String.valueOf(e.getMessage()));
    }
    if (!read.holdsRecord()) {
      return new Unreadable(
          sequence,
          lenientFormat(
              "found an event of serializer %s with manifest '%s', expected a journal record",
              read.serializer(), read.manifest().utf8()));
    }
    if (read.sequence() != sequence) {
      return new Unreadable(
          sequence,
          "found an envelope with sequence number " + read.sequence() + ", expected " + sequence);
    }
    return switch (JournalRecord.CODEC.decode(read.payload())) {
      case Decoded.Ok<JournalRecord> ok when !ok.value().stream().equals(read.persistenceId()) ->
          new Unreadable(
              sequence,
              lenientFormat(
                  "a record of stream %s is stored under the persistence id '%s'",
                  ok.value().stream(), read.persistenceId()));
      case Decoded.Ok<JournalRecord> ok -> new Recorded(sequence, ok.value());
      case Decoded.Malformed<JournalRecord> malformed ->
          new Unreadable(sequence, malformed.rejection().sentence());
    };
  }
}
