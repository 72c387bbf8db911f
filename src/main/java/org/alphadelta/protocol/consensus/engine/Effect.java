package org.alphadelta.protocol.consensus.engine;

import java.io.IOException;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.consensus.round.Timeout;

/**
 * An action that the consensus engine asks its caller to perform. The caller must perform effects
 * in the order returned. If an effect sends a message, the engine has already made that message
 * durable.
 */
public sealed interface Effect {
  /** Sends a message to every connected validator of this chain. */
  record Broadcast(ConsensusMessage message) implements Effect {}

  record Send(PeerIdentity to, ConsensusMessage message) implements Effect {}

  /**
   * Asks one validator for a block body. The caller may obtain the body in a cheaper way, and pass
   * it in as a response.
   */
  record RequestBody(PublicKey holder, ConsensusMessage.ValueRequest message) implements Effect {}

  /** Starts a timer. The caller passes the timeout back to the engine after {@code millis}. */
  record Schedule(Timeout timeout, long millis) implements Effect {}

  /**
   * Requests a block to propose at this height and round.
   *
   * @param mayWait whether the block may wait for transactions, because the height has a block
   *     interval and no earlier round has waited
   */
  record BuildBlock(long height, int round, boolean mayWait) implements Effect {}

  /**
   * Asks the caller to execute and validate a block. {@code fresh} is true if no quorum has voted
   * for the block yet; only then must its timestamp be checked against the local clock.
   */
  record ValidateBlock(long height, Hash value, Bytes body, boolean fresh) implements Effect {}

  /**
   * Reports that a block is final. The engine is idle until the next {@link
   * EngineInput.StartHeight}.
   */
  record Decided(long height, Hash value, Bytes body, CommitCertificate certificate)
      implements Effect {}

  /**
   * Confirms an {@link EngineInput.StopAfter}: it is now stored on disk that this validator's key
   * must never sign above {@code height} on this chain.
   */
  record Marked(long height) implements Effect {}

  /**
   * Reports verified evidence that a validator misbehaved, for the caller to write to the journal.
   * Each offence is reported once.
   */
  record EvidenceFound(Evidence evidence) implements Effect {}

  /** Reports that a peer sent a message that no honest node sends. */
  record PeerRefused(PeerIdentity peer, Rejection reason) implements Effect {}

  /** The signer has sent something that peers would refuse. The engine ignores it. */
  record Withheld(Rejection reason) implements Effect {}

  /**
   * Reports that signing is no longer safe, for example because another process uses this key. The
   * engine stops, and so does the process.
   *
   * @param storageFailure the failure of the log or the signing state, if that is the reason
   */
  record SafetyStop(String reason, Optional<IOException> storageFailure) implements Effect {}
}
