package org.alphadelta.bench.load;

import com.google.common.net.InetAddresses;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;

/**
 * A minimal keep-alive HTTP client for a node's public port. It uses as little CPU as possible,
 * because it shares the machine with the nodes under test. Not thread-safe.
 */
public final class RestConnection implements AutoCloseable {
  private static final int BUFFER = 64 * 1024;
  private static final String LENGTH = "content-length:";
  private static final String APPLIED = "preference-applied:";
  private static final int OK = 200;
  private static final Set<Integer> NOT_YET = Set.of(404, 429, 503);
  private static final Duration BUSY_PAUSE = Duration.ofMillis(50);
  private static final int MAX_READS = 200;

  private final Socket socket;
  private final InputStream in;

  /** {@code hasWaited} says whether the node has honoured a request to wait. */
  record Response(int status, Bytes body, boolean hasWaited) {}

  public RestConnection(int port) throws IOException {
    this(port, InetAddress.getLoopbackAddress());
  }

  public RestConnection(int port, InetAddress source) throws IOException {
    this.socket = new Socket(InetAddress.getLoopbackAddress(), port, source, 0);
    socket.setTcpNoDelay(true);
    this.in = new BufferedInputStream(socket.getInputStream(), BUFFER);
  }

  /**
   * Returns a client's address. Linux has all of 127/8, but a node takes only 127.0.0.1 for its own
   * host.
   */
  public static InetAddress sourceAddress(boolean isRemote, int client) {
    return isRemote
        ? InetAddresses.forString("127.1." + client + ".1")
        : InetAddress.getLoopbackAddress();
  }

  /** Makes a request fail if the node sends nothing for this long. */
  void setTimeout(Duration timeout) throws IOException {
    socket.setSoTimeout((int) timeout.toMillis());
  }

  Response get(String path) throws IOException {
    return exchange("GET " + path + " HTTP/1.1\r\nHost: node\r\n\r\n", Bytes.EMPTY);
  }

  /**
   * Returns the body of a resource. It waits while the node is too busy, or has announced a block
   * that its port does not serve yet.
   */
  public Bytes fetchWithRetry(String path) throws IOException {
    Response response = get(path);
    for (int tried = 1; NOT_YET.contains(response.status()) && tried < MAX_READS; tried++) {
      Uninterruptibles.sleepUninterruptibly(BUSY_PAUSE);
      response = get(path);
    }
    if (response.status() != OK) {
      throw new IOException("GET " + path + " has the status " + response.status());
    }
    return response.body();
  }

  Response post(String path, Bytes body) throws IOException {
    return post(path, body, false);
  }

  Response post(String path, Bytes body, boolean waits) throws IOException {
    String head =
        "POST "
            + path
            + " HTTP/1.1\r\nHost: node\r\nContent-Type: application/octet-stream\r\n"
            + (waits ? "Prefer: wait=5\r\n" : "")
            + "Content-Length: "
            + body.length()
            + "\r\n\r\n";
    return exchange(head, body);
  }

  private Response exchange(String head, Bytes body) throws IOException {
    Bytes request = Bytes.join(List.of(Bytes.utf8(head), body));
    socket.getOutputStream().write(request.toArray());
    String[] status = readLine().split(" ", 3);
    int length = 0;
    boolean hasWaited = false;
    for (String line = readLine(); !line.isEmpty(); line = readLine()) {
      hasWaited |= line.regionMatches(true, 0, APPLIED, 0, APPLIED.length());
      if (line.toLowerCase(Locale.ROOT).startsWith(LENGTH)) {
        length = Digits.toInt(line.substring(LENGTH.length()).trim());
      }
    }
    return new Response(Digits.toInt(status[1]), Bytes.of(in.readNBytes(length)), hasWaited);
  }

  private String readLine() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException("the node has closed the connection");
      }
      if (next != '\r') {
        line.append((char) next);
      }
    }
    return line.toString();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
