package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.chaos.attack.RivalSender;
import org.alphadelta.chaos.attack.RivalSender.How;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Waiting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One validator of four tries to leave transfers stuck at an observer with a single peer. */
@NotInMainnetBuild
class RivalTransfersIT {
  private static final long BLOCK_MILLIS = 2_000;

  /**
   * The sentry may first give a transfer to the attacker, and offers it to another validator 3 s
   * later.
   */
  private static final Duration USUAL = Duration.ofSeconds(6);

  /**
   * An attacker that is also the observer's peer may get a transfer first from both nodes. The
   * observer offers it to the sentry 3 s and a sweep later.
   */
  private static final Duration DETOUR = Duration.ofSeconds(4);

  /** The time after which a transfer is overdue, and the sweep that finds it. */
  private static final Duration UNTIL_STUCK = Duration.ofSeconds(4);

  private static final int QUEUE = 10;

  /** The queues fill the reserve of the attacker's subnet, and all that remote clients share. */
  private static final int SMALL_MEMPOOL = 2 * (RivalSender.ACCOUNTS * QUEUE - 20);

  @TempDir private Path directory;

  private boolean isPeerASentry;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Simulated
  void twinsWhoseRivalsExpireNeitherShutOutNorDelayAClient(boolean throughSentry)
      throws IOException {
    isPeerASentry = throughSentry;
    assertServes(How.EXPIRING, QUEUE, SMALL_MEMPOOL, 2, USUAL);
  }

  @ParameterizedTest
  @EnumSource
  @Simulated
  @Tag("full")
  void aClientIsServedThroughALongAttack(How how) throws IOException {
    assertServes(
        how,
        how == How.LASTING ? 1 : QUEUE,
        how == How.CLAIMING ? 2 * SMALL_MEMPOOL : SMALL_MEMPOOL,
        15,
        how == How.CLAIMING ? USUAL.plus(DETOUR) : USUAL);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("full")
  @Tag("long")
  void realProcessesServeAClientWithTheDefaultQuota(How how) throws IOException {
    assertServes(
        how, how == How.LASTING ? 1 : RivalSender.DEFAULT_QUEUE, 5_000, 2, Duration.ofSeconds(15));
  }

  private void assertServes(How how, int queue, int capacity, int payments, Duration within)
      throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 4, BLOCK_MILLIS)) {
      LiveMember hidden = network.members().getFirst();
      LiveMember sentry = observer(network, "relay", network.members().get(1));
      LiveMember observer = observer(network, "observer", sentry);
      set(observer, "mempool.max-transactions = " + capacity);
      set(observer, "rest.trusted-proxies = [\"127.0.0.1\"]");
      // Otherwise the observer would dial the public validators too.
      String address = sentry.nodeKeys().publicKey().hex() + "@127.0.0.1:" + sentry.p2pPort();
      set(observer, "p2p.peers = []");
      set(observer, "p2p.sentries = [\"" + address + "\"]");
      if (isPeerASentry) {
        set(sentry, "p2p.guarded-peers = [\"" + hidden.nodeKeys().publicKey().hex() + "\"]");
        set(hidden, "p2p.peers = []");
        set(hidden, "p2p.sentries = [\"" + address + "\"]");
      }
      network.members().forEach(network::start);
      List.of(sentry, observer).forEach(network::start);
      assertThat(Waiting.until(Duration.ofMinutes(2), () -> observer.height(ChainKind.ALPHA) > 1))
          .isTrue();

      KeyPair byzantine = network.members().getLast().validatorKeys();
      try (var attacker =
          new RivalSender(
              network.genesis(),
              byzantine,
              new RivalSender.Victims(List.of(target(sentry)), target(observer)),
              how,
              queue)) {
        assertThat(observer.peerAddresses()).hasSize(1);
        attacker.fundAndConnect();
        for (int i = 0; i < payments; i++) {
          if (isPeerASentry) {
            attacker.sendConflictingTransfers();
          } else {
            awaitStuckTwins(attacker, how);
          }

          assertThat(attacker.measureHonestPaymentLatency())
              .as("payment %s", i)
              .hasValueSatisfying(time -> assertThat(time).isLessThan(within));
        }
        if (how == How.EXPIRING) {
          // A sentry stores no rival, and its validator takes none that expires so soon.
          assertThat(
                  countRefusals(
                      isPeerASentry ? hidden : sentry,
                      isPeerASentry ? "expires-too-soon" : "sequence-taken"))
              .as("the rivals have arrived")
              .isPositive();
        }
      }
    }
  }

  private static double countRefusals(LiveMember node, String reason) {
    return node.node()
        .getBytesIfFound("/metrics")
        .orElseThrow()
        .utf8()
        .lines()
        .filter(line -> line.startsWith("adn_transactions_rejected_total") && line.contains(reason))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }

  /** A twin can slip through between two rivals. It then pays, and the attacker blocks the next. */
  private static void awaitStuckTwins(RivalSender attacker, How how) throws IOException {
    // A lasting rival pays once it is overdue. The other attacks need every queue to fill the
    // quota.
    boolean needsAll = how != How.LASTING;
    Duration age = needsAll ? UNTIL_STUCK : Duration.ofSeconds(1);
    long start = System.nanoTime();
    do {
      assertThat(Duration.ofNanos(System.nanoTime() - start))
          .as("time without a twin that a rival blocks")
          .isLessThan(Duration.ofMinutes(2));
      attacker.sendConflictingTransfers();
      long struck = System.nanoTime();
      Waiting.until(age.multipliedBy(2), () -> System.nanoTime() - struck > age.toNanos());
    } while (attacker.countAccountsStuckAtObserver() < (needsAll ? RivalSender.ACCOUNTS : 1));
  }

  private LiveMember observer(LiveNetwork network, String name, LiveMember peer)
      throws IOException {
    LiveMember node = network.newcomer(name, List.of("--observer"));
    HomeSetup.QUIET.importGenesis(directory.resolve("genesis"), node.home());
    set(node, "p2p.peers = [\"127.0.0.1:" + peer.p2pPort() + "\"]");
    return node;
  }

  private static RivalSender.Target target(LiveMember node) {
    return new RivalSender.Target(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), node.p2pPort()),
        URI.create("http://127.0.0.1:" + node.restPort()));
  }

  private static void set(LiveMember node, String setting) throws IOException {
    Files.writeString(
        node.home().resolve("config/adn.conf"), "\nadn." + setting, StandardOpenOption.APPEND);
  }
}
