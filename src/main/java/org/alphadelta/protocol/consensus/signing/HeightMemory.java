package org.alphadelta.protocol.consensus.signing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;

/**
 * What a signer keeps of its newest height, so that a node without any files can continue there
 * (consensus rule 24).
 *
 * @param messages the validator's signed messages, in signing order
 * @param lock the polka of its last precommit for a block
 * @param roundVotes the votes that justified its last round
 * @param commit the certificate of the height before. The lost node may have been the only one that
 *     had all of those precommits.
 */
@Encoded(maxBytes = HeightMemory.MAX_BYTES)
public record HeightMemory(
    @Field(value = 1, max = MAX_MESSAGES) List<OwnMessage> messages,
    @Field(2) Optional<PolkaCertificate> lock,
    @Field(value = 3, max = Committee.MAX_MEMBERS) List<SignedVote> roundVotes,
    @Field(4) Optional<CommitCertificate> commit)
    implements Canonical {
  /** The most messages that are kept, which is enough for 100 rounds. */
  static final int MAX_MESSAGES = 300;

  /** The size limit in bytes, with room for the largest committee. */
  static final int MAX_BYTES = 160 * 1024;

  public static final HeightMemory EMPTY =
      new HeightMemory(List.of(), Optional.empty(), List.of(), Optional.empty());

  public HeightMemory {
    messages = List.copyOf(messages);
    roundVotes = List.copyOf(roundVotes);
  }

  /** Returns the memory of the height that follows a certified block. */
  public HeightMemory forHeightAfter(CommitCertificate parent) {
    HeightMemory kept = forHeight(parent.height() + 1);
    return new HeightMemory(kept.messages, kept.lock, kept.roundVotes, Optional.of(parent));
  }

  /** Returns the part that is about one height. */
  public HeightMemory forHeight(long height) {
    return new HeightMemory(
        messages.stream().filter(own -> own.position().height() == height).toList(),
        lock.filter(polka -> polka.height() == height),
        roundVotes.stream().filter(signed -> signed.vote().height() == height).toList(),
        commit.filter(certificate -> certificate.height() == height));
  }

  /** Returns the newest height that is known to be final, or 0. */
  public long finalHeight() {
    return commit.map(CommitCertificate::height).orElse(0L);
  }

  public HeightMemory withRoundVotes(List<SignedVote> justification) {
    return new HeightMemory(messages, lock, justification, commit);
  }

  public HeightMemory withLock(PolkaCertificate polka) {
    return new HeightMemory(messages, Optional.of(polka), roundVotes, commit);
  }

  /** Adds a message. Beyond the limit, the oldest message outside the lock's round is dropped. */
  public HeightMemory with(OwnMessage signed) {
    List<OwnMessage> more = new ArrayList<>(messages);
    more.add(signed);
    if (more.size() > MAX_MESSAGES) {
      int lockedRound = lock.map(PolkaCertificate::round).orElse(-1);
      more.stream()
          .filter(own -> own.position().round() != lockedRound)
          .findFirst()
          .ifPresent(more::remove);
    }
    return new HeightMemory(more, lock, roundVotes, commit);
  }

  /** Returns the lock if this vote is a prevote for another block of its height. */
  public Optional<PolkaCertificate> findConflictingLock(Vote vote) {
    return lock.filter(polka -> vote.type() == VoteType.PREVOTE && polka.height() == vote.height())
        .filter(polka -> vote.value().filter(block -> !block.equals(polka.value())).isPresent());
  }

  /**
   * Returns whether a message is a proposal that was chosen without knowledge of the lock (paper
   * line 16).
   */
  public boolean isProposalIgnoringLock(OwnMessage message) {
    return message instanceof OwnMessage.OfProposal own
        && lock.filter(polka -> polka.height() == own.proposal().height())
            .filter(polka -> polka.round() > own.proposal().validRound().orElse(-1))
            .isPresent();
  }
}
