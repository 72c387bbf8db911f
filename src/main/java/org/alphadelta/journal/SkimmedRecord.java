package org.alphadelta.journal;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.alphadelta.core.Bytes;

/**
 * The little that decides whether a reader needs a record. It costs a fraction of decoding the
 * event, and is not verified.
 *
 * @param latestMillis neither the record nor its event is dated later
 * @param topic the event's first two fields as they are encoded. For a condition, those are its
 *     code and its subject.
 * @param height for the start of a condition, the height that it names, or 0
 */
public record SkimmedRecord(
    long sequence, String manifest, long latestMillis, Bytes topic, long height) {
  private static final int MANIFEST = 4;
  private static final int PAYLOAD = 5;
  private static final int TIME = 6;
  private static final int LAST_FIELD_OF_TOPIC = 2;
  private static final int HEIGHT_OF_CONDITION = 6;

  /** A larger number in an event is no time, but a height that stands for "never", or an amount. */
  private static final long MAX_MILLIS = Instant.parse("9999-01-01T00:00:00Z").toEpochMilli();

  /** Skims a value that Akka has stored, or returns empty if that is no record. */
  public static Optional<SkimmedRecord> of(long sequence, byte[] stored) {
    try {
      AkkaEnvelope envelope = AkkaEnvelope.parse(stored);
      return envelope.holdsRecord() && envelope.sequence() == sequence
          ? Optional.of(parse(sequence, envelope.payload().toArray()))
          : Optional.empty();
    } catch (IOException | IllegalArgumentException reportedByTheRealRead) {
      return Optional.empty();
    }
  }

  /** An event that has a time of its own has it in a field, so its largest number is a bound. */
  private static SkimmedRecord parse(long sequence, byte[] record) throws IOException {
    CodedInputStream in = CodedInputStream.newInstance(record);
    String manifest = "";
    long latest = 0;
    long height = 0;
    int topicStart = 0;
    int topicEnd = 0;
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      switch (WireFormat.getTagFieldNumber(tag)) {
        case MANIFEST -> manifest = in.readString();
        case TIME -> latest = Math.max(latest, in.readInt64());
        case PAYLOAD -> {
          int outer = in.pushLimit(in.readRawVarint32());
          topicStart = in.getTotalBytesRead();
          topicEnd = topicStart;
          for (int field = in.readTag(); field != 0; field = in.readTag()) {
            long number = readNumber(in, field);
            latest = Math.max(latest, number <= MAX_MILLIS ? number : 0);
            if (WireFormat.getTagFieldNumber(field) == HEIGHT_OF_CONDITION) {
              height = number;
            }
            if (WireFormat.getTagFieldNumber(field) <= LAST_FIELD_OF_TOPIC) {
              topicEnd = in.getTotalBytesRead();
            }
          }
          in.popLimit(outer);
        }
        default -> in.skipField(tag);
      }
    }
    return new SkimmedRecord(
        sequence, manifest, latest, Bytes.copyOfRange(record, topicStart, topicEnd), height);
  }

  /** Returns 0 for a field of another type. */
  private static long readNumber(CodedInputStream in, int tag) throws IOException {
    if (WireFormat.getTagWireType(tag) != WireFormat.WIRETYPE_VARINT) {
      in.skipField(tag);
      return 0;
    }
    return in.readInt64();
  }
}
