package org.alphadelta.chaos.flood;

import com.google.common.primitives.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.consensus.message.SignedVote;
import org.alphadelta.consensus.message.Vote;
import org.alphadelta.consensus.message.VoteType;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.wire.PeerMessage;

/**
 * Creates the batches of votes and malformed frames that a Byzantine validator floods a node with.
 * Signing is slow, so votes for future heights are signed once and reused. Not thread-safe.
 */
final class FloodSource {
  private static final int BATCH = 64;
  private static final int READY_MADE = 512;
  private static final int MAX_ROUND = 1_000_000_000;
  private static final int MAX_GARBAGE_BYTES = 4096;
  private static final int ROUNDS_WITH_DOUBLES = 3;
  private static final int GARBAGE_IN = 50;
  private static final List<FloodKind> CORRECTLY_SIGNED =
      List.of(FloodKind.FUTURE_HEIGHT, FloodKind.FUTURE_ROUND, FloodKind.EVIDENCE);

  private final GenesisPairId pair;
  private final Signer key;
  private final ToLongFunction<ChainKind> working;
  private final Random random;
  private final List<byte[]> ready = new ArrayList<>();

  /**
   * Creates a source of votes that are signed with {@code key}.
   *
   * @param working gives the height that consensus is working on for each chain
   */
  FloodSource(GenesisPairId pair, Signer key, ToLongFunction<ChainKind> working, long seed) {
    this.pair = pair;
    this.key = key;
    this.working = working;
    this.random = new Random(seed);
  }

  /** Returns the next batch of encoded frames for the attacker to send in this kind of flood. */
  FloodBatch next(FloodKind kind) {
    return switch (kind) {
      case FUTURE_HEIGHT -> futureHeights();
      case FUTURE_ROUND -> batch(this::futureRound);
      case GARBAGE -> garbage();
      case EVIDENCE -> batch(this::twice);
      case ALL -> next(any());
      default ->
          throw new IllegalArgumentException(
              "the flood kind " + kind + " does not consist of votes");
    };
  }

  /**
   * Picks the kind of the next batch in a flood that mixes several kinds. {@link FloodKind#GARBAGE}
   * is picked rarely, because it makes the node disconnect the attacker.
   */
  private FloodKind any() {
    if (random.nextInt(GARBAGE_IN) == 0) {
      return FloodKind.GARBAGE;
    }
    return CORRECTLY_SIGNED.get(random.nextInt(CORRECTLY_SIGNED.size()));
  }

  private static FloodBatch batch(Supplier<byte[]> maker) {
    return FloodBatch.of(Stream.generate(maker).limit(BATCH), BATCH);
  }

  private FloodBatch futureHeights() {
    if (ready.isEmpty()) {
      for (int i = 0; i < READY_MADE; i++) {
        ChainKind kind = anyChain();
        long above = working.applyAsLong(kind) + 1;
        long height =
            switch (i % 4) {
              case 0 -> above + random.nextInt(10);
              case 1 -> above + random.nextInt(1_000_000);
              case 2 -> Long.MAX_VALUE - random.nextInt(1_000);
              default -> above + (random.nextLong() >>> 2);
            };
        ready.add(signed(kind, height, random.nextInt(3)));
      }
    }
    return batch(() -> ready.get(random.nextInt(ready.size())));
  }

  /** Returns one signed vote as an encoded frame. */
  byte[] futureRound() {
    ChainKind kind = anyChain();
    int round = random.nextBoolean() ? random.nextInt(MAX_ROUND) : random.nextInt(20);
    return signed(kind, height(kind), round);
  }

  /** Returns two conflicting votes, which count as one message. */
  private byte[] twice() {
    ChainKind kind = anyChain();
    long height = height(kind);
    int round = random.nextInt(ROUNDS_WITH_DOUBLES);
    return Bytes.concat(signed(kind, height, round), signed(kind, height, round));
  }

  private FloodBatch garbage() {
    if (random.nextBoolean()) {
      byte[] noise = new byte[1 + random.nextInt(MAX_GARBAGE_BYTES)];
      random.nextBytes(noise);
      return FloodBatch.of(Stream.of(noise), 1);
    }
    return FloodBatch.of(Stream.generate(this::forged).limit(BATCH), BATCH + 1);
  }

  private byte[] forged() {
    ChainKind kind = anyChain();
    byte[] signature = new byte[Signature.LENGTH];
    random.nextBytes(signature);
    return frame(kind, new SignedVote(vote(height(kind), 0), Signature.of(signature)));
  }

  private ChainKind anyChain() {
    return random.nextBoolean() ? ChainKind.ALPHA : ChainKind.DELTA;
  }

  private long height(ChainKind kind) {
    return Math.max(1, working.applyAsLong(kind));
  }

  private Vote vote(long height, int round) {
    Optional<Hash> value = Optional.of(FloodStatements.anyHash(random));
    VoteType type = random.nextBoolean() ? VoteType.PREVOTE : VoteType.PRECOMMIT;
    return new Vote(type, height, round, value, key.publicKey());
  }

  private byte[] signed(ChainKind kind, long height, int round) {
    Vote vote = vote(height, round);
    return frame(kind, new SignedVote(vote, key.sign(vote.signingBytes(pair.chain(kind)))));
  }

  private static byte[] frame(ChainKind kind, SignedVote vote) {
    return FloodBatch.frame(
        new PeerMessage.ConsensusFrame(kind, new ConsensusMessage.VoteMessage(vote)));
  }
}
