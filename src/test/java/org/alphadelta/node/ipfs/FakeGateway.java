package org.alphadelta.node.ipfs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;

/**
 * An HTTP server on loopback that answers with any bytes. It never closes a connection first, so
 * that a test sees whether the client does.
 */
public final class FakeGateway implements AutoCloseable {
  /** Writes the response to a request, of which it gets the request line and the headers. */
  public interface Script {
    void answer(String request, OutputStream out) throws IOException, InterruptedException;
  }

  private final ServerSocket server;
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();

  public FakeGateway(Script script) throws IOException {
    server = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
    Thread.ofPlatform().daemon().start(() -> accept(script));
  }

  /** Returns an honest gateway that has these files. */
  public static FakeGateway serving(Bytes... files) throws IOException {
    return new FakeGateway(
        (request, out) ->
            Stream.of(files)
                .filter(file -> request.contains("/ipfs/" + Cid.ofContent(file) + "?format=raw"))
                .findFirst()
                .map(file -> response(200, "", file))
                .orElse(response(404, "", Bytes.EMPTY))
                .answer(request, out));
  }

  /** Returns a gateway that sends the same wrong bytes for every file. */
  public static FakeGateway lying() throws IOException {
    return new FakeGateway(response(200, "", Bytes.utf8("something else")));
  }

  /** Returns a whole response. Each of the {@code headers} ends with CR LF. */
  public static Script response(int status, String headers, Bytes body) {
    return (request, out) -> {
      head(out, status, headers + "Content-Length: " + body.length() + "\r\n");
      out.write(body.toArray());
    };
  }

  static void head(OutputStream out, int status, String headers) throws IOException {
    out.write(("HTTP/1.1 " + status + " X\r\n" + headers + "\r\n").getBytes(ISO_8859_1));
  }

  /** Returns a client of these gateways whose timeout no test reaches. */
  public static Gateways client(FakeGateway... gateways) {
    return new Gateways(
        Stream.of(gateways).map(FakeGateway::parsed).toList(), Duration.ofMinutes(1), Map.of());
  }

  public String url() {
    return "http://127.0.0.1:" + server.getLocalPort();
  }

  IpfsUrl parsed() {
    return IpfsUrl.parse(url()).orElseThrow();
  }

  /** Returns the request line and the headers of each request so far. */
  public List<String> requests() {
    return List.copyOf(requests);
  }

  public int openConnections() {
    return open.size();
  }

  private void accept(Script script) {
    try {
      while (true) {
        Socket socket = server.accept();
        open.add(socket);
        Thread.ofPlatform().daemon().start(() -> serve(socket, script));
      }
    } catch (IOException closed) {
      // The test is over.
    }
  }

  private void serve(Socket socket, Script script) {
    try (socket) {
      BufferedReader in =
          new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
      String request =
          in.lines().takeWhile(line -> !line.isEmpty()).collect(Collectors.joining("\n"));
      requests.add(request);
      script.answer(request, socket.getOutputStream());
      in.transferTo(Writer.nullWriter());
    } catch (IOException | UncheckedIOException | InterruptedException hungUp) {
      // The client has closed the connection.
    } finally {
      open.remove(socket);
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Socket socket : open) {
      socket.close();
    }
  }
}
