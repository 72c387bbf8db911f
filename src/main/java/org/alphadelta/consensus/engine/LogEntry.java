package org.alphadelta.consensus.engine;

import org.alphadelta.consensus.message.Certificates;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.consensus.message.OwnMessage;
import org.alphadelta.consensus.message.PolkaCertificate;
import org.alphadelta.consensus.message.SignedProposal;
import org.alphadelta.consensus.message.SignedVote;
import org.alphadelta.consensus.round.Timeout;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Family;
import org.alphadelta.core.codec.Field;

/**
 * One entry of the consensus write-ahead log: an input to the consensus state machine, or a message
 * that this validator signed. Replaying the entries in order rebuilds the state of the height.
 */
public sealed interface LogEntry extends Canonical {
  /** The size limit of an entry in bytes. The largest entry holds a block body. */
  int MAX_BYTES = ConsensusMessage.MAX_BODY_BYTES + Certificates.MAX_BYTES + Codec.SMALL_BYTES;

  Codec<LogEntry> CODEC = Codec.oneOf("log entry", MAX_BYTES, family());

  private static Family<LogEntry> family() {
    return Family.of(LogEntry.class)
        .with(1, "acting", Acting.class, acting())
        .with(
            2,
            "vote",
            VoteReceived.class,
            SignedVote.CODEC.as(VoteReceived::new, VoteReceived::vote))
        .with(
            3,
            "proposal",
            ProposalReceived.class,
            SignedProposal.CODEC.as(ProposalReceived::new, ProposalReceived::proposal))
        .with(
            4,
            "polka",
            PolkaReceived.class,
            PolkaCertificate.CODEC.as(PolkaReceived::new, PolkaReceived::certificate))
        .with(5, "body", BodyReceived.class, bodyReceived())
        .with(6, "judged", Judged.class, judged())
        .with(7, "elapsed", Elapsed.class, Timeout.CODEC.as(Elapsed::new, Elapsed::timeout))
        .with(8, "built", Built.class, built())
        .with(9, "own", Own.class, OwnMessage.CODEC.as(Own::new, Own::message))
        .complete();
  }

  @Override
  default Bytes canonical() {
    return CODEC.encode(this);
  }

  /**
   * Records whether the node takes part in consensus ({@code true}) or only listens after a restart
   * ({@code false}). The first entry with {@code true} starts the height's first round.
   */
  record Acting(@Field(1) boolean acting) implements LogEntry {}

  record VoteReceived(SignedVote vote) implements LogEntry {}

  record ProposalReceived(SignedProposal proposal) implements LogEntry {}

  record PolkaReceived(PolkaCertificate certificate) implements LogEntry {}

  record BodyReceived(@Field(1) Hash value, @Field(2) Bytes body) implements LogEntry {}

  record Judged(@Field(1) Hash value, @Field(2) boolean valid) implements LogEntry {}

  record Elapsed(Timeout timeout) implements LogEntry {}

  /**
   * Records that this node built a block to propose. This log entry is synced to disk before the
   * proposal is signed (consensus rule 23).
   */
  record Built(@Field(1) int round, @Field(2) Hash value, @Field(3) Bytes body)
      implements LogEntry {}

  record Own(OwnMessage message) implements LogEntry {}

  private static Codec<Acting> acting() {
    return Codec.of(Acting.class, "acting", Codec.SMALL_BYTES);
  }

  private static Codec<BodyReceived> bodyReceived() {
    return Codec.of(BodyReceived.class, "body received", MAX_BYTES);
  }

  private static Codec<Judged> judged() {
    return Codec.of(Judged.class, "judged", Codec.SMALL_BYTES);
  }

  private static Codec<Built> built() {
    return Codec.of(Built.class, "built", MAX_BYTES);
  }
}
