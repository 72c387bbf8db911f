package org.alphadelta.node.api.http;

import java.time.Duration;

/**
 * The time that a client has for each step of a request. Unlike an idle timeout, a deadline is not
 * extended when bytes arrive, so a client cannot hold a connection by sending slowly.
 *
 * @param idle the time until the first byte of the next request
 * @param head the time for the request line and the headers
 * @param body the time for the whole request body
 * @param write the time for the client to read a response; one second is added for every {@code
 *     bytesPerSecond} bytes of the response
 */
record Deadlines(Duration idle, Duration head, Duration body, Duration write, int bytesPerSecond) {
  /**
   * The default deadlines. The idle time is long because common clients reuse a connection after 30
   * s or more.
   */
  static final Deadlines STANDARD =
      new Deadlines(
          Duration.ofSeconds(60),
          Duration.ofSeconds(5),
          Duration.ofSeconds(5),
          Duration.ofSeconds(10),
          64 * 1024);

  Duration writeTimeout(int bytes) {
    return write.plusMillis(1_000L * bytes / bytesPerSecond);
  }
}
