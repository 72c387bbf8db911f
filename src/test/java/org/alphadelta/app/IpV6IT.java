package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.alphadelta.harness.HomeSetup;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Checks that a node can join a validator when both use only IPv6. */
@Tag("full")
class IpV6IT {
  @TempDir private static Path directory;

  @BeforeAll
  static void needsIpV6() {
    assumeTrue(hasIpV6(), "this machine has no ::1");
  }

  @Test
  void aJoinerFindsItsGenesisAndEverybodyTheHttpPorts() throws Exception {
    try (SoleValidator validator = SoleValidator.found(directory)) {
      listenOnIpV6(validator.home());
      Adn.RunningNode first = validator.start();
      Path joiner = directory.resolve("joiner");
      SoleValidator.initialize(
          joiner, SoleValidator.NETWORK, "--observer", "--peer", "[::1]:" + first.p2pPort());
      listenOnIpV6(joiner);
      HomeSetup.copyPins(validator.genesis(0), joiner);

      try (Adn.RunningNode second =
          Adn.RunningNode.start(joiner, directory.resolve("joiner.log"))) {
        validator.until(second, "/network/delta/height/latest", answer -> answer.status() == 200);

        assertThat(second.log()).contains("p2p [::1]:").contains("rest http://[::1]:");
        assertThat(second.rest()).startsWith("http://[::1]:");
        JsonNode byHome = SoleValidator.command("status", "--home", joiner.toString());
        JsonNode byUrl = SoleValidator.command("status", "--node", second.rest());
        assertThat(byHome.path("node_key")).isEqualTo(byUrl.path("node_key"));
      }
    }
  }

  private static void listenOnIpV6(Path home) throws IOException {
    Files.writeString(
        home.resolve("config").resolve("adn.conf"),
        "adn.p2p.host = \"::1\"\nadn.rest.host = \"[::1]\"\n",
        StandardOpenOption.APPEND);
  }

  private static boolean hasIpV6() {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName("::1"))) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }
}
