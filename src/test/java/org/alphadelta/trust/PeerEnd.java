package org.alphadelta.trust;

import akka.actor.testkit.typed.javadsl.TestInbox;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.alphadelta.core.Hashes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.p2p.Peer;
import org.alphadelta.node.p2p.PeerClassification;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.Recipient;
import org.alphadelta.node.runtime.SignatureChecks;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.Scope;
import org.alphadelta.protocol.wire.Wanted;

/** One connection of a {@link NodeRun}, as its peer sees it. */
final class PeerEnd {
  private final TestInbox<Peer.Command> inbox = TestInbox.create();
  private final NodeRun node;
  private final PeerConnection connection;
  private final List<Recipient<?>> recipients;
  private Optional<String> dropped = Optional.empty();

  /** Opens a connection for a chain pair, or else for the search for a genesis. */
  PeerEnd(NodeRun node, Remote.Identity peer, Optional<GenesisPairId> pair) {
    this.node = node;
    this.recipients = node.recipients(pair);
    this.connection =
        new PeerConnection(
            inbox.getRef(),
            new PublicKey(Hashes.hash(peer.name()).bytes()),
            pair.<Wanted>map(Wanted.Pair::new).orElse(new Wanted.Unknown(NetworkId.TESTNET, 0)),
            pair.isPresent() ? Scope.FULL : Scope.BOOTSTRAP,
            pair.isPresent() && peer.peerClass() == PeerClass.UNTRUSTED,
            peer.name(),
            new PeerClassification(peer.peerClass(), peer.keys(), Optional.empty()));
    tell(recipients, new PeerConnection.Opened(connection));
  }

  void send(PeerMessage message) {
    List<Recipient<?>> takers =
        recipients.stream()
            .filter(to -> message.frameKind().isFor(to.destination()))
            .filter(
                to ->
                    !(message instanceof PeerMessage.OfChain named)
                        || to.chain().equals(Optional.of(named.chain())))
            .toList();
    SignatureChecks checks = node.environment().checks();
    // The lock holds back the thread that verifies attestations, so that it never races the actors.
    synchronized (checks) {
      tell(takers, new PeerConnection.Received(connection, message, 0, 0));
    }
    if (message instanceof GenesisMessage.Attestations) {
      CompletableFuture<Object> last = new CompletableFuture<>();
      checks.verifyAsync(
          connection.peerClass(),
          connection.costAccount(),
          List.of(),
          (claim, verifier) -> true,
          last::complete);
      last.join();
      node.actors().settle();
    }
  }

  /** Returns what the node has sent since the last call. */
  List<PeerMessage> receive() {
    List<PeerMessage> messages = new ArrayList<>();
    while (inbox.hasMessages()) {
      switch (inbox.receiveMessage()) {
        case Peer.Send send -> {
          messages.add((PeerMessage) send.frame().message());
          send.written()
              .ifPresent(
                  written -> {
                    written.run();
                    node.actors().settle();
                  });
        }
        case Peer.Close close -> dropped = Optional.of(close.text());
        default -> {}
      }
    }
    return messages;
  }

  /** Returns why the node has closed the connection, if it has. */
  Optional<String> dropped() {
    return dropped;
  }

  void close() {
    tell(recipients, new PeerConnection.Closed(connection));
  }

  private void tell(List<Recipient<?>> all, PeerConnection.Event event) {
    all.forEach(to -> tell(to, event));
    node.actors().settle();
  }

  private static <T> void tell(Recipient<T> to, PeerConnection.Event event) {
    to.actor().tell(to.as().apply(event));
  }
}
