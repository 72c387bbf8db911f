package org.alphadelta.journal;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.CanonicalWriter;

/**
 * The parts of Akka Persistence's event envelope that are needed to read a journal without Akka.
 *
 * @param sequence Akka's sequence number within the stream
 * @param persistenceId the name of the stream
 * @param serializer the id of the serializer that wrote the payload
 */
public record AkkaEnvelope(
    long sequence, String persistenceId, int serializer, Bytes manifest, Bytes payload) {
  private static final int PAYLOAD = 1;
  private static final int SEQUENCE_NR = 2;
  private static final int PERSISTENCE_ID = 3;
  private static final int DELETED = 4;
  private static final int SERIALIZER_ID = 1;
  private static final int CONTENT = 2;
  private static final int MANIFEST = 3;
  private static final Bytes RECORD_MANIFEST = Bytes.utf8(JournalFormat.MANIFEST);

  /**
   * Parses an envelope and skips unknown fields. The layout is {@code AkkaPersistentMessage} in
   * {@code journal.proto}.
   *
   * @throws IllegalArgumentException if the bytes are not valid protobuf, or if they tell Akka to
   *     skip the event
   */
  public static AkkaEnvelope parse(byte[] bytes) {
    try {
      CodedInputStream in = CodedInputStream.newInstance(bytes);
      long sequence = 0;
      String persistenceId = "";
      AkkaEnvelope payload = new AkkaEnvelope(0, "", 0, Bytes.EMPTY, Bytes.EMPTY);
      for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
        switch (WireFormat.getTagFieldNumber(tag)) {
          case PAYLOAD -> payload = parsePayload(in, bytes);
          case SEQUENCE_NR -> sequence = in.readInt64();
          case PERSISTENCE_ID -> persistenceId = in.readString();
          case DELETED -> checkArgument(!in.readBool(), "the record is marked as deleted");
          default -> in.skipField(tag);
        }
      }
      return new AkkaEnvelope(
          sequence, persistenceId, payload.serializer, payload.manifest, payload.payload);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "the event envelope is not valid protobuf: " + e.getMessage(), e);
    }
  }

  /** Wraps a record in an envelope that Akka's journal can read. */
  public static byte[] encode(JournalRecord record) {
    Bytes payload =
        new CanonicalWriter()
            .uint(SERIALIZER_ID, JournalFormat.SERIALIZER)
            .bytes(CONTENT, record.canonical())
            .text(MANIFEST, JournalFormat.MANIFEST)
            .toBytes();
    return new CanonicalWriter()
        .element(PAYLOAD, payload)
        .uint(SEQUENCE_NR, record.sequence())
        .text(PERSISTENCE_ID, record.stream())
        .toBytes()
        .toArray();
  }

  private static AkkaEnvelope parsePayload(CodedInputStream in, byte[] bytes) throws IOException {
    int outer = in.pushLimit(in.readRawVarint32());
    int serializer = 0;
    Bytes manifest = Bytes.EMPTY;
    Bytes content = Bytes.EMPTY;
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      switch (WireFormat.getTagFieldNumber(tag)) {
        case SERIALIZER_ID -> serializer = in.readInt32();
        case CONTENT -> content = readBytesField(in, bytes);
        case MANIFEST -> manifest = readBytesField(in, bytes);
        default -> in.skipField(tag);
      }
    }
    in.popLimit(outer);
    return new AkkaEnvelope(0, "", serializer, manifest, content);
  }

  /**
   * Reads a length-delimited field. It copies the bytes only once, because node startup calls this
   * for every record.
   */
  private static Bytes readBytesField(CodedInputStream in, byte[] bytes) throws IOException {
    int length = in.readRawVarint32();
    in.skipRawBytes(length);
    return Bytes.copyOfRange(bytes, in.getTotalBytesRead() - length, in.getTotalBytesRead());
  }

  /** Returns whether the payload is a journal record. */
  public boolean holdsRecord() {
    return serializer == JournalFormat.SERIALIZER && manifest.equals(RECORD_MANIFEST);
  }
}
