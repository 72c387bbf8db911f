package org.alphadelta.chaos.flood;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.chaos.behavior.Forger;
import org.alphadelta.chaos.sim.SimStore;
import org.alphadelta.consensus.message.Vote;
import org.alphadelta.consensus.message.VoteType;
import org.alphadelta.consensus.round.Proposers;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.genesis.Genesis;
import org.alphadelta.genesis.GenesisGenerator;
import org.alphadelta.ledger.AlphaView;
import org.alphadelta.ledger.BlockBatch;
import org.alphadelta.ledger.BlockBuilder;
import org.alphadelta.ledger.BlockContext;
import org.alphadelta.ledger.BuiltBlock;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.ChainOrigin;
import org.alphadelta.ledger.Ledger;
import org.alphadelta.ledger.LedgerStep;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.StoredAlphaView;
import org.alphadelta.ledger.pool.Share;
import org.alphadelta.ledger.pool.TransactionPool;
import org.alphadelta.wire.PeerMessage;

/**
 * The part that the {@link SimulatedValidators} play on one chain. They keep one shared copy of the
 * chain, propose a block when it is their turn, and repeat the first vote that a real validator
 * casts in each step of a round. Not thread-safe.
 *
 * <p>Only enough of them vote to complete a quorum together with three real validators. The real
 * validators therefore decide each block, and their locks keep the chain safe.
 */
final class SimulatedChain {
  /** Blocks and transactions come from honest nodes, which have verified them. */
  private static final SignatureVerifier TRUSTING = (key, message, signature) -> true;

  private static final int REAL_VOTERS = 3;
  private static final int POOL_SIZE = 10_000;
  private static final TransactionPool.Source GOSSIP =
      new TransactionPool.Source("gossip", true, new Share(Share.Kind.VALIDATOR, "gossip"));

  /** The number of past heights for which a lagging node still gets the votes. */
  private static final int KEPT_HEIGHTS = 2;

  private record Slot(long height, int round, VoteType type) {}

  private final Map<PublicKey, KeyPair> keys = new LinkedHashMap<>();
  private final SimStore store = new SimStore();
  private final AlphaView alpha;
  private final TransactionPool pool;
  private final Map<Slot, byte[]> votes = new HashMap<>();
  private final Map<Integer, PeerMessage> proposals = new HashMap<>();
  private final Map<Hash, Bytes> bodies = new HashMap<>();

  /** The block of this height that a real validator precommitted last, and may be locked on. */
  private Optional<Hash> locked = Optional.empty();

  /** The height whose first round belongs to the attacker; see {@link #lend}. */
  private long lent;

  private ChainHead head;

  /** Creates Alpha's copy, or Delta's copy if {@code alphaChain} is present. */
  SimulatedChain(Genesis genesis, List<KeyPair> validators, Optional<SimulatedChain> alphaChain) {
    ChainOrigin origin = GenesisGenerator.origin(genesis);
    validators.forEach(key -> keys.put(key.publicKey(), key));
    store.initialize(origin);
    this.head = ChainHead.genesis(origin);
    this.alpha =
        alphaChain.map(chain -> chain.alpha).orElseGet(() -> new StoredAlphaView(origin, store));
    this.pool = new TransactionPool(POOL_SIZE, head.state(), next(), (dropped, reason) -> {});
  }

  long nextHeight() {
    return head.nextHeight();
  }

  private BlockContext next() {
    return head.next(
        head.kind() == ChainKind.DELTA ? Optional.of(alpha.newest()) : Optional.empty());
  }

  /** Applies a block. Returns false if it is not the next block, or has to wait for Alpha. */
  boolean follow(BlockBatch batch) {
    if (batch.first().height() != head.nextHeight()
        || !(Ledger.apply(head, batch, alpha, TRUSTING) instanceof LedgerStep.Applied applied)) {
      return false;
    }
    head = applied.storeIn(store);
    pool.advance(head.state(), next(), batch.transactions());
    votes.keySet().removeIf(slot -> slot.height() < head.nextHeight() - KEPT_HEIGHTS);
    proposals.clear();
    bodies.clear();
    locked = Optional.empty();
    return true;
  }

  void gossiped(List<SignedTransaction> transactions) {
    transactions.forEach(signed -> pool.addVerified(signed, GOSSIP));
  }

  /** Keeps somebody else's proposed block, which may have to be proposed again in a later round. */
  void proposed(Hash id, Bytes body) {
    bodies.put(id, body);
  }

  /**
   * Returns the encoded votes with which the simulated validators answer a real validator's vote.
   */
  byte[] answer(Vote real) {
    if (real.type() == VoteType.PRECOMMIT && real.height() == head.nextHeight()) {
      locked = real.value().or(() -> locked);
    }
    return votes.computeIfAbsent(
        new Slot(real.height(), real.round(), real.type()), first -> sign(real));
  }

  private byte[] sign(Vote real) {
    List<PeerMessage> signed =
        keys.values().stream()
            .limit(Quorum.agreementNeeded(head.committee().size()) - REAL_VOTERS)
            .map(key -> vote(real, key))
            .toList();
    return FloodBatch.of(signed).bytes();
  }

  private PeerMessage vote(Vote real, KeyPair key) {
    return new PeerMessage.ConsensusFrame(
        head.kind(), new Forger(head.chain(), key).vote(real, real.value()));
  }

  /**
   * Returns the proposal of a round of the next height, if a simulated validator proposes in it.
   */
  Optional<PeerMessage> proposal(long height, int round) {
    if (height != head.nextHeight() || (round == 0 && height == lent)) {
      return Optional.empty();
    }
    return proposer(height, round)
        .map(key -> proposals.computeIfAbsent(round, first -> propose(round, key).orElse(null)));
  }

  private Optional<KeyPair> proposer(long height, int round) {
    return Optional.ofNullable(
        keys.get(Proposers.ROTATING.proposer(height, round, head.committee())));
  }

  private Optional<PeerMessage> propose(int round, KeyPair key) {
    return locked
        .filter(bodies::containsKey)
        .or(() -> build(key))
        .map(
            id ->
                FloodStatements.proposal(
                    head.chain(), key, nextHeight(), round, id, requireNonNull(bodies.get(id))));
  }

  private Optional<Hash> build(KeyPair key) {
    if (!(BlockBuilder.build(
            head, alpha, key.publicKey(), System.currentTimeMillis(), pool.candidates(), TRUSTING)
        instanceof BuiltBlock.Built built)) {
      return Optional.empty();
    }
    proposed(built.block().hash(), built.block().canonical());
    return Optional.of(built.block().hash());
  }

  /**
   * Hands the first round of a height to the attacker, and returns the key of its proposer. Returns
   * empty if that proposer is a real validator or has already proposed.
   */
  Optional<Signer> lend(long height) {
    if (height < head.nextHeight() || (height == head.nextHeight() && proposals.containsKey(0))) {
      return Optional.empty();
    }
    lent = height;
    return proposer(height, 0).map(key -> key);
  }
}
