package org.alphadelta.api.http;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.alphadelta.core.MonotonicClock;

/**
 * The bytes of a socket until a deadline. Bytes that arrive do not move it, so that a client that
 * sends one now and then has no more time than a silent one.
 */
final class DeadlineInput extends InputStream {
  /** So many bytes are read for one turn. */
  static final int TURN_BYTES = 1024;

  /** What a read counts for, however little it brings. */
  private static final int LEAST_BYTES = TURN_BYTES / 2;

  private final Socket socket;
  private final InputStream input;
  private final MonotonicClock clock;
  private final HttpGateway gateway;
  private long deadline;
  private int unpaidBytes;

  DeadlineInput(Socket socket, MonotonicClock clock, HttpGateway gateway) throws IOException {
    this.gateway = gateway;
    this.socket = socket;
    this.input = socket.getInputStream();
    this.clock = clock;
    this.deadline = clock.nanos();
  }

  /** Sets the deadline, from now. */
  void allow(Duration time) {
    deadline = clock.nanos() + time.toNanos();
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  /**
   * Reads what is there, at least one byte.
   *
   * @throws SocketTimeoutException when the deadline has passed
   */
  @Override
  public int read(byte[] target, int from, int length) throws IOException {
    for (; unpaidBytes >= TURN_BYTES; unpaidBytes -= TURN_BYTES) {
      gateway.awaitReading(socket.getInetAddress());
    }
    long left = Duration.ofNanos(deadline - clock.nanos()).toMillis();
    if (left <= 0) {
      throw new SocketTimeoutException("too slow");
    }
    socket.setSoTimeout((int) Math.min(Integer.MAX_VALUE, left));
    int read = input.read(target, from, length);
    unpaidBytes += Math.max(read, LEAST_BYTES);
    return read;
  }
}
