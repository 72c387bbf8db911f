package org.alphadelta.chaos.flood;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.alphadelta.harness.WireClient;
import org.alphadelta.wire.FrameKind;
import org.alphadelta.wire.PeerMessage;

/**
 * Sends ready-made frames in turn, as fast as the victim reads and the pace allows. {@code awaited}
 * are the answers that count; when they are pongs, a ping follows each batch, and its answer shows
 * that the batch was read. Answers are read with a pause after each.
 */
record FloodFrames(
    List<FloodBatch> batches, FrameKind awaited, long readPauseMillis, AtomicInteger turn)
    implements FloodAttack {
  FloodFrames {
    batches = List.copyOf(batches);
  }

  /** Messages without an answer. */
  static FloodFrames told(List<FloodBatch> batches) {
    return new FloodFrames(batches, FrameKind.PONG, 0, new AtomicInteger());
  }

  /** Requests, whose answers are read. */
  static FloodFrames asked(List<? extends PeerMessage> requests, FrameKind answer, long pause) {
    return new FloodFrames(List.of(FloodBatch.of(requests)), answer, pause, new AtomicInteger());
  }

  @Override
  public void at(AttackSession visit) throws IOException, InterruptedException {
    try (WireClient line = visit.shake()) {
      visit.listen(line, awaited, readPauseMillis);
      boolean written = false;
      try {
        while (visit.goesOn()) {
          FloodBatch batch = batches.get(Math.floorMod(turn.getAndIncrement(), batches.size()));
          byte[] bytes = batch.next();
          line.write(bytes);
          if (awaited == FrameKind.PONG) {
            line.send(new PeerMessage.Ping(batch.messages()));
          }
          written = true;
          visit.pace(bytes.length);
        }
      } catch (IOException refused) {
        visit.handled(written && visit.goesOn() ? 1 : 0);
        throw refused;
      }
    }
  }
}
