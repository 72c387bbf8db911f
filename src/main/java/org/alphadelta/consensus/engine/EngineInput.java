package org.alphadelta.consensus.engine;

import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.consensus.message.SignedVote;
import org.alphadelta.consensus.round.Timeout;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.Committee;

/** An input to the consensus engine of one chain. */
public sealed interface EngineInput {
  /**
   * Starts consensus on this height with this committee. The ledger must have durably executed
   * {@code height - 1}.
   */
  record StartHeight(long height, Committee committee) implements EngineInput {
    public StartHeight {
      if (height < 1 || committee.isEmpty()) {
        throw new IllegalArgumentException(
            "consensus needs height >= 1 and a non-empty committee, found height " + height);
      }
    }
  }

  /**
   * Permanently forbids this key to sign above this height on this chain. The limit is durable when
   * the call returns.
   */
  record StopAfter(long height) implements EngineInput {}

  /**
   * Reports that the {@code departed} keys left the committee after block {@code height}. Their
   * signatures above that height are evidence. This input replaces any earlier split.
   */
  record CommitteeSplit(long height, SortedSet<PublicKey> departed) implements EngineInput {
    public CommitteeSplit {
      departed = new TreeSet<>(departed);
    }
  }

  /** A peer sent a message. It is decoded but not yet verified. */
  record Receive(PeerIdentity peer, ConsensusMessage message) implements EngineInput {}

  /** A peer has connected. Assume that it has missed all earlier messages. */
  record MeetPeer(PeerIdentity peer) implements EngineInput {}

  /** A peer has disconnected, so the state kept for it can be dropped. */
  record ForgetPeer(String name) implements EngineInput {}

  /**
   * A block's certificate, at any height, contains a valid signature of this validator's key. The
   * engine checks it against the signing state (consensus rule 25).
   */
  record SeeOwn(SignedVote vote) implements EngineInput {}

  /** A timer from {@link Effect.Schedule} has expired. The engine ignores stale timers. */
  record Elapse(Timeout timeout) implements EngineInput {}

  /** The response to {@link Effect.BuildBlock}. The caller may delay it for the block interval. */
  record ValueBuilt(long height, int round, Hash value, Bytes body) implements EngineInput {}

  /**
   * The response to {@link Effect.ValidateBlock}, which may arrive late or never. {@code refusal}
   * is present if the block is invalid.
   */
  record ValueValidated(long height, Hash value, Optional<Rejection> refusal)
      implements EngineInput {}

  /**
   * Block sync has delivered and verified the block of this height, so the engine stops working on
   * it.
   */
  record HeightSynced(long height) implements EngineInput {}
}
