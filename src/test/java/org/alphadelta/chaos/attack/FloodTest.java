package org.alphadelta.chaos.attack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.behavior.Adversary;
import org.alphadelta.chaos.behavior.FakeHost;
import org.alphadelta.chaos.behavior.ProcessHost;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.wire.ListenAddress;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs a flood against plain server sockets. */
@Tag("slow")
class FloodTest {
  private static final int PATIENCE_MILLIS = 60_000;

  private static final class SocketHost extends FakeHost implements ProcessHost {
    private final List<Contact> contacts = new ArrayList<>();

    SocketHost(String scenario) {
      super("v4", scenario, Attacks.behaviors());
    }

    ServerSocket listen(String node) throws IOException {
      ServerSocket port = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
      port.setSoTimeout(PATIENCE_MILLIS);
      contacts.add(
          new Contact(
              node,
              Actors.v(1),
              ListenAddress.of((InetSocketAddress) port.getLocalSocketAddress()),
              Optional.empty()));
      return port;
    }

    @Override
    public List<Contact> contacts() {
      return contacts;
    }

    @Override
    public Path home() {
      throw new AssertionError("not needed");
    }

    @Override
    public void disconnect(String peer) {}

    @Override
    public void execute(Runnable action) {
      throw new AssertionError("not needed");
    }
  }

  private static void closeSome(ServerSocket port) throws IOException {
    // One of the first connections may be the bystander's.
    for (int i = 0; i < 2; i++) {
      try (Socket attacker = port.accept()) {
        assertThat(attacker.getInputStream().read()).isNotNegative();
      }
    }
  }

  @Test
  void aimsOnlyAtHonestNodesReportsTheirDefenceAndEndsWithItsRule() throws IOException {
    SocketHost host =
        new SocketHost(
            "joiners = [j1], byzantine { v4 = [{ does = flood, kind = half-open, heights = \"1-2\" }], v3 = [{ does = flood, kind = garbage }] }");
    try (ServerSocket honest = host.listen("v1");
        ServerSocket accomplice = host.listen("v3");
        ServerSocket joiner = host.listen("j1")) {
      host.waits(0);
      try (Socket kept = honest.accept()) {
        assertThat(kept.getInputStream().read()).isNotNegative();
        closeSome(honest);
        await()
            .atMost(Duration.ofMillis(PATIENCE_MILLIS))
            .pollInSameThread()
            .until(
                () -> {
                  host.waits(Adversary.TICK_MILLIS);
                  return !host.fired.isEmpty() && !host.defences.isEmpty();
                });
        assertThat(host.defences)
            .singleElement()
            .matches(seen -> seen.node().equals("v1") && seen.held());

        host.schedule.onHeightReached(ChainName.ALPHA, 3);
        host.waits(Adversary.TICK_MILLIS);
        kept.setSoTimeout(PATIENCE_MILLIS);
        assertThat(kept.getInputStream().readAllBytes())
            .as("half a ClientHello, and the end")
            .isNotEmpty();
      }
      for (ServerSocket spared : List.of(accomplice, joiner)) {
        spared.setSoTimeout(1);
        assertThatThrownBy(spared::accept).isInstanceOf(SocketTimeoutException.class);
      }
    } finally {
      host.adversary.stop();
    }
  }
}
