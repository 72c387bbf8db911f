package org.alphadelta.node.serial;

import akka.serialization.SerializerWithStringManifest;
import java.io.NotSerializableException;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.JournalFormat;
import org.alphadelta.journal.JournalRecord;

/**
 * Serializes every journal event as the canonical bytes of its journal record, under a single Akka
 * manifest. The record hashes are verified elsewhere, during replay and by the journal verifier.
 */
public final class JournalSerializer extends SerializerWithStringManifest {
  private final EventCodecs codecs;

  public JournalSerializer(EventCodecs codecs) {
    this.codecs = codecs;
  }

  @Override
  public int identifier() {
    return JournalFormat.SERIALIZER;
  }

  @Override
  public String manifest(Object linked) {
    return JournalFormat.MANIFEST;
  }

  @Override
  public byte[] toBinary(Object linked) {
    if (linked instanceof HashLinked<?> event) {
      return event.record().canonical().toArray();
    }
    throw new UnsafeState("not a linked event: " + linked.getClass().getName());
  }

  @Override
  public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
    if (!manifest.equals(JournalFormat.MANIFEST)) {
      throw new NotSerializableException(
          "the journal record has the unknown manifest '" + manifest + "'");
    }
    JournalRecord record =
        JournalRecord.CODEC
            .decode(Bytes.of(bytes))
            .orThrow(why -> new NotSerializableException(why.sentence()));
    return switch (codecs.decode(record)) {
      case EventReading.Known known -> new HashLinked<>(record, known.event());
      case EventReading.Unknown unknown ->
          new HashLinked<>(
              record,
              codecs
                  .decodeForReplay(record)
                  .orElseThrow(
                      () ->
                          new NotSerializableException(
                              describePosition(record)
                                  + ": this build has no codec for "
                                  + unknown.manifest())));
      case EventReading.Malformed malformed ->
          throw new NotSerializableException(
              describePosition(record)
                  + ": "
                  + malformed.manifest()
                  + " is malformed: "
                  + malformed.why());
    };
  }

  private static String describePosition(JournalRecord record) {
    return record.stream() + " " + record.sequence();
  }
}
