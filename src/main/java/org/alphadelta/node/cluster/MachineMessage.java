package org.alphadelta.node.cluster;

import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Family;
import org.alphadelta.core.codec.Field;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.node.health.MachineReport;
import org.alphadelta.protocol.wire.ListenAddress;

/**
 * A message between the machines of one validator, as in {@code machine.proto}. It is never stored,
 * signed or sent to other validators.
 *
 * <p>Machines are updated one by one, and drop a message that they cannot decode. Add a new kind of
 * content instead of changing one.
 */
@Encoded(maxBytes = MachineMessage.MAX_BYTES)
public record MachineMessage(@Field(1) ListenAddress from, @Field(9) Content content)
    implements Canonical {
  /** Leaves room for Akka's headers in its frame of 256 KiB. */
  static final int MAX_BYTES = 240 * 1024;

  static final int PART_BYTES = 128 * 1024;

  public sealed interface Content {
    Family<Content> FAMILY =
        Family.of(Content.class)
            .with(9, SiblingStatus.class)
            .with(10, ReadJournal.class)
            .with(11, JournalPart.class)
            .build();
  }

  /** The heartbeat. {@code joined} is as in {@link MachineDirectory.Listed}. */
  public record SiblingStatus(@Field(1) boolean joined, @Field(2) MachineReport report)
      implements Content {}

  /**
   * Asks for an encoded {@link JournalExcerpt} from {@code offset} on. Without a stream, it asks
   * for the streams' names.
   */
  public record ReadJournal(
      @Field(1) long id,
      @Field(2) String stream,
      @Field(3) long from,
      @Field(4) int limit,
      @Field(5) int offset)
      implements Content {}

  /** Answers {@link ReadJournal}. A part of {@link #PART_BYTES} is followed by another. */
  public record JournalPart(
      @Field(1) long id, @Field(2) boolean failed, @Field(value = 3, max = PART_BYTES) Bytes bytes)
      implements Content {}

  /** The names of a journal's streams, or consecutive records of one. */
  @Encoded(maxBytes = JournalExcerpt.MAX_EXCERPT_BYTES)
  public record JournalExcerpt(
      @Field(value = 1, max = MAX_ITEMS) List<String> streams,
      @Field(value = 2, max = MAX_ITEMS) List<JournalRecord> records)
      implements Canonical {
    static final int MAX_ITEMS = 1_000;
    static final int MAX_EXCERPT_BYTES = JournalRecord.MAX_PAYLOAD + PART_BYTES;
  }
}
