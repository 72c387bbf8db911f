package org.alphadelta.consensus.round;

import org.alphadelta.consensus.message.OwnMessage;
import org.alphadelta.consensus.message.PolkaCertificate;
import org.alphadelta.consensus.message.SignedProposal;
import org.alphadelta.consensus.message.SignedVote;
import org.alphadelta.core.Hash;

/**
 * An input to the {@link Driver} of one height. Signatures, membership and certificates have
 * already been verified.
 */
public sealed interface DriverInput {
  /**
   * Switches between taking part and only listening. The first {@code true} enters the first round,
   * and a later {@code true} resumes the current round.
   */
  record Act(boolean acting) implements DriverInput {}

  record ProposalSeen(SignedProposal proposal) implements DriverInput {}

  record VoteSeen(SignedVote vote) implements DriverInput {}

  record PolkaSeen(PolkaCertificate certificate) implements DriverInput {}

  /**
   * This validator signed a message. If a crash lost the inputs that led to it, the message
   * restores the round, step and lock.
   */
  record OwnSigned(OwnMessage message) implements DriverInput {}

  record Validated(Hash value, Validity validity) implements DriverInput {}

  record Built(int round, Hash value) implements DriverInput {}

  record Elapsed(Timeout timeout) implements DriverInput {}
}
