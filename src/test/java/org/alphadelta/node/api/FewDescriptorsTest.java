package org.alphadelta.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.FewDescriptorsProcess;
import org.alphadelta.node.api.http.ExhaustedHttpPort;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process with {@code ulimit -n} that runs out of file descriptors. */
@Tag("campaign")
class FewDescriptorsTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final String SAYS = "cannot accept connections";

  @TempDir private Path directory;

  @Test
  void keepsServingWithoutFreeDescriptorsAndLogsOnce() throws IOException {
    Path log = directory.resolve("log");
    List<Socket> silent = new ArrayList<>();
    Process process = FewDescriptorsProcess.start(ExhaustedHttpPort.class, log);
    try (BufferedReader out = process.inputReader(StandardCharsets.US_ASCII)) {
      int port = Integer.parseInt(out.readLine().replace("port ", ""));
      assertThat(answer(ask(port))).startsWith("HTTP/1.1 200");

      process.outputWriter().append('\n').flush();
      assertThat(out.readLine()).isEqualTo("full");
      // The port has a spare descriptor, so several connections may be needed.
      await()
          .atMost(PATIENCE)
          .pollInterval(Duration.ofMillis(500))
          .pollInSameThread()
          .until(
              () -> {
                silent.add(new Socket(InetAddress.getLoopbackAddress(), port));
                return Files.readString(log).contains(SAYS);
              });
      assertThat(answer(ask(port)))
          .as("after a silent client has given up its descriptor")
          .startsWith("HTTP/1.1 200");
      assertThat(Files.readString(log)).containsOnlyOnce(SAYS).hasSizeLessThan(1_000);
    } finally {
      process.destroyForcibly();
      for (Socket socket : silent) {
        socket.close();
      }
    }
  }

  private static Socket ask(int port) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout((int) PATIENCE.toMillis());
    socket
        .getOutputStream()
        .write(
            "GET /livez HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"
                .getBytes(StandardCharsets.US_ASCII));
    return socket;
  }

  private static String answer(Socket socket) throws IOException {
    try (socket;
        InputStream input = socket.getInputStream()) {
      return new String(input.readAllBytes(), StandardCharsets.US_ASCII);
    }
  }
}
