package org.alphadelta.chaos.flood;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.WireClient;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * An attack that sends prepared batches of frames over and over, as fast as the node reads them and
 * the attacker's rate limit allows.
 *
 * @param awaited the kind of response which proves that the node has handled a message. If it is
 *     PONG, the attacker sends a ping after each batch, and the pong proves that the node has read
 *     the whole batch.
 * @param readPauseMillis the time to wait after reading each frame
 */
record FloodFrames(Supplier<FloodBatch> batches, FrameKind awaited, long readPauseMillis)
    implements FloodAttack {
  private static final int REQUESTS = 64;
  private static final int MAX_BLOCKS = 50;

  /** Returns an attack with messages that need no response. */
  static FloodFrames unsolicited(List<FloodBatch> batches) {
    AtomicInteger cursor = new AtomicInteger();
    return new FloodFrames(
        () -> batches.get(Math.floorMod(cursor.getAndIncrement(), batches.size())),
        FrameKind.PONG,
        0);
  }

  /**
   * Returns an attack that sends {@code requests} over and over and reads the responses, which are
   * frames of kind {@code answer}. It waits {@code pause} milliseconds after reading each frame.
   */
  static FloodFrames requests(List<? extends PeerMessage> requests, FrameKind answer, long pause) {
    FloodBatch batch = FloodBatch.of(requests);
    return new FloodFrames(() -> batch, answer, pause);
  }

  static FloodFrames repeated(PeerMessage request, FrameKind answer) {
    return requests(Collections.nCopies(REQUESTS, request), answer, 0);
  }

  /** Returns an attack that requests the first blocks of both chains. */
  static FloodFrames blockRequests(long readPauseMillis) {
    return requests(
        IntStream.range(0, REQUESTS)
            .mapToObj(
                i ->
                    new PeerMessage.BlocksRequest(ChainKind.values()[i % 2], 1 + i / 2, MAX_BLOCKS))
            .toList(),
        FrameKind.BLOCKS_RESPONSE,
        readPauseMillis);
  }

  @Override
  public void run(AttackSession session) throws IOException, InterruptedException {
    try (WireClient connection = session.handshake()) {
      session.startReader(connection, awaited, readPauseMillis);
      boolean written = false;
      try {
        while (session.isActive()) {
          FloodBatch batch = batches.get();
          byte[] bytes = batch.nextBytes();
          connection.write(bytes);
          if (awaited == FrameKind.PONG) {
            connection.send(new PeerMessage.Ping(batch.messages()));
          }
          written = true;
          session.throttle(bytes.length);
        }
      } catch (IOException refused) {
        session.addHandledByVictim(
            written && session.isActive() && awaited != FrameKind.GOODBYE ? 1 : 0);
        throw refused;
      }
    }
  }
}
