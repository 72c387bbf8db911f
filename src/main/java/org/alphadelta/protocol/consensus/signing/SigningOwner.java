package org.alphadelta.protocol.consensus.signing;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.protocol.consensus.message.OwnMessage;

/**
 * The owner of a validator's signing state on one chain, as the engine sees it. There is exactly
 * one: the remote signer if there is one ({@link RemoteSigning}), else the home ({@link
 * MessageSigner}). A signature is durable at the owner before the engine gets it.
 *
 * <p>Calls may block on the disk, but never on a remote signer. They must not be concurrent. After
 * an exception, the engine stops.
 */
public sealed interface SigningOwner permits MessageSigner, RemoteSigning {
  /** The result of {@link #sign}. */
  sealed interface Outcome {
    record Signed(OwnMessage message) implements Outcome {}

    record Refused(Rejection reason) implements Outcome {}

    /** The message will come from {@link SigningOwner#pollReplies}, if the owner signs it. */
    record Queued() implements Outcome {}
  }

  /**
   * Returns the remote signer if there is one, and otherwise the owner that stores {@code state}.
   */
  static SigningOwner of(
      ChainId chain,
      ValidatorKeys keys,
      SignState state,
      Optional<SignerChannel> signer,
      boolean hasSiblings) {
    MessageSigner local = new MessageSigner(chain, keys, state);
    return signer.isPresent() ? new RemoteSigning(local, signer.get(), hasSiblings) : local;
  }

  boolean holdsKey(PublicKey key);

  VoteGaps voteGaps();

  /**
   * Returns the key that signs a height. Returns empty if the committee names none of this
   * validator's keys, if that key's file is missing, or if the height is above the last signable
   * height.
   */
  Optional<PublicKey> keyFor(long height, Committee committee) throws IOException, SafetyViolation;

  /**
   * Starts a height, for which the write-ahead log holds these messages of the validator.
   *
   * @param count their number, including those that a checkpoint has forgotten
   * @return the last signed message, if the owner has it at hand and the log lacks it
   * @throws SafetyViolation if the log lacks more than the owner can supply
   */
  Optional<OwnMessage> reconcileLogAtHeightStart(long height, List<OwnMessage> logged, long count)
      throws IOException, SafetyViolation;

  /** Signs a message of the current height. Requests must come in signing order. */
  Outcome sign(SignRequest request) throws IOException, SafetyViolation;

  /**
   * Returns whether the owner has made a new signature since this process started (consensus rule
   * 25).
   */
  boolean hasSignedSinceStart();

  /**
   * Compares a valid signature of this validator from the network with the signing state. Its key
   * must be a member at the message's height.
   *
   * @throws SafetyViolation if a local owner has not made it. A remote signer suspends itself
   *     instead.
   */
  void reconcileSeenSignature(OwnMessage seen) throws IOException, SafetyViolation;

  /** Returns whether peers may have messages of this validator that the log of a height lacks. */
  boolean mayLackOwnMessages(long height) throws IOException, SafetyViolation;

  /** Durably ends all signing above a height, at which the validator has left the chain. */
  void forbidSigningAbove(long height) throws IOException, SafetyViolation;

  /**
   * Returns what the owner has sent since the last call. Its messages may be of earlier heights,
   * and the rest is of the current height.
   */
  default Optional<HeightMemory> pollReplies() {
    return Optional.empty();
  }

  /** Returns whether {@link #pollReplies} must be called again, even if nothing else happens. */
  default boolean needsPolling() {
    return false;
  }

  /** Reports a stalled round. An owner that serves several nodes may have signed for another. */
  default void onRoundStalled() {}
}
