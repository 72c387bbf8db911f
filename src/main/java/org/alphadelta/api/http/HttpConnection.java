package org.alphadelta.api.http;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.alphadelta.api.http.ConnectionEviction.Activity;
import org.alphadelta.api.http.ConnectionEviction.Place;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.MonotonicClock;

/**
 * One client: reads a request, answers it, reads the next. Every step has a deadline that nothing
 * the client does can move; a client that misses one loses the connection.
 */
public final class HttpConnection implements Runnable {
  /** A body up to this size leaves in one piece with its head. */
  private static final int JOINED_BYTES = 16 * 1024;

  private static final int MAX_HEAD_BYTES = 16 * 1024;
  private static final int MAX_HEAD_LINES = 49;

  /** An unexpected body is read up to this size; a longer one costs the connection. */
  private static final long MAX_DISCARDED_BYTES = 4 << 20;

  /**
   * How long a client may take.
   *
   * @param idle until a request begins
   * @param head for request line and headers
   * @param body for the whole body
   * @param take for taking the answer, and a second more for every {@code bytesPerSecond} of it
   */
  public record Deadlines(
      Duration idle, Duration head, Duration body, Duration take, int bytesPerSecond) {
    /** Clients keep unused connections for 30 s and more, and send on them without asking. */
    public static final Deadlines STANDARD =
        new Deadlines(
            Duration.ofSeconds(60),
            Duration.ofSeconds(5),
            Duration.ofSeconds(5),
            Duration.ofSeconds(10),
            64 * 1024);
  }

  private static final byte[] CONTINUE =
      "HTTP/1.1 100 Continue\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

  private final Socket socket;
  private final HttpGateway gateway;
  private final Deadlines deadlines;
  private final MonotonicClock clock;
  private final WriteDeadline writing;
  private volatile Place place;

  HttpConnection(
      Socket socket, HttpGateway gateway, Deadlines deadlines, MonotonicClock clock, Place place) {
    this.socket = socket;
    this.gateway = gateway;
    this.deadlines = deadlines;
    this.clock = clock;
    this.place = place;
    this.writing = new WriteDeadline(deadlines.take(), clock, this::abort);
  }

  Place place() {
    return place;
  }

  /** Ends the connection now, in whichever step it is; what was not sent is dropped. */
  void abort() {
    try {
      socket.setSoLinger(true, 0);
    } catch (IOException e) {
      // It is closed already.
    }
    close();
  }

  @Override
  public void run() {
    try {
      socket.setTcpNoDelay(true);
      DeadlineInput timed = new DeadlineInput(socket, clock, gateway);
      InputStream input = new BufferedInputStream(timed);
      boolean goesOn = true;
      while (goesOn) {
        goesOn = serveNext(timed, input);
      }
    } catch (IOException e) {
      // The client has gone or was too slow; there is nobody to tell.
    } finally {
      writing.close();
      close();
    }
  }

  /** Whether another request may follow. */
  private boolean serveNext(DeadlineInput timed, InputStream input) throws IOException {
    now(Activity.CLIENTS_TURN);
    timed.allow(deadlines.idle());
    input.mark(1);
    if (input.read() < 0) {
      return false;
    }
    input.reset();
    gateway.awaitReading(socket.getInetAddress());
    timed.allow(deadlines.head());
    RequestHead head;
    RequestBody body;
    try {
      List<String> lines = RequestBody.lines(input, MAX_HEAD_LINES, MAX_HEAD_BYTES);
      head = RequestHead.parse(lines);
      body = RequestBody.of(head, input);
    } catch (ProblemException e) {
      last(e.problem(), timed, input);
      return false;
    } catch (SocketTimeoutException e) {
      last(tooSlow("unfinished headers", deadlines.head()), timed, input);
      return false;
    }
    Exchange exchange = new Exchange(head, body, timed);
    try {
      Answer answer = gateway.answer(head, exchange);
      exchange.finish();
      boolean isKept = head.isKept() && body.isAtEnd() && answer.sequel().isEmpty();
      boolean isHeadOnly = head.method().equals("HEAD");
      send(answer, isHeadOnly, isKept);
      if (answer.sequel().isPresent() && !isHeadOnly) {
        new EventStream(gateway, exchange, timed).follow(head, answer.sequel().get());
      }
      return isKept;
    } finally {
      exchange.whenSent.run();
    }
  }

  /** One request's side of the connection, for the gateway. */
  final class Exchange {
    private final RequestHead head;
    private final RequestBody body;
    private final DeadlineInput timed;
    private boolean isContinued;
    private Runnable whenSent = () -> {};

    private Exchange(RequestHead head, RequestBody body, DeadlineInput timed) {
      this.head = head;
      this.body = body;
      this.timed = timed;
    }

    InetAddress client() {
      return socket.getInetAddress();
    }

    /** The client has shown the token. */
    void trust() {
      update(Place::trusted);
    }

    void now(Activity activity) {
      HttpConnection.this.now(activity);
    }

    void abort() {
      HttpConnection.this.abort();
    }

    /** Sends more of an answer without an end. */
    void write(Bytes part) throws IOException {
      HttpConnection.this.write(new byte[0], part);
      whenSent.run();
    }

    /** Runs when the client has the answer or has gone. */
    void whenSent(Runnable action) {
      whenSent = action;
    }

    /** The whole body; a problem when it is longer, slower or shorter than it should be. */
    Bytes body(int most) throws IOException {
      if (body.isLongerThan(most)) {
        throw tooLarge(most).exception();
      }
      if (!isContinued && head.header("expect").isPresent()) {
        socket.getOutputStream().write(CONTINUE);
      }
      isContinued = true;
      timed.allow(deadlines.body());
      Bytes content;
      try {
        content = body.read(most);
      } catch (SocketTimeoutException e) {
        throw tooSlow("an unfinished body", deadlines.body()).exception();
      }
      if (content.length() > most) {
        throw tooLarge(most).exception();
      }
      return content;
    }

    /**
     * Discards what the gateway did not read: if the connection ended before the client has sent
     * it, the client would not see the answer.
     */
    private void finish() throws IOException {
      boolean isAwaited = head.header("expect").isEmpty() || isContinued;
      if (!body.isAtEnd() && isAwaited) {
        timed.allow(deadlines.body());
        try {
          body.discard(MAX_DISCARDED_BYTES);
        } catch (SocketTimeoutException | ProblemException e) {
          // The answer is sent all the same, and the connection ends after it.
        }
      }
    }
  }

  private static Problem tooLarge(int most) {
    return Problem.of(
        Status.TOO_LARGE, "body-too-large", "a longer body", "at most " + most + " bytes");
  }

  private static Problem tooSlow(String found, Duration limit) {
    return Problem.of(
        Status.REQUEST_TIMEOUT,
        found.contains("body") ? "body-too-slow" : "malformed-request",
        found,
        "all of it within " + limit.toMillis() + " ms");
  }

  /** Answers what was no request. The connection ends, because its next byte could be anything. */
  private void last(Problem problem, DeadlineInput timed, InputStream input) throws IOException {
    send(problem.answer(), false, false);
    socket.shutdownOutput();
    timed.allow(Duration.ofSeconds(1));
    byte[] ignored = new byte[1024];
    for (int kib = 0; kib < 64 && input.read(ignored) >= 0; kib++) {
      // Closing with unread bytes would reset the connection, and the client would see no answer.
    }
  }

  private void send(Answer answer, boolean isHeadOnly, boolean isKept) throws IOException {
    write(answer.head(isKept), isHeadOnly ? Bytes.EMPTY : answer.body());
  }

  private void write(byte[] head, Bytes body) throws IOException {
    now(Activity.CLIENTS_TURN);
    long limit = deadlines.take().toMillis() + 1_000L * body.length() / deadlines.bytesPerSecond();
    writing.begin(Duration.ofMillis(limit));
    try {
      OutputStream output = socket.getOutputStream();
      if (body.length() <= JOINED_BYTES) {
        output.write(Bytes.join(List.of(Bytes.of(head), body)).toArray());
      } else {
        output.write(head);
        output.write(body.toArray());
      }
    } finally {
      writing.end();
    }
  }

  private void now(Activity activity) {
    long nanos = clock.nanos();
    update(place -> place.now(activity, nanos));
  }

  /** Only this connection's own thread changes its place; others read it. */
  private void update(UnaryOperator<Place> change) {
    place = change.apply(place);
  }

  private void close() {
    try {
      socket.close();
    } catch (IOException e) {
      // Nothing is left to close.
    }
  }
}
