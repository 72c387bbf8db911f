package org.alphadelta.consensus.engine;

import java.util.List;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.consensus.message.Evidence;
import org.alphadelta.consensus.round.Timeout;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;

/**
 * An action that the engine asks its caller to perform, in order. A message is durable before the
 * engine returns the effect that sends it.
 */
public sealed interface Effect {
  /** Sends a message to every connected validator of this chain. */
  record Broadcast(ConsensusMessage message) implements Effect {}

  record Send(PeerIdentity to, ConsensusMessage message) implements Effect {}

  /** Sends a message to those of the given validators that are connected. */
  record SendToMembers(List<PublicKey> members, ConsensusMessage message) implements Effect {}

  /** Starts a timer. The caller passes the timeout back to the engine after {@code millis}. */
  record Schedule(Timeout timeout, long millis) implements Effect {}

  /** Requests a block to propose at this height and round. */
  record BuildBlock(long height, int round) implements Effect {}

  /**
   * Requests that a block be executed and validated. {@code fresh} means that no quorum has voted
   * for it yet, so its timestamp must still be checked against the local clock.
   */
  record ValidateBlock(long height, Hash value, Bytes body, boolean fresh) implements Effect {}

  /**
   * Reports that a block is final. The engine is idle until the next {@link
   * EngineInput.StartHeight}.
   */
  record Decided(long height, Hash value, Bytes body, CommitCertificate certificate)
      implements Effect {}

  /** Reports that the signing state now durably forbids this key to sign above this height. */
  record Marked(long height) implements Effect {}

  /**
   * Reports verified evidence of misbehaviour, which the caller journals. Each offence is reported
   * once.
   */
  record EvidenceFound(Evidence evidence) implements Effect {}

  /** Reports that a peer sent a message that no honest node sends. */
  record PeerRefused(PeerIdentity peer, Rejection reason) implements Effect {}

  /**
   * Reports that the signing state refused to sign a message. The engine continues without that
   * message.
   */
  record SigningRefused(Rejection reason) implements Effect {}

  /**
   * Reports that signing is no longer safe, for example because another process uses this key. The
   * engine stops, and the process exits with code 10.
   */
  record SafetyStop(String reason) implements Effect {}
}
