package org.alphadelta.harness.played;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.round.Proposers;
import org.alphadelta.protocol.ledger.AlphaView;
import org.alphadelta.protocol.ledger.BlockBuilder;
import org.alphadelta.protocol.ledger.BlockRules;
import org.alphadelta.protocol.ledger.BlockVerdict;
import org.alphadelta.protocol.ledger.BuiltBlock;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.Ledger;
import org.alphadelta.protocol.ledger.StoredAlphaView;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.pool.CompactBlock;
import org.alphadelta.protocol.ledger.pool.GossipPace;
import org.alphadelta.protocol.ledger.pool.PartialBlock;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.storage.chain.LevelBlockStore;

/**
 * The copy of a chain that the members of a {@link PlayedCommittee} share. They propose in their
 * turns, and all vote as the real validator does, so its precommit decides a block.
 */
final class PlayedChain implements AutoCloseable {
  /** The real validator verifies every signature. */
  private static final SignatureVerifier TRUSTING = (key, message, signature) -> true;

  private final LevelBlockStore store;
  private final AlphaView alpha;
  private final List<PlayedMember> members;
  private final PlayedCommittee.Timer timer;
  private final Map<Signature, SignedTransaction> pool = new LinkedHashMap<>();
  private final Map<Hash, Block> proposed = new HashMap<>();

  /** The rounds of this height in which a played member has proposed. */
  private final Set<Integer> turns = new HashSet<>();

  /** The real validator's votes for a block that has not arrived yet. */
  private final List<Vote> unanswered = new ArrayList<>();

  private ChainHead head;
  private boolean begun;
  private volatile Optional<CertifiedBlock> decided = Optional.empty();

  /** Creates Alpha's copy, or Delta's copy if {@code alphaChain} is present. */
  PlayedChain(
      ChainOrigin genesis,
      Path folder,
      Optional<PlayedChain> alphaChain,
      List<PlayedMember> members,
      PlayedCommittee.Timer timer) {
    this.store = LevelBlockStore.open(folder);
    ChainOrigin origin = store.initialize(genesis);
    this.head = ChainHead.genesis(origin);
    this.alpha =
        alphaChain.isPresent() ? alphaChain.get().alpha : new StoredAlphaView(origin, store);
    this.members = members;
    this.timer = timer;
  }

  /** Starts the first height, once the real validator runs consensus on this chain. */
  void scheduleFirstProposalOnce() {
    if (!begun) {
      begun = true;
      scheduleProposal(head.nextHeight());
    }
  }

  void onGossip(List<SignedTransaction> transfers) {
    transfers.forEach(signed -> pool.put(signed.signature(), signed));
  }

  void onProposal(Block block) {
    proposed.put(block.hash(), block);
    List<Vote> waiting = List.copyOf(unanswered);
    unanswered.clear();
    waiting.forEach(this::onRealVote);
  }

  void onProposal(CompactBlock compact) {
    PartialBlock.of(compact, pool.values()).tryAssemble().ifPresent(this::onProposal);
  }

  Duration gossipInterval() {
    return GossipPace.interval(Duration.ofMillis(head.parameters().minBlockIntervalMillis()));
  }

  Optional<Block> block(Hash value) {
    return Optional.ofNullable(proposed.get(value));
  }

  Optional<CertifiedBlock> lastDecided() {
    return decided;
  }

  /** Repeats a vote of the real validator, once the members have its block. */
  void onRealVote(Vote real) {
    Optional<Hash> missing = real.value().filter(value -> !proposed.containsKey(value));
    if (real.height() == head.nextHeight() && missing.isPresent()) {
      unanswered.add(real);
      members
          .getFirst()
          .send(head.kind(), new ConsensusMessage.ValueRequest(real.height(), missing.get()));
      return;
    }
    List<VoteSignature> votes =
        members.stream().map(member -> member.castSameVote(head.chain(), real)).toList();
    if (real.type() == VoteType.PRECOMMIT && real.height() == head.nextHeight()) {
      real.value()
          .ifPresentOrElse(
              value -> commit(CommitCertificate.of(real.height(), real.round(), value, votes)),
              () -> propose(real.height(), real.round() + 1));
    }
  }

  private void commit(CommitCertificate certificate) {
    Block block = block(certificate.value()).orElseThrow();
    CertifiedBlock certified = new CertifiedBlock(block, certificate);
    decided = Optional.of(certified);
    scheduleProposal(block.height() + 1);
    if (!(BlockRules.validateAndExecute(head, block, alpha, TRUSTING)
        instanceof BlockVerdict.Valid valid)) {
      throw new IllegalStateException("cannot execute block " + block.height());
    }
    head = Ledger.applied(head, certified, valid.executed()).storeIn(store);
    pool.values().removeIf(signed -> isSpent(signed.transaction()));
    members.forEach(PlayedMember::onHeightEnded);
    proposed.clear();
    turns.clear();
  }

  private boolean isSpent(Transaction transfer) {
    return transfer.sequence() < head.state().account(transfer.sender()).nextSequence();
  }

  private void scheduleProposal(long height) {
    ChainParameters timing = head.parameters();
    long millis = pool.isEmpty() ? timing.blockIntervalMillis() : timing.minBlockIntervalMillis();
    timer.after(Duration.ofMillis(millis), () -> propose(height, 0));
  }

  private void propose(long height, int round) {
    PublicKey proposer = Proposers.ROTATING.proposer(height, round, head.committee());
    for (PlayedMember member : members) {
      if (member.key().equals(proposer) && height == head.nextHeight() && turns.add(round)) {
        propose(member, round);
      }
    }
  }

  private void propose(PlayedMember member, int round) {
    List<SignedTransaction> candidates = new ArrayList<>(pool.values());
    if (head.kind() == ChainKind.ALPHA) {
      candidates.addAll(member.attachRecentAndListUngossiped());
    }
    if (BlockBuilder.build(
            head, alpha, member.key(), System.currentTimeMillis(), candidates, TRUSTING)
        instanceof BuiltBlock.Built built) {
      onProposal(built.block());
      member.propose(built.block(), round, head.committee().size());
    }
  }

  @Override
  public void close() {
    store.close();
  }
}
