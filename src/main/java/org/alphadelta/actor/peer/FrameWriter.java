package org.alphadelta.actor.peer;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.wire.Limits;
import org.alphadelta.wire.PeerClass;

/**
 * Writes a connection's messages: they wait in a {@link SendQueue} until the socket takes the next
 * piece.
 */
final class FrameWriter {
  /** A frame that waits takes some 150 bytes beside its own, and a pong has six. */
  static final int MOST_FRAMES_OF_STRANGER = 512;

  private static final int MOST_FRAMES = 8_192;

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

  /** Queues a message; false when there is no room. {@code then} runs once the socket took it. */
  boolean send(SharedFrame frame, Runnable then) {
    boolean stranger = other.peerClass() == PeerClass.STRANGER;
    if (queue.size() >= (stranger ? MOST_FRAMES_OF_STRANGER : MOST_FRAMES)) {
      return false;
    }
    Optional<PeerMemory.Lease> room = roomFor(frame);
    room.ifPresent(leases::add);
    Runnable taken =
        () -> {
          room.filter(leases::remove).ifPresent(PeerMemory.Lease::release);
          then.run();
        };
    if (!queue.put(frame, taken)) {
      return false;
    }
    if (socket.isWritable()) {
      socket.wake(); // frames that are sent until then share its record
    }
    return true;
  }

  /** A large answer counts until the peer has read it. */
  private Optional<PeerMemory.Lease> roomFor(SharedFrame frame) {
    int bytes = frame.bytes().length();
    return frame.message().frameKind().question().isPresent() && bytes > Limits.UNASKED_BYTES
        ? Optional.of(memory.ofAnswer(other.holder(), bytes))
        : Optional.empty();
  }

  /** The socket can take a piece now. */
  void writable() {
    progress.heard();
    List<Runnable> done = written;
    written = new ArrayList<>();
    done.forEach(Runnable::run);
    if (!queue.isEmpty()) {
      socket.wake();
    }
  }

  /** Ends an interval; whether the peer has taken nothing for two of them. */
  boolean isStuck() {
    if (socket.isWritable()) {
      progress.heard();
    }
    return progress.ended() == IdleDetector.Interval.SILENT;
  }

  /** What waits will not be written. */
  void release() {
    leases.forEach(PeerMemory.Lease::release);
    leases.clear();
  }

  /** Gives the socket its next piece, if it takes one. */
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
