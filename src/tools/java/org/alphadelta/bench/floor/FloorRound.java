package org.alphadelta.bench.floor;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.alphadelta.bench.floor.FloorMessage.Step;
import org.alphadelta.bench.load.Latencies;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.Signer;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.storage.disk.DiskFile;
import org.alphadelta.storage.disk.FileDisk;

/**
 * A minimal consensus protocol that serves as a benchmark baseline. It does only the unavoidable
 * work: propose, prevote, precommit and store the block.
 *
 * <p>Each vote is signed and synced before it is sent. Votes are verified until there is a quorum,
 * and each transaction is verified once. There are no timeouts, no ledger state and no mempool. If
 * one validator fails, all validators stall. Signatures use the same code as in a node.
 */
final class FloorRound {
  private static final int VOTE_BYTES = 64;
  private static final long MAX_BLOCK_BYTES = 64L << 20;

  private final int self;
  private final List<KeyPair> validators;
  private final Signer signer;
  private final Bytes block;

  private final DiskFile votes;
  private final DiskFile blocks;
  private final Consumer<FloorMessage> broadcast;
  private final SignatureVerifier verifier = Ed25519.verifier();
  private final MonotonicClock clock = MonotonicClock.system();
  private final Map<Step, Set<Integer>> voters = new EnumMap<>(Step.class);
  private final Latencies latencies = new Latencies();
  private final List<FloorMessage> early = new ArrayList<>();
  private Optional<FloorMessage> proposal = Optional.empty();
  private boolean precommitted;
  private long height;
  private long begun;
  private long stored;
  private long syncs;

  /**
   * Creates the protocol state of one validator.
   *
   * @param self this validator's index in {@code validators}
   * @param block the block that it proposes
   * @param directory holds the files to which votes and blocks are synced
   * @param broadcast sends a message to all other validators, and also delivers proposals to this
   *     one
   */
  FloorRound(
      int self,
      List<KeyPair> validators,
      Bytes block,
      Path directory,
      Consumer<FloorMessage> broadcast) {
    this.self = self;
    this.validators = List.copyOf(validators);
    this.signer = validators.get(self);
    this.block = block;

    this.votes = new FileDisk().create(directory.resolve("votes" + self));
    this.blocks = new FileDisk().create(directory.resolve("blocks" + self));
    this.broadcast = broadcast;
  }

  long height() {
    return height;
  }

  long syncs() {
    return syncs;
  }

  /** Returns the times from the start of each height until its block was durable. */
  Latencies latencies() {
    return latencies;
  }

  void start() {
    startNextHeight();
  }

  void onMessage(FloorMessage message) {
    if (message.height() > height) {
      early.add(message);
    } else if (message.height() == height && isWanted(message)) {
      if (!message.isGenuine(validators.get(message.sender()).publicKey(), verifier)) {
        throw new IllegalStateException("invalid signature from validator " + message.sender());
      }
      prevoteOrCountVote(message);
    }
  }

  /**
   * Returns whether consensus still needs the message. A second proposal is not needed, and neither
   * is a vote for a step that already has a quorum.
   */
  private boolean isWanted(FloorMessage message) {
    return message.step() == Step.PROPOSE
        ? proposal.isEmpty()
        : !hasQuorum(votersOf(message.step()).size());
  }

  private Set<Integer> votersOf(Step step) {
    return voters.computeIfAbsent(step, first -> new HashSet<>());
  }

  private boolean hasQuorum(int count) {
    return 3 * count > 2 * validators.size();
  }

  private void prevoteOrCountVote(FloorMessage message) {
    if (message.step() == Step.PROPOSE) {
      if (!FloorBlock.isSigned(message.block(), verifier)) {
        throw new IllegalStateException("invalid transaction signature in a block");
      }
      proposal = Optional.of(message);
      vote(Step.PREVOTE, message.value());
    } else {
      votersOf(message.step()).add(message.sender());
    }
    precommitOrCommitIfQuorum();
  }

  private void precommitOrCommitIfQuorum() {
    if (proposal.isEmpty()) {
      return;
    }
    if (!precommitted && hasQuorum(votersOf(Step.PREVOTE).size())) {
      precommitted = true;
      vote(Step.PRECOMMIT, proposal.get().value());
    }
    if (precommitted && hasQuorum(votersOf(Step.PRECOMMIT).size())) {
      commitBlock(proposal.get().block());
    }
  }

  private void vote(Step step, Hash value) {
    FloorMessage own = FloorMessage.sign(step, height, self, value, Bytes.EMPTY, signer);
    votes.write((long) step.ordinal() * VOTE_BYTES, own.signature().bytes());
    sync(votes);
    votersOf(step).add(self);
    broadcast.accept(own);
  }

  private void commitBlock(Bytes decided) {
    blocks.write(stored, decided);
    sync(blocks);
    stored = stored > MAX_BLOCK_BYTES ? 0 : stored + decided.length();
    latencies.add(clock.nanos() - begun);
    startNextHeight();
  }

  private void sync(DiskFile file) {
    file.sync();
    syncs++;
  }

  private void startNextHeight() {
    height++;
    begun = clock.nanos();
    proposal = Optional.empty();
    precommitted = false;
    voters.clear();
    if (height % validators.size() == self) {
      Hash value = Sha256.tagged("adn/floor/" + height, block);
      broadcast.accept(FloorMessage.sign(Step.PROPOSE, height, self, value, block, signer));
    }
    List<FloorMessage> kept = List.copyOf(early);
    early.clear();
    kept.forEach(this::onMessage);
  }
}
