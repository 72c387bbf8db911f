package org.alphadelta.actor.peer;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.actor.peer.socket.IdleDetector;
import org.alphadelta.actor.peer.socket.SendQueue;
import org.alphadelta.actor.peer.socket.SharedFrame;
import org.alphadelta.wire.Limits;
import org.alphadelta.wire.PeerClass;

/**
 * Writes a connection's outgoing messages. They wait in a {@link SendQueue} until the socket is
 * writable.
 */
final class FrameWriter {
  /**
   * The maximum number of frames queued for an untrusted peer. A limit in bytes is not enough,
   * because a pong has only 6 bytes but takes about 150 bytes in the queue.
   */
  static final int MAX_UNTRUSTED_FRAMES = 512;

  private static final int MAX_FRAMES = 8_192;

  private final PeerSocket socket;
  private final PeerMemory memory;
  private final RemotePeer other;
  private final SendQueue queue = new SendQueue();
  private final IdleDetector progress = new IdleDetector();
  private final Set<PeerMemory.Lease> leases = new HashSet<>();
  private List<Runnable> written = new ArrayList<>();

  FrameWriter(PeerSocket socket, PeerMemory memory, RemotePeer other) {
    this.socket = socket;
    this.memory = memory;
    this.other = other;
  }

  /**
   * Queues a frame, or returns false if the queue is full. {@code then} runs once the frame is
   * written to the socket.
   */
  boolean send(SharedFrame frame, Runnable then) {
    boolean untrusted = other.holder().peerClass() == PeerClass.UNTRUSTED;
    if (queue.size() >= (untrusted ? MAX_UNTRUSTED_FRAMES : MAX_FRAMES)) {
      return false;
    }
    Optional<PeerMemory.Lease> lease = leaseFor(frame);
    lease.ifPresent(leases::add);
    Runnable taken =
        () -> {
          lease.filter(leases::remove).ifPresent(PeerMemory.Lease::release);
          then.run();
        };
    if (!queue.put(frame, taken)) {
      return false;
    }
    if (socket.isWritable()) {
      socket.wake(); // frames queued before the wake-up share a TLS record
    }
    return true;
  }

  /**
   * If the frame is a large response, reserves its size in the memory pool for peer messages and
   * returns the reservation. The reservation is held until the frame has been written to the
   * socket. Returns empty for all other frames.
   */
  private Optional<PeerMemory.Lease> leaseFor(SharedFrame frame) {
    int bytes = frame.bytes().length();
    return frame.message().frameKind().question().isPresent() && bytes > Limits.UNASKED_BYTES
        ? Optional.of(memory.ofAnswer(other.holder(), bytes))
        : Optional.empty();
  }

  /** Handles a completed write and schedules the next write. */
  void writable() {
    progress.heard();
    List<Runnable> done = written;
    written = new ArrayList<>();
    done.forEach(Runnable::run);
    if (!queue.isEmpty()) {
      socket.wake();
    }
  }

  /**
   * Returns whether the peer has stopped reading. Call this periodically. It returns true if a
   * socket write has been pending, without any write completing, for two periods in a row.
   */
  boolean isStuck() {
    if (socket.isWritable()) {
      progress.heard();
    }
    return progress.ended() == IdleDetector.Interval.SILENT;
  }

  /**
   * Releases the memory reserved for queued frames. Called when the connection has closed and the
   * frames will never be written.
   */
  void release() {
    leases.forEach(PeerMemory.Lease::release);
    leases.clear();
  }

  /** Writes the next bytes from the send queue if the socket is writable. */
  void flush() {
    if (!socket.isWritable()) {
      return;
    }
    SendQueue.Piece piece = queue.take();
    if (!piece.bytes().isEmpty()) {
      written = new ArrayList<>(piece.then());
      socket.write(piece.bytes());
    }
  }
}
