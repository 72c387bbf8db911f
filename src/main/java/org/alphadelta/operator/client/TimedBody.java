package org.alphadelta.operator.client;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The body of a response, which is closed if a read takes too long. The JDK's client has no timeout
 * for a body, and a dead host closes no connection.
 */
record TimedBody(InputStream body, Duration timeout) implements AutoCloseable {
  /** Each part of this size has the whole timeout, so that a slow link can carry a large body. */
  private static final int PART_BYTES = 1024 * 1024;

  interface Read<T> {
    T run() throws IOException;
  }

  /** Runs a read of the body. Throws an {@link HttpTimeoutException} if it is late. */
  <T> T readWithTimeout(Read<T> read) throws IOException {
    CompletableFuture<Boolean> isLate = new CompletableFuture<>();
    var unused =
        isLate
            .completeOnTimeout(true, timeout.toMillis(), TimeUnit.MILLISECONDS)
            .thenAccept(
                late -> {
                  if (late) {
                    close();
                  }
                });
    try {
      return read.run();
    } catch (IOException failure) {
      throw isLate.isDone() ? new HttpTimeoutException("the response has stalled") : failure;
    } finally {
      isLate.complete(false);
    }
  }

  /** Reads to the end, or until the result has more than {@code maxBytes}. */
  byte[] readAll(int maxBytes) throws IOException {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    byte[] part;
    do {
      part = readWithTimeout(() -> body.readNBytes(PART_BYTES));
      all.writeBytes(part);
    } while (part.length == PART_BYTES && all.size() <= maxBytes);
    return all.toByteArray();
  }

  @Override
  public void close() {
    try {
      body.close();
    } catch (IOException e) {
      // The stream is given up either way.
    }
  }
}
