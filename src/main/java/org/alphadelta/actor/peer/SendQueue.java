package org.alphadelta.actor.peer;

import akka.util.ByteString;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.wire.Lane;

/** Frames waiting to be sent to one peer, by lane, each lane bounded in bytes. */
final class SendQueue {
  /**
   * Most bytes written at once: small frames share a TLS record, and a large one shows how fast the
   * peer reads.
   */
  static final int PIECE_BYTES = 64 * 1024;

  /** The next bytes, and what runs once the socket took them. */
  record Piece(ByteString bytes, List<Runnable> then) {}

  private record Entry(ByteString frame, Runnable then) {}

  private final Map<Lane, Deque<Entry>> lanes = new EnumMap<>(Lane.class);
  private final Map<Lane, Integer> held = new EnumMap<>(Lane.class);

  /** The rest of a frame that was written in part; nothing may come between. */
  private Optional<Entry> started = Optional.empty();

  private int size;

  /** Queues a frame; false when there is no room, because the peer does not read. */
  boolean put(SharedFrame frame, Runnable then) {
    Lane lane = frame.message().frameKind().lane();
    int bytes = held.getOrDefault(lane, 0) + frame.bytes().length();
    if (bytes > lane.capBytes()) {
      return false;
    }
    held.put(lane, bytes);
    size++;
    lanes.computeIfAbsent(lane, l -> new ArrayDeque<>()).add(new Entry(frame.bytes(), then));
    return true;
  }

  /** How many frames wait. */
  int size() {
    return size;
  }

  /** Whether nothing waits, nor the rest of a frame. */
  boolean isEmpty() {
    return started.isEmpty() && size() == 0;
  }

  /** The next piece, most urgent first; empty when nothing waits. */
  Piece take() {
    ByteString bytes = ByteString.emptyByteString();
    List<Runnable> then = new ArrayList<>();
    Optional<Entry> next = next();
    while (next.isPresent()) {
      Entry entry = next.get();
      int room = PIECE_BYTES - bytes.length();
      bytes = bytes.concat(entry.frame().take(room));
      if (entry.frame().length() > room) {
        started = Optional.of(new Entry(entry.frame().drop(room), entry.then()));
        return new Piece(bytes, then);
      }
      then.add(entry.then());
      next = bytes.length() < PIECE_BYTES ? next() : Optional.empty();
    }
    return new Piece(bytes, then);
  }

  private Optional<Entry> next() {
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
        held.merge(lane, -next.frame().length(), Integer::sum);
        return Optional.of(next);
      }
    }
    return Optional.empty();
  }
}
