package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.harness.JvmOptionsFile;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Relay;
import org.alphadelta.harness.WireClient;
import org.alphadelta.protocol.wire.Endpoint;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.SignedEndpoint;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The fourth validator signs only address records, so each block needs all three honest nodes. */
@NotInMainnetBuild
@Tag("full")
class DishonestAddressesIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final LiveNetwork network;
  private final List<LiveMember> honest;
  private final KeyPair byzantine;

  DishonestAddressesIT(@TempDir Path directory) throws IOException {
    network = LiveNetwork.found(directory, 4, 200);
    honest = network.members().subList(0, 3);
    byzantine = network.members().getLast().validatorKeys();
  }

  @BeforeEach
  void start() {
    List<String> defaults = JvmOptionsFile.options("node");
    for (LiveMember node : honest) {
      network.setVariables(node.name(), Map.of("ADN_LOG", "INFO"));
      network.start(
          node.name(), Launch.ofBuiltJar().withOptions(defaults).node(node.home(), false));
    }
    awaitBlocks();
  }

  @AfterEach
  void stop() {
    network.close();
  }

  private void awaitBlocks() {
    long goal = honest.getFirst().height(ChainKind.ALPHA) + 6;
    Awaitility.await()
        .atMost(PATIENCE)
        .until(() -> honest.stream().allMatch(node -> node.height(ChainKind.ALPHA) >= goal));
  }

  private WireClient connect(LiveMember node, Optional<Signer> validator) throws IOException {
    return WireClient.dial(
        node.p2pPort(), network.pair(), KeyPair.generate(new SecureRandom()), validator);
  }

  private GenesisMessage.Endpoints record(long serial, List<Endpoint.Sentry> nodes) {
    Endpoint.Sentry first = nodes.getFirst();
    return new GenesisMessage.Endpoints(
        List.of(
            SignedEndpoint.sign(
                new Endpoint(
                    network.pair().network(),
                    byzantine.publicKey(),
                    first.nodeKey(),
                    Optional.of(first.address()),
                    serial,
                    nodes.subList(1, nodes.size())),
                byzantine)));
  }

  @Test
  void addressesThatLeadSlowlyToHonestValidatorsCaptureNoLink() throws IOException {
    List<Relay> proxies =
        honest.stream()
            .map(node -> Relay.delaying(node.p2pPort(), Duration.ofMillis(700)))
            .toList();
    List<Endpoint.Sentry> lies =
        IntStream.range(0, honest.size())
            .mapToObj(
                i ->
                    new Endpoint.Sentry(
                        honest.get(i).nodeKeys().publicKey(),
                        new ListenAddress("127.0.0.1", proxies.get(i).port())))
            .toList();
    Awaitility.await()
        .atMost(PATIENCE)
        .until(
            this::links,
            all -> all.size() == 6 && all.stream().noneMatch(link -> link.startsWith("tunnel")));
    List<String> before = links();
    try (WireClient client = connect(honest.getFirst(), Optional.of(byzantine))) {
      client.send(record(1, lies));
      for (LiveMember node : honest) {
        Awaitility.await()
            .atMost(PATIENCE)
            .until(
                () -> Files.readString(network.log(node)).contains(LogCode.PEER_MISLEADING.code()));
      }
      awaitBlocks();
      assertThat(links()).containsAll(before);
    } finally {
      proxies.forEach(Relay::close);
    }
  }

  private List<String> links() {
    return honest.stream().flatMap(node -> node.peerAddresses().stream()).toList();
  }

  @Test
  void aFloodOfEverNewerRecordsIsNotPassedOnButItsLastRecordIs() throws IOException {
    int count = 10_000;
    List<Endpoint.Sentry> nowhere =
        List.of(new Endpoint.Sentry(byzantine.publicKey(), new ListenAddress("127.0.0.1", 1)));
    try (WireClient witness = connect(honest.getLast(), Optional.empty());
        WireClient client = connect(honest.getFirst(), Optional.of(byzantine))) {
      FutureTask<Integer> passedOn = new FutureTask<>(() -> countUntil(witness, count));
      Thread.ofPlatform().daemon().start(passedOn);
      long startMillis = MonotonicClock.system().millis();
      for (int serial = 1; serial <= count; serial++) {
        client.send(record(serial, nowhere));
      }
      Awaitility.await().atMost(PATIENCE).until(passedOn::isDone);
      int seconds = (int) ((MonotonicClock.system().millis() - startMillis) / 1_000);
      assertThat(passedOn.resultNow())
          .as("a greeting, a burst of 8, and one in 10 s")
          .isLessThanOrEqualTo(9 + seconds / 10);
    }
    awaitBlocks();
  }

  /** Counts the Byzantine node's records until the one with this serial number has come. */
  private int countUntil(WireClient witness, long serial) throws IOException {
    List<Long> seen = new ArrayList<>();
    while (!seen.contains(serial)) {
      if (witness.next() instanceof GenesisMessage.Endpoints(var endpoints)) {
        endpoints.stream()
            .map(SignedEndpoint::endpoint)
            .filter(one -> one.validator().equals(byzantine.publicKey()))
            .forEach(one -> seen.add(one.serial()));
      }
    }
    return seen.size();
  }
}
