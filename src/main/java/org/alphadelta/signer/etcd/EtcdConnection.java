package org.alphadelta.signer.etcd;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * One HTTP/1.1 connection to a member (RFC 9112), whose calls block the caller's thread. Every
 * signature waits for such a call, and the JDK's client passes each through three threads.
 *
 * <p>Only {@link #close} is thread-safe. It ends a call, and so does an interrupt.
 */
final class EtcdConnection implements AutoCloseable {
  private static final int MAX_BODY_BYTES = 32 << 20;
  private static final int MAX_LINE_LENGTH = 8_192;
  private static final int MAX_FIELDS = 100;

  record Response(int status, String body) {}

  private final URI endpoint;
  private final SocketChannel channel;
  private InputStream in = InputStream.nullInputStream();
  private OutputStream out = OutputStream.nullOutputStream();

  EtcdConnection(URI endpoint) throws IOException {
    this.endpoint = endpoint;
    this.channel = SocketChannel.open();
  }

  /** Connects, unless it has. With TLS, the member's certificate must name the endpoint's host. */
  void connect(Optional<SSLContext> tls) throws IOException {
    if (channel.isConnected()) {
      return;
    }
    boolean isSecure = endpoint.getScheme().equals("https");
    String host = endpoint.getHost().replaceAll("[\\[\\]]", "");
    int port = endpoint.getPort() >= 0 ? endpoint.getPort() : isSecure ? 443 : 80;
    Socket socket = channel.socket();
    socket.setTcpNoDelay(true);
    socket.connect(new InetSocketAddress(host, port));
    if (isSecure) {
      var secure =
          (SSLSocket) tls.orElseThrow().getSocketFactory().createSocket(socket, host, port, true);
      SSLParameters parameters = secure.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      secure.setSSLParameters(parameters);
      socket = secure;
    }
    in = new BufferedInputStream(socket.getInputStream());
    out = socket.getOutputStream();
  }

  /**
   * Returns whether an idle connection can take a call. A member that has closed it sends bytes.
   */
  boolean isUsable() {
    try {
      channel.configureBlocking(false);
      boolean isQuiet = channel.read(ByteBuffer.allocate(1)) == 0;
      channel.configureBlocking(true);
      return isQuiet;
    } catch (IOException broken) {
      return false;
    }
  }

  /**
   * Sends a request in one write, and reads its response. After a failure, close the connection.
   */
  Response exchange(String method, String path, byte[] body) throws IOException {
    String head =
        method
            + " "
            + path
            + " HTTP/1.1\r\nHost: "
            + endpoint.getRawAuthority()
            + "\r\nContent-Length: "
            + body.length
            + "\r\n\r\n";
    out.write(Bytes.concat(head.getBytes(US_ASCII), body));
    String[] status = readLine().split(" ", 3);
    if (status.length < 2 || !status[0].startsWith("http/1.")) {
      throw new ProtocolException("the answer is not HTTP");
    }
    Map<String, String> fields = readFields();
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    if (fields.containsKey("transfer-encoding")) {
      while (readContent(parseNumber(readLine(), 16), content)) {
        var unused = readLine();
      }
      var unused = readFields();
    } else if (fields.containsKey("content-length")) {
      var unused = readContent(parseNumber(fields.get("content-length"), 10), content);
    } else {
      content.writeBytes(in.readNBytes(MAX_BODY_BYTES));
    }
    if ("close".equals(fields.get("connection"))) {
      close();
    }
    return new Response(parseNumber(status[1], 10), content.toString(UTF_8));
  }

  /** Returns false if the length is 0, which ends a chunked body. */
  private boolean readContent(int length, ByteArrayOutputStream content) throws IOException {
    if (length > MAX_BODY_BYTES - content.size()) {
      throw new ProtocolException("the answer is too long");
    }
    byte[] part = in.readNBytes(length);
    if (part.length < length) {
      throw new EOFException("the member has closed the connection");
    }
    content.writeBytes(part);
    return length > 0;
  }

  private Map<String, String> readFields() throws IOException {
    Map<String, String> fields = new HashMap<>();
    for (int count = 0; count < MAX_FIELDS; count++) {
      String[] field = readLine().split(":", 2);
      if (field.length < 2) {
        return fields;
      }
      fields.put(field[0], field[1].strip());
    }
    throw new ProtocolException("the answer has too many header fields");
  }

  /** Returns a line in lower case. */
  private String readLine() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException("the member has closed the connection");
      }
      if (line.append((char) next).length() > MAX_LINE_LENGTH) {
        throw new ProtocolException("the answer is not HTTP");
      }
    }
    return line.toString().strip().toLowerCase(Locale.ROOT);
  }

  private static int parseNumber(String text, int radix) throws ProtocolException {
    return Optional.ofNullable(Ints.tryParse(text, radix))
        .filter(number -> number >= 0)
        .orElseThrow(() -> new ProtocolException("the answer is not HTTP"));
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException alreadyBroken) {
      // Nothing is left to release.
    }
  }
}
