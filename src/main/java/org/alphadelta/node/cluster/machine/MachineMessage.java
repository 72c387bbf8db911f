package org.alphadelta.node.cluster.machine;

import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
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
 * content instead of changing one: a dropped {@link MachineView} would hide a second primary.
 */
@Encoded(maxBytes = MachineMessage.MAX_BYTES)
public record MachineMessage(@Field(1) ListenAddress from, @Field(2) Content content)
    implements Canonical {
  /** Leaves room for Akka's headers in its frame of 256 KiB. */
  static final int MAX_BYTES = 240 * 1024;

  static final int PART_BYTES = 128 * 1024;
  static final int MAX_VOTERS = 512;

  public sealed interface Content
      permits MachineView, SeenVotes, RequestPart, ExecuteRequest, Reply, OfSibling {
    Family<Content> FAMILY =
        Family.of(Content.class)
            .with(2, MachineView.class)
            .with(3, SeenVotes.class)
            .with(4, RequestPart.class)
            .with(5, PartReceived.class)
            .with(6, ExecuteRequest.class)
            .with(7, RequestDeclined.class)
            .with(8, RequestAnswered.class)
            .with(9, SiblingStatus.class)
            .with(10, ReadJournal.class)
            .with(11, JournalPart.class)
            .build();
  }

  /** A message between machines that are all active. */
  public sealed interface OfSibling extends Content {}

  /** The heartbeat. {@code joined} is as in {@link MachineDirectory.Listed}. */
  public record SiblingStatus(@Field(1) boolean joined, @Field(2) MachineReport report)
      implements OfSibling {}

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
      implements OfSibling {}

  /** Answers {@link ReadJournal}. A part of {@link #PART_BYTES} is followed by another. */
  public record JournalPart(
      @Field(1) long id, @Field(2) boolean failed, @Field(value = 3, max = PART_BYTES) Bytes bytes)
      implements OfSibling {}

  /** The names of a journal's streams, or consecutive records of one. */
  @Encoded(maxBytes = JournalExcerpt.MAX_EXCERPT_BYTES)
  public record JournalExcerpt(
      @Field(value = 1, max = MAX_ITEMS) List<String> streams,
      @Field(value = 2, max = MAX_ITEMS) List<JournalRecord> records)
      implements Canonical {
    static final int MAX_ITEMS = 1_000;
    static final int MAX_EXCERPT_BYTES = JournalRecord.MAX_PAYLOAD + PART_BYTES;
  }

  /** The votes that the holder has seen on a chain, from {@code height} down. */
  @Encoded(maxBytes = PART_BYTES)
  public record SeenVotes(
      @Field(1) ChainId chain,
      @Field(2) long height,
      @Field(value = 3, max = MAX_VOTERS) List<VoterMarks> voters)
      implements Content {}

  /** One character for each height: {@code v} for voted, {@code m} for missed, or {@code ?}. */
  public record VoterMarks(@Field(1) PublicKey voter, @Field(2) String marks) {}

  /** A piece of an encoded {@link AdminRequest}. It has no effect until {@link ExecuteRequest}. */
  public record RequestPart(
      @Field(1) long id, @Field(2) int offset, @Field(value = 3, max = PART_BYTES) Bytes bytes)
      implements Content {}

  /**
   * Names the database server too, because epochs repeat after a restore.
   *
   * @param remainingMillis the time until the request's deadline. The holder counts it from the
   *     arrival of the last part, which was earlier, so no delay of this message extends it.
   */
  public record ExecuteRequest(
      @Field(1) long id,
      @Field(2) String server,
      @Field(3) long epoch,
      @Field(4) long remainingMillis)
      implements Content {}

  /** The holder's reply to a step of the request with this id. */
  public sealed interface Reply extends Content {
    long id();
  }

  public record PartReceived(@Field(1) long id) implements Reply {}

  /** The request has not been executed, and never will be under this id. */
  public record RequestDeclined(@Field(1) long id) implements Reply {}

  @Encoded(maxBytes = MAX_BYTES)
  public record RequestAnswered(@Field(1) long id, @Field(2) HolderPort.AdminResponse response)
      implements Reply {}
}
