package org.alphadelta.node.api.http;

import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.alphadelta.core.Bytes;
import org.alphadelta.node.api.http.ConnectionEviction.Activity;

/**
 * Sends server-sent events to one client until it disconnects. To get each new batch of events, the
 * server internally repeats the client's request with a later {@code Last-Event-ID}. Each batch is
 * therefore queued and rate-limited like any other request. Between batches, the client occupies
 * nothing but its connection.
 */
public record EventStream(HttpGateway gateway, Exchange exchange) {
  public static final String MEDIA_TYPE = "text/event-stream";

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
   * A proxy responds with an error while the node restarts, and an {@code EventSource} gives up at
   * the first error status. A node that stops therefore asks relayed clients to wait longer.
   */
  private static final Bytes RECONNECT_AFTER_A_RESTART = Bytes.utf8("retry: 10000\n\n");

  /**
   * Returns an empty stream, after which an {@code EventSource} reconnects. It has no blank line,
   * because that could clear the client's last event id.
   */
  static Answer reconnectLater() {
    return Answer.of(Status.OK, MEDIA_TYPE, Bytes.utf8("retry: 1000\n"));
  }

  /**
   * The position at which a stream of server-sent events continues.
   *
   * @param lastEventId the id of the last event sent
   * @param hasNews tells whether newer events may exist; must not block or read the disk
   */
  public record Sequel(String lastEventId, BooleanSupplier hasNews) {}

  /**
   * Keeps sending server-sent events until the client is dismissed or the port closes. Throws an
   * IOException if the client disconnects. The caller has already sent the first batch of events,
   * and {@code first} is the position at which that batch ended.
   */
  void streamEvents(Sequel first) throws IOException {
    exchange.write(RECONNECT_AFTER_A_SECOND, false);
    Sequel at = first;
    while (awaitNewEvents(at)) {
      Sequel next = gateway.sendEvents(exchange, at);
      if (next.lastEventId().equals(at.lastEventId())) {
        // The node is busy or the journal did not respond. The next attempt resumes at the same
        // event.
        exchange.write(KEEP_ALIVE, false);
        sleepAndCheckClient();
      }
      at = next;
    }
    boolean awaitsRestart = exchange.connection().isPortClosing() && exchange.seemsRelayed();
    exchange.write(awaitsRestart ? RECONNECT_AFTER_A_RESTART : Bytes.EMPTY, true);
  }

  private boolean mustEnd() {
    return exchange.connection().isDismissed() || exchange.connection().isPortClosing();
  }

  /** Returns true once there may be new events, or false if the stream must end. */
  private boolean awaitNewEvents(Sequel at) throws IOException {
    Duration silence = Duration.ZERO;
    while (!mustEnd() && !at.hasNews().getAsBoolean()) {
      sleepAndCheckClient();
      silence = silence.plus(POLL_INTERVAL);
      if (silence.compareTo(LONGEST_SILENCE) >= 0) {
        exchange.write(KEEP_ALIVE, false);
        silence = Duration.ZERO;
      }
    }
    return !mustEnd();
  }

  /**
   * Sleeps for one poll interval. Then throws an IOException if the client has disconnected or has
   * sent any data, which a client of an event stream must not do.
   */
  private void sleepAndCheckClient() throws IOException {
    exchange.connection().setActivity(Activity.STREAMING);
    try {
      Thread.sleep(POLL_INTERVAL);
    } catch (InterruptedException e) {
      throw new InterruptedIOException("the connection was closed");
    }
    if (exchange.detectInputOrDisconnect()) {
      throw new EOFException("the client has left the event stream");
    }
  }
}
