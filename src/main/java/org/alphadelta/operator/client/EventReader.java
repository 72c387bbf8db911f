package org.alphadelta.operator.client;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** Reads server-sent events from the body of a response. */
public final class EventReader implements AutoCloseable {
  /** The largest event is a journal record of 8 MiB in hexadecimal. */
  private static final int MAX_LINE_BYTES = 20 * 1024 * 1024;

  private final TimedBody body;
  private final InputStream buffered;

  /** The fields up to a blank line. A field that was not sent is "". */
  public record Message(String type, String id, String data) {}

  /** Creates a reader that closes {@code body} if a line takes longer than {@code timeout}. */
  EventReader(InputStream body, Duration timeout) {
    this.body = new TimedBody(body, timeout);
    this.buffered = new BufferedInputStream(body);
  }

  /**
   * Waits for the next whole message, which may be empty.
   *
   * @throws IOException if the stream has ended, broken or fallen silent
   */
  public Message next() throws IOException {
    Message message = new Message("", "", "");
    for (String line = readLine(); !line.isEmpty(); line = readLine()) {
      int colon = line.indexOf(':');
      String value = line.substring(colon + 1).strip();
      message =
          switch (line.substring(0, Math.max(0, colon))) {
            case "event" -> new Message(value, message.id(), message.data());
            case "id" -> new Message(message.type(), value, message.data());
            case "data" -> new Message(message.type(), message.id(), value);
            default -> message;
          };
    }
    return message;
  }

  private String readLine() throws IOException {
    return body.readWithTimeout(
        () -> {
          ByteArrayOutputStream line = new ByteArrayOutputStream();
          for (int next = buffered.read(); next != '\n'; next = buffered.read()) {
            if (next < 0 || line.size() == MAX_LINE_BYTES) {
              throw new IOException("the event stream has ended");
            }
            line.write(next);
          }
          return line.toString(StandardCharsets.UTF_8).stripTrailing();
        });
  }

  @Override
  public void close() {
    body.close();
  }
}
