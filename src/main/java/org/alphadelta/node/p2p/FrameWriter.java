package org.alphadelta.node.p2p;

import akka.util.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.node.p2p.budget.PeerMemory;
import org.alphadelta.node.p2p.socket.IdleDetector;
import org.alphadelta.node.p2p.socket.SendQueue;
import org.alphadelta.node.p2p.socket.SharedFrame;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.Frames;
import org.alphadelta.protocol.wire.Limits;

/**
 * Writes a connection's outgoing messages. They wait in a {@link SendQueue} until the socket is
 * writable.
 */
final class FrameWriter {
  /** The bytes that a queued frame takes beside its content. A pong has only 6 bytes of content. */
  static final int FRAME_OVERHEAD_BYTES = 256;

  private final PeerSocket socket;
  private final PeerMemory.Holder memory;
  private final SendQueue queue = new SendQueue();
  private final IdleDetector progress = new IdleDetector();

  private List<Runnable> written = new ArrayList<>();

  FrameWriter(PeerSocket socket, PeerMemory.Holder memory) {
    this.socket = socket;
    this.memory = memory;
  }

  /**
   * Queues a frame, or returns false if there is no memory for it. {@code then} runs once the frame
   * is written to the socket.
   */
  boolean tryEnqueue(SharedFrame frame, Runnable then) {
    Optional<Runnable> release = tryReserveMemory(frame.message().frameKind(), frame.bytes());
    if (release.isEmpty() || memory.isClosed()) {
      return false;
    }
    queue.put(
        frame,
        () -> {
          release.get().run();
          then.run();
        });
    if (socket.isWritable()) {
      socket.scheduleIo(); // frames queued before the wake-up share a TLS record
    }
    return true;
  }

  /**
   * Charges a frame to the budget, and returns what frees it. A large response for which {@link
   * MessageRouter} has reserved nothing may not fit. Its peer asks again.
   */
  private Optional<Runnable> tryReserveMemory(FrameKind kind, ByteString frame) {
    int bytes = frame.length();
    if (bytes <= Frames.LENGTH_BYTES + Limits.UNASKED_BYTES) {
      memory.addBuffered(bytes + FRAME_OVERHEAD_BYTES);
      return Optional.of(() -> memory.addBuffered(-bytes - FRAME_OVERHEAD_BYTES));
    }
    if (!kind.isAnswer() || kind == FrameKind.VALUE_RESPONSE) {
      return Optional.of(memory.chargeQueuedBlock(frame, bytes)::release);
    }
    boolean reserved = kind.requestKind().isPresent() && kind != FrameKind.REFUSAL;
    return reserved || memory.hasRoomForAnswer(bytes)
        ? Optional.of(memory.chargeQueuedAnswer(bytes)::release)
        : Optional.empty();
  }

  /** Handles a completed write and schedules the next write. */
  void onWritable() {
    progress.recordActivity();
    List<Runnable> done = written;
    written = new ArrayList<>();
    done.forEach(Runnable::run);
    if (!queue.isEmpty()) {
      socket.scheduleIo();
    }
  }

  /**
   * Returns whether the peer has stopped reading. Call this periodically. It returns true if a
   * socket write has been pending, without any write completing, for two periods in a row.
   */
  boolean detectStall() {
    if (socket.isWritable()) {
      progress.recordActivity();
    }
    return progress.endInterval() == IdleDetector.Interval.SILENT;
  }

  /** Drops the queued frames, because the connection has closed. */
  void discardQueuedFrames() {
    queue.clear();
    written.clear();
  }

  /** Writes the next bytes from the send queue if the socket is writable. */
  void flush() {
    if (!socket.isWritable()) {
      return;
    }
    SendQueue.Piece piece = queue.takeNextPiece();
    if (!piece.bytes().isEmpty()) {
      written = new ArrayList<>(piece.then());
      socket.write(piece.bytes());
    }
  }
}
