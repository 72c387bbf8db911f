package org.alphadelta.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.node.p2p.Peer;
import org.alphadelta.node.p2p.PeerClassification;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.Scope;
import org.alphadelta.protocol.wire.Wanted;

/** A fake peer that the test controls. */
public final class FakePeer {
  public final PeerConnection connection;

  /** The CPU time that recipients have charged for this peer's responses. */
  public final AtomicLong chargedNanos = new AtomicLong();

  private final TestProbe<Peer.Command> heard;
  private final Consumer<PeerConnection.Event> to;
  private int handled;

  public FakePeer(ActorSystemRun actors, String name, Consumer<PeerConnection.Event> to) {
    this(actors, name, PeerClass.UNTRUSTED, to);
  }

  public FakePeer(
      ActorSystemRun actors, String name, PeerClass peerClass, Consumer<PeerConnection.Event> to) {
    this(actors, peer -> connection(peer, name, peerClass), to);
  }

  public FakePeer(
      ActorSystemRun actors,
      Function<ActorRef<Peer.Command>, PeerConnection> connect,
      Consumer<PeerConnection.Event> to) {
    this.heard = actors.probe();
    this.to = to;
    this.connection = connect.apply(heard.getRef());
    connection.standing().setCpuChargeCallback(chargedNanos::addAndGet);
  }

  /** Returns an outbound connection to a peer that has no genesis yet. */
  public static PeerConnection connection(
      ActorRef<Peer.Command> peer, String name, PeerClass peerClass) {
    return new PeerConnection(
        peer,
        KeyPair.ofSeed(Sha256.plain(Bytes.utf8(name)).bytes()).publicKey(),
        new Wanted.Unknown(NetworkId.TESTNET, 0),
        Scope.BOOTSTRAP,
        false,
        name + ":1",
        new PeerClassification(peerClass, List.of(), Optional.empty()));
  }

  /** Returns an inbound connection from a numbered validator of this pair. */
  public static PeerConnection ofMember(
      ActorRef<Peer.Command> peer, int validator, GenesisPair pair) {
    return new PeerConnection(
        peer,
        Actors.v(validator),
        new Wanted.Pair(pair.id()),
        Scope.FULL,
        true,
        "member " + validator,
        new PeerClassification(PeerClass.MEMBER, List.of(Actors.v(validator)), Optional.empty()));
  }

  /** Returns a connection from a numbered validator under the node key of {@code name}. */
  public static PeerConnection ofMember(ActorRef<Peer.Command> peer, int validator, String name) {
    PeerConnection connection = connection(peer, name, PeerClass.MEMBER);
    List<PublicKey> keys = List.of(Actors.v(validator));
    connection.standing().set(new PeerClassification.Rank(PeerClass.MEMBER, keys, keys));
    return connection;
  }

  /** Returns the next command for this peer's connection, of any kind. */
  public Peer.Command next() {
    return heard.receiveMessage();
  }

  public FakePeer connects() {
    to.accept(new PeerConnection.Opened(connection));
    return this;
  }

  public void hangsUp() {
    to.accept(new PeerConnection.Closed(connection));
  }

  public FakePeer says(PeerMessage message) {
    to.accept(new PeerConnection.Received(connection, message, 0, message.canonical().length()));
    return this;
  }

  /** Like {@link #hears}, and also reports the message as written to the socket. */
  public <T extends PeerMessage> T reads(Class<T> type) {
    while (true) {
      Peer.Command command = next();
      if (command instanceof Peer.Send send) {
        send.written().ifPresent(Runnable::run);
        if (type.isInstance(send.frame().message())) {
          return type.cast(send.frame().message());
        }
      }
    }
  }

  /** Asserts that the node closes the connection, and returns the text of its goodbye. */
  public String isClosed(GoodbyeReason reason) {
    while (true) {
      if (next() instanceof Peer.Close close) {
        assertThat(close.reason()).isEqualTo(reason);
        return close.text();
      }
    }
  }

  /**
   * Returns the next message of this type. Other messages are skipped, but a goodbye fails the
   * test.
   */
  public <T extends PeerMessage> T hears(Class<T> type) {
    while (true) {
      Peer.Command command = next();
      assertThat(command).isNotInstanceOf(Peer.Close.class);
      if (command instanceof Peer.Send send && type.isInstance(send.frame().message())) {
        return type.cast(send.frame().message());
      }
    }
  }

  /** Receives the next message of this type. Running the result reports it as written. */
  public Runnable takesLater(Class<? extends PeerMessage> type) {
    while (true) {
      Peer.Command command = next();
      handled += command instanceof Peer.Handled ? 1 : 0;
      if (command instanceof Peer.Send send && type.isInstance(send.frame().message())) {
        return send.written().orElseThrow();
      }
    }
  }

  /**
   * Asserts that this many of its messages were acknowledged in total and that nothing was sent to
   * it.
   */
  public void isHandled(int messages) {
    for (; handled < messages; handled++) {
      assertThat(next()).isInstanceOf(Peer.Handled.class);
    }
    hearsNothing();
    assertThat(handled).isEqualTo(messages);
  }

  /** Asserts that no message was sent to this peer. Acknowledgements do not count. */
  public void hearsNothing() {
    List<Peer.Command> said = new ArrayList<>();
    assertThatThrownBy(
            () ->
                heard.fishForMessage(
                    ActorSystemRun.SILENCE,
                    command -> {
                      if (command instanceof Peer.Handled) {
                        handled++;
                        return FishingOutcomes.continueAndIgnore();
                      }
                      said.add(command);
                      return FishingOutcomes.complete();
                    }))
        .as("heard %s", said)
        .isInstanceOf(AssertionError.class);
  }
}
