package org.alphadelta.node.api;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** One connection to the journal's event stream, read line by line as {@code curl -N} does. */
public final class EventClient implements AutoCloseable {
  private static final int PATIENCE_MILLIS = 60_000;

  /** Limits the lines that are skipped, or keep-alive comments could make a test wait forever. */
  private static final int MAX_SKIPPED = 30;

  private final Socket socket;
  private final BufferedReader lines;

  public EventClient(int port, String lastEventId) throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(PATIENCE_MILLIS);
    String request =
        "GET /v1/events?topics=journal HTTP/1.1\r\nHost: x\r\nLast-Event-ID: " + lastEventId;
    socket.getOutputStream().write((request + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
    lines =
        new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
  }

  /** Returns the rest of the next line that starts with the prefix. */
  public String next(String beginning) throws IOException {
    for (int skipped = 0; skipped < MAX_SKIPPED; skipped++) {
      String line = lines.readLine();
      if (line == null) {
        throw new IOException("the stream has ended");
      }
      if (line.startsWith(beginning)) {
        return line.substring(beginning.length());
      }
    }
    throw new AssertionError("no line begins with " + beginning);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
