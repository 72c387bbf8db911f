package org.alphadelta.protocol.genesis;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Purpose;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.CanonicalWriter;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.ledger.block.Block;

/**
 * What a node or a signer knows about the end of a network that has lost its quorum
 * (docs/design.md#relaunch). {@code adn signer stop} writes it. It holds no secret, and a reader
 * believes only its signatures.
 *
 * @param awaitsSigner whether this comes from a node whose remote signer must be stopped too
 */
@Encoded(maxBytes = StopReport.MAX_BYTES)
public record StopReport(
    @Field(value = 1, max = MAX_CHAINS) List<ChainEnd> chains, @Field(2) boolean awaitsSigner)
    implements Canonical {
  public static final int MAX_CHAINS = 16;
  public static final int MAX_BYTES = 64 << 20;
  public static final Codec<StopReport> CODEC = Codec.of(StopReport.class);

  public StopReport {
    chains = List.copyOf(chains);
  }

  /**
   * The end of one chain.
   *
   * @param blocks the newest certified block, that of the split, and the blocks for which {@code
   *     votes} are
   * @param votes the precommits that certify the first two, every later precommit for a block, and
   *     the prevotes that have locked this validator
   * @param stopped signatures by which keys declare that they sign nothing more on this chain, and
   *     that {@code votes} has all their later precommits for blocks
   */
  @Encoded(maxBytes = MAX_BYTES)
  public record ChainEnd(
      @Field(1) ChainId chain,
      @Field(value = 2, max = MAX_BLOCKS) List<Block> blocks,
      @Field(value = 3, max = MAX_VOTES) List<SignedVote> votes,
      @Field(value = 4, max = MAX_KEYS) List<VoteSignature> stopped)
      implements Canonical {
    public static final int MAX_BLOCKS = 12;
    public static final int MAX_VOTES = 10_000;
    public static final int MAX_KEYS = 1_000;

    public ChainEnd {
      blocks = List.copyOf(blocks);
      votes = List.copyOf(votes);
      stopped = List.copyOf(stopped);
    }

    /** Signs with each key. The keys must have stopped signing durably. */
    public static ChainEnd of(
        ChainId chain, List<Block> blocks, List<SignedVote> votes, List<? extends Signer> keys) {
      Bytes text = signingBytes(chain, votes);
      return new ChainEnd(
          chain,
          blocks,
          votes,
          keys.stream().map(key -> new VoteSignature(key.publicKey(), key.sign(text))).toList());
    }

    /** Returns the keys whose signatures in {@link #stopped} are valid. */
    public List<PublicKey> stoppedKeys(SignatureVerifier verifier) {
      Bytes text = signingBytes(chain, votes);
      return stopped.stream()
          .filter(one -> verifier.verify(one.validator(), text, one.signature()))
          .map(VoteSignature::validator)
          .toList();
    }

    private static Bytes signingBytes(ChainId chain, List<SignedVote> votes) {
      CanonicalWriter content = new CanonicalWriter();
      votes.forEach(vote -> content.element(1, vote.canonical()));
      return Purpose.STOP.signingBytes(chain, content.toBytes());
    }
  }

  /**
   * Groups the precommits among these votes by height, round and block, in that order. Most groups
   * are no quorum.
   */
  public static Stream<CommitCertificate> groupPrecommits(Stream<SignedVote> votes) {
    Map<CommitCertificate, Map<PublicKey, VoteSignature>> groups =
        new TreeMap<>(
            Comparator.comparingLong(CommitCertificate::height)
                .thenComparingInt(CommitCertificate::round)
                .thenComparing(CommitCertificate::value));
    for (SignedVote signed : votes.toList()) {
      Vote vote = signed.vote();
      if (vote.type() == VoteType.PRECOMMIT && vote.value().isPresent()) {
        var unsigned =
            new CommitCertificate(vote.height(), vote.round(), vote.value().get(), List.of());
        groups
            .computeIfAbsent(unsigned, first -> new TreeMap<>())
            .put(vote.validator(), new VoteSignature(vote.validator(), signed.signature()));
      }
    }
    return groups.entrySet().stream()
        .map(
            group -> {
              CommitCertificate at = group.getKey();
              return CommitCertificate.of(
                  at.height(), at.round(), at.value(), group.getValue().values());
            });
  }
}
