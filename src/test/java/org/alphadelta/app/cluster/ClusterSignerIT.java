package org.alphadelta.app.cluster;

import static org.alphadelta.app.cluster.ClusterStatus.awaitSigning;
import static org.alphadelta.app.cluster.ClusterStatus.awaitStatus;
import static org.alphadelta.app.cluster.ClusterStatus.status;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.cli.Typed;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.Relay;
import org.alphadelta.harness.SignerSetup;
import org.alphadelta.harness.Waiting;
import org.alphadelta.node.cluster.OnPostgres;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A new validator on two running machines, whose key has only ever been at a real remote signer.
 */
@NotInMainnetBuild
@Tag("full")
class ClusterSignerIT extends OnPostgres {
  private static final String HOST = "127.0.0.1:";

  /** The peer port of m1, then the cluster ports and the signer ports of m1 to m3. */
  private final List<Integer> ports = Ports.free(7, 19 * (int) ProcessHandle.current().pid());

  @TempDir private Path directory;

  @BeforeEach
  void emptyDatabase() {
    server().recreateSchema();
  }

  @Test
  void theSeatFollowsTheSignerAndARollbackAwaitsNoMachine() throws IOException {
    SignerSetup signer = new SignerSetup(directory.resolve("signer"), OperatorCommands::json);
    List<String> nodes = List.of(found(signer), add(2), add(3));
    assertThat(new HomeLayout(home(2)).validatorKey()).doesNotExist();
    try (Relay first = Relay.to(ports.get(4));
        Relay second = Relay.to(ports.get(5))) {
      String dialled =
          (nodes.get(0) + "," + nodes.get(1))
              .replace(HOST + ports.get(4), HOST + first.port())
              .replace(HOST + ports.get(5), HOST + second.port());
      Process serving =
          Launch.start(
              Launch.ofBuiltJar().adn(signer.command("serve", "--node", dialled), false),
              Map.of(),
              directory.resolve("ms.log"));
      try {
        try (Adn.RunningNode one = start(1);
            Adn.RunningNode two = start(2)) {
          theSeatFollowsTheSigner(first, second);
          aRollbackAwaitsNoMachine();
          assertThat(List.of(one, two)).allMatch(Adn.RunningNode::isAlive);
        }
        oneMachineGoesOnAlone();
      } finally {
        serving.destroyForcibly();
      }
    }
  }

  /** A hostile database shows each machine a copy without the fence, in which it holds the seat. */
  @Test
  void twoHoldersGetNoTwoSignaturesAtOnePosition() throws IOException {
    SignerSetup signer = new SignerSetup(directory.resolve("signer"), OperatorCommands::json);
    String nodes = found(signer) + "," + add(2);
    server().query("DROP FUNCTION adn.require_seat CASCADE");
    server().runPsql("postgres", "-c", "CREATE DATABASE copy TEMPLATE adn");
    server()
        .runPsql("copy", "-c", "UPDATE adn.seat SET epoch = epoch + 1, server = adn.server_id()");
    Files.writeString(
        new HomeLayout(home(2)).config(),
        "\nadn.cluster.database.name = copy\nadn.p2p.peers = []\n",
        StandardOpenOption.APPEND);
    Files.copy(
        new HomeLayout(home(1)).genesisCache(),
        new HomeLayout(home(2)).genesisCache(),
        StandardCopyOption.REPLACE_EXISTING);
    Path log = directory.resolve("ms.log");
    Process serving =
        Launch.start(
            Launch.ofBuiltJar().adn(signer.command("serve", "--node", nodes), false),
            Map.of(),
            log);
    try (Adn.RunningNode one = start(1)) {
      await("m1 makes blocks", () -> hasBlock(one, 3));
      try (Adn.RunningNode two = start(2)) {
        // Its copy has no signature, so only the signer can tell it of them.
        await("m2 is held back", () -> two.log().contains("has already signed at height"));

        assertThat(List.of(one, two))
            .allMatch(node -> node.log().contains("this machine holds the seat"))
            .noneMatch(node -> node.log().contains("seat.lost"));
        assertThat(hasBlock(two, 1))
            .as("a sole validator's second signature would make a second block")
            .isFalse();
      }
    } finally {
      serving.destroyForcibly();
    }
  }

  private static void await(String promise, BooleanSupplier condition) {
    assertThat(Waiting.until(Duration.ofSeconds(90), Duration.ofMillis(200), condition))
        .as(promise)
        .isTrue();
  }

  private static boolean hasBlock(Adn.RunningNode node, int height) {
    return LiveMember.of("", Path.of(""), 0, URI.create(node.rest()).getPort(), "").newestHeight()
        >= height;
  }

  private void theSeatFollowsTheSigner(Relay first, Relay second) throws IOException {
    long epoch = awaitSigning(home(1), 0);
    awaitStatus(
        home(1),
        status ->
            status.at("/machines/1/runs").asBoolean()
                && !status.at("/machines/1").hasNonNull("trouble"));
    second.holdAllTraffic();
    first.holdAllTraffic();
    JsonNode away = awaitStatus(home(1), status -> status.path("signed_seconds_ago").asInt() > 12);
    assertThat(away.path("epoch").asLong()).as("no machine reaches the signer").isEqualTo(epoch);
    assertThat(away.path("not_signing").asText())
        .contains("m1 cannot sign", "not connected to the remote signer");

    second.heal();
    awaitSigning(home(1), epoch);
    assertThat(status(home(1)).path("holder").asText()).isEqualTo("m2");
    assertThat(status(home(1)).at("/machines/0/trouble").asText()).contains("remote signer");
    first.heal();
  }

  /** The machine m3 never reports, and a sole validator could not skip a forbidden height. */
  private void aRollbackAwaitsNoMachine() {
    server().saveBaseBackup();
    long epoch = awaitSigning(home(1), 0);
    server().restore();
    awaitSigning(home(1), epoch);
    assertThat(server().runPsql("adn", "-c", "SELECT trusted > 0 FROM adn.seat")).isEqualTo("t");
  }

  private void oneMachineGoesOnAlone() {
    server().kill();
    server().startServer(); // no machine has watched this
    run("cluster leave --yes --home %s", home(1));
    try (SoleValidator alone = SoleValidator.of(home(1))) {
      alone.started(Adn.RunningNode.start(home(1), directory.resolve("alone.log")));
      alone.awaitAlphaBlocks(3);
    }
  }

  /** Creates the signer, the genesis and m1. Returns the value of {@code --node} for m1. */
  private String found(SignerSetup signer) {
    JsonNode keys = signer.run("init", "--network", "devnet");
    String address =
        HomeSetup.QUIET.createHome(
            home(1),
            SoleValidator.NETWORK,
            HomeSetup.loopback(ports.getFirst()),
            0,
            List.of(),
            List.of(
                "--signer",
                keys.path("link_key").asText(),
                "--validator-key",
                keys.path("validator_key").asText(),
                "--signer-port",
                ports.get(4).toString()));
    Path genesis = directory.resolve("genesis");
    SoleValidator.genesis(genesis, SoleValidator.NETWORK, address);
    HomeSetup.copyPins(genesis, home(1));
    Path pair = genesis.resolve("genesis.pair");
    run("genesis import %s --home %s", pair, home(1));
    signer.run("approve", "--genesis", pair.toString(), "--yes");
    return run(
            "cluster init --machine m1 --no-tls --database %s --listen %s --home %s",
            HOST + server().port(), HOST + ports.get(1), home(1))
        .path("signer_node")
        .asText();
  }

  private String add(int number) {
    String add =
        "cluster add m"
            + number
            + " --set adn.p2p.port=0 --listen "
            + HOST
            + ports.get(number)
            + " --out %s --home %s";
    OnClusterHome.isUsageError(Adn.run(Typed.words(add, home(number), home(1))), "adn.signer.port");
    return run(add + " --set adn.signer.port=" + ports.get(3 + number), home(number), home(1))
        .path("signer_node")
        .asText();
  }

  private static JsonNode run(String command, Object... values) {
    return SoleValidator.command(Typed.words(command, values));
  }

  private Path home(int number) {
    return directory.resolve("m" + number);
  }

  private Adn.RunningNode start(int number) {
    return Adn.RunningNode.start(home(number), directory.resolve("m" + number + ".log"));
  }
}
