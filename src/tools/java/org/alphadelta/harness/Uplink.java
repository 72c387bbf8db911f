package org.alphadelta.harness;

import java.util.OptionalLong;

/** The outgoing line of one machine, which all of its connections share. Thread-safe. */
final class Uplink {
  private static final int PACKET_BYTES = 1_460;
  private static final long NANOS_PER_BYTE_AT_ONE_KBIT = 8_000_000;

  private final int kbit;
  private OptionalLong busyUntil = OptionalLong.empty();

  /** Creates a line that carries {@code kbit} kilobits a second, or any amount if that is 0. */
  Uplink(int kbit) {
    this.kbit = kbit;
  }

  /** Returns how many bytes a connection may send before the others get their turn. */
  int packetBytes() {
    return kbit == 0 ? Integer.MAX_VALUE : PACKET_BYTES;
  }

  /** Queues a packet, and returns the time at which it has left, in nanoseconds. */
  synchronized long reserveDepartureNanos(int bytes, long nowNanos) {
    if (kbit == 0) {
      return nowNanos;
    }
    long queued = Math.max(0, busyUntil.orElse(nowNanos) - nowNanos);
    long left = nowNanos + queued + bytes * NANOS_PER_BYTE_AT_ONE_KBIT / kbit;
    busyUntil = OptionalLong.of(left);
    return left;
  }
}
