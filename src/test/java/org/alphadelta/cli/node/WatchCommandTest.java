package org.alphadelta.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.alphadelta.cli.Cli;
import org.alphadelta.cli.StandardOutput;
import org.alphadelta.node.api.json.Json;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the command against a server that sends scripted responses. */
@Tag("slow")
class WatchCommandTest {
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final String url = "http://127.0.0.1:" + server.getAddress().getPort();
  private final List<String> lastIds = new CopyOnWriteArrayList<>();

  WatchCommandTest() throws IOException {}

  @AfterEach
  void stop() {
    server.stop(0);
  }

  /** Serves one stream for each request. An empty one stands for status 503. */
  private void serve(String... streams) {
    server.createContext("/v1/events", exchange -> respond(exchange, streams[lastIds.size()]));
    server.start();
  }

  private void respond(HttpExchange exchange, String stream) throws IOException {
    try (exchange) {
      lastIds.add(String.valueOf(exchange.getRequestHeaders().getFirst("Last-Event-ID")));
      exchange.getResponseHeaders().add("Content-Type", "text/event-stream");
      exchange.sendResponseHeaders(stream.isEmpty() ? 503 : 200, 0);
      exchange.getResponseBody().write(stream.getBytes(StandardCharsets.UTF_8));
    }
  }

  private static String head(int height) {
    return "event: head\nid: a=%s\ndata: {\"time_millis\":1000,\"sentence\":\"Block %s.\\u001b\"}\n"
        .formatted(height, height);
  }

  /** Runs the command into a pipe whose reader leaves after some lines. */
  private List<String> watch(int lines, String format) {
    StringWriter out = new StringWriter();
    class Pipe extends PrintWriter implements StandardOutput.MayBePipe {
      Pipe(StringWriter reader) {
        super(reader);
      }

      @Override
      public boolean checkError() {
        return out.toString().lines().count() >= lines;
      }

      @Override
      public boolean isPipe() {
        return true;
      }
    }
    int exitCode =
        new Cli()
            .root(new Pipe(out), new PrintWriter(new StringWriter()))
            .execute("watch", "--node", url, "-o", format);
    assertThat(exitCode).isZero();
    return out.toString().lines().toList();
  }

  @Test
  void resumesAfterTheLastWholeEventAndEndsAtAClosedPipe() {
    serve(
        "event: position\nid: a=0\ndata: {}\n\n" + head(1) + "\n: keep-alive\n\n" + head(2),
        "",
        head(2) + "\n");

    List<String> lines = watch(2, "text");

    assertThat(lastIds).containsExactly("null", "a=1", "a=1");
    assertThat(lines.getFirst()).matches("1970-01-01T00:00:01.000Z +head +Block 1\\.\\p{Print}*");
    assertThat(lines.getLast()).contains("Block 2.");
  }

  @Test
  void printsOneObjectOnEachLine() {
    serve(head(1) + "\n");
    assertThat(Json.parse(watch(1, "json").getFirst()).path("topic").asString()).isEqualTo("head");
  }

  @Test
  void refusesAnUnknownTopicAndANodeThatHasNeverAnswered() {
    serve("");
    new Cli().run("watch", "--node", url, "--topics", "head,blocks").isRefused(2, "blocks");
    new Cli().run("watch", "--node", url).isRefused(5, "503");
  }
}
