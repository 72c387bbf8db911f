package org.alphadelta.protocol.wire;

import java.util.Arrays;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Rejection;

/**
 * Splits a byte stream into frames, without decoding their content. Pass received bytes to {@link
 * #feed}, then call {@link #next} until it returns {@link FrameRead.NeedsMore}. Each call of {@code
 * next} takes a {@link FrameGate}, because the set of allowed frames can change after any frame.
 *
 * <p>A frame's kind and length are checked as soon as its first bytes arrive. The buffer grows with
 * the bytes received, not with the declared length. After a rejection, the reader ignores all
 * input.
 */
public final class FrameReader {
  /** The minimum length of a frame's content in bytes: a protobuf tag byte and a length byte. */
  static final int MIN_CONTENT = 2;

  /**
   * The maximum length of a protobuf tag in bytes. A tag takes one byte up to frame kind 15, and
   * two up to kind 2047.
   */
  private static final int MAX_TAG_BYTES = 2;

  private static final int FIRST_CAPACITY = 1024;

  private byte[] held = new byte[FIRST_CAPACITY];
  private int start;
  private int end;

  /**
   * The total length in bytes of the frame that is being received. It is 0 until that frame's kind
   * and length have been accepted.
   */
  private int target;

  private FrameRead last = new FrameRead.NeedsMore();

  /** Appends received bytes, in order. */
  public void feed(Bytes chunk) {
    if (last instanceof FrameRead.Broken) {
      return;
    }
    makeRoom(chunk.length());
    chunk.copyTo(held, end);
    end += chunk.length();
  }

  /** Returns the next frame, if it is complete and {@code gate} allows its kind and length. */
  public FrameRead next(FrameGate gate) {
    if (last instanceof FrameRead.Broken) {
      return last;
    }
    last = read(gate);
    if (last instanceof FrameRead.Broken) {
      held = new byte[0];
      start = 0;
      end = 0;
    }
    return last;
  }

  /** Returns the number of bytes fed but not yet returned in a frame. */
  public int bufferedBytes() {
    return end - start;
  }

  /** Returns the size of the buffer in bytes. */
  public int capacity() {
    return held.length;
  }

  private FrameRead read(FrameGate gate) {
    int available = end - start;
    if (available < Frames.LENGTH_BYTES) {
      return new FrameRead.NeedsMore();
    }
    long length = declaredLength();
    if (length < MIN_CONTENT) {
      return new FrameRead.Broken(FrameRejections.tooShort(length));
    }
    int tagBytes = tagLengthBytes(available - Frames.LENGTH_BYTES);
    if (tagBytes == 0) {
      return new FrameRead.NeedsMore();
    }
    return FrameKind.ofNumber(declaredKind(tagBytes))
        .map(kind -> read(gate, kind, length))
        .orElseGet(() -> new FrameRead.Broken(FrameRejections.unknownKind(formatTag(tagBytes))));
  }

  private FrameRead read(FrameGate gate, FrameKind kind, long length) {
    Optional<Rejection> refused = gate.checkAllowed(kind, length);
    if (refused.isPresent()) {
      return new FrameRead.Broken(refused.get());
    }
    if (length > Limits.UNASKED_BYTES && !gate.hasRoom(kind, (int) length)) {
      return new FrameRead.NeedsMore();
    }
    int from = start + Frames.LENGTH_BYTES;
    if (end - from < length) {
      target = Frames.LENGTH_BYTES + (int) length;
      return new FrameRead.NeedsMore();
    }
    target = 0;
    Bytes content = Bytes.copyOfRange(held, from, from + (int) length);
    start = from + (int) length;
    if (length > Limits.UNASKED_BYTES) {
      // Nothing pays for the large buffer once this frame has been handled.
      held = Arrays.copyOfRange(held, start, end);
      end -= start;
      start = 0;
    }
    return new FrameRead.Whole(kind, content);
  }

  private long declaredLength() {
    long length = 0;
    for (int i = 0; i < Frames.LENGTH_BYTES; i++) {
      length = length << 8 | (held[start + i] & 0xFF);
    }
    return length;
  }

  /**
   * Returns the length in bytes (1 or 2) of the protobuf tag that starts the frame's content, or 0
   * if the tag has not fully arrived.
   */
  private int tagLengthBytes(int available) {
    int at = start + Frames.LENGTH_BYTES;
    if (available >= 1 && held[at] >= 0) {
      return 1;
    }
    return available >= MAX_TAG_BYTES ? MAX_TAG_BYTES : 0;
  }

  /**
   * Returns the frame's kind number, which is the field number in its leading protobuf tag. If the
   * tag is not canonical or not length-delimited, returns 0, which matches no kind.
   */
  private int declaredKind(int tagBytes) {
    int at = start + Frames.LENGTH_BYTES;
    int tag = held[at] & 0x7F;
    if (tagBytes == MAX_TAG_BYTES) {
      if (held[at + 1] <= 0) {
        return 0;
      }
      tag |= held[at + 1] << 7;
    }
    return (tag & 7) == 2 ? tag >>> 3 : 0;
  }

  private String formatTag(int tagBytes) {
    int at = start + Frames.LENGTH_BYTES;
    return Bytes.of(Arrays.copyOfRange(held, at, at + tagBytes)).hex();
  }

  private void makeRoom(int more) {
    int used = end - start;
    if (start > 0 && (used == 0 || end + more > held.length)) {
      System.arraycopy(held, start, held, 0, used);
      start = 0;
      end = used;
    }
    if (end + more > held.length) {
      held = Arrays.copyOf(held, Math.max(end + more, Math.min(held.length * 2, target)));
    } else if (used == 0 && held.length > FIRST_CAPACITY && more <= FIRST_CAPACITY) {
      held = new byte[FIRST_CAPACITY];
    }
  }
}
