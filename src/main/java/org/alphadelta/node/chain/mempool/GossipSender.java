package org.alphadelta.node.chain.mempool;

import akka.actor.typed.ActorRef;
import com.google.common.collect.Collections2;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.socket.SharedFrame;
import org.alphadelta.node.p2p.socket.SocketLoop;
import org.alphadelta.protocol.ledger.pool.GossipPace;
import org.alphadelta.protocol.ledger.pool.Source;
import org.alphadelta.protocol.ledger.pool.TransactionTracker.Entry;
import org.alphadelta.protocol.ledger.pool.TransactionTracker.Repeat;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.Limits;
import org.alphadelta.protocol.wire.PeerMessage.TransactionGossip;

/**
 * Sends the mempool's transactions to peers: new ones in batches, and overdue ones again. {@link
 * GossipRoutes} chooses the recipients, and each {@link GossipLink} has its own queue and pace. It
 * runs inside {@link Mempool}.
 *
 * <p>Governance transactions are sent at once. One that depends on transfers also follows them
 * through the queue.
 */
final class GossipSender {
  private final ActorRef<Mempool.Command> mempool;
  private final Mempool.Timer timer;
  private final ChainKind chain;

  /** The newest connection to each peer, by its node key. */
  private final Map<PublicKey, GossipLink> links = new LinkedHashMap<>();

  private final GossipRoutes routes;

  /** Whether a {@link Mempool.GossipDue} is on its way. New transactions then wait for it. */
  private boolean collecting;

  private Duration interval = GossipPace.MIN_INTERVAL;

  GossipSender(
      ActorRef<Mempool.Command> mempool,
      Mempool.Timer timer,
      ChainKind chain,
      Optional<ValidatorKeys> keys) {
    this.mempool = mempool;
    this.timer = timer;
    this.chain = chain;
    this.routes = new GossipRoutes(Collections2.transform(links.values(), link -> link.peer), keys);
  }

  void setProposers(Committee committee) {
    routes.setProposers(committee);
  }

  /** A new peer gets what is pending with the next repeats. */
  void onPeerConnected(PeerConnection peer) {
    if (findLink(peer).isEmpty()) {
      var link = new GossipLink(peer, chain);
      Optional.ofNullable(links.put(peer.nodeKey(), link)).ifPresent(GossipLink::close);
    }
  }

  void onPeerDisconnected(PeerConnection peer) {
    findLink(peer).ifPresent(GossipLink::close);
    links.values().removeIf(link -> link.peer.equals(peer));
  }

  /** Returns empty once the connection has closed or was replaced. */
  Optional<GossipLink> findLink(PeerConnection peer) {
    return Optional.ofNullable(links.get(peer.nodeKey())).filter(link -> link.peer.equals(peer));
  }

  private GossipLink linkOf(PeerConnection routed) {
    return Objects.requireNonNull(links.get(routed.nodeKey()));
  }

  void onMore(PeerConnection peer, long position) {
    findLink(peer)
        .ifPresent(
            link -> {
              boolean wasPaused = !link.hasCredit();
              link.onMore(position);
              if (wasPaused) {
                link.sendQueued(SharedFrame::new);
              }
            });
  }

  /**
   * Returns the link on which a sentry passes on this peer's transfers unstored. Other threads
   * classify the peers, so a second call may find none.
   */
  Optional<GossipLink> findPipe(PeerConnection from) {
    return routes.findPipe(from).map(this::linkOf);
  }

  /**
   * Gossips transactions that have just entered the mempool. They wait for the end of the interval,
   * unless nothing was gossiped recently, they are urgent, or they fill a frame.
   */
  void sendNew(List<Entry> fresh, boolean isUrgent, Duration pace) {
    interval = pace;
    Map<Source, Function<SignedTransaction, List<PeerConnection>>> bySource = new HashMap<>();
    Map<GossipLink, List<SignedTransaction>> governance = new LinkedHashMap<>();
    boolean hasFullFrame = false;
    for (Entry entry : fresh) {
      SignedTransaction signed = entry.signed();
      var route = bySource.computeIfAbsent(entry.source(), routes::recipientsOfNewTransactions);
      for (PeerConnection peer : route.apply(signed)) {
        GossipLink link = linkOf(peer);
        if (signed.isTransfer()) {
          link.queue.addNew(entry);
          hasFullFrame |= link.queue.size() >= Limits.MAX_GOSSIPED_TRANSACTIONS && link.hasCredit();
        } else {
          governance.computeIfAbsent(link, first -> new ArrayList<>()).add(signed);
        }
      }
    }
    if (isUrgent || hasFullFrame || !collecting || !governance.isEmpty()) {
      sendQueued();
    }
    governance.forEach(GossipLink::sendGovernance);
  }

  /** Repeats overdue transactions, and asks each paused link again. Call it once a second. */
  void sendRepeats(List<Repeat> repeats) {
    for (GossipLink link : links.values()) {
      link.queue.removeGone();
      if (!link.hasCredit()) {
        link.requestMore();
      }
    }
    Map<GossipLink, List<SignedTransaction>> governance = new LinkedHashMap<>();
    Map<Source, GossipRoutes.Rotation> bySource = new HashMap<>();
    for (Repeat repeat : repeats) {
      List<SignedTransaction> governing =
          repeat.transactions().stream().filter(signed -> !signed.isTransfer()).toList();
      var route = bySource.computeIfAbsent(repeat.from(), routes::recipientsOfOverdue);
      for (PeerConnection peer : route.rotate(repeat.transactions(), repeat.earlier())) {
        GossipLink link = linkOf(peer);
        if (governing.size() < repeat.entries().size()) {
          link.queue.addRepeat(repeat);
        }
        if (!governing.isEmpty()) {
          governance.computeIfAbsent(link, first -> new ArrayList<>()).addAll(governing);
        }
      }
    }
    if (!repeats.isEmpty()) {
      sendQueued();
    }
    governance.forEach(GossipLink::repeatGovernance);
  }

  void onIntervalEnded() {
    collecting = false;
    sendQueued();
  }

  private void sendQueued() {
    List<SharedFrame> frames = new ArrayList<>();
    SocketLoop.runWithDeferredWakeups(
        () -> links.values().forEach(link -> link.sendQueued(gossip -> share(frames, gossip))));
    if (!frames.isEmpty() && !collecting) {
      collecting = true;
      timer.schedule(interval, () -> mempool.tell(new Mempool.GossipDue()));
    }
  }

  /** Equal frames hold the same objects, so comparing them is cheaper than hashing them. */
  private static SharedFrame share(List<SharedFrame> frames, TransactionGossip gossip) {
    for (SharedFrame frame : frames) {
      if (frame.message().equals(gossip)) {
        return frame;
      }
    }
    frames.add(new SharedFrame(gossip));
    return frames.getLast();
  }
}
