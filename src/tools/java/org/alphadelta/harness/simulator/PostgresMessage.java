package org.alphadelta.harness.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** A message of PostgreSQL's frontend/backend protocol, version 3.0. */
@SuppressWarnings("ArrayRecordComponent") // Messages are only passed on, never compared.
public record PostgresMessage(char type, byte[] body) {
  // From the client.
  public static final char PARSE = 'P';
  public static final char BIND = 'B';
  public static final char QUERY = 'Q';
  public static final char SYNC = 'S';
  private static final char EXECUTE = 'E';

  /** The first message has no type on the wire. */
  private static final char STARTUP = 0;

  // From the server.
  public static final char NOTIFICATION = 'A';
  public static final char READY = 'Z';
  static final char BACKEND_KEY = 'K';
  static final char ERROR = 'E';
  static final char ROW = 'D';

  private static final String VERSION = "\0\3\0\0";

  /** Returns a message of zero-terminated texts. */
  public static PostgresMessage of(char type, String... texts) {
    return new PostgresMessage(type, (String.join("\0", texts) + "\0").getBytes(UTF_8));
  }

  static PostgresMessage startup(Map<String, String> parameters) {
    StringBuilder text = new StringBuilder(VERSION);
    parameters.forEach((name, value) -> text.append(name + "\0" + value + "\0"));
    return of(STARTUP, text.toString());
  }

  /** Returns the messages that run a command ahead of a request. Each gets one answer. */
  public static List<PostgresMessage> command(String sql) {
    // The zeros are empty names, and counts of parameters, formats and rows.
    return List.of(
        of(PARSE, "", sql, "\0"),
        new PostgresMessage(BIND, new byte[8]),
        new PostgresMessage(EXECUTE, new byte[5]));
  }

  /** Returns the error with which a server ends a session. */
  public static PostgresMessage fatal(String state, String message) {
    return of(ERROR, "SFATAL", "VFATAL", "C" + state, "M" + message, "");
  }

  boolean isFatal() {
    return type == ERROR && texts(0).contains("VFATAL");
  }

  /** Reads a client's first message, and returns its parameters. A request for TLS has none. */
  public static Map<String, String> readStartup(DataInputStream in) throws IOException {
    List<String> texts = read(STARTUP, in).texts(VERSION.length());
    Map<String, String> parameters = new LinkedHashMap<>();
    for (int i = 0; i + 1 < texts.size(); i += 2) {
      parameters.put(texts.get(i), texts.get(i + 1));
    }
    return parameters;
  }

  public static List<PostgresMessage> readThrough(
      DataInputStream in, Predicate<PostgresMessage> isLast) throws IOException {
    List<PostgresMessage> messages = new ArrayList<>();
    do {
      messages.add(read((char) in.readByte(), in));
    } while (!isLast.test(messages.getLast()));
    return messages;
  }

  private static PostgresMessage read(char type, DataInputStream in) throws IOException {
    byte[] body = new byte[in.readInt() - Integer.BYTES];
    in.readFully(body);
    return new PostgresMessage(type, body);
  }

  public static void write(List<PostgresMessage> messages, OutputStream out) throws IOException {
    ByteBuffer all =
        ByteBuffer.allocate(
            messages.stream().mapToInt(one -> 1 + Integer.BYTES + one.body.length).sum());
    for (PostgresMessage one : messages) {
      if (one.type != STARTUP) {
        all.put((byte) one.type);
      }
      all.putInt(Integer.BYTES + one.body.length).put(one.body);
    }
    out.write(all.array(), 0, all.position());
  }

  /** Returns the zero-terminated texts from an offset on. */
  public List<String> texts(int offset) {
    return texts(offset, Integer.MAX_VALUE);
  }

  public List<String> texts(int offset, int most) {
    List<String> texts = new ArrayList<>();
    for (int start = offset, end = offset; end < body.length && texts.size() < most; end++) {
      if (body[end] == 0) {
        texts.add(new String(body, start, end - start, UTF_8));
        start = end + 1;
      }
    }
    return texts;
  }

  /** Returns the values of a row in text format. A null is empty. */
  List<String> columns() {
    ByteBuffer row = ByteBuffer.wrap(body);
    List<String> columns = new ArrayList<>();
    for (int left = row.getShort(); left > 0; left--) {
      byte[] value = new byte[Math.max(0, row.getInt())];
      row.get(value);
      columns.add(new String(value, UTF_8));
    }
    return columns;
  }
}
