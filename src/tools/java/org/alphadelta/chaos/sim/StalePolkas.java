package org.alphadelta.chaos.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.consensus.message.PolkaCertificate;
import org.alphadelta.consensus.message.SignedVote;
import org.alphadelta.consensus.message.Vote;
import org.alphadelta.consensus.message.VoteSignature;
import org.alphadelta.consensus.message.VoteType;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.ledger.Block;

/**
 * Collects the prevotes of one height for a Byzantine validator. By adding its own withheld
 * prevote, it can assemble valid polkas that honest validators have not seen.
 */
final class StalePolkas {
  private final SimWorld world;
  private final ForgingSigner forger;
  private final SortedMap<Integer, SortedMap<Hash, SortedMap<PublicKey, Signature>>> prevotes =
      new TreeMap<>();
  private final SortedMap<Hash, Block> blocks = new TreeMap<>();
  private long height;

  /** A block and the polka that justifies proposing it again. */
  record Stale(Block block, PolkaCertificate polka) {}

  StalePolkas(SimWorld world, ForgingSigner forger) {
    this.world = world;
    this.forger = forger;
  }

  void receive(ConsensusMessage message) {
    if (message instanceof ConsensusMessage.VoteMessage m) {
      keep(m.vote());
    } else if (message instanceof ConsensusMessage.ProposalMessage m) {
      enter(m.height());
      m.body().flatMap(world.cache::block).ifPresent(b -> blocks.put(b.hash(), b));
    }
  }

  /**
   * Starts collecting prevotes for the later height {@code next}, and discards the prevotes and
   * blocks of the previous height. Does nothing if the committee of {@code next} is not known yet.
   */
  private void enter(long next) {
    if (next > height && world.oracle.committee(next).isPresent()) {
      height = next;
      prevotes.clear();
      blocks.clear();
    }
  }

  private void keep(SignedVote signed) {
    Vote vote = signed.vote();
    if (vote.height() == height
        && vote.type() == VoteType.PREVOTE
        && vote.value().isPresent()
        && world.cache.verify(
            vote.validator(), vote.signingBytes(world.chain), signed.signature())) {
      prevotes
          .computeIfAbsent(vote.round(), r -> new TreeMap<>())
          .computeIfAbsent(vote.value().get(), v -> new TreeMap<>())
          .put(vote.validator(), signed.signature());
    }
  }

  /** Returns the oldest polka from a round below {@code before}. */
  Optional<Stale> oldest(int before) {
    return prevotes.headMap(before).entrySet().stream()
        .flatMap(
            round ->
                round.getValue().entrySet().stream()
                    .flatMap(e -> stale(round.getKey(), e.getKey(), e.getValue()).stream()))
        .findFirst();
  }

  private Optional<Stale> stale(int round, Hash value, SortedMap<PublicKey, Signature> observed) {
    Committee committee = world.oracle.committee(height).orElse(Committee.EMPTY);
    SortedMap<PublicKey, Signature> signers = new TreeMap<>(observed);
    SignedVote mine = forger.vote(VoteType.PREVOTE, height, round, Optional.of(value)).vote();
    signers.put(mine.vote().validator(), mine.signature());
    List<VoteSignature> members = new ArrayList<>();
    signers.forEach(
        (key, signature) -> {
          if (committee.contains(key)) {
            members.add(new VoteSignature(key, signature));
          }
        });
    return Optional.ofNullable(blocks.get(value))
        .filter(b -> 3 * members.size() > 2 * committee.size())
        .map(b -> new Stale(b, PolkaCertificate.of(height, round, value, members)));
  }
}
