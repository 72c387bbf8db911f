package org.alphadelta.actor.peer;

import akka.actor.typed.ActorRef;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.wire.Destination;
import org.alphadelta.wire.FrameKind;
import org.alphadelta.wire.PeerMessage;
import org.alphadelta.wire.Scope;

/**
 * An actor that receives a certain group of peer messages. It is notified of each connection before
 * any message from that connection. {@code as} wraps events in the actor's command type and may be
 * called on any thread.
 */
public record Recipient<T>(
    Destination destination,
    Optional<ChainKind> chain,
    ActorRef<T> actor,
    Function<PeerConnection.Event, T> as) {

  /** Returns a recipient that is not restricted to one chain. */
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

  boolean takes(PeerMessage message) {
    return message.frameKind().isFor(destination)
        && (chain.isEmpty()
            || !(message instanceof PeerMessage.OfChain named)
            || named.chain() == chain.get());
  }

  /**
   * Returns whether peers with this scope may send messages to this recipient. If not, the
   * recipient is not notified of them, because they would reject its messages too.
   */
  boolean hears(Scope scope) {
    return Arrays.stream(FrameKind.values())
        .anyMatch(kind -> kind.isFor(destination) && scope.phase().takes(kind));
  }

  void tell(PeerConnection.Event event) {
    actor.tell(as.apply(event));
  }
}
