package org.alphadelta.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.Ports;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A real Prometheus on loopback, with the shipped configuration and rules. */
record Prometheus(Process process, int port) implements AutoCloseable {
  static final Path SERVER = Path.of("/usr/bin/prometheus");
  static final Path TOOL = Path.of("/usr/bin/promtool");
  static final Path SHIPPED = Path.of("deploy/prometheus").toAbsolutePath();

  /** Starts a server in a new directory. {@code targets} are nodes, as host:port. */
  static Prometheus start(Path directory, List<String> targets) throws IOException {
    Directories.copy(SHIPPED, directory);
    Files.writeString(
        directory.resolve("targets.yml"),
        targets.stream().collect(Collectors.joining("\", \"", "- targets: [\"", "\"]\n")));
    int port = Ports.free(1, (int) ProcessHandle.current().pid()).getFirst();
    List<String> command =
        List.of(
            SERVER.toString(),
            "--config.file=" + directory.resolve("prometheus.yml"),
            "--storage.tsdb.path=" + directory.resolve("data"),
            "--web.listen-address=127.0.0.1:" + port);
    return new Prometheus(Launch.start(command, Map.of(), directory.resolve("log")), port);
  }

  /**
   * Returns the series of an instant query, without those that are not a number.
   *
   * @throws IOException if the query is invalid or the server is not ready
   */
  List<JsonNode> query(String expression) throws IOException {
    String query = URLEncoder.encode(expression, UTF_8);
    URI uri = URI.create("http://127.0.0.1:" + port + "/api/v1/query?query=" + query);
    try (InputStream body = uri.toURL().openStream()) {
      return StreamSupport.stream(
              new JsonMapper().readTree(body).at("/data/result").spliterator(), false)
          .filter(series -> !series.at("/value/1").asString().equals("NaN"))
          .toList();
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
