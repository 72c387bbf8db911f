package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Relay;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Waiting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two validators list the third one's address without a key. The third signs nothing, and its
 * address is a proxy to the fourth, which stands behind a sentry. Each block needs all three.
 */
@NotInMainnetBuild
class UnclaimedAddressIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir private Path directory;

  private final class Scene implements AutoCloseable {
    final LiveNetwork network = LiveNetwork.found(directory, 4, 1_000);
    final List<LiveMember> dialers = network.members().subList(0, 2);
    final LiveMember first = dialers.getFirst();
    final LiveMember hidden = network.members().getLast();
    final LiveMember sentry = network.newcomer("sentry", List.of("--observer"));
    final Relay proxy = Relay.to(1);

    /**
     * A tunnel through the other dialer looks quick if it opens just as the proxy lets bytes pass.
     */
    long tunnelsSeen;

    Scene() throws IOException {
      HomeSetup.QUIET.importGenesis(directory.resolve("genesis"), sentry.home());
      for (LiveMember dialer : dialers) {
        set(dialer, "peers", at(first.p2pPort()), at(proxy.port()));
      }
      set(sentry, "peers", at(first.p2pPort()));
      set(sentry, "guarded-peers", hidden.nodeKeys().publicKey().hex());
      set(hidden, "peers");
      set(hidden, "sentries", sentry.nodeKeys().publicKey().hex() + "@" + at(sentry.p2pPort()));
      dialers.forEach(network::start);
      network.start(hidden);
    }

    /** Returns the number of the dialers that have a link with such an address. */
    long linkedBy(String address) {
      return dialers.stream()
          .filter(node -> node.status().isPresent())
          .filter(node -> node.peerAddresses().stream().anyMatch(one -> one.startsWith(address)))
          .count();
    }

    void awaitBlocks() {
      long goal = first.height(ChainKind.ALPHA) + 3;
      await("blocks", () -> first.height(ChainKind.ALPHA) >= goal);
    }

    /** Lets the proxy pass its bytes on only once in four seconds. Returns Alpha's new blocks. */
    long stutter(int seconds) throws InterruptedException {
      long before = first.height(ChainKind.ALPHA);
      for (int i = 0; i < seconds / 4; i++) {
        proxy.holdAllTraffic();
        Thread.sleep(3_900);
        proxy.heal();
        Thread.sleep(100);
        tunnelsSeen += linkedBy("tunnel");
      }
      return first.height(ChainKind.ALPHA) - before;
    }

    List<String> slowLinks() {
      return first.status().orElseThrow().conditions().stream()
          .filter(one -> one.code().equals("link-slow"))
          .map(Object::toString)
          .toList();
    }

    @Override
    public void close() {
      proxy.close();
      network.close();
    }
  }

  private static String at(int port) {
    return "127.0.0.1:" + port;
  }

  private static void set(LiveMember node, String key, String... values) throws IOException {
    Files.writeString(
        node.home().resolve("config/adn.conf"),
        "\nadn.p2p." + key + " = " + Stream.of(values).map(one -> '"' + one + '"').toList(),
        StandardOpenOption.APPEND);
  }

  private static void await(String what, BooleanSupplier done) {
    assertThat(Waiting.until(PATIENCE, done::getAsBoolean)).as(what).isTrue();
  }

  @Test
  @Simulated
  @Tag("full")
  void aProxyThatNobodyVouchesForCapturesNoTunnel() throws Exception {
    capturesNoTunnel(20);
  }

  @Test
  @Tag("full")
  @Timeout(600)
  void aProxyCapturesNoTunnelOfRealProcesses() throws Exception {
    capturesNoTunnel(60);
  }

  private void capturesNoTunnel(int seconds) throws Exception {
    try (Scene scene = new Scene()) {
      scene.network.start(scene.sentry);
      await("tunnels", () -> scene.linkedBy("tunnel") == 2);
      scene.awaitBlocks();
      long usual = scene.stutter(seconds);

      scene.proxy.redirect(scene.hidden.p2pPort());
      // Each dialer tries every 5 s, so the tunnels are more than a minute old by then.
      await(
          "the proxy's offers",
          () ->
              scene.proxy.forwardedCount() >= 2 * (70 - seconds) / 5
                  || scene.linkedBy(at(scene.proxy.port())) == 2);
      long captured = scene.linkedBy(at(scene.proxy.port()));
      long attacked = scene.stutter(seconds);

      System.out.printf("Alpha's blocks in %s s: %s, then %s%n", seconds, usual, attacked);
      assertThat(captured).isZero();
      assertThat(scene.linkedBy("tunnel")).isEqualTo(2);
      assertThat(attacked).isGreaterThan(usual * 2 / 3);
      assertThat(scene.slowLinks()).isEmpty();
    }
  }

  @Test
  @Simulated
  void aProxyServesAsTheLastResortIsNamedWhileItIsSlowAndYieldsToATunnel() throws Exception {
    try (Scene scene = new Scene()) {
      scene.proxy.redirect(scene.hidden.p2pPort());
      scene.awaitBlocks();
      assertThat(scene.linkedBy(at(scene.proxy.port()))).isEqualTo(2);
      int dials = scene.proxy.forwardedCount();

      scene.stutter(24);
      assertThat(scene.slowLinks()).singleElement().asString().contains(scene.hidden.address());
      assertThat(scene.proxy.forwardedCount() - scene.tunnelsSeen)
          .as("no link was given up without a replacement")
          .isLessThanOrEqualTo(dials);
      for (int i = 0; i < 3; i++) {
        scene.proxy.redirect(scene.hidden.p2pPort()); // closes the links
        await(
            "new links",
            () ->
                scene.proxy.forwardedCount() > dials
                    && scene.linkedBy(at(scene.proxy.port())) == 2);
        scene.stutter(8);
      }
      assertThat(scene.slowLinks()).as("although the proxy reconnects").hasSize(1);
      await("a quick link", () -> scene.slowLinks().isEmpty());

      scene.network.start(scene.sentry);
      await("tunnels", () -> scene.linkedBy("tunnel") == 2);
      assertThat(scene.linkedBy(at(scene.proxy.port()))).isZero();
      scene.awaitBlocks();
    }
  }
}
