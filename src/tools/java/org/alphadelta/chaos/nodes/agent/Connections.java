package org.alphadelta.chaos.nodes.agent;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.PeerInterceptor;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.PeerMessage;

/** The open connections of a Byzantine node, under the names that behaviours use. */
final class Connections {
  private static final Runnable NOTHING = () -> {};

  private final Function<PeerConnection, String> names;
  private final Function<PeerConnection, PairName> pairs;
  private final List<PeerConnection> open = new ArrayList<>();

  /** The connection whose message the behaviours are handling. */
  private Optional<PeerConnection> inHand = Optional.empty();

  /** What the sender of the message in hand waits for. */
  private Runnable written = NOTHING;

  Connections(Function<PeerConnection, String> names, Function<PeerConnection, PairName> pairs) {
    this.names = names;
    this.pairs = pairs;
  }

  void onOpened(PeerConnection connection) {
    open.addFirst(connection);
  }

  void onClosed(PeerConnection connection) {
    open.remove(connection);
  }

  List<String> peers(PairName pair) {
    return open.stream()
        .filter(c -> pairs.apply(c) == pair)
        .map(names)
        .distinct()
        .sorted()
        .toList();
  }

  /**
   * Lets behaviours handle a message of a connection. The first message that they send on it
   * carries {@code whenWritten}, so that a peer that reads slowly still slows down the sender. If
   * they send none, the sender goes on at once.
   */
  void runWithCurrentConnection(
      PeerConnection connection, Runnable whenWritten, Runnable behaviours) {
    inHand = Optional.of(connection);
    written = whenWritten;
    behaviours.run();
    inHand = Optional.empty();
    takeWrittenCallback().run();
  }

  private Runnable takeWrittenCallback() {
    Runnable taken = written;
    written = NOTHING;
    return taken;
  }

  /** Returns whether there was a connection for the message. */
  boolean transmit(Transmission outgoing) {
    Optional<PeerConnection> found = find(outgoing.to(), outgoing.pair(), outgoing.message());
    found.ifPresent(
        to ->
            PeerInterceptor.transmit(
                to, outgoing.message(), found.equals(inHand) ? takeWrittenCallback() : NOTHING));
    return found.isPresent();
  }

  void deliver(Transmission incoming) {
    find(incoming.from(), incoming.pair(), incoming.message())
        .ifPresent(from -> PeerInterceptor.deliver(from, incoming.message()));
  }

  void disconnect(String peer) {
    open.stream()
        .filter(connection -> names.apply(connection).equals(peer))
        .forEach(connection -> connection.close(GoodbyeReason.STOPPING, "the node is stopping"));
  }

  /** Prefers the connection in hand, and then the newest. A joiner may have two for a while. */
  private Optional<PeerConnection> find(String peer, PairName pair, PeerMessage message) {
    return Stream.concat(inHand.stream(), open.stream())
        .filter(c -> names.apply(c).equals(peer) && pairs.apply(c) == pair)
        .filter(c -> c.pair().isPresent() || c.scope().phase().accepts(message.frameKind()))
        .findFirst();
  }
}
