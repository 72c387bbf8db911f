package org.alphadelta.node.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.alphadelta.FewDescriptorsProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process with {@code ulimit -n} whose peer port runs out of file descriptors. */
@Tag("campaign")
class FewDescriptorsPeerPortTest {
  private static final String HERE = "127.0.0.1";
  private static final String SAYS = "paused accepting connections";

  @TempDir private Path directory;

  @Test
  void pausesWithoutDescriptorsLogsOnceAndResumes() throws IOException {
    Path log = directory.resolve("log");
    Process process =
        FewDescriptorsProcess.start(
            ExhaustedPeerPort.class, log, directory.resolve("home").toString());
    try (BufferedReader out = process.inputReader(StandardCharsets.US_ASCII)) {
      int port = Integer.parseInt(out.readLine().replace("port ", ""));
      // Load the connection classes now, because class files cannot be opened later.
      Dialer.established(HERE, port, Optional.empty()).close();
      // Keep this connection open, so that it frees no descriptor.
      try (Dialer first = Dialer.established(HERE, port, Optional.empty())) {
        process.outputWriter().append('\n').flush();
        assertThat(out.readLine()).isEqualTo("full");
        await().atMost(ListeningNode.PATIENCE).until(() -> restsWhileOneWaits(process, port));
        await().atMost(ListeningNode.PATIENCE).until(() -> Files.readString(log).contains(SAYS));
        assertThat(first.nodeKey).isNotNull();
      }
      assertThat(Files.readString(log)).containsOnlyOnce(SAYS).hasSizeLessThan(2_000);

      process.outputWriter().append('\n').flush();
      assertThat(out.readLine()).isEqualTo("free");
      await()
          .atMost(ListeningNode.PATIENCE)
          .ignoreExceptionsInstanceOf(IOException.class)
          .untilAsserted(() -> Dialer.established(HERE, port, Optional.empty()).close());
    } finally {
      process.destroyForcibly();
    }
  }

  private static boolean restsWhileOneWaits(Process process, int port) throws Exception {
    try (Socket waiting = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return waiting.isConnected() && rests(process);
    } catch (ConnectException closed) {
      return rests(process);
    }
  }

  /** Returns whether the process uses less than a third of a core over one second. */
  private static boolean rests(Process process) throws InterruptedException {
    Duration before = process.info().totalCpuDuration().orElseThrow();
    assertThat(process.waitFor(1, TimeUnit.SECONDS)).isFalse();
    Duration used = process.info().totalCpuDuration().orElseThrow().minus(before);
    return used.toMillis() < 333;
  }
}
