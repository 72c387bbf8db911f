package org.alphadelta.chaos.behavior;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.alphadelta.chaos.history.MessageKind;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.ProposalMessage;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.VoteMessage;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * A message between a Byzantine node and one peer, in either direction. It goes on unchanged unless
 * the behaviour calls {@link #drop}, {@link #replace} or {@link #delay}. These calls throw an
 * {@code IllegalStateException} once the behaviour's method has returned.
 */
public final class Message {
  private final Transmission original;
  private final String peer;
  private final Optional<Chain> chain;
  private Transmission current;
  private boolean dropped;
  private boolean passed;
  private long delayMillis;

  Message(Transmission transmission, String peer, Optional<Chain> chain) {
    this.original = transmission;
    this.current = transmission;
    this.peer = peer;
    this.chain = chain;
  }

  /** Returns the receiver of an outgoing message, or the sender of an incoming message. */
  public String peer() {
    return peer;
  }

  public MessageKind kind() {
    return current.kind();
  }

  public PeerMessage content() {
    return current.message();
  }

  public Transmission transmission() {
    return current;
  }

  /**
   * Returns whether the message belongs to consensus or block sync, and so has a {@link #chain}.
   */
  public boolean hasChain() {
    return chain.isPresent();
  }

  /**
   * Returns the chain that the message is about.
   *
   * @throws IllegalStateException unless {@link #hasChain}
   */
  public Chain chain() {
    return chain.orElseThrow(
        () ->
            new IllegalStateException(
                "a message of the kind '" + kind().label() + "' has no chain"));
  }

  public Optional<ConsensusMessage> consensus() {
    return current.consensus();
  }

  /** Returns the vote, if this is a prevote or a precommit. */
  public Optional<Vote> vote() {
    return consensus().orElse(null) instanceof VoteMessage m
        ? Optional.of(m.vote().vote())
        : Optional.empty();
  }

  /** Returns the proposal, if this is one. */
  public Optional<BlockProposal> proposal() {
    return consensus().orElse(null) instanceof ProposalMessage m
        ? Optional.of(m.proposal().proposal())
        : Optional.empty();
  }

  /** Returns the block of a proposal, if this node has seen it. */
  public Optional<Block> block() {
    if (!(consensus().orElse(null) instanceof ProposalMessage message)) {
      return Optional.empty();
    }
    return chain()
        .seen()
        .block(message.height(), message.proposal().proposal().value())
        .or(
            () ->
                message
                    .body()
                    .flatMap(body -> Block.CODEC.decode(body).toOptional())
                    .filter(block -> block.height() == message.height()));
  }

  /** Discards the message. The node's own vote or proposal then stays out of its answers too. */
  public void drop() {
    requireInHand();
    dropped = true;
  }

  /**
   * Passes on another message of the same chain instead. The node's own vote or proposal then
   * reaches only the peers to which a behaviour lets it pass, also after the rule has ended.
   */
  public void replace(ConsensusMessage other) {
    replace(new PeerMessage.ConsensusFrame(chain().name().kind(), other));
  }

  /** Passes on another message instead. */
  public void replace(PeerMessage other) {
    requireInHand();
    current = current.withMessage(Objects.requireNonNull(other, "the replacement is null"));
  }

  /** Holds the message back. Later messages overtake it. */
  public void delay(Duration time) {
    requireInHand();
    delayMillis += Math.max(0, time.toMillis());
  }

  private void requireInHand() {
    if (passed) {
      throw new IllegalStateException(
          "the message has already passed; change it before sending() or receiving() returns");
    }
  }

  void markPassed() {
    passed = true;
  }

  boolean isDropped() {
    return dropped;
  }

  boolean isReplaced() {
    return !current.equals(original);
  }

  long delayMillis() {
    return delayMillis;
  }
}
