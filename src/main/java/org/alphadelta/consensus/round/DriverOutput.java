package org.alphadelta.consensus.round;

import java.util.List;
import java.util.Optional;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.consensus.message.Evidence;
import org.alphadelta.consensus.message.PolkaCertificate;
import org.alphadelta.consensus.message.VoteType;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;

/** An output of the {@link Driver} of one height. Outputs must be performed in order. */
public sealed interface DriverOutput {
  /**
   * Proposes a value. A re-proposal carries the polka certificate of its valid round (addition (a)
   * to the paper).
   */
  record Propose(
      int round, Hash value, Optional<Integer> validRound, Optional<PolkaCertificate> polka)
      implements DriverOutput {}

  record Cast(VoteType type, int round, Optional<Hash> value) implements DriverOutput {}

  record GetValue(int round) implements DriverOutput {}

  record Arm(TimeoutKind kind, int round) implements DriverOutput {}

  record EnteredRound(int round) implements DriverOutput {}

  record Decide(CommitCertificate certificate) implements DriverOutput {}

  /**
   * Broadcasts a polka certificate, so that peers that missed prevotes learn the valid value
   * (addition (b) to the paper).
   */
  record ShowPolka(PolkaCertificate certificate) implements DriverOutput {}

  record EvidenceFound(Evidence evidence) implements DriverOutput {}

  /**
   * A block is needed but has not been validated on this node. The {@code holders} should have its
   * body.
   */
  record MissingValue(Hash value, List<PublicKey> holders) implements DriverOutput {}

  /**
   * More than two thirds precommitted a block that this node finds invalid. Either they are faulty,
   * or this node is.
   */
  record QuorumForInvalid(int round, Hash value, Rejection reason) implements DriverOutput {}
}
