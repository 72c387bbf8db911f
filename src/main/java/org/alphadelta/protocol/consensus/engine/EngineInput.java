package org.alphadelta.protocol.consensus.engine;

import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.round.Timeout;

/** An input to the consensus engine of one chain. */
public sealed interface EngineInput {
  /**
   * Starts consensus on this height with this committee. The block at {@code height - 1} must
   * already be executed and stored durably.
   *
   * @param nowMillis the monotonic clock, by which the silence of members is measured
   */
  record StartHeight(long height, Committee committee, long nowMillis) implements EngineInput {

    public StartHeight {
      if (height < 1 || committee.isEmpty()) {
        throw new IllegalArgumentException(
            "consensus needs height >= 1 and a non-empty committee, found height " + height);
      }
    }
  }

  /**
   * Permanently forbids all keys of this validator to sign above {@code height} on this chain. The
   * limit is on disk by the time the engine has handled this input.
   */
  record StopAfter(long height) implements EngineInput {}

  /**
   * Reports the keys that have left the committee and those that are about to join it. This input
   * replaces any earlier input of its kind.
   *
   * @param departed the last height of each key that has left, by a validator change or an upgrade.
   *     A signature above that height is evidence of misbehaviour.
   * @param joining keys whose messages for the next height are buffered like those of members
   */
  record Membership(SortedMap<PublicKey, Long> departed, SortedSet<PublicKey> joining)
      implements EngineInput {}

  /** A peer sent a message. It is decoded but not yet verified. */
  record Receive(PeerIdentity peer, ConsensusMessage message) implements EngineInput {}

  /** A peer has connected. Assume that it has missed all earlier messages. */
  record MeetPeer(PeerIdentity peer) implements EngineInput {}

  /** A peer has disconnected, so the state kept for it can be dropped. */
  record ForgetPeer(String name) implements EngineInput {}

  /**
   * Reports that a block's commit certificate, at any height, contains a valid vote of this
   * validator's key. The engine compares the vote with its record of what it has signed, and stops
   * if it cannot have signed that vote (consensus rule 25).
   */
  record SeeOwn(SignedVote vote) implements EngineInput {}

  /** Asks the remote signer again, if {@link Engine#awaitsSigner} holds. */
  record AskSigner() implements EngineInput {}

  /** A timer from {@link Effect.Schedule} has expired. The engine ignores stale timers. */
  record Elapse(Timeout timeout) implements EngineInput {}

  /**
   * Delivers the block that {@link Effect.BuildBlock} requested. The caller may delay this input to
   * keep the configured interval between blocks.
   */
  record ValueBuilt(long height, int round, Hash value, Bytes body) implements EngineInput {}

  /**
   * The response to {@link Effect.ValidateBlock}, which may arrive late or never. {@code refusal}
   * is present if the block is invalid.
   */
  record ValueValidated(long height, Hash value, Optional<Rejection> refusal)
      implements EngineInput {}

  /**
   * Reports that block sync has delivered and verified the block at {@code height}, so the engine
   * stops running consensus for that height.
   */
  record HeightSynced(long height) implements EngineInput {}
}
