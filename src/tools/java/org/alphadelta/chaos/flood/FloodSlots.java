package org.alphadelta.chaos.flood;

import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.WireClient;
import org.alphadelta.protocol.wire.Endpoint;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.SignedEndpoint;
import org.alphadelta.protocol.wire.TunnelMessage;
import org.alphadelta.protocol.wire.Wanted;

/**
 * The attack of {@link FloodKind#SLOT_GRAB}. A validator fills a node's slots as an untrusted peer,
 * and then names that peer as its sentry. From then on it replaces the connections that it loses,
 * and the sentry agrees and withdraws in turn.
 */
final class FloodSlots implements FloodAttack {

  /** The default of {@code adn.p2p.max-peers}. */
  private static final int CONNECTIONS = 64;

  /** So many addresses, each in a subnet of its own, may have all slots of a node. */
  private static final int ADDRESSES = 4;

  private static final long ROUND_MILLIS = 2_000;

  /** Nobody listens at the discard port. */
  private static final ListenAddress NOWHERE = new ListenAddress("127.0.2.4", 9);

  private record Held(WireClient connection, Thread reader) {}

  private final FloodTarget target;

  /** All victims meet one sentry, because they gossip the record that names it. */
  private final KeyPair sentry = KeyPair.generate(new SecureRandom());

  FloodSlots(FloodTarget target) {
    this.target = target;
  }

  @Override
  public void run(AttackSession session) throws IOException, InterruptedException {
    Map<Integer, Held> held = new HashMap<>();
    for (int round = 0; session.isActive(); round++) {
      for (int number = 0; number < CONNECTIONS; number++) {
        if (!held.containsKey(number)) {
          held.put(number, connect(session, number));
        }
      }
      List<PublicKey> guarded = round % 2 == 0 ? List.of() : List.of(target.key().publicKey());
      if (round == 0) {
        sendToAll(held, new GenesisMessage.Endpoints(List.of(signEndpointNamingSentry())));
      }
      sendToAll(held, new TunnelMessage.Routes(guarded, List.of(), List.of(), List.of()));
      sendToAll(held, new PeerMessage.Ping(1));
      session.pause(ROUND_MILLIS);
      held.values().removeIf(one -> !one.reader().isAlive());
    }
  }

  /** One node key can have a connection for each generation whose genesis it asks for. */
  private Held connect(AttackSession session, int number) throws IOException {
    WireClient connection =
        session.handshakeAsUntrusted(
            InetAddresses.forString("127.0." + (4 + number % ADDRESSES) + ".1"),
            sentry,
            new Wanted.Unknown(target.pair().network(), number));
    session.addHandledByVictim(1);
    return new Held(connection, session.startReader(connection, FrameKind.PONG, 0));
  }

  private SignedEndpoint signEndpointNamingSentry() {
    return SignedEndpoint.sign(
        new Endpoint(
            target.pair().network(),
            target.key().publicKey(),
            target.key().publicKey(),
            Optional.empty(),
            System.currentTimeMillis(),
            List.of(new Endpoint.Sentry(sentry.publicKey(), NOWHERE))),
        target.key());
  }

  private static void sendToAll(Map<Integer, Held> held, PeerMessage message) {
    for (Held one : held.values()) {
      try {
        one.connection().send(message);
      } catch (IOException evicted) {
        one.connection().close();
      }
    }
  }
}
