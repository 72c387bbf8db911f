package org.alphadelta.protocol.consensus.round;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.VoteType;

/** An output of the {@link Driver} of one height. Outputs must be performed in order. */
public sealed interface DriverOutput {
  /**
   * Asks the engine to sign and broadcast a block proposal. Unlike in the Tendermint paper, a
   * re-proposal carries the polka certificate of its valid round (addition (a) in {@code
   * docs/reference/consensus-rules.md}).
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
   * Asks the engine to broadcast a polka certificate, so that peers that missed some prevotes can
   * update their valid value. The Tendermint paper has no such message (addition (b) in {@code
   * docs/reference/consensus-rules.md}).
   */
  record ShowPolka(PolkaCertificate certificate) implements DriverOutput {}

  record EvidenceFound(Evidence evidence) implements DriverOutput {}

  /**
   * Reports that consensus needs a block that this node has not validated yet. {@code holders} are
   * the validators that proposed it or voted for it, and so should have its body.
   */
  record MissingValue(Hash value, List<PublicKey> holders) implements DriverOutput {}

  /**
   * More than two thirds of the validators precommitted a block that this node finds invalid.
   * Either those validators are faulty, or this node is.
   */
  record QuorumForInvalid(int round, Hash value, Rejection reason) implements DriverOutput {}
}
