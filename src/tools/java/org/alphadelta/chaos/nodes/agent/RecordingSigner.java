package org.alphadelta.chaos.nodes.agent;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.message.Vote;

/**
 * The key with which behaviours sign in a user's own home, which must stay usable. It notes the
 * newest vote or proposal of each chain on disk before it signs. For a height far ahead it returns
 * an invalid signature, because the validator could otherwise not vote until that height. Honest
 * nodes discard such a message before they verify it. Thread-safe.
 */
final class RecordingSigner implements Signer {
  /** The node may be one height behind its peers, and they keep messages for their next height. */
  static final int MAX_HEIGHTS_AHEAD = 2;

  /** From this round on, the whole height is noted at once, so that a flood needs only one sync. */
  private static final int FAR_ROUND = 100;

  private static final Signature INVALID = Signature.of(new byte[Signature.LENGTH]);

  /** The parts of {@link org.alphadelta.core.chain.Purpose#signingBytes}. */
  private record Signable(
      @Field(1) String purpose, @Field(2) ChainId chain, @Field(3) Bytes content) {}

  private static final Codec<Signable> SIGNABLE =
      Codec.of(Signable.class, "signing bytes", 2 * Codec.SMALL_BYTES);

  private final Signer key;
  private final Watermarks watermarks;
  private final Map<ChainId, Long> heights = new HashMap<>();
  private final Map<ChainId, Position> newest = new HashMap<>();

  RecordingSigner(Signer key, Watermarks watermarks) {
    this.key = key;
    this.watermarks = watermarks;
  }

  /** Reports the height that one of the home's chains is deciding. */
  synchronized void onHeightReached(ChainId chain, long height) {
    heights.merge(chain, height, Math::max);
  }

  @Override
  public PublicKey publicKey() {
    return key.publicKey();
  }

  @Override
  public Signature sign(Bytes message) {
    Optional<Signable> parts = SIGNABLE.decode(message).toOptional();
    Optional<Position> position = parts.flatMap(known -> decodePosition(known.content()));
    return position.isEmpty() || tryRecordPosition(parts.orElseThrow().chain(), position.get())
        ? key.sign(message)
        : INVALID;
  }

  private static Optional<Position> decodePosition(Bytes content) {
    return Vote.CODEC
        .decode(content)
        .toOptional()
        .<OwnMessage>map(vote -> new OwnMessage.OfVote(new SignedVote(vote, INVALID)))
        .or(
            () ->
                BlockProposal.CODEC
                    .decode(content)
                    .toOptional()
                    .map(proposal -> new OwnMessage.OfProposal(proposal, INVALID)))
        .map(OwnMessage::position);
  }

  /** Returns whether the position may be signed. */
  private synchronized boolean tryRecordPosition(ChainId chain, Position position) {
    Long height = heights.get(chain);
    if (height == null) {
      return true; // No signing state of this home is about that chain.
    }
    if (position.height() > height + MAX_HEIGHTS_AHEAD) {
      return false;
    }
    if (position.compareTo(newest.getOrDefault(chain, Position.NONE)) > 0) {
      newest.put(
          chain,
          position.round() < FAR_ROUND
              ? position
              : new Position(position.height(), Integer.MAX_VALUE, SigningStep.PRECOMMIT));
      watermarks.saveForgedPositionsAndBlockStart(key.publicKey(), newest);
    }
    return true;
  }
}
