package org.alphadelta.chaos.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import javax.net.ssl.SSLException;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.NodeTls;
import org.alphadelta.harness.WireClient;
import org.alphadelta.protocol.wire.Frames;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.Wanted;
import org.alphadelta.protocol.wire.WireMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two peers that perform the real handshake through a relay, on real sockets. */
@Tag("slow")
@Timeout(60)
class RelaysTest {
  private static final KeyPair DIALER = Roster.deriveKeys("dialer");
  private static final KeyPair DIALED = Roster.deriveKeys("dialed");
  private static final GenesisPairId PAIR =
      new GenesisPairId(NetworkId.DEVNET, 0, Sha256.tagged("alpha"), Sha256.tagged("delta"));
  private static final PeerMessage PASSED = new PeerMessage.UpgradeScheduled(1);
  private static final PeerMessage DROPPED = new PeerMessage.UpgradeScheduled(2);
  private static final PeerMessage CORRUPTED = new PeerMessage.UpgradeScheduled(3);

  private record Seen(String from, String to, Optional<GenesisPairId> pair, WireMessage message) {}

  private final ExecutorService loop = Executors.newSingleThreadExecutor();
  private final BlockingQueue<Seen> seen = new LinkedBlockingQueue<>();
  private final ServerSocket port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final Relays relays = new Relays(List.of("a", "b"));

  RelaysTest() throws IOException {
    relays.serve(
        List.of(
            new Relays.Backend("a", DIALER, 1),
            new Relays.Backend("b", DIALED, port.getLocalPort())),
        new Link.Listener() {
          @Override
          public Executor executor() {
            return loop;
          }

          @Override
          public void onFrame(Link link, Link.Frame frame) {
            frame
                .message()
                .ifPresent(
                    message -> seen.add(new Seen(link.from(), link.to(), link.pair(), message)));
            if (frame.message().equals(Optional.of(CORRUPTED))) {
              link.injectDamagedTlsRecord();
            } else if (!frame.message().equals(Optional.of(DROPPED))) {
              link.write(frame);
            }
            link.releaseBufferQuota(frame);
          }
        });
  }

  @AfterEach
  void close() throws IOException {
    relays.close();
    port.close();
  }

  private WireClient dial(KeyPair key) throws IOException {
    ListenAddress relay = Optional.ofNullable(relays.addresses().get("b")).orElseThrow();
    InetSocketAddress to = new InetSocketAddress(relay.host(), relay.port());
    return WireClient.dial(new Socket(), to, new Wanted.Pair(PAIR), key, Optional.of(DIALER));
  }

  private CompletableFuture<WireClient> accept() {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return WireClient.accept(
                port.accept(), new Wanted.Pair(PAIR), DIALED, NodeTls.of(DIALED));
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        },
        Thread::startVirtualThread);
  }

  @Test
  void dropsOneFrameAndKnowsBothEndsAndThePair() throws IOException {
    CompletableFuture<WireClient> accepted = accept();
    try (WireClient a = dial(DIALER);
        WireClient b = accepted.join()) {
      a.send(DROPPED);
      a.send(PASSED);
      b.send(PASSED);

      assertThat(b.next()).isEqualTo(PASSED);
      assertThat(a.next()).isEqualTo(PASSED);
      assertThat(b.handshakeResult().nodeKey()).isEqualTo(DIALER.publicKey());
      assertThat(seen)
          .contains(
              new Seen("a", "b", Optional.of(PAIR), DROPPED),
              new Seen("b", "a", Optional.of(PAIR), PASSED));
    }
  }

  @Test
  void passesAFrameThatCannotBeDecodedAndTheLastFrameBeforeAClose() throws IOException {
    byte[] broken = Frames.encode(PASSED).toArray();
    broken[broken.length - 1] = (byte) 0xFF;
    CompletableFuture<WireClient> accepted = accept();
    try (WireClient a = dial(DIALER)) {
      a.write(broken);
      a.send(PASSED);
    }
    try (WireClient b = accepted.join()) {
      assertThat(b.readFrame().content().toArray())
          .isEqualTo(Arrays.copyOfRange(broken, Frames.LENGTH_BYTES, broken.length));
      assertThat(b.next()).isEqualTo(PASSED);
      assertThatIOException().isThrownBy(b::next);
    }
  }

  @Test
  void aCorruptedFrameFailsTheReceiversTls() throws IOException {
    CompletableFuture<WireClient> accepted = accept();
    try (WireClient a = dial(DIALER);
        WireClient b = accepted.join()) {
      a.send(CORRUPTED);
      a.send(PASSED);

      assertThatIOException().isThrownBy(b::next).isInstanceOf(SSLException.class);
    }
  }

  @Test
  void closesAConnectionFromAKeyThatIsNotOfTheRun() {
    assertThatIOException().isThrownBy(() -> dial(Roster.deriveKeys("stranger")));
    assertThat(seen).isEmpty();
  }
}
