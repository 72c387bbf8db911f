package org.alphadelta.harness;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.alphadelta.core.MonotonicClock;

/**
 * Passes each write on after a fixed delay, like a long cable. Later writes do not wait for earlier
 * ones to arrive, so the delay does not limit the throughput. Only the {@link Uplink} does.
 */
final class DelayedStream extends OutputStream {
  /** The number of writes that may be under way. Another write blocks until one has arrived. */
  private static final int MAX_WRITES = 1_024;

  /** A writer wakes this long before its packet has left, so that the uplink stays busy. */
  private static final long AHEAD_NANOS = 5_000_000;

  /** A write that is under way. An empty write marks the end of the stream. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Write(long dueNanos, byte[] bytes) {}

  private final MonotonicClock clock = MonotonicClock.system();
  private final BlockingQueue<Write> writes = new ArrayBlockingQueue<>(MAX_WRITES);
  private final Duration delay;
  private final Uplink uplink;
  private final Thread delivery;

  DelayedStream(OutputStream target, Duration delay, Uplink uplink) {
    this.uplink = uplink;
    this.delay = delay;
    this.delivery = Thread.ofPlatform().daemon().name("delay").start(() -> deliver(target));
  }

  @Override
  public void write(int oneByte) throws IOException {
    send(new byte[] {(byte) oneByte});
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    int sent = 0;
    while (sent < length) {
      int packet = Math.min(length - sent, uplink.packetBytes());
      send(Arrays.copyOfRange(bytes, offset + sent, offset + sent + packet));
      sent += packet;
    }
  }

  /** Returns when all writes have arrived. It does not close the target. */
  @Override
  public void close() throws IOException {
    send(new byte[0]);
    try {
      delivery.join();
    } catch (InterruptedException e) {
      throw restoreInterrupt();
    }
  }

  private void send(byte[] bytes) throws IOException {
    try {
      long left = uplink.reserveDepartureNanos(bytes.length, clock.nanos());
      writes.put(new Write(left + delay.toNanos(), bytes));
      TimeUnit.NANOSECONDS.sleep(left - AHEAD_NANOS - clock.nanos());
    } catch (InterruptedException e) {
      throw restoreInterrupt();
    }
  }

  private static IOException restoreInterrupt() {
    Thread.currentThread().interrupt();
    return new InterruptedIOException();
  }

  private void deliver(OutputStream target) {
    try {
      for (Write next = writes.take(); next.bytes().length > 0; next = writes.take()) {
        TimeUnit.NANOSECONDS.sleep(next.dueNanos() - clock.nanos());
        try {
          target.write(next.bytes());
        } catch (IOException closed) {
          // Keep draining the queue, so that the writer is never blocked.
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
