package org.alphadelta.node.p2p;

import akka.actor.typed.ActorRef;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.wire.Destination;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.Scope;

/**
 * An actor that receives one category of peer messages, such as Alpha's consensus messages. The
 * actor is told that a connection is open before it receives any message from that connection.
 *
 * @param as wraps a connection event in the actor's command type; may be called on any thread
 */
public record Recipient<T>(
    Destination destination,
    Optional<ChainKind> chain,
    ActorRef<T> actor,
    Function<PeerConnection.Event, T> as) {

  /**
   * Returns a recipient through which {@code actor} receives one category of peer messages ({@code
   * destination}), for both the Alpha and the Delta chain.
   */
  public static <T> Recipient<T> of(
      Destination destination, ActorRef<T> actor, Function<PeerConnection.Event, T> as) {
    return new Recipient<>(destination, Optional.empty(), actor, as);
  }

  /** Returns a recipient for the messages of Alpha only or of Delta only. */
  public static <T> Recipient<T> of(
      Destination destination,
      ChainKind chain,
      ActorRef<T> actor,
      Function<PeerConnection.Event, T> as) {
    return new Recipient<>(destination, Optional.of(chain), actor, as);
  }

  boolean accepts(PeerMessage message) {
    return message.frameKind().isFor(destination)
        && (chain.isEmpty() || message.concerns(chain.get()));
  }

  /**
   * Returns whether a connection with this scope (its set of allowed messages) can carry any
   * message for this actor. If it cannot, the actor is not told about the connection, because the
   * peer would reject whatever the actor sent.
   */
  public boolean canReceiveIn(Scope scope) {
    return Arrays.stream(FrameKind.values())
        .anyMatch(kind -> kind.isFor(destination) && scope.phase().accepts(kind));
  }

  public void send(PeerConnection.Event event) {
    actor.tell(as.apply(event));
  }
}
