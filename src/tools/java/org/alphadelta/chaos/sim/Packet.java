package org.alphadelta.chaos.sim;

import java.util.Optional;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.ledger.Block;
import org.alphadelta.wire.Envelope;
import org.alphadelta.wire.PeerMessage;

/**
 * A message on the simulated network. It holds the decoded message and the hash of its encoding.
 */
sealed interface Packet {
  Hash digest();

  record Consensus(ConsensusMessage message, Hash digest) implements Packet {}

  /** A block sync message: a status, a request or a response. */
  record Sync(PeerMessage message, Hash digest) implements Packet {}

  /**
   * Passes a message through the real wire encoder and decoder. Returns empty if the decoder
   * rejects it.
   */
  static Optional<Consensus> of(ConsensusMessage message) {
    Bytes bytes = message.canonical();
    return decoded(message, bytes).toOptional().map(m -> new Consensus(m, Sha256.plain(bytes)));
  }

  /**
   * Passes a block sync message through the real wire encoder and decoder. Returns empty if the
   * decoder rejects it.
   */
  static Optional<Sync> of(PeerMessage message) {
    Bytes bytes = new Envelope(message).canonical();
    return Envelope.decode(message.frameKind(), bytes)
        .toOptional()
        .filter(PeerMessage.class::isInstance)
        .map(m -> new Sync((PeerMessage) m, Sha256.plain(bytes)));
  }

  /** Returns the block in the message, if it is a proposal with a body. */
  static Optional<Block> block(ConsensusMessage message, VerificationCache cache) {
    return message instanceof ConsensusMessage.ProposalMessage m
        ? m.body().flatMap(cache::block)
        : Optional.empty();
  }

  private static Decoded<? extends ConsensusMessage> decoded(
      ConsensusMessage message, Bytes bytes) {
    return switch (message) {
      case ConsensusMessage.ProposalMessage m ->
          ConsensusMessage.ProposalMessage.CODEC.decode(bytes);
      case ConsensusMessage.VoteMessage m -> ConsensusMessage.VoteMessage.CODEC.decode(bytes);
      case ConsensusMessage.PolkaMessage m -> ConsensusMessage.PolkaMessage.CODEC.decode(bytes);
      case ConsensusMessage.ValueRequest m -> ConsensusMessage.ValueRequest.CODEC.decode(bytes);
      case ConsensusMessage.ValueResponse m -> ConsensusMessage.ValueResponse.CODEC.decode(bytes);
      case ConsensusMessage.HeightQuery m -> ConsensusMessage.HeightQuery.CODEC.decode(bytes);
      case ConsensusMessage.HeightAnswer m -> ConsensusMessage.HeightAnswer.CODEC.decode(bytes);
    };
  }
}
