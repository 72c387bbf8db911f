package org.alphadelta.node.p2p.tunnel;

import static org.alphadelta.protocol.governance.Actors.v;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.TunnelMessage.Routes;

/** A neighbor that has dialed this node, unless it is unclaimed. It records what it is sent. */
final class FakeNeighbor implements Neighbor {

  static final GenesisPairId PAIR = Pairs.testnet(Actors.committee(4, 0), 1000).id();

  final List<PeerMessage> sent = new ArrayList<>();
  final Deque<Runnable> unwritten = new ArrayDeque<>();
  PublicKey nodeKey;
  List<PublicKey> memberKeys;
  List<PublicKey> sentryOf = List.of();
  Routes routes = Routes.NONE;
  long chargedNanos;
  boolean isPrivatePeer;
  boolean seeksOtherPath;
  boolean isUnclaimed;
  Optional<Neighbor> relay = Optional.empty();

  FakeNeighbor(int validator) {
    nodeKey = v(validator);
    memberKeys = List.of(nodeKey);
  }

  FakeNeighbor offering(int validator) {
    routes = new Routes(List.of(), List.of(), List.of(v(validator)), List.of());
    return this;
  }

  <M extends PeerMessage> List<M> got(Class<M> type) {
    return sent.stream().filter(type::isInstance).map(type::cast).toList();
  }

  void readsAll() {
    while (!unwritten.isEmpty()) {
      unwritten.remove().run();
    }
  }

  @Override
  public PublicKey nodeKey() {
    return nodeKey;
  }

  @Override
  public void chargeCpu(long workNanos) {
    chargedNanos += workNanos;
  }

  @Override
  public boolean inbound() {
    return !isUnclaimed;
  }

  @Override
  public Optional<GenesisPairId> pair() {
    return Optional.of(PAIR);
  }

  @Override
  public Optional<Neighbor> relay() {
    return relay;
  }

  @Override
  public boolean needsFasterPath() {
    return seeksOtherPath;
  }

  @Override
  public boolean usesUnclaimedAddress() {
    return isUnclaimed;
  }

  @Override
  public boolean isReplaceableByVouchedPath() {
    return isUnclaimed;
  }

  @Override
  public boolean isProbablyDead() {
    return false;
  }

  @Override
  public List<PublicKey> memberKeys() {
    return memberKeys;
  }

  @Override
  public List<PublicKey> guardedMembers() {
    return sentryOf;
  }

  @Override
  public List<PublicKey> guardedMachines() {
    return List.of();
  }

  @Override
  public boolean isOwnSentry() {
    return false;
  }

  @Override
  public boolean isPrivatePeer() {
    return isPrivatePeer;
  }

  @Override
  public Routes routes() {
    return routes;
  }

  @Override
  public void send(PeerMessage message, Runnable written) {
    sent.add(message);
    unwritten.add(written);
  }
}
