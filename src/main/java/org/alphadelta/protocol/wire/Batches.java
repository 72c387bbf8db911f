package org.alphadelta.protocol.wire;

import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.codec.Canonical;

/** Splits lists of values into batches that each fit in one frame. */
public final class Batches {
  /** The bytes allowed for the tag and length of each element. */
  static final int ELEMENT_OVERHEAD = 8;

  private Batches() {}

  /**
   * Returns the longest prefix with at most {@code mostValues} values and {@code mostBytes} bytes.
   * It may be empty.
   */
  public static <T extends Canonical> List<T> fittingPrefix(
      List<T> values, int mostValues, long mostBytes) {
    long bytes = 0;
    int count = 0;
    while (count < values.size() && count < mostValues) {
      bytes += values.get(count).canonical().length() + ELEMENT_OVERHEAD;
      if (bytes > mostBytes) {
        break;
      }
      count++;
    }
    return List.copyOf(values.subList(0, count));
  }

  /** Returns the last {@code most} values, in order. */
  static <T> List<T> last(List<T> values, int most) {
    return List.copyOf(values.subList(Math.max(0, values.size() - most), values.size()));
  }

  /**
   * Splits the values, in order, into batches within both limits. A value that exceeds {@code
   * mostBytes} on its own is dropped.
   */
  public static <T extends Canonical> List<List<T>> split(
      List<T> values, int mostValues, long mostBytes) {
    List<List<T>> batches = new ArrayList<>();
    int at = 0;
    while (at < values.size()) {
      List<T> batch = fittingPrefix(values.subList(at, values.size()), mostValues, mostBytes);
      if (batch.isEmpty()) {
        at++;
      } else {
        batches.add(batch);
        at += batch.size();
      }
    }
    return List.copyOf(batches);
  }
}
