package org.alphadelta.chaos.flood;

import com.google.common.primitives.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.wire.PeerMessage;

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

  /**
   * Returns a batch of any kind. Garbage is rare, because the node then disconnects the attacker.
   */
  FloodBatch mix() {
    if (random.nextInt(GARBAGE_IN) == 0) {
      return garbage();
    }
    return switch (random.nextInt(3)) {
      case 0 -> futureHeightVotes();
      case 1 -> futureRoundVotes();
      default -> evidence();
    };
  }

  FloodBatch futureRoundVotes() {
    return batch(this::futureRoundVote);
  }

  FloodBatch evidence() {
    return batch(this::conflictingVotes);
  }

  private static FloodBatch batch(Supplier<byte[]> maker) {
    return FloodBatch.of(Stream.generate(maker).limit(BATCH), BATCH);
  }

  FloodBatch futureHeightVotes() {
    if (ready.isEmpty()) {
      for (int i = 0; i < READY_MADE; i++) {
        ChainKind kind = randomChain();
        long above = working.applyAsLong(kind) + 1;
        long height =
            switch (i % 4) {
              case 0 -> above + random.nextInt(10);
              case 1 -> above + random.nextInt(1_000_000);
              case 2 -> Long.MAX_VALUE - random.nextInt(1_000);
              default -> above + (random.nextLong() >>> 2);
            };
        ready.add(signedVote(kind, height, random.nextInt(3)));
      }
    }
    return batch(() -> ready.get(random.nextInt(ready.size())));
  }

  /** Returns one signed vote as an encoded frame. */
  byte[] futureRoundVote() {
    ChainKind kind = randomChain();
    int round = random.nextBoolean() ? random.nextInt(MAX_ROUND) : random.nextInt(20);
    return signedVote(kind, height(kind), round);
  }

  /** Returns two conflicting votes, which count as one message. */
  private byte[] conflictingVotes() {
    ChainKind kind = randomChain();
    long height = height(kind);
    int round = random.nextInt(ROUNDS_WITH_DOUBLES);
    Vote first = randomVote(height, round);
    Vote second =
        new Vote(first.type(), height, round, randomVote(height, round).value(), key.publicKey());
    return Bytes.concat(signAndEncode(kind, first), signAndEncode(kind, second));
  }

  FloodBatch garbage() {
    if (random.nextBoolean()) {
      byte[] noise = new byte[1 + random.nextInt(MAX_GARBAGE_BYTES)];
      random.nextBytes(noise);
      return FloodBatch.of(Stream.of(noise), 1);
    }
    return FloodBatch.of(Stream.generate(this::forgedVote).limit(BATCH), BATCH + 1);
  }

  private byte[] forgedVote() {
    ChainKind kind = randomChain();
    byte[] signature = new byte[Signature.LENGTH];
    random.nextBytes(signature);
    return encodeFrame(kind, new SignedVote(randomVote(height(kind), 0), Signature.of(signature)));
  }

  private ChainKind randomChain() {
    return random.nextBoolean() ? ChainKind.ALPHA : ChainKind.DELTA;
  }

  private long height(ChainKind kind) {
    return Math.max(1, working.applyAsLong(kind));
  }

  private Vote randomVote(long height, int round) {
    Optional<Hash> value = Optional.of(FloodStatements.randomHash(random));
    VoteType type = random.nextBoolean() ? VoteType.PREVOTE : VoteType.PRECOMMIT;
    return new Vote(type, height, round, value, key.publicKey());
  }

  private byte[] signedVote(ChainKind kind, long height, int round) {
    return signAndEncode(kind, randomVote(height, round));
  }

  private byte[] signAndEncode(ChainKind kind, Vote vote) {
    return encodeFrame(kind, new SignedVote(vote, key.sign(vote.signingBytes(pair.chain(kind)))));
  }

  private static byte[] encodeFrame(ChainKind kind, SignedVote vote) {
    return FloodBatch.encodeFrame(
        new PeerMessage.ConsensusFrame(kind, new ConsensusMessage.VoteMessage(vote)));
  }
}
