package org.alphadelta.node.chain.mempool;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.BoundedMap;
import org.alphadelta.protocol.ledger.pool.Source;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage.Recognition.Verdict;

/**
 * Chooses the peers to which a transaction is gossiped, so that it reaches each validator once.
 *
 * <ul>
 *   <li>A member sends the transactions of non-members to every machine of all members.
 *   <li>It passes a member's overdue transaction to its siblings, the other machines of its
 *       validator, because their proposals may always be signed first.
 *   <li>An observer sends a transfer to one member, the sender's <em>entry</em>. Each time the
 *       sender is overdue, the next member becomes its entry.
 *   <li>An observer that reaches no member sends to all its configured peers. Without those, it
 *       repeats to one untrusted peer after the other.
 *   <li>A sentry passes its peers' transfers to its validator, and does not store them. It could
 *       not get rid of those that the validator refuses, so they would take the room of others.
 *   <li>An observer passes on a member's transaction only once it is overdue. An honest member has
 *       sent it to the others, but a dishonest one may have given it to this node alone, to block
 *       another transaction with the same sequence number.
 * </ul>
 *
 * <p>Not thread-safe.
 */
final class GossipRoutes {
  /** The number of senders whose change of entry is remembered. */
  private static final int MAX_MOVED_SENDERS = 5_000;

  /** Serves thousands of senders in one sweep, so it does not classify the peers for each. */
  interface Rotation {
    /**
     * Moves one sender to its next entry, and returns the recipients of its transactions.
     *
     * @param earlier the number of earlier repeats, in case other senders have displaced its record
     */
    List<PeerConnection> rotate(List<SignedTransaction> transactions, int earlier);
  }

  private final Collection<PeerConnection> peers;
  private final BoundedMap<PublicKey, Integer> moves = new BoundedMap<>(MAX_MOVED_SENDERS);
  private Predicate<PublicKey> proposes = key -> true;
  private final Predicate<PublicKey> isOwnKey;
  private final boolean signs;

  /** Creates the routes. {@code peers} is a live view of the open connections. */
  GossipRoutes(Collection<PeerConnection> peers, Optional<ValidatorKeys> keys) {
    this.signs = keys.isPresent();
    this.isOwnKey = key -> keys.filter(own -> own.holds(key)).isPresent();
    this.peers = peers;
  }

  void setProposers(Committee committee) {
    proposes = committee::contains;
  }

  /** Returns whether a peer can get new transactions. Other peers would only send them back. */
  private static boolean receivesGossip(PeerConnection peer) {
    return peer.peerClass() != PeerClass.UNTRUSTED || !peer.guardedMembers().isEmpty();
  }

  /** Returns the recipients of each new transaction from this source, for the current peers. */
  Function<SignedTransaction, List<PeerConnection>> recipientsOfNewTransactions(Source source) {
    if (isSeenAsMember()) {
      List<PeerConnection> all = recipientsAsMember(source, false);
      return signed -> all;
    }
    if (source.member()) {
      return signed -> List.of();
    }
    List<PeerConnection> all = peersExceptSource(source, GossipRoutes::receivesGossip);
    boolean isSentry = peers.stream().anyMatch(peer -> peer.isPrivatePeer() && isMember(peer));
    Map<PublicKey, List<PeerConnection>> ways =
        connectionsByProposer(isSentry ? peersExceptSource(source, GossipRoutes::isMember) : all);
    return signed ->
        signed.isTransfer() && !ways.isEmpty()
            ? List.of(selectPeerBySenderHash(signed.transaction().sender(), ways))
            : all;
  }

  /**
   * Returns the recipients of overdue transactions from this source, for the current peers.
   * Configured observers get them too, because they may know better members.
   */
  Rotation recipientsOfOverdue(Source source) {
    if (isSeenAsMember()) {
      List<PeerConnection> all = recipientsAsMember(source, true);
      return (transactions, earlier) -> all;
    }
    List<PeerConnection> all = peersExceptSource(source, GossipRoutes::receivesGossip);
    List<PeerConnection> lastResort =
        all.isEmpty() ? peersExceptSource(source, peer -> true) : List.of();
    List<PeerConnection> observers =
        all.stream().filter(peer -> !isMember(peer) && peer.guardedMembers().isEmpty()).toList();
    Map<PublicKey, List<PeerConnection>> ways = connectionsByProposer(all);
    return (transactions, earlier) -> {
      PublicKey sender = transactions.getFirst().transaction().sender();
      int moved = moves.get(sender).orElse(earlier) + 1;
      moves.put(sender, moved);
      if (!lastResort.isEmpty()) {
        return List.of(lastResort.get(Math.floorMod(moved, lastResort.size())));
      }
      if (ways.isEmpty() || !transactions.stream().allMatch(SignedTransaction::isTransfer)) {
        return all;
      }
      return Stream.concat(Stream.of(selectPeerBySenderHash(sender, ways)), observers.stream())
          .toList();
    };
  }

  /**
   * Returns the machine of this sentry's validator that gets a peer's transfers. It is empty on
   * other nodes, and while the validator is away, because a sentry is then an ordinary observer.
   */
  Optional<PeerConnection> findPipe(PeerConnection from) {
    if (signs || from.isPrivatePeer()) {
      return Optional.empty();
    }
    List<PeerConnection> guarded = new ArrayList<>(0);
    for (PeerConnection peer : peers) {
      if (peer.isPrivatePeer()
          && !peer.isProbablyDead()
          && peer.memberKeys().stream().anyMatch(proposes)) {
        guarded.add(peer);
      }
    }
    return guarded.isEmpty()
        ? Optional.empty()
        : Optional.of(guarded.get(Math.floorMod(from.nodeKey().hashCode(), guarded.size())));
  }

  /**
   * Returns whether some member may count this node as a member. That member would not forward this
   * node's transactions, whatever this node's own chain says about the committee.
   */
  private boolean isSeenAsMember() {
    return signs
        && peers.stream()
            .anyMatch(
                peer ->
                    isMember(peer)
                        && peer.standing().recognition().orElse(Verdict.MEMBER) == Verdict.MEMBER);
  }

  private static boolean isMember(PeerConnection peer) {
    return peer.peerClass() == PeerClass.MEMBER;
  }

  /** Configured peers get a copy, so that the operator's observers know what is pending. */
  private List<PeerConnection> recipientsAsMember(Source source, boolean isOverdue) {
    boolean entersHere = !source.member();
    return peersExceptSource(
        source,
        peer ->
            isMember(peer)
                ? entersHere || (isOverdue && peer.memberKeys().stream().anyMatch(isOwnKey))
                : peer.peerClass() == PeerClass.PINNED && !peer.isOwnSentry());
  }

  private List<PeerConnection> peersExceptSource(Source source, Predicate<PeerConnection> wanted) {
    return peers.stream()
        .filter(peer -> wanted.test(peer) && !peer.name().equals(source.name()))
        .toList();
  }

  /**
   * Returns the live connections that lead to each proposer: those of its machines, or else those
   * of its sentries. A member counts once, so that it cannot attract more senders by naming many
   * sentries.
   */
  private Map<PublicKey, List<PeerConnection>> connectionsByProposer(
      List<PeerConnection> candidates) {
    Map<PublicKey, List<PeerConnection>> ways = new HashMap<>();
    Map<PublicKey, List<PeerConnection>> direct = new HashMap<>();
    for (PeerConnection peer : candidates) {
      if (!peer.isProbablyDead()) {
        peer.guardedMembers()
            .forEach(key -> ways.computeIfAbsent(key, first -> new ArrayList<>()).add(peer));
        peer.memberKeys()
            .forEach(key -> direct.computeIfAbsent(key, first -> new ArrayList<>()).add(peer));
      }
    }
    direct
        .values()
        .forEach(machines -> machines.sort(Comparator.comparing(PeerConnection::nodeKey)));
    ways.putAll(direct);
    ways.keySet().removeIf(proposes.negate());
    return ways;
  }

  /**
   * Ranks the members by rendezvous hashing. All observers then agree on a sender's entry, which
   * keeps its transfers in order, and a member that comes or goes moves only its own senders.
   */
  private PeerConnection selectPeerBySenderHash(
      PublicKey sender, Map<PublicKey, List<PeerConnection>> ways) {
    Map<Hash, List<PeerConnection>> ranked = new TreeMap<>();
    ways.forEach((member, through) -> ranked.put(rendezvousHash(sender, member), through));
    int moved = moves.get(sender).orElse(0);
    List<PeerConnection> through =
        List.copyOf(ranked.values()).get(Math.floorMod(moved, ranked.size()));
    return through.get(Math.floorMod(sender.hashCode() + moved / ranked.size(), through.size()));
  }

  private static Hash rendezvousHash(PublicKey sender, PublicKey member) {
    return Sha256.plain(sender.bytes(), member.bytes());
  }
}
