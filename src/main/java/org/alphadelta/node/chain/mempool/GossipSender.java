package org.alphadelta.node.chain.mempool;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.chain.mempool.TransactionRelay.GossipDue;
import org.alphadelta.node.chain.mempool.TransactionRelay.Offered;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.protocol.ledger.pool.GossipPace;
import org.alphadelta.protocol.ledger.pool.TransactionPool.Source;
import org.alphadelta.protocol.ledger.pool.TransactionTracker;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.Limits;
import org.alphadelta.protocol.wire.PeerMessage.TransactionGossip;

/**
 * Sends the mempool's transactions to peers: new ones in batches, overdue ones again, and the
 * backlog to each new peer. {@link GossipRoutes} chooses the recipients. It runs inside {@link
 * TransactionRelay}.
 */
final class GossipSender {
  private final ActorRef<TransactionRelay.Command> relay;
  private final TransactionRelay.Timer timer;
  private final Map<String, PeerConnection> connections = new LinkedHashMap<>();
  private final GossipRoutes routes;

  /**
   * The new transactions that wait for the end of the interval, in order of arrival. They do not
   * wait if nothing was gossiped recently, if one is urgent, or if they fill a message.
   */
  private final Map<PeerConnection, List<SignedTransaction>> fresh = new LinkedHashMap<>();

  /** The peers that have not read their last repeated offer. They get no other until they have. */
  private final Set<PeerConnection> unread = new HashSet<>();

  /** Whether a {@link GossipDue} is on its way. */
  private boolean collecting;

  private Duration gossipInterval = GossipPace.MIN_INTERVAL;

  GossipSender(
      ActorRef<TransactionRelay.Command> relay,
      TransactionRelay.Timer timer,
      Optional<ValidatorKeys> keys) {
    this.relay = relay;
    this.timer = timer;
    this.routes = new GossipRoutes(connections.values(), keys);
  }

  void onPeerConnected(PeerConnection connection) {
    connections.put(connection.name(), connection);
  }

  void onPeerDisconnected(PeerConnection connection) {
    connections.remove(connection.name(), connection);
    unread.remove(connection);
    fresh.remove(connection);
  }

  void onOfferWritten(PeerConnection peer) {
    unread.remove(peer);
  }

  void onIntervalEnded() {
    collecting = false;
    flushNewTransactions();
  }

  void onMempoolUpdate(Mempool.GossipNews news) {
    switch (news) {
      case Mempool.Fresh added -> enqueueNew(added);
      case Mempool.Proposers(Committee committee) -> routes.setProposers(committee);
      case Mempool.Restored(List<TransactionTracker.Offer> offers) ->
          connections.values().stream()
              .filter(GossipRoutes::receivesGossip)
              .forEach(to -> sendBacklog(to, offers));
      case Mempool.Backlog(String peer, List<TransactionTracker.Offer> offers) ->
          Optional.ofNullable(connections.get(peer)).ifPresent(to -> sendBacklog(to, offers));
      case Mempool.Overdue(List<TransactionTracker.Offer> offers) -> resendOverdue(offers);
    }
  }

  /** Sends a new peer the pending transactions that it would get if they were new. */
  private void sendBacklog(PeerConnection peer, List<TransactionTracker.Offer> offers) {
    Map<Source, Function<SignedTransaction, List<PeerConnection>>> bySource = new HashMap<>();
    List<SignedTransaction> missed = new ArrayList<>();
    for (TransactionTracker.Offer offer : offers) {
      var route =
          bySource.computeIfAbsent(
              offer.from().orElse(Mempool.PORT), routes::recipientsOfNewTransactions);
      offer.transactions().stream()
          .filter(signed -> route.apply(signed).contains(peer))
          .forEach(missed::add);
    }
    if (!missed.isEmpty()) {
      sendUnlessBusy(peer, missed);
    }
  }

  /**
   * Gossips overdue transactions. If they have no route, an untrusted peer may be the only way to
   * the committee.
   */
  private void resendOverdue(List<TransactionTracker.Offer> offers) {
    Optional<PeerConnection> lastResort = pickRandomUntrustedPeer();
    Map<PeerConnection, List<SignedTransaction>> byPeer = new LinkedHashMap<>();
    for (TransactionTracker.Offer offer : offers) {
      Source source = offer.from().orElse(Mempool.PORT);
      List<PeerConnection> peers = routes.rotateRecipientsOfOverdue(source, offer.transactions());
      if (peers.isEmpty() && !routes.isFinalHopFor(source)) {
        peers = lastResort.filter(peer -> !peer.name().equals(source.name())).stream().toList();
      }
      for (PeerConnection peer : peers) {
        byPeer.computeIfAbsent(peer, key -> new ArrayList<>()).addAll(offer.transactions());
      }
    }
    byPeer.forEach(this::sendUnlessBusy);
  }

  /** Picks at random, because a rotation could give one sender the same peer every time. */
  private Optional<PeerConnection> pickRandomUntrustedPeer() {
    List<PeerConnection> untrusted =
        connections.values().stream().filter(peer -> !GossipRoutes.receivesGossip(peer)).toList();
    return untrusted.isEmpty()
        ? Optional.empty()
        : Optional.of(untrusted.get(ThreadLocalRandom.current().nextInt(untrusted.size())));
  }

  private void sendUnlessBusy(PeerConnection peer, List<SignedTransaction> transactions) {
    if (unread.add(peer)) {
      List<TransactionGossip> frames = TransactionGossip.batches(transactions);
      frames.subList(0, frames.size() - 1).forEach(peer::send);
      peer.send(frames.getLast(), relay, new Offered(peer));
    }
  }

  private void enqueueNew(Mempool.Fresh news) {
    var route = routes.recipientsOfNewTransactions(news.source());
    boolean full = false;
    for (SignedTransaction signed : news.transactions()) {
      for (PeerConnection peer : route.apply(signed)) {
        List<SignedTransaction> waiting = fresh.computeIfAbsent(peer, key -> new ArrayList<>());
        waiting.add(signed);
        full |= waiting.size() >= Limits.MAX_GOSSIPED_TRANSACTIONS;
      }
    }
    gossipInterval = news.interval();
    if (news.urgent() || full || !collecting) {
      flushNewTransactions();
    }
  }

  private void flushNewTransactions() {
    if (fresh.isEmpty()) {
      return;
    }
    if (!collecting) {
      collecting = true;
      timer.schedule(gossipInterval, () -> relay.tell(new GossipDue()));
    }
    while (!fresh.isEmpty()) {
      // Equal lists hold the same objects, so comparing them is cheaper than hashing them.
      List<SignedTransaction> waiting = fresh.values().iterator().next();
      List<PeerConnection> alike =
          fresh.keySet().stream().filter(peer -> waiting.equals(fresh.get(peer))).toList();
      TransactionGossip.batches(waiting).forEach(batch -> PeerConnection.broadcast(alike, batch));
      alike.forEach(fresh::remove);
    }
  }
}
