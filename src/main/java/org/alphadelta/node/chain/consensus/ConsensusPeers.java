package org.alphadelta.node.chain.consensus;

import akka.util.ByteString;
import com.google.common.collect.MapMaker;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.socket.SharedFrame;
import org.alphadelta.protocol.consensus.engine.PeerIdentity;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.round.Proposers;
import org.alphadelta.protocol.ledger.pool.CompactBlock;
import org.alphadelta.protocol.wire.CompactMessage;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.PeerMessage.Recognition.Verdict;

/**
 * The connections of one chain's {@link Consensus}. Decides which peers get a message, and in which
 * form.
 */
final class ConsensusPeers {
  /**
   * The maximum number of untrusted peers that receive this node's consensus messages. The peers
   * that connected first are chosen. Without a limit, an attacker could open many connections and
   * make this node send every vote to each of them.
   */
  static final int MAX_OBSERVERS = 8;

  private final ChainKind kind;
  private final Map<String, PeerConnection> connections = new LinkedHashMap<>();

  /**
   * The names of the open connections that have delivered a message since the last status request.
   */
  private final Set<String> heard = new LinkedHashSet<>();

  /** The encoded blocks that are still queued for some peer, so that all peers share one copy. */
  private final Map<ConsensusMessage.ValueRequest, ByteString> served =
      new MapMaker().weakValues().makeMap();

  private List<PublicKey> awaited = List.of();
  private long awaitedHeight;
  private int awaitedRound;

  ConsensusPeers(ChainKind kind) {
    this.kind = kind;
  }

  void onPeerConnected(PeerConnection connection) {
    connections.put(connection.name(), connection);
    setWhetherBlockIsAwaited(connection);
  }

  /** Reserves memory for the block of a round's proposer. */
  void reserveMemoryForProposer(long height, int round, Committee committee) {
    if ((height != awaitedHeight || round != awaitedRound) && !committee.isEmpty()) {
      awaitedHeight = height;
      awaitedRound = round;
      setAwaitedSenders(List.of(Proposers.ROTATING.proposer(height, round, committee)));
    }
  }

  /**
   * Returns the connections on which to ask a member for a block, and reserves memory for its
   * answer.
   */
  List<PeerConnection> reserveMemoryAndFindConnections(PublicKey holder) {
    setAwaitedSenders(Stream.concat(awaited.stream().limit(1), Stream.of(holder)).toList());
    return connectionsOf(holder);
  }

  private void setAwaitedSenders(List<PublicKey> senders) {
    awaited = senders;
    connections.values().forEach(this::setWhetherBlockIsAwaited);
  }

  private void setWhetherBlockIsAwaited(PeerConnection peer) {
    peer.standing().setBlockAwaited(kind, !Collections.disjoint(awaited, peer.memberKeys()));
  }

  void onPeerDisconnected(PeerConnection connection) {
    if (connections.remove(connection.name(), connection)) {
      heard.remove(connection.name());
    }
  }

  void recordSender(PeerConnection connection) {
    if (connections.containsKey(connection.name())) {
      heard.add(connection.name());
    }
  }

  /** Returns the validators that have sent a message since the previous call. */
  Set<PublicKey> drainSenders() {
    Set<PublicKey> validators = new LinkedHashSet<>();
    connections.values().stream()
        .filter(connection -> heard.contains(connection.name()))
        .forEach(connection -> validators.addAll(connection.memberKeys()));
    heard.clear();
    return validators;
  }

  /** Pings all machines of all members. {@code answered} runs on other threads. */
  void pingMembers(Committee committee, Consumer<PublicKey> answered) {
    for (PeerConnection peer : connections.values()) {
      peer.keyIn(committee).ifPresent(member -> peer.ping(() -> answered.accept(member)));
    }
  }

  /** Returns the connection of a peer, or empty if it has closed. */
  Optional<PeerConnection> find(PeerIdentity peer) {
    return Optional.ofNullable(connections.get(peer.name()));
  }

  /** Returns the connections on which a member would answer this node. */
  private List<PeerConnection> connectionsOf(PublicKey member) {
    return connections.values().stream()
        .filter(peer -> peer.keys().contains(member) && !recognizesUsAs(peer, Verdict.NO_MEMBER))
        .toList();
  }

  /**
   * Broadcasts a consensus message. Peers outside the committee receive a proposal without its
   * block, and fetch the block once it is final. At most {@link #MAX_OBSERVERS} untrusted peers
   * receive the message. A member gets the block only if it counts this node as a member too.
   */
  void broadcast(ConsensusMessage message, Committee committee, Consensus.Bodies bodies) {
    List<PeerConnection> members = new ArrayList<>();
    List<PeerConnection> others = new ArrayList<>();
    int observers = 0;
    for (PeerConnection peer : connections.values()) {
      if (peer.peerClass() == PeerClass.MEMBER && recognizesUsAs(peer, Verdict.MEMBER)) {
        members.add(peer);
      } else if (peer.peerClass() != PeerClass.UNTRUSTED || ++observers <= MAX_OBSERVERS) {
        others.add(peer);
      }
    }
    sendCompactedIfPossible(members, message, committee, bodies);
    if (!others.isEmpty()) {
      send(
          others,
          message instanceof ConsensusMessage.ProposalMessage whole
              ? whole.withoutBody()
              : message);
    }
  }

  /** A compact block goes ahead of its proposal, so the receiver does not ask for the body. */
  private void sendCompactedIfPossible(
      List<PeerConnection> to,
      ConsensusMessage message,
      Committee committee,
      Consensus.Bodies bodies) {
    if (message instanceof ConsensusMessage.ProposalMessage whole
        && whole.body().isPresent()
        && to.stream().noneMatch(peer -> peer.standing().needsWholeBlocks())) {
      Optional<CompactBlock> compact =
          bodies
              .held()
              .get(whole.proposal().proposal().value())
              .flatMap(block -> bodies.sender().compactIfWorthwhile(block, committee.size()));
      if (compact.isPresent()) {
        PeerConnection.broadcast(to, new CompactMessage.CompactBody(kind, compact.get()));
        send(to, whole.withoutBody());
        return;
      }
    }
    send(to, message);
  }

  /**
   * Sends a message to several peers. It is encoded once, so slow peers share one copy of a block.
   * Peers that would drop the message are left out.
   */
  void send(Collection<PeerConnection> to, ConsensusMessage message) {
    PeerConnection.broadcast(
        to.stream().filter(peer -> !recognizesUsAs(peer, Verdict.NO_MEMBER)).toList(),
        toSharedFrame(message));
  }

  private SharedFrame toSharedFrame(ConsensusMessage message) {
    SharedFrame frame = new SharedFrame(PeerMessage.ConsensusFrame.truncatedToFrame(kind, message));
    if (message instanceof ConsensusMessage.ValueResponse block) {
      var request = new ConsensusMessage.ValueRequest(block.height(), block.value());
      return new SharedFrame(
          frame.message(), served.computeIfAbsent(request, first -> frame.bytes()));
    }
    return frame;
  }

  private static boolean recognizesUsAs(PeerConnection peer, Verdict ofThisNode) {
    return peer.standing().recognition().equals(Optional.of(ofThisNode));
  }
}
