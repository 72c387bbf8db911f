package org.alphadelta.node.p2p.socket;

import akka.util.ByteString;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.Lane;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * Queues the frames to be sent to one peer. There is a separate queue for each priority ({@link
 * Lane}). The caller charges the frames to the memory budget, which limits them.
 */
public final class SendQueue {
  /**
   * The maximum size of one socket write. Small frames are combined into one write. Large frames
   * are split over several writes, so that this node can see whether the peer is still reading.
   */
  static final int PIECE_BYTES = 64 * 1024;

  /** The bytes of one write, and the callbacks to run once the socket has taken them. */
  public record Piece(ByteString bytes, List<Runnable> then) {}

  private record Entry(ByteString frame, Runnable then) {}

  private final Map<Lane, Deque<Entry>> lanes = new EnumMap<>(Lane.class);

  /** The rest of a partly written frame, which must be sent before any other frame. */
  private Optional<Entry> started = Optional.empty();

  private int size;

  /** Queues a frame. {@code then} is part of the piece with its last byte. */
  public void put(SharedFrame frame, Runnable then) {
    // A peer reads nothing after a goodbye, so it must not overtake a validator's last votes.
    Lane lane =
        frame.message() instanceof PeerMessage.Goodbye goodbye
                && goodbye.reason() == GoodbyeReason.STOPPING
            ? List.of(Lane.values()).getLast()
            : frame.message().frameKind().lane();

    size++;
    lanes.computeIfAbsent(lane, l -> new ArrayDeque<>()).add(new Entry(frame.bytes(), then));
  }

  /** Drops all frames. */
  public void clear() {
    lanes.clear();
    started = Optional.empty();
    size = 0;
  }

  /** Returns whether nothing is left to write, not even part of a frame. */
  public boolean isEmpty() {
    return started.isEmpty() && size == 0;
  }

  /**
   * Removes the bytes for the next socket write, taking the highest-priority frames first. The
   * result has no bytes if nothing is queued.
   */
  public Piece takeNextPiece() {
    ByteString bytes = ByteString.emptyByteString();
    List<Runnable> then = new ArrayList<>();
    Optional<Entry> next = pollNextFrame();
    while (next.isPresent()) {
      Entry entry = next.get();
      int room = PIECE_BYTES - bytes.length();
      bytes = bytes.concat(entry.frame().take(room));
      if (entry.frame().length() > room) {
        started = Optional.of(new Entry(entry.frame().drop(room), entry.then()));
        return new Piece(bytes, then);
      }
      then.add(entry.then());
      next = bytes.length() < PIECE_BYTES ? pollNextFrame() : Optional.empty();
    }
    return new Piece(bytes, then);
  }

  private Optional<Entry> pollNextFrame() {
    if (started.isPresent()) {
      Optional<Entry> rest = started;
      started = Optional.empty();
      return rest;
    }
    for (Lane lane : Lane.values()) {
      Deque<Entry> frames = lanes.get(lane);
      if (frames != null && !frames.isEmpty()) {
        Entry next = frames.remove();
        size--;

        return Optional.of(next);
      }
    }
    return Optional.empty();
  }
}
