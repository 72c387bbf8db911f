package org.alphadelta.node.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.DispatcherSelector;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.p2p.budget.Handshakes;
import org.alphadelta.node.p2p.socket.SocketLoop;
import org.alphadelta.node.p2p.socket.TlsRecords;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.wire.Frames;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.PeerMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a listening node's TCP and TLS layers. The node's timeouts are too long to help. */
@Tag("campaign")
class PeerSocketTest {
  private static final String HERE = "127.0.0.1";
  private static final PeerMessage STATUS =
      new PeerMessage.ChainStatus(ChainKind.ALPHA, 1, Hash.of(new byte[Hash.LENGTH]), 0);

  @TempDir private Path home;
  private ListeningNode node;
  private Dialer member;
  private PeerConnection connection;

  @BeforeEach
  void connect() throws IOException {
    node = new ListeningNode(home, ListeningNode.Patience.ENDLESS);
    member = node.member(2);
    connection = node.next(PeerConnection.Opened.class).connection();
  }

  @AfterEach
  void end() throws IOException {
    node.close();
  }

  private static byte[] frames(int count) {
    return Bytes.ofHex(Frames.encode(STATUS).hex().repeat(count)).toArray();
  }

  /** The first is a byte more than the JDK's buffer takes. */
  @ParameterizedTest
  @ValueSource(ints = {16_705, 24 * 1024})
  void aRecordThatIsLongerThanTlsAllowsEndsTheConnection(int length) throws IOException {
    byte[] record =
        ByteBuffer.allocate(TlsRecords.HEADER_BYTES + length)
            .put(new byte[] {23, 3, 3})
            .putShort((short) length)
            .array();

    member.writePlain(record);

    node.next(PeerConnection.Closed.class);
  }

  @Test
  void framesGoBothWaysAfterUpdatesOfKeys() throws IOException {
    for (int i = 0; i < 3 * TlsRecords.PAID_TOGETHER; i++) {
      member.updateKeys();
      member.send(new PeerMessage.Ping(i));
      assertThat(member.read(PeerMessage.Pong.class).nonce()).isEqualTo(i);
    }
  }

  @Test
  void aRecordFullOfUpdatesOfKeysEndsTheConnectionAndTheNextOnesOfItsAddress() throws Exception {
    String hostile = "127.0.1.1";
    try (HandmadeTls client = new HandmadeTls(hostile, node.port)) {
      client.updateKeys(3_000);
      client.awaitEnd();
    }

    await()
        .atMost(ListeningNode.PATIENCE)
        .untilAsserted(
            () ->
                assertThatIOException()
                    .isThrownBy(() -> Dialer.encrypted(hostile, node.port).close()));
    Dialer.established("127.0.2.1", node.port, Optional.empty()).close();
  }

  @Test
  void aPeerThatReadsNoAnswerToItsUpdatesOfKeysIsNotReadOn() throws IOException {
    member.send(STATUS);
    node.next(PeerConnection.Received.class)
        .acknowledge(); // all recipients now know the connection
    fillTheSockets();

    // A full socket may still take a few bytes, including the first reply.
    for (int i = 0; i < 3; i++) {
      member.updateKeys();
      awaitRest();
    }
    member.send(STATUS);

    awaitRest();
    node.chain.expectNoMessage(Duration.ZERO);
    for (int i = 0; i < 4; i++) {
      member.read(GenesisMessage.ParametersResponse.class);
    }
    node.next(PeerConnection.Received.class);
  }

  /** Sends a file four times, which is more than the buffers of both sockets hold. */
  private PeerMessage fillTheSockets() {
    byte[] content = new byte[GenesisParameters.MAX_FILE_BYTES];
    new Random(1).nextBytes(content);
    PeerMessage file =
        new GenesisMessage.ParametersResponse(Cid.ofContent(Bytes.EMPTY), Bytes.of(content));
    for (int i = 0; i < 4; i++) {
      connection.send(file);
    }
    awaitRest();
    return file;
  }

  @Test
  void resumesWritingWhenThePeerReads() throws IOException {
    PeerMessage file = fillTheSockets();

    for (int i = 0; i < 4; i++) {
      assertThat(member.read(GenesisMessage.ParametersResponse.class).equals(file)).isTrue();
    }
  }

  @Test
  void theLastFramesBeforeAHangUpArrive() throws IOException {
    member.write(frames(10));
    member.endOutput();

    for (int i = 0; i < 10; i++) {
      node.next(PeerConnection.Received.class).acknowledge();
    }
    node.next(PeerConnection.Closed.class);
  }

  @Test
  void pausedPeerUsesNoCpuAndResumesWithoutLoss() throws IOException {
    int count = 5 * ReadGate.WINDOW_MESSAGES;
    member.write(frames(count));
    member.endOutput();

    awaitRest();

    for (int i = 0; i < count / 2; i++) {
      PeerConnection.Received received = node.next(PeerConnection.Received.class);
      assertThat(received.message()).isEqualTo(STATUS);
      received.acknowledge();
    }
  }

  /** A connection that writes a long response piece by piece behaves like this mailbox. */
  @Test
  void busyMailboxRunsOnceBetweenTwoSocketPolls() throws Exception {
    Pipe pipe = Pipe.open();
    AtomicInteger looks = new AtomicInteger();
    CompletableFuture<Integer> looksInTenRuns = new CompletableFuture<>();
    try (Pipe.SinkChannel alwaysReady = pipe.sink();
        Pipe.SourceChannel unused = pipe.source()) {
      alwaysReady.configureBlocking(false);
      loop()
          .execute(
              () -> {
                try {
                  SocketLoop.registerChannel(alwaysReady, looks::incrementAndGet)
                      .interestOps(SelectionKey.OP_WRITE);
                  comeAgain(10, () -> looksInTenRuns.complete(looks.get()));
                } catch (IOException e) {
                  looksInTenRuns.completeExceptionally(e);
                }
              });

      assertThat(looksInTenRuns).succeedsWithin(ListeningNode.PATIENCE).isEqualTo(10);
    }
  }

  private void comeAgain(int times, Runnable last) {
    loop().execute(times == 1 ? last : () -> comeAgain(times - 1, last));
  }

  private Executor loop() {
    return node.kit
        .system()
        .dispatchers()
        .lookup(DispatcherSelector.fromConfig("adn-members-dispatcher"));
  }

  /** Waits until the connection's thread is nearly idle. */
  private void awaitRest() {
    AtomicReference<Thread> loop = new AtomicReference<>();
    loop().execute(() -> loop.set(Thread.currentThread()));
    await().atMost(ListeningNode.PATIENCE).until(() -> loop.get() != null);
    Duration interval = Duration.ofMillis(500);
    long[] before = {Long.MIN_VALUE / 2};
    await()
        .atMost(ListeningNode.PATIENCE)
        .pollInterval(interval)
        .until(
            () -> {
              long now =
                  ManagementFactory.getThreadMXBean().getThreadCpuTime(loop.get().threadId());
              long used = now - before[0];
              before[0] = now;
              return used < interval.toNanos() / 50;
            });
  }

  @Test
  void aNodeThatEndsLeavesNoConnectionAndFreesItsPort() throws IOException {
    List<Dialer> waiting = new ArrayList<>();
    for (int i = 0; i < 2 * Handshakes.MAX_PER_KIND; i++) {
      waiting.add(Dialer.connected("127.0.1." + (1 + i), node.port));
    }
    Dialer.encrypted(HERE, node.port).close(); // all before it are accepted

    node.kit.shutdownTestKit();
    new ServerSocket(node.port, 1, InetAddress.getLoopbackAddress()).close();
    member.readToTheEnd();
    for (Dialer one : waiting) {
      one.awaitPlainEnd();
      one.close();
    }
  }
}
