package org.alphadelta.chaos.flood;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.WireClient;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.TunnelMessage;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * A validator proposes a full block, requests it on 30 connections under fresh node keys, and reads
 * nothing. One victim is behind a sentry. The third honest validator starts only afterwards, so the
 * height lasts as long as the attack.
 */
@Tag("full")
class UnreadBlocksIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final LiveNetwork network;
  private final KeyPair byzantine;
  private final Queue<AutoCloseable> open = new ConcurrentLinkedQueue<>();

  UnreadBlocksIT(@TempDir Path directory) throws IOException {
    network = LiveNetwork.found(directory, 4, 200);
    byzantine = network.proposer(1).validatorKeys();
  }

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable one : open) {
      one.close();
    }
    network.close();
  }

  @Test
  void theVictimsNameTheValidatorAndGoOn() throws Exception {
    LiveMember exposed = network.proposer(2);
    LiveMember hidden = network.proposer(3);
    LiveMember sentry = network.createObserverOnPortsOf(network.proposer(1));
    set(hidden, "sentries", sentry.nodeKeys().publicKey().hex() + "@127.0.0.1:" + sentry.p2pPort());
    for (LiveMember node : List.of(exposed, hidden, network.proposer(4))) {
      set(node, "peers", "127.0.0.1:" + sentry.p2pPort());
    }
    set(sentry, "guarded-peers", hidden.nodeKeys().publicKey().hex());
    List<LiveMember> victims = List.of(exposed, hidden, sentry);
    victims.forEach(network::startWithDefaultHeap);
    FullBlocks blocks = new FullBlocks(network.genesis().alpha(), byzantine);
    await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .until(() -> hidden.peerAddresses().stream().anyMatch(peer -> peer.startsWith("tunnel")));

    assertThat(attack(exposed.p2pPort(), blocks)).as("connections").isBetween(2, 29);
    awaitNamed(exposed);
    assertThat(attack(tunnels(sentry, hidden), blocks)).as("tunnels").isBetween(2, 29);
    awaitNamed(sentry);

    network.startWithDefaultHeap(network.proposer(4));
    await()
        .atMost(PATIENCE)
        .until(() -> victims.stream().allMatch(node -> node.height(ChainKind.ALPHA) >= 5));
  }

  private void awaitNamed(LiveMember by) {
    await()
        .atMost(PATIENCE)
        .until(
            () ->
                by.status().stream()
                    .flatMap(status -> status.conditions().stream())
                    .map(condition -> Json.write(condition).utf8())
                    .anyMatch(
                        json ->
                            json.contains(ConditionCode.SHARE_EXHAUSTED.label())
                                && json.contains(network.proposer(1).address())));
  }

  private static void set(LiveMember node, String key, String value) throws IOException {
    Files.writeString(
        new HomeLayout(node.home()).config(),
        "\nadn.p2p." + key + " = [\"" + value + "\"]\n",
        StandardOpenOption.APPEND);
  }

  /** Returns the number of connections that the victim has accepted. */
  private int attack(int port, FullBlocks blocks) throws IOException {
    WireClient first =
        await().atMost(PATIENCE).ignoreExceptions().until(() -> connect(port), any -> true);
    first.send(blocks.tryBuildProposal().orElseThrow());
    first.send(blocks.requestsForLastProposal().getFirst());
    while (first.next().frameKind() != FrameKind.VALUE_RESPONSE) {
      // The response shows that the victim holds the block.
    }
    int accepted = 0;
    for (int i = 0; i < 30; i++) {
      try {
        WireClient deaf = connect(port);
        accepted++;
        for (int again = 0; again < 4; again++) {
          deaf.write(FloodBatch.of(blocks.requestsForLastProposal()).bytes());
        }
      } catch (IOException refused) {
        // The validator has all the connections that it may have.
      }
    }
    return accepted;
  }

  private WireClient connect(int port) throws IOException {
    WireClient client =
        WireClient.dial(
            port, network.pair(), KeyPair.generate(new SecureRandom()), Optional.of(byzantine));
    open.add(client);
    while (!(client.next() instanceof PeerMessage.Recognition)) {
      // A refused connection ends before that message.
    }
    return client;
  }

  /** Returns a port whose connections lead through the sentry to its validator. */
  private int tunnels(LiveMember sentry, LiveMember target) throws IOException {
    ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    open.add(port);
    untilClosed(
        port,
        () -> {
          Socket near = port.accept();
          untilClosed(near, () -> carry(near, connect(sentry.p2pPort()), target));
        });
    return port.getLocalPort();
  }

  private static void carry(Socket near, WireClient far, LiveMember target) throws IOException {
    Semaphore window = new Semaphore(TunnelMessage.WINDOW_BYTES);
    byte[] buffer = new byte[TunnelMessage.TunnelData.MAX_BYTES];
    far.send(new TunnelMessage.TunnelOpen(1, target.key(), false));
    untilClosed(
        far,
        () -> {
          Bytes content = Bytes.copyOfPrefix(buffer, near.getInputStream().read(buffer));
          window.acquire(TunnelMessage.TunnelData.windowCostBytes(content));
          far.send(new TunnelMessage.TunnelData(1, content));
        });
    while (true) {
      PeerMessage message = far.next();
      if (message instanceof TunnelMessage.TunnelData(long id, Bytes content) && id == 1) {
        near.getOutputStream().write(content.toArray());
        far.send(
            new TunnelMessage.TunnelCredit(1, TunnelMessage.TunnelData.windowCostBytes(content)));
      } else if (message instanceof TunnelMessage.TunnelCredit credit) {
        window.release(credit.bytes());
      } else if (message instanceof TunnelMessage.TunnelClose close && close.id() == 1) {
        throw new EOFException(close.cause().label());
      }
    }
  }

  private static void untilClosed(AutoCloseable end, Executable step) {
    Thread.ofPlatform()
        .daemon()
        .start(
            () -> {
              try (end) {
                while (true) {
                  step.execute();
                }
              } catch (Throwable closed) {
                // The attacker sees the end of its connection.
              }
            });
  }
}
