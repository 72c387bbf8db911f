package org.alphadelta.protocol.consensus.round;

import org.alphadelta.core.Hash;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.SignedVote;

/**
 * An input to the {@link Driver} of one height. Signatures, membership and certificates have
 * already been verified.
 */
public sealed interface DriverInput {
  /**
   * Tells the state machine to run the rounds ({@code true}) or only to collect messages ({@code
   * false}). The first {@code true} enters the first round, and a later {@code true} resumes the
   * current round.
   */
  record Act(boolean acting) implements DriverInput {}

  record ProposalSeen(SignedProposal proposal) implements DriverInput {}

  record VoteSeen(SignedVote vote) implements DriverInput {}

  record PolkaSeen(PolkaCertificate certificate) implements DriverInput {}

  /**
   * Reports a vote or proposal that this validator signed. If a crash lost the inputs that led to
   * the message, the round, step and lock are restored from the message itself.
   */
  record OwnSigned(OwnMessage message) implements DriverInput {}

  record Validated(Hash value, Validity validity) implements DriverInput {}

  record Built(int round, Hash value) implements DriverInput {}

  record Elapsed(Timeout timeout) implements DriverInput {}
}
