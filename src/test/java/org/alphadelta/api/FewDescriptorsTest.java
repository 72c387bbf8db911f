package org.alphadelta.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.alphadelta.FewDescriptorsProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process with {@code ulimit -n} that runs out of file descriptors. */
@Tag("slow")
class FewDescriptorsTest {
  private static final int PATIENCE_MILLIS = 20_000;

  @TempDir private Path directory;

  @Test
  void aPortWithoutDescriptorsServesOneAfterAnotherAndSaysSoOnce() throws IOException {
    Path log = directory.resolve("log");
    Process process = FewDescriptorsProcess.start(FewDescriptors.class, log);
    try (BufferedReader out = process.inputReader(StandardCharsets.US_ASCII)) {
      int port = Integer.parseInt(out.readLine().replace("port ", ""));
      assertThat(answer(ask(port))).startsWith("HTTP/1.1 200");

      process.outputWriter().append('\n').flush();
      assertThat(out.readLine()).isEqualTo("full");
      // The first takes the descriptor that the waiting port had already; it has to give it up.
      try (Socket silent = new Socket(InetAddress.getLoopbackAddress(), port)) {
        assertThat(answer(ask(port))).startsWith("HTTP/1.1 200");
        assertThat(silent.isConnected()).isTrue();
      }
      assertThat(Files.readString(log))
          .containsOnlyOnce("accepts no connection for now: ")
          .hasSizeLessThan(1_000);
    } finally {
      process.destroyForcibly();
    }
  }

  private static Socket ask(int port) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(PATIENCE_MILLIS);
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
