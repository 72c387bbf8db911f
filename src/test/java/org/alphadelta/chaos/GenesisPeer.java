package org.alphadelta.chaos;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.NodeTls;
import org.alphadelta.harness.WireClient;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.StateMessage;
import org.alphadelta.protocol.wire.Wanted;

/**
 * A peer for joiners on a port of this machine, honest or not: it completes every handshake and
 * answers as its {@link Conduct} does. One thread serves each connection.
 */
public final class GenesisPeer implements AutoCloseable {
  /** How the peer answers one message. */
  @FunctionalInterface
  public interface Conduct {
    void answer(PeerMessage message, WireClient joiner) throws IOException;
  }

  private static final int BACKLOG = 512;

  private final ServerSocket server;
  private final KeyPair nodeKey = KeyPair.generate(new SecureRandom());
  private final NodeTls tls = NodeTls.of(nodeKey);
  private final Wanted network;
  private final Conduct conduct;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private final Queue<PeerMessage> heard = new ConcurrentLinkedQueue<>();

  private final CompletableFuture<Void> dropped = new CompletableFuture<>();
  private volatile CompletableFuture<Void> admission = CompletableFuture.completedFuture(null);

  /** Listens on a free port of an address of this machine. */
  public GenesisPeer(InetAddress address, GenesisPairId pair, Conduct conduct) throws IOException {
    this.server = new ServerSocket();
    this.server.bind(new InetSocketAddress(address, 0), BACKLOG);
    this.network = new Wanted.Unknown(pair.network(), pair.generation());
    this.conduct = conduct;
    Thread.ofVirtual().start(this::accept);
  }

  /** Serves a pair and its attestations as a node does. */
  public static Conduct honest(GenesisPair pair, List<SignedAttestation> attestations) {
    Function<PeerMessage, Optional<PeerMessage>> answers = answers(pair, attestations);
    return (message, joiner) -> {
      Optional<PeerMessage> answer = answers.apply(message);
      if (answer.isPresent()) {
        joiner.send(answer.get());
      }
    };
  }

  static Function<PeerMessage, Optional<PeerMessage>> answers(
      GenesisPair pair, List<SignedAttestation> attestations) {
    return message -> {
      if (message instanceof GenesisMessage.ParametersRequest ask) {
        return Optional.of(Pairs.file(pair, ask));
      }
      if (message instanceof StateMessage.ChangesRequest ask) {
        return Optional.of(new StateMessage.ChangesResponse(ask.chain(), Bytes.EMPTY, 0));
      }
      return message instanceof GenesisMessage.AttestationsRequest
          ? Optional.of(Pairs.offer(pair, attestations))
          : Optional.empty();
    };
  }

  /** Delays the answers to one type of request, so that attackers get their turn first. */
  static Conduct holding(Class<? extends PeerMessage> type, BooleanSupplier until, Conduct then) {
    return (message, joiner) -> {
      if (type.isInstance(message)) {
        await()
            .dontCatchUncaughtExceptions()
            .pollInSameThread()
            .pollDelay(Duration.ZERO)
            .atMost(Duration.ofMinutes(3))
            .until(until::getAsBoolean);
      }
      then.answer(message, joiner);
    };
  }

  /**
   * Completes no handshake until the joiner has dropped an attacker. The joiner thus has nobody
   * else to ask.
   */
  GenesisPeer after(GenesisPeer attacker) {
    admission = attacker.dropped;
    return this;
  }

  /** Waits until the joiner has accused this peer in a goodbye, and returns the reason. */
  String accusation() {
    return await()
        .atMost(Duration.ofSeconds(30))
        .until(
            () ->
                heard(PeerMessage.Goodbye.class).stream()
                    .filter(goodbye -> goodbye.reason() == GoodbyeReason.MISBEHAVED)
                    .findFirst(),
            Optional::isPresent)
        .orElseThrow()
        .text();
  }

  /** Returns whether a connection has ended after its handshake. */
  boolean wasDropped() {
    return dropped.isDone();
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        Socket socket = server.accept();
        open.add(socket);
        Thread.ofVirtual().start(() -> serve(socket));
      } catch (IOException closed) {
        return;
      }
    }
  }

  private void serve(Socket socket) {
    admission.join();
    try (WireClient joiner = WireClient.accept(socket, network, nodeKey, tls)) {
      try {
        while (true) {
          PeerMessage message = joiner.next();
          heard.add(message);
          conduct.answer(message, joiner);
        }
      } finally {
        dropped.complete(null);
      }
    } catch (IOException hungUp) {
      // A joiner leaves when it has what it wants, or does not like what it got.
    } finally {
      open.remove(socket);
    }
  }

  public ListenAddress address() {
    return new ListenAddress(server.getInetAddress().getHostAddress(), server.getLocalPort());
  }

  KeyPair nodeKey() {
    return nodeKey;
  }

  /** Every message of this type so far, over all connections. */
  public <M extends PeerMessage> List<M> heard(Class<M> type) {
    return heard.stream().filter(type::isInstance).map(type::cast).toList();
  }

  @Override
  public void close() {
    dropped.complete(null);
    try {
      server.close();
      for (Socket socket : open) {
        socket.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
