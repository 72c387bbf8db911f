package org.alphadelta.api.http;

import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.alphadelta.core.Bytes;
import org.eclipse.jetty.util.BufferUtil;

/**
 * Sends server-sent events to one client until it disconnects. To get each new batch of events, the
 * server internally repeats the client's request with a later {@code Last-Event-ID}. Each batch is
 * therefore queued and rate-limited like any other request. Between batches, the client occupies
 * nothing but its connection.
 */
public record EventStream(HttpGateway gateway, Exchange exchange) {
  /**
   * After this long without events, a comment line is sent so that proxies keep the connection
   * open.
   */
  private static final Duration LONGEST_SILENCE = Duration.ofSeconds(5);

  /** How often an idle stream checks for new events. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  private static final Bytes RECONNECT_AFTER_A_SECOND = Bytes.utf8("retry: 1000\n\n");
  private static final Bytes KEEP_ALIVE = Bytes.utf8(": keep-alive\n\n");

  /**
   * The position at which a stream of server-sent events continues.
   *
   * @param lastEventId the id of the last event sent
   * @param hasNews tells whether newer events may exist; must not block or read the disk
   */
  public record Sequel(String lastEventId, BooleanSupplier hasNews) {}

  /**
   * Keeps sending server-sent events until the client disconnects, and then throws an IOException.
   * The caller has already sent the first batch of events, and {@code first} is the position at
   * which that batch ended.
   */
  void follow(Sequel first) throws IOException {
    exchange.write(RECONNECT_AFTER_A_SECOND, false);
    Sequel at = first;
    while (true) {
      awaitNews(at);
      Sequel next = gateway.sendEvents(exchange, at);
      if (next.lastEventId().equals(at.lastEventId())) {
        // The node is busy or the journal did not respond. The next attempt resumes at the same
        // event.
        exchange.write(KEEP_ALIVE, false);
        pause();
      }
      at = next;
    }
  }

  private void awaitNews(Sequel at) throws IOException {
    Duration silence = Duration.ZERO;
    while (!at.hasNews().getAsBoolean()) {
      pause();
      silence = silence.plus(POLL_INTERVAL);
      if (silence.compareTo(LONGEST_SILENCE) >= 0) {
        exchange.write(KEEP_ALIVE, false);
        silence = Duration.ZERO;
      }
    }
  }

  /**
   * Sleeps for one poll interval. Then throws an IOException if the client has disconnected or has
   * sent any data, which a client of an event stream must not do.
   */
  private void pause() throws IOException {
    try {
      Thread.sleep(POLL_INTERVAL);
    } catch (InterruptedException e) {
      throw new InterruptedIOException("the connection was closed");
    }
    if (exchange.connection().fill(BufferUtil.allocate(1)) != 0) {
      throw new EOFException("the client has left the event stream");
    }
  }
}
