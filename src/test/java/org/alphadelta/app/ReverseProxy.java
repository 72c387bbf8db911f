package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.harness.Ports;

/** A real nginx or HAProxy on loopback, configured as docs/tasks/run-behind-a-proxy.md says. */
record ReverseProxy(String name, int port, Process process) implements AutoCloseable {
  private static final String NGINX = "/usr/sbin/nginx";
  private static final String HAPROXY = "/usr/sbin/haproxy";

  /** A configuration that changes none of nginx's defaults. */
  static final String PLAIN_NGINX =
      "server { listen 8080; location / { proxy_pass http://127.0.0.1:4180; } }";

  static boolean isInstalled() {
    return Stream.of(NGINX, HAPROXY).map(Path::of).allMatch(Files::isExecutable);
  }

  /** Returns the page's first code block in this language. */
  static String documented(String language) throws IOException {
    Path page = Path.of(System.getProperty("adn.basedir", "."), "docs/tasks/run-behind-a-proxy.md");
    MatchResult block =
        Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
            .matcher(Files.readString(page))
            .results()
            .findFirst()
            .orElseThrow();
    return block.group(1);
  }

  static ReverseProxy nginx(String server, Path directory, int nodePort) throws IOException {
    StringBuilder text =
        new StringBuilder(
            "daemon off; master_process off; pid nginx.pid; events {}\nhttp { access_log off;\n");
    for (String kind : new String[] {"client_body", "proxy", "fastcgi", "uwsgi", "scgi"}) {
      text.append(kind).append("_temp_path ").append(kind).append(";\n");
    }
    return start(
        directory,
        text + server + "}",
        nodePort,
        NGINX,
        "-e",
        "stderr",
        "-p",
        directory + "/",
        "-c",
        "proxy.conf");
  }

  static ReverseProxy haproxy(String sections, Path directory, int nodePort) throws IOException {
    return start(
        directory,
        "global\n    maxconn 400\n" + sections,
        nodePort,
        HAPROXY,
        "-db",
        "-f",
        "proxy.conf");
  }

  private static ReverseProxy start(
      Path directory, String configuration, int nodePort, String... command) throws IOException {
    int port = Ports.free(1, 0).getFirst();
    Files.createDirectories(directory);
    Files.writeString(
        directory.resolve("proxy.conf"),
        configuration.replaceAll(":?8080", "127.0.0.1:" + port).replace(":4180", ":" + nodePort));
    Path log = directory.resolve("log");
    Process process =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    await()
        .atMost(SoleValidator.PATIENCE)
        .pollInterval(Duration.ofMillis(20))
        .until(() -> !process.isAlive() || listens(port));
    assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
    return new ReverseProxy(String.valueOf(directory.getFileName()), port, process);
  }

  private static boolean listens(int port) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }

  @Override
  public String toString() {
    return name;
  }
}
