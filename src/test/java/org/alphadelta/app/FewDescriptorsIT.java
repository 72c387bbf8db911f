package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.NodeTls;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a validator that runs out of file descriptors for peer connections. */
class FewDescriptorsIT {
  private static final String HEIGHT = "/network/alpha/height/latest";
  private static final String SAYS = "paused accepting connections";

  private static final long ENOUGH = 1_024;

  @TempDir private Path directory;

  @Test
  void theChainGoesOnOneLineSaysSoAndThePortAcceptsAgain() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/prlimit")), "limits of a process can be set");
    try (SoleValidator validator = SoleValidator.found(directory)) {
      Adn.RunningNode node = validator.start();
      List<Socket> idle = new ArrayList<>();
      limit(node, open(node) + 36);
      for (int i = 0; i < 80; i++) {
        idle.add(connect(node));
      }
      await().atMost(SoleValidator.PATIENCE).until(() -> node.log().contains(SAYS));
      goesOn(validator);
      limit(node, ENOUGH);
      for (Socket socket : idle) {
        socket.close();
      }
      await()
          .atMost(SoleValidator.PATIENCE)
          .ignoreExceptionsInstanceOf(IOException.class)
          .untilAsserted(() -> shakeHands(node));
      goesOn(validator);
      assertThat(node.log()).containsOnlyOnce(SAYS).hasSizeLessThan(2_000);
    }
  }

  private static void goesOn(SoleValidator validator) {
    long height = height(validator.get(HEIGHT));
    validator.until(HEIGHT, answer -> height(answer) > height + 5);
  }

  private static long height(SoleValidator.Answer answer) {
    return answer.body().path("height").asLong();
  }

  private static Socket connect(Adn.RunningNode node) throws IOException {
    return new Socket(InetAddress.getLoopbackAddress(), node.p2pPort());
  }

  private static void shakeHands(Adn.RunningNode node) throws IOException {
    try (Socket plain = connect(node)) {
      plain.setSoTimeout((int) SoleValidator.PATIENCE.toMillis());
      NodeTls.of(KeyPair.generate(new SecureRandom())).clientSocket(plain).startHandshake();
    }
  }

  private static long open(Adn.RunningNode node) throws IOException {
    try (Stream<Path> descriptors = Files.list(Path.of("/proc/" + node.pid() + "/fd"))) {
      return descriptors.count();
    }
  }

  /** Limits the open file descriptors of a running node, like {@code ulimit -n}. */
  private static void limit(Adn.RunningNode node, long descriptors) throws Exception {
    Process process =
        new ProcessBuilder("prlimit", "--pid", "" + node.pid(), "--nofile=" + descriptors + ":")
            .inheritIO()
            .start();
    assertThat(process.waitFor()).isZero();
  }
}
