package org.alphadelta.api.http;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.alphadelta.core.Bytes;

/**
 * Keeps an answer of server-sent events going until its reader leaves. Each part is the answer to
 * the same request with a later {@code Last-Event-ID}, so it waits in line and is bounded as any
 * other. Between parts a reader holds its connection and nothing else.
 */
public record EventStream(
    HttpGateway gateway, HttpConnection.Exchange exchange, DeadlineInput client) {
  /** A comment is sent after so much silence, so that proxies keep the connection. */
  private static final Duration LONGEST_SILENCE = Duration.ofSeconds(5);

  /** How often a waiting reader looks for news. */
  private static final Duration PAUSE = Duration.ofMillis(250);

  private static final Bytes RECONNECT_AFTER_A_SECOND = Bytes.utf8("retry: 1000\n\n");
  private static final Bytes KEEP_ALIVE = Bytes.utf8(": keep-alive\n\n");

  /** Where a stream goes on; {@code hasNews} answers from memory. */
  public record Sequel(String lastEventId, BooleanSupplier hasNews) {}

  /** Sends the parts after the first one; it ends by an exception when the reader has gone. */
  void follow(RequestHead request, Sequel first) throws IOException {
    exchange.write(RECONNECT_AFTER_A_SECOND);
    Sequel at = first;
    while (true) {
      awaitNews(at);
      Answer part = gateway.answer(request.after(at.lastEventId()), exchange);
      Sequel next = part.sequel().orElse(at);
      if (next.lastEventId().equals(at.lastEventId())) {
        // The node is busy, or its journal does not answer: the reader loses nothing by waiting.
        exchange.write(KEEP_ALIVE);
        pause();
      } else {
        exchange.write(part.body());
      }
      at = next;
    }
  }

  private void awaitNews(Sequel at) throws IOException {
    Duration silence = Duration.ZERO;
    while (!at.hasNews().getAsBoolean()) {
      pause();
      silence = silence.plus(PAUSE);
      if (silence.compareTo(LONGEST_SILENCE) >= 0) {
        exchange.write(KEEP_ALIVE);
        silence = Duration.ZERO;
      }
    }
  }

  /** Waits on the socket, so that a reader that leaves frees its place at once. */
  private void pause() throws IOException {
    client.allow(PAUSE);
    try {
      throw new EOFException(client.read() < 0 ? "the reader has gone" : "a reader sends nothing");
    } catch (SocketTimeoutException e) {
      // It is still there.
    }
  }
}
