package org.alphadelta.harness.played;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.WireClient;
import org.alphadelta.node.chain.consensus.CompactSender;
import org.alphadelta.node.chain.mempool.RecentEntries;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.pool.CompactBlock;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.CompactMessage;
import org.alphadelta.protocol.wire.PeerMessage;

/** One member of a {@link PlayedCommittee}, which gossips and proposes as a node does. */
final class PlayedMember {

  private final KeyPair key;
  private final WireClient link;
  private final PlayedCommittee.Timer timer;
  private final Consumer<List<SignedTransaction>> others;
  private final List<SignedTransaction> fresh = new ArrayList<>();
  private final MonotonicClock clock = MonotonicClock.system();
  private final RecentEntries recent = new RecentEntries();
  private final CompactSender sender = new CompactSender();
  private final Duration gossipInterval;
  private boolean collecting;

  /** Creates a member whose gossip goes to the real validator and to the played {@code others}. */
  PlayedMember(
      KeyPair key,
      WireClient link,
      Duration gossipInterval,
      PlayedCommittee.Timer timer,
      Consumer<List<SignedTransaction>> others) {
    this.key = key;
    this.link = link;
    this.gossipInterval = gossipInterval;
    this.timer = timer;
    this.others = others;
  }

  PublicKey key() {
    return key.publicKey();
  }

  /** Takes a client's transfer. The first after a pause is gossiped at once. */
  void submitTransfer(SignedTransaction transfer) {
    fresh.add(transfer);
    recent.add(List.of(transfer), gossipInterval, clock.millis());
    if (!collecting) {
      gossip();
    }
  }

  /** Begins a proposal, and returns the transfers that only this member knows. */
  List<SignedTransaction> attachRecentAndListUngossiped() {
    sender.setAttachedTransactions(recent.ids(clock.millis()));
    return List.copyOf(fresh);
  }

  private void gossip() {
    collecting = !fresh.isEmpty();
    if (collecting) {
      PeerMessage.TransactionGossip.batches(fresh).forEach(this::send);
      others.accept(List.copyOf(fresh));
      fresh.clear();
      timer.after(gossipInterval, this::gossip);
    }
  }

  void propose(Block block, int round, int committee) {
    ChainId chain = block.header().chain();
    BlockProposal proposal =
        new BlockProposal(block.height(), round, block.hash(), Optional.empty(), key());
    SignedProposal signed =
        new SignedProposal(proposal, key.sign(proposal.signingBytes(chain)), Optional.empty());
    Optional<CompactBlock> compact = sender.compactIfWorthwhile(block, committee);
    compact.ifPresent(body -> send(new CompactMessage.CompactBody(chain.kind(), body)));
    Optional<Bytes> whole = compact.isPresent() ? Optional.empty() : Optional.of(block.canonical());
    send(chain.kind(), new ConsensusMessage.ProposalMessage(signed, whole));
  }

  void onHeightEnded() {
    sender.onHeightEnded();
  }

  /** Casts the same vote as the real validator. */
  VoteSignature castSameVote(ChainId chain, Vote real) {
    Vote own = new Vote(real.type(), real.height(), real.round(), real.value(), key());
    Signature signature = key.sign(own.signingBytes(chain));
    send(chain.kind(), new ConsensusMessage.VoteMessage(new SignedVote(own, signature)));
    return new VoteSignature(key(), signature);
  }

  void send(ChainKind chain, ConsensusMessage message) {
    send(new PeerMessage.ConsensusFrame(chain, message));
  }

  void send(PeerMessage message) {
    try {
      link.send(message);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
