package org.alphadelta.core.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.CharStreams;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Quantities;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/**
 * Turns a file that a person may have saved into text. It is UTF-8, unless a byte order mark says
 * UTF-16. Other bytes become U+FFFD, so they harm only a value that holds them, and no comment.
 */
public final class UserText {
  private UserText() {}

  /** A file is past its limit. The message is a sentence for the user. */
  public static final class TooLarge extends IOException {
    private static final long serialVersionUID = 1;

    private TooLarge(Object name, long maxBytes) {
      super(
          name
              + " is larger than the limit of "
              + Quantities.formatBytes(maxBytes)
              + ". Check that it is the right file.");
    }
  }

  /** Reads a file, which may be a pipe. It never reads more than a byte past the limit. */
  public static String read(Path file, int maxBytes) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return decode(readBytes(in, file, maxBytes));
    }
  }

  public static Bytes readBytes(InputStream in, Object name, int maxBytes) throws IOException {
    byte[] content = in.readNBytes(maxBytes + 1);
    if (content.length > maxBytes) {
      throw new TooLarge(name, maxBytes);
    }
    return Bytes.of(content);
  }

  public static String decode(Bytes content) {
    try {
      return CharStreams.toString(open(new ByteArrayInputStream(content.toArray())));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** Returns whether a regular file's byte order mark says UTF-16. */
  public static boolean isUtf16(Path file) throws IOException {
    try (BOMInputStream in = skipMark(Files.newInputStream(file))) {
      return in.hasBOM(ByteOrderMark.UTF_16LE) || in.hasBOM(ByteOrderMark.UTF_16BE);
    }
  }

  /** Decodes a stream of any length. */
  public static Reader open(InputStream in) throws IOException {
    BOMInputStream marked = skipMark(in);
    return new InputStreamReader(
        marked, Objects.requireNonNullElse(marked.getBOMCharsetName(), UTF_8.name()));
  }

  private static BOMInputStream skipMark(InputStream in) throws IOException {
    return BOMInputStream.builder()
        .setInputStream(in)
        .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
        .get();
  }
}
