package org.alphadelta.protocol.consensus.engine;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Family;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.consensus.message.Certificates;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.round.DriverOutput;
import org.alphadelta.protocol.consensus.round.RecentRounds;
import org.alphadelta.protocol.consensus.round.RoundValue;
import org.alphadelta.protocol.consensus.round.Timeout;

/**
 * One entry of the consensus write-ahead log: an input to the consensus state machine, or a message
 * that this validator signed. Replaying the entries in order rebuilds the state of the height.
 */
public sealed interface LogEntry extends Canonical {
  /** The size limit of an entry in bytes. The largest entry is a checkpoint. */
  int MAX_BYTES = RecentRounds.MAX_BYTES + Certificates.MAX_BYTES + Codec.SMALL_BYTES;

  Codec<LogEntry> CODEC = Codec.oneOf("log entry", MAX_BYTES, family());

  private static Family<LogEntry> family() {
    return Family.of(LogEntry.class)
        .with(1, Acting.class)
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
        .with(5, "body", BodyReceived.class, Codec.of(BodyReceived.class))
        .with(6, Judged.class)
        .with(7, "elapsed", Elapsed.class, Timeout.CODEC.as(Elapsed::new, Elapsed::timeout))
        .with(8, Built.class)
        .with(9, "own", Own.class, OwnMessage.CODEC.as(Own::new, Own::message))
        .with(10, "dropped", BodyDropped.class, Codec.of(BodyDropped.class))
        .with(11, "checkpoint", RoundCheckpoint.class, Codec.of(RoundCheckpoint.class))
        .build();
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

  @Encoded(maxBytes = MAX_BYTES)
  record BodyReceived(@Field(1) Hash value, @Field(2) Bytes body) implements LogEntry {}

  record Judged(@Field(1) Hash value, @Field(2) boolean valid) implements LogEntry {}

  record Elapsed(Timeout timeout) implements LogEntry {}

  /**
   * Records that this node built a block to propose. This log entry is synced to disk before the
   * proposal is signed (consensus rule 23).
   */
  @Encoded(maxBytes = MAX_BYTES)
  record Built(@Field(1) int round, @Field(2) Hash value, @Field(3) Bytes body)
      implements LogEntry {}

  record Own(OwnMessage message) implements LogEntry {}

  /** Records that a block's body and validation result were dropped. */
  record BodyDropped(@Field(1) Hash value) implements LogEntry {}

  /**
   * Stands for all earlier entries, except bodies and validation results (consensus rule 35).
   *
   * @param own this validator's recent messages, which end with its last
   * @param forgottenOwn how many more it has signed at this height
   */
  @Encoded(maxBytes = MAX_BYTES)
  record RoundCheckpoint(
      @Field(1) RecentRounds rounds,
      @Field(value = 2, max = RecentRounds.MAX_ENTRIES) List<OwnMessage> own,
      @Field(3) long forgottenOwn,
      @Field(value = 4, max = RecentRounds.MAX_ENTRIES) List<DueMessage> unsigned)
      implements LogEntry {
    public RoundCheckpoint {
      own = List.copyOf(own);
      unsigned = List.copyOf(unsigned);
    }
  }

  /**
   * A vote or proposal that is not signed yet.
   *
   * @param valid the polka on which a re-proposal relies
   */
  record DueMessage(
      @Field(1) int round,
      @Field(2) SigningStep step,
      @Field(3) Optional<Hash> value,
      @Field(4) Optional<RoundValue> valid)
      implements Canonical {

    static DueMessage of(DriverOutput due) {
      if (due instanceof DriverOutput.Propose o) {
        return new DueMessage(
            o.round(),
            SigningStep.PROPOSAL,
            Optional.of(o.value()),
            o.validRound().map(round -> new RoundValue(round, o.value())));
      }
      DriverOutput.Cast vote = (DriverOutput.Cast) due;
      return new DueMessage(
          vote.round(), SigningStep.of(vote.type()), vote.value(), Optional.empty());
    }

    DriverOutput toDriverOutput() {
      return step == SigningStep.PROPOSAL
          ? new DriverOutput.Propose(
              round, value.orElseThrow(), valid.map(RoundValue::round), Optional.empty())
          : new DriverOutput.Cast(
              step == SigningStep.PREVOTE ? VoteType.PREVOTE : VoteType.PRECOMMIT, round, value);
    }
  }
}
