package org.alphadelta.api.http;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;

/** The bytes of one request's body, of a stated length or in chunks (RFC 9112, 6 and 7.1). */
final class RequestBody {
  private static final int MAX_CHUNK_LINE = 256;
  private static final int MAX_TRAILERS = 16;
  private static final int BUFFER = 8 * 1024;

  private final InputStream input;
  private final boolean isChunked;

  /** Bytes left: of the body, or of the chunk. */
  private long left;

  private boolean isAtEnd;

  private RequestBody(InputStream input, boolean isChunked, long left) {
    this.input = input;
    this.isChunked = isChunked;
    this.left = left;
    this.isAtEnd = !isChunked && left == 0;
  }

  /**
   * The body that a head announces.
   *
   * @throws ProblemException when it announces none that can be read
   */
  static RequestBody of(RequestHead head, InputStream input) {
    String length = head.header("content-length").orElse("0");
    if (head.header("transfer-encoding").isEmpty()) {
      if (!length.matches("[0-9]{1,15}")) {
        throw RequestHead.malformed("a Content-Length that is no number", "one number");
      }
      return new RequestBody(input, false, Digits.toLong(length));
    }
    if (head.header("content-length").isPresent() || !head.isHttp11()) {
      throw RequestHead.malformed("a length and a Transfer-Encoding", "one of them");
    }
    if (!head.header("transfer-encoding").orElse("").equalsIgnoreCase("chunked")) {
      throw Problem.of(
              Status.NOT_IMPLEMENTED, "malformed-request", "another Transfer-Encoding", "chunked")
          .exception();
    }
    return new RequestBody(input, true, 0);
  }

  /** Whether nothing is left to read, so that the next request can follow. */
  boolean isAtEnd() {
    return isAtEnd;
  }

  /** Whether the client announced more than this. */
  boolean isLongerThan(int bytes) {
    return !isChunked && left > bytes;
  }

  /** Up to {@code most} bytes and one more, by which the caller sees that there are more. */
  Bytes read(int most) throws IOException {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    byte[] buffer = new byte[BUFFER];
    while (content.size() <= most) {
      int got = read(buffer, Math.min(buffer.length, most + 1 - content.size()));
      if (got < 0) {
        break;
      }
      content.write(buffer, 0, got);
    }
    return Bytes.of(content.toByteArray());
  }

  /** Reads on without keeping anything, up to a bound. */
  void discard(long most) throws IOException {
    byte[] buffer = new byte[BUFFER];
    long read = 0;
    while (read < most) {
      int got = read(buffer, buffer.length);
      if (got < 0) {
        return;
      }
      read += got;
    }
  }

  /** -1 at the end of the body. */
  private int read(byte[] target, int most) throws IOException {
    if (left == 0 && !isAtEnd) {
      nextChunk();
    }
    if (isAtEnd) {
      return -1;
    }
    int got = input.read(target, 0, (int) Math.min(most, left));
    if (got < 0) {
      throw new EOFException("a body that ends early");
    }
    left -= got;
    if (left == 0 && isChunked) {
      requireEmpty(line(input, MAX_CHUNK_LINE));
    }
    isAtEnd = left == 0 && !isChunked;
    return got;
  }

  private void nextChunk() throws IOException {
    String size = line(input, MAX_CHUNK_LINE).split(";", 2)[0].strip();
    if (!size.matches("[0-9a-fA-F]{1,7}")) {
      throw RequestHead.malformed("a chunk without its size", "a hexadecimal number");
    }
    left = HexFormat.fromHexDigits(size);
    if (left == 0) {
      lines(input, MAX_TRAILERS, MAX_CHUNK_LINE);
      isAtEnd = true;
    }
  }

  private static void requireEmpty(String line) {
    if (!line.isEmpty()) {
      throw RequestHead.malformed("a chunk longer than its size", "the end of a line");
    }
  }

  /** Lines up to an empty one, which is read too. */
  static List<String> lines(InputStream input, int mostLines, int mostBytes) throws IOException {
    List<String> lines = new ArrayList<>();
    int left = mostBytes;
    for (String line = line(input, left); !line.isEmpty(); line = line(input, left)) {
      lines.add(line);
      left -= line.length();
      if (lines.size() > mostLines) {
        throw RequestHead.malformed("more than " + mostLines + " lines", "fewer headers");
      }
    }
    return lines;
  }

  /** A line that ends in CR LF, without it. */
  private static String line(InputStream input, int most) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int next = input.read(); next != '\r'; next = input.read()) {
      if (next < 0) {
        throw new EOFException("a line that ends early");
      }
      if (next == '\n' || line.size() >= most) {
        throw RequestHead.malformed(
            next == '\n' ? "a line that ends in LF" : "longer headers", "short lines with CR LF");
      }
      line.write(next);
    }
    if (input.read() != '\n') {
      throw RequestHead.malformed("CR inside a line", "CR LF at its end");
    }
    return line.toString(StandardCharsets.ISO_8859_1);
  }
}
