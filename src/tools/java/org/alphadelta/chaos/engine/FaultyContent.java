package org.alphadelta.chaos.engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.alphadelta.core.Bytes;

/** The content of one simulated file, together with the changes that have not been synced yet. */
final class FaultyContent {
  private byte[] bytes = new byte[64];
  private int size;
  private final List<Change> unsynced = new ArrayList<>();

  /**
   * One write or truncation, with the bytes before and after it. {@code size} is the resulting file
   * size.
   */
  private record Change(int position, Bytes before, int sizeBefore, Bytes after, int size) {}

  int size() {
    return size;
  }

  Bytes read(long position, int length) {
    int from = (int) Math.min(size, position);
    int to = (int) Math.min(size, position + length);
    return Bytes.copyOfRange(bytes, from, to);
  }

  void write(int position, byte[] content) {
    int end = Math.max(size, position + content.length);
    ensureCapacity(end);
    Bytes before = Bytes.copyOfRange(bytes, position, position + content.length);
    unsynced.add(new Change(position, before, size, Bytes.of(content), end));
    System.arraycopy(content, 0, bytes, position, content.length);
    size = end;
  }

  void truncate(int to) {
    if (to < size) {
      unsynced.add(new Change(to, Bytes.copyOfRange(bytes, to, size), size, Bytes.EMPTY, to));
      Arrays.fill(bytes, to, size, (byte) 0);
      size = to;
    }
  }

  void sync() {
    unsynced.clear();
  }

  /**
   * Simulates a power loss in which each unsynced change is randomly kept, lost or partly written.
   */
  void losePower(Random random) {
    unsynced.reversed().forEach(this::undo);
    for (Change change : unsynced) {
      switch (random.nextInt(3)) {
        case 0 -> {}
        case 1 -> redo(change, change.after().length());
        default ->
            redo(change, change.after().isEmpty() ? 0 : random.nextInt(change.after().length()));
      }
    }
    unsynced.clear();
  }

  /** Simulates a power loss in which every unsynced change is lost. */
  void loseUnsynced() {
    unsynced.reversed().forEach(this::undo);
    unsynced.clear();
  }

  FaultyContent copy() {
    FaultyContent copy = new FaultyContent();
    copy.bytes = bytes.clone();
    copy.size = size;
    copy.unsynced.addAll(unsynced);
    return copy;
  }

  void flipBit(int position, int bit) {
    bytes[position] ^= (byte) (1 << bit);
  }

  private void undo(Change change) {
    ensureCapacity(change.sizeBefore());
    System.arraycopy(
        change.before().toArray(), 0, bytes, change.position(), change.before().length());
    size = change.sizeBefore();
    Arrays.fill(bytes, size, bytes.length, (byte) 0);
  }

  private void redo(Change change, int length) {
    if (change.after().isEmpty()) {
      Arrays.fill(bytes, Math.min(size, change.size()), bytes.length, (byte) 0);
      size = Math.min(size, change.size());
      return;
    }
    ensureCapacity(change.position() + length);
    System.arraycopy(change.after().toArray(), 0, bytes, change.position(), length);
    size = Math.max(size, length == 0 ? size : change.position() + length);
  }

  private void ensureCapacity(int capacity) {
    if (bytes.length < capacity) {
      bytes = Arrays.copyOf(bytes, Math.max(capacity, bytes.length * 2));
    }
  }
}
