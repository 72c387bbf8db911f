package org.alphadelta.actor.peer;

import akka.actor.typed.ActorRef;
import java.util.Collection;
import java.util.Optional;
import org.alphadelta.actor.LocalMessage;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.wire.PeerClass;
import org.alphadelta.wire.PeerMessage;
import org.alphadelta.wire.Scope;
import org.alphadelta.wire.Wanted;

/**
 * An established connection to another operator's node, for one genesis pair or for finding one.
 */
public record PeerConnection(
    ActorRef<Peer.Command> peer,
    PublicKey nodeKey,
    Optional<PublicKey> validator,
    Wanted wanted,
    Scope scope,
    boolean inbound,
    String address,
    PeerClassification standing) {

  /** Each connection has an actor of its own; hundreds of them are looked up all the time. */
  @Override
  public int hashCode() {
    return peer.hashCode();
  }

  /** What the peer is to this node now. */
  public PeerClass peerClass() {
    return standing.current();
  }

  public void send(PeerMessage message) {
    peer.tell(new Peer.Send(new SharedFrame(message), Optional.empty()));
  }

  /**
   * Sends a message, and tells {@code to} once it has left for the socket. Whoever serves a peer's
   * wishes waits for that before it makes the next answer, so that a peer that does not read costs
   * one answer. Nothing is told when the connection ends: that is a {@link Closed}.
   */
  public <T> void send(PeerMessage message, ActorRef<T> to, T written) {
    peer.tell(new Peer.Send(new SharedFrame(message), Optional.of(() -> to.tell(written))));
  }

  /** Sends one message to many, encoded once. */
  public static void broadcast(Collection<PeerConnection> to, PeerMessage message) {
    SharedFrame frame = new SharedFrame(message);
    to.forEach(connection -> connection.peer().tell(new Peer.Send(frame, Optional.empty())));
  }

  public Optional<GenesisPairId> pair() {
    return wanted.pairId();
  }

  /** Name of the peer in agreement and logs. */
  public String name() {
    return nodeKey.hex();
  }

  /** Events of connections, for their recipients. */
  public sealed interface Event extends LocalMessage {
    PeerConnection connection();
  }

  public record Opened(PeerConnection connection) implements Event {}

  public record Closed(PeerConnection connection) implements Event {}

  /**
   * A message from the peer. Its recipient calls {@link #done} once it holds nothing of it any
   * more, and, for a question, once its answer is sent: a peer is read on only while little of it
   * is unhandled, so that nobody can fill a mailbox. {@code delivery} numbers the messages of one
   * connection.
   */
  public record Received(PeerConnection connection, PeerMessage message, long delivery)
      implements Event {
    public void done() {
      connection.peer().tell(new Peer.Handled(delivery));
    }
  }
}
