package org.alphadelta.node.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.alphadelta.node.api.console.ConsoleFiles;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.ConnectionEviction;
import org.alphadelta.node.api.http.HttpGateway;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.http.HttpServer;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.http.RouteTable;
import org.alphadelta.node.api.http.Status;
import org.alphadelta.node.api.journal.MergedRoutes;

/** The port of {@code adn journal serve}: the console and its journals, on loopback only. */
public final class JournalServer {
  private static final String LOOPBACK = "127.0.0.1";
  private static final ConnectionEviction SLOTS = new ConnectionEviction(64, 64);

  /** No route of a node has a path with more segments. */
  private static final int MAX_SEGMENTS = 8;

  private JournalServer() {}

  /**
   * Starts serving on 127.0.0.1. Port 0 picks any free port.
   *
   * @throws org.alphadelta.node.api.http.BindFailure if the port is in use
   */
  public static HttpServer bind(MergedRoutes journals, int port) {
    List<HttpOperation> routes = new ArrayList<>(journals.endpoints());
    routes.addAll(new ConsoleFiles(ConsoleFiles.Mode.JOURNAL).endpoints());
    for (int segments = 1; segments <= MAX_SEGMENTS; segments++) {
      routes.add(
          HttpOperation.get("/{any}".repeat(segments), "Any other", call -> journalOnlyResponse())
              .withAnyQuery());
    }
    HttpGateway gateway = new HttpGateway(new RouteTable(routes), new LocalHostOnly());
    return HttpServer.listen(LOOPBACK, port, gateway, SLOTS).serve();
  }

  private static Answer journalOnlyResponse() {
    return Problem.of(
            Status.NOT_FOUND, "journal-only", "Only a journal is served here, without a node.", "")
        .withHint("Open the console of a running node to see its chains.")
        .toAnswer();
  }

  /**
   * Refuses other host names. A web site can point its own name at 127.0.0.1 (DNS rebinding), and
   * the browser would then let that site read the responses. Any port is allowed, for SSH tunnels.
   */
  private static final class LocalHostOnly implements HttpGateway.Gate {
    private static final Pattern LOCAL =
        Pattern.compile("(?i)(127\\.0\\.0\\.1|localhost|\\[::1])(:[0-9]+)?");

    @Override
    public String headerName() {
      return "Host";
    }

    @Override
    public Optional<Answer> findRefusal(Optional<String> host) {
      String found = host.orElse("no host");
      return LOCAL.matcher(found).matches()
          ? Optional.empty()
          : Optional.of(
              Problem.of(
                      Status.MISDIRECTED,
                      "wrong-host",
                      Call.truncate(found),
                      "127.0.0.1 or localhost")
                  .toAnswer());
    }
  }
}
