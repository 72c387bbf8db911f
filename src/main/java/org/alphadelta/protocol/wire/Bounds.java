package org.alphadelta.protocol.wire;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.List;

/** Range checks shared by the constructors of peer messages. */
final class Bounds {
  private Bounds() {}

  static <T> List<T> requireAtMost(List<T> values, int most) {
    require(values.size() <= most, "the number of list elements", values.size());
    return List.copyOf(values);
  }

  static void require(boolean holds, String what, long found) {
    checkArgument(holds, "%s is out of range, found %s", what, found);
  }
}
