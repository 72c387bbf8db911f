package org.alphadelta.node.chain.mempool;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.socket.SharedFrame;
import org.alphadelta.protocol.ledger.pool.LinkQueue;
import org.alphadelta.protocol.ledger.pool.WaitingFrame;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.Limits;
import org.alphadelta.protocol.wire.PeerMessage.MoreRequest;
import org.alphadelta.protocol.wire.PeerMessage.TransactionGossip;

/**
 * One chain's gossip to one peer, which is paced by credit: at most {@link
 * Limits#GOSSIP_CREDIT_BYTES} may be unanswered.
 *
 * <p>The link counts what it has sent, and now and then puts that count between its frames as a
 * {@link MoreRequest}. The peer returns it once it has taken or refused all earlier frames. Counts
 * only grow, so a later answer makes up for any frame or answer that was lost.
 */
final class GossipLink {
  /** The link asks early, so that it need not pause while the peer has room. */
  private static final int REQUEST_EVERY_BYTES = Limits.GOSSIP_CREDIT_BYTES / 4;

  final PeerConnection peer;
  final LinkQueue queue = new LinkQueue();
  private final ChainKind chain;
  private final AtomicBoolean isGovernanceUnwritten = new AtomicBoolean();
  private Optional<WaitingFrame> incoming = Optional.empty();
  private long sent;
  private long requested;
  private long answered;

  GossipLink(PeerConnection peer, ChainKind chain) {
    this.peer = peer;
    this.chain = chain;
  }

  boolean hasCredit() {
    return sent - answered < Limits.GOSSIP_CREDIT_BYTES;
  }

  /** Sends as much of the queue as the credit allows. {@code frames} may reuse an equal frame. */
  void sendQueued(Function<TransactionGossip, SharedFrame> frames) {
    while (hasCredit() && queue.size() > 0) {
      List<SignedTransaction> taken =
          queue.take(Limits.MAX_GOSSIPED_TRANSACTIONS, TransactionGossip.CONTENT_BYTES);
      if (!taken.isEmpty()) {
        TransactionGossip gossip = new TransactionGossip(taken);
        peer.send(frames.apply(gossip));
        sent += gossip.creditBytes();
        if (sent - requested >= REQUEST_EVERY_BYTES) {
          requestMore();
        }
      }
    }
  }

  /** Passes on the frame of another peer, because this link leads to this sentry's validator. */
  void pipe(WaitingFrame frame) {
    queue.addPiped(frame);
    sendQueued(SharedFrame::new);
  }

  void requestMore() {
    requested = sent;
    peer.send(new MoreRequest(chain, sent));
  }

  void onMore(long position) {
    answered = Math.clamp(position, answered, requested);
  }

  /** Sends governance transactions, which need no credit. */
  void sendGovernance(List<SignedTransaction> transactions) {
    TransactionGossip.batches(transactions).forEach(peer::send);
  }

  /** Like {@link #sendGovernance}, unless the peer has not read the last repeat. */
  void repeatGovernance(List<SignedTransaction> transactions) {
    if (!isGovernanceUnwritten.getAndSet(true)) {
      List<TransactionGossip> frames = TransactionGossip.batches(transactions);
      frames.subList(0, frames.size() - 1).forEach(peer::send);
      peer.send(frames.getLast(), () -> isGovernanceUnwritten.set(false));
    }
  }

  /** Notes the frame of this peer that waits here, so that it ends with the connection. */
  void setIncoming(WaitingFrame frame) {
    incoming = Optional.of(frame);
  }

  void close() {
    incoming.ifPresent(WaitingFrame::abandon);
    queue.abandonPiped();
  }
}
