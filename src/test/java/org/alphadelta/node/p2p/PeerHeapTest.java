package org.alphadelta.node.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.Frames;
import org.alphadelta.protocol.wire.PeerMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how much heap members can make a node hold, over TLS on loopback. */
@Tag("slow")
@Tag("heap")
class PeerHeapTest {
  private static final PeerMessage BLOCKS = new PeerMessage.BlocksRequest(ChainKind.ALPHA, 1, 1);

  @TempDir private Path home;

  private ListeningNode node;

  @BeforeEach
  void begin() {
    node = new ListeningNode(home, ListeningNode.Patience.ENDLESS);
  }

  @AfterEach
  void end() throws IOException {
    node.close();
  }

  private interface Writing {
    void write() throws IOException;
  }

  /** Members may hold 20 MiB, while they announce 24 full blocks. */
  @Test
  void unfinishedFramesOfMembersTakeNoMoreThanTheirPartAndVotesArrive() throws Exception {
    long before = heldBytes();
    List<Thread> writers = new ArrayList<>();
    for (int i = 0; i < 24; i++) {
      Dialer member = node.member(1 + i % 3);
      writers.add(
          writes(
              () ->
                  member.begin(
                      FrameKind.PROPOSAL, ConsensusMessage.MAX_PROPOSAL_BYTES, 2 * 1024 * 1024)));
      writers.getLast().join(Duration.ofMillis(50));
    }
    long end = System.nanoTime() + Duration.ofSeconds(1).toNanos();
    for (Thread writer : writers) {
      writer.join(Duration.ofNanos(end - System.nanoTime()));
    }
    Dialer honest = node.member(4);
    honest.send(BLOCKS);
    assertThat(node.next(PeerConnection.Received.class).message()).isEqualTo(BLOCKS);
    assertThat(heldBytes() - before).isLessThan(20L << 20);
  }

  /** The rest stays in the buffers of the senders, which are not this node's. */
  @Test
  void framesThatNobodyHandlesTakeNoMoreThanTheAllowanceOfTheirConnections() throws Exception {
    for (int i = 0; i < 8; i++) {
      node.member(1 + i % 4);
    }
    ByteArrayOutputStream frames = new ByteArrayOutputStream();
    while (frames.size() < 16 * 1024) {
      frames.writeBytes(Frames.encode(BLOCKS).toArray());
    }
    byte[] piece = frames.toByteArray();
    long before = heldBytes();
    AtomicInteger written = new AtomicInteger();
    for (Dialer member : node.dialers) {
      writes(
          () -> {
            for (int i = 0; i < 256; i++) {
              member.write(piece);
              written.incrementAndGet();
            }
          });
    }
    AtomicInteger last = new AtomicInteger(-1);
    await()
        .atMost(ListeningNode.PATIENCE)
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> last.getAndSet(written.get()) == written.get());
    assertThat(heldBytes() - before).isLessThan((long) node.dialers.size() * 256 * 1024);
  }

  /** Writes on a thread of its own, because the other side may not read. */
  private static Thread writes(Writing writing) {
    return Thread.ofVirtual()
        .start(
            () -> {
              try {
                writing.write();
              } catch (IOException ended) {
                // the test is over, or the node has closed the connection
              }
            });
  }

  /** Returns the lowest of several heap measurements, to exclude short-lived allocations. */
  private static long heldBytes() {
    Runtime runtime = Runtime.getRuntime();
    return LongStream.range(0, 10)
        .map(
            look -> {
              System.gc();
              return runtime.totalMemory() - runtime.freeMemory();
            })
        .min()
        .orElseThrow();
  }
}
