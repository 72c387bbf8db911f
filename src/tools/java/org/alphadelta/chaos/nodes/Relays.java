package org.alphadelta.chaos.nodes;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLSocket;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.NodeTls;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.protocol.wire.ListenAddress;

/**
 * A relay in front of each node. A relay ends TLS with its node's key, and dials that node with the
 * key of the peer that has called. The nodes' own handshake passes unchanged, because it is bound
 * to the node keys and not to the TLS session (docs/design.md#relays).
 *
 * <p>Each node gets a loopback subnet of its own, where the system has more than 127.0.0.1. Limits
 * and bans by address then hit only the node that has earned them.
 */
public final class Relays implements AutoCloseable {
  private static final int HANDSHAKE_MILLIS = 20_000;

  /** A node behind a relay, and the port on which it really listens. */
  public record Backend(String name, KeyPair nodeKey, int port) {}

  private record Door(Backend backend, NodeTls tls, ServerSocket listener) {}

  private final Map<String, ServerSocket> listeners = new LinkedHashMap<>();
  private final Map<PublicKey, Door> doors = new ConcurrentHashMap<>();
  private final Map<String, Door> newest = new ConcurrentHashMap<>();
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

  /** Opens a port for each of these nodes. Connections wait until {@link #serve} is called. */
  public Relays(List<String> names) throws IOException {
    for (String name : names) {
      listeners.put(name, listen(listeners.size()));
    }
  }

  private static ServerSocket listen(int index) throws IOException {
    byte[] own = {127, (byte) (1 + index / 256), (byte) index, 1};
    try {
      return new ServerSocket(0, 0, InetAddress.getByAddress(own));
    } catch (BindException onlyOneLoopbackAddress) {
      return new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    }
  }

  /** Returns the address at which peers dial each node. */
  public Map<String, ListenAddress> addresses() {
    Map<String, ListenAddress> addresses = new LinkedHashMap<>();
    listeners.forEach(
        (name, listener) ->
            addresses.put(
                name, ListenAddress.of((InetSocketAddress) listener.getLocalSocketAddress())));
    return addresses;
  }

  public void serve(List<Backend> backends, Link.Listener frames) {
    backends.forEach(this::registerBackend);
    newest.values().forEach(door -> Thread.startVirtualThread(() -> accept(door, frames)));
  }

  /** Lets a relay speak with its node's key, which is new if the node was rebuilt. */
  void registerBackend(Backend backend) {
    Door door =
        new Door(
            backend,
            NodeTls.of(backend.nodeKey()),
            Objects.requireNonNull(listeners.get(backend.name())));
    doors.put(backend.nodeKey().publicKey(), door);
    newest.put(backend.name(), door);
  }

  private void accept(Door door, Link.Listener frames) {
    while (!door.listener().isClosed()) {
      try {
        Socket caller = door.listener().accept();
        Thread.startVirtualThread(
            () ->
                relay(
                    newest.getOrDefault(door.backend().name(), door),
                    caller,
                    new Socket(),
                    frames));
      } catch (IOException e) {
        // Either the run is over, or the caller has already hung up.
      }
    }
  }

  /** Relays the connection inside a tunnel that ends at the receiver of this link. */
  public void relayTunnel(Link lastHop, long id, Link.Listener frames) {
    Door door = Objects.requireNonNull(newest.get(lastHop.to()));
    lastHop.tapTunnel(
        id,
        (caller, callee) -> Thread.startVirtualThread(() -> relay(door, caller, callee, frames)));
  }

  private void relay(Door door, Socket caller, Socket callee, Link.Listener frames) {
    sockets.addAll(List.of(caller, callee));
    try (caller;
        callee) {
      SSLSocket front = handshake(caller, door.tls().serverSocket(caller));
      Door dialer = doors.get(NodeTls.peerKey(front.getSession()));
      if (dialer == null) {
        return;
      }
      if (!callee.isConnected()) { // the sockets of a tunnel are connected already
        callee.bind(new InetSocketAddress(dialer.listener().getInetAddress(), 0));
        callee.connect(HomeSetup.loopback(door.backend().port()), HANDSHAKE_MILLIS);
      }
      SSLSocket back = handshake(callee, dialer.tls().clientSocket(callee));
      Link.relayUntilClosed(
          new Link.End(dialer.backend().name(), caller, front),
          new Link.End(door.backend().name(), callee, back),
          frames);
    } catch (IOException | InterruptedException e) {
      // One of the nodes is down. The other one sees a closed connection, and dials again.
    } finally {
      sockets.removeAll(List.of(caller, callee));
    }
  }

  private static SSLSocket handshake(Socket plain, SSLSocket tls) throws IOException {
    plain.setTcpNoDelay(true);
    plain.setSoTimeout(HANDSHAKE_MILLIS);
    tls.startHandshake();
    plain.setSoTimeout(0);
    return tls;
  }

  @Override
  public void close() throws IOException {
    for (ServerSocket listener : listeners.values()) {
      listener.close();
    }
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
