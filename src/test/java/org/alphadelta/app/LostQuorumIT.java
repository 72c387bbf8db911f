package org.alphadelta.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.harness.AdminOrders;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OtherBuilds;
import org.alphadelta.harness.Simulated;
import org.alphadelta.node.config.BuildInfo;
import org.alphadelta.protocol.governance.Actors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Destroys two of a mainnet's four keys, and types the commands of {@code
 * docs/runbooks/lost-quorum.md}. They and all nodes run as the mainnet build.
 */
@NotInMainnetBuild
@Simulated
class LostQuorumIT {

  private static final List<String> SURVIVORS = List.of("alice", "bob");
  private static final String PAYEE = new Address(NetworkId.MAINNET, Actors.v(1)).toString();

  private static final OtherBuilds LAUNCHER = new OtherBuilds(Path.of("adn"), "");

  /** The words of the runbook that name a file or a home. */
  private static final String FILES = " (?=v[12]\\b|(alice|bob)[.-]|founding\\.txt)";

  private final Cli cli = new Cli().build(BuildInfo.Kind.MAINNET);

  @TempDir private Path directory;
  private LiveNetwork network;

  @Test
  void theSurvivorsRestartWithEveryBalanceAndReceipt() throws Exception {

    try (Mainnet mainnet = Mainnet.found(directory, 4)) {
      LiveNetwork old = mainnet.network();
      network = old;
      List<LiveMember> members = old.members();
      members.forEach(member -> start(member.name(), member.home()));
      LiveMember alice = members.getFirst();
      Path oldPins = directory.resolve("genesis/pins.json");
      awaitBlocks(alice);
      JsonNode rent = pay(alice, oldPins, "alpha", 100, "rent");
      JsonNode car = pay(alice, oldPins, "delta", 7_000, "car");
      List<String> owners = List.of(PAYEE, alice.address(), members.getLast().address());
      List<String> before = balances(alice, oldPins, owners);

      for (LiveMember lost : members.subList(2, 4)) {
        old.kill(lost);
        Directories.delete(lost.home());
      }
      // The new nodes take the ports of the old ones.
      type(
          "adn init",
          name ->
              "--p2p-port %s --rest-port %s --admin-port 0"
                  .formatted(old(name).p2pPort(), old(name).restPort()));
      for (LiveMember survivor : members.subList(0, 2)) {
        mainnet.await(
            survivor, "the stall", () -> Mainnet.has(survivor, ConditionCode.CHAIN_STALLED));
      }
      old.stop(members.subList(0, 2));
      restart();

      LiveMember joiner = join();
      Path pins = directory.resolve("alice-genesis0/pins.json");
      assertThat(balances(joiner, pins, owners)).isEqualTo(before).startsWith("100", "7000");
      assertThat(pay(alice, pins, "alpha", 100, "rent").path("transaction"))
          .isEqualTo(rent.path("transaction"));
      assertThat(pay(joiner, pins, "delta", 7_000, "car").path("transaction"))
          .isEqualTo(car.path("transaction"));
      LiveMember relaunched = LiveMember.in(directory.resolve("alice-service"));
      assertThatThrownBy(
              () ->
                  relaunched
                      .adminClient()
                      .post("/v1/admin/transfers", AdminOrders.next("alpha", PAYEE, 1)))
          .hasMessageContaining("unsafe-to-repeat");
      assertThat(pay(alice, pins, "delta", 5, "fuel").path("sequence").asLong()).isEqualTo(1);
      assertThat(balances(alice, pins, List.of(PAYEE))).containsExactly("100", "7005");
      cli.type("account show %s --node %s --pins %s", PAYEE, url(alice), oldPins)
          .isRefused(3, "network-restarted");
      cli.type("account history %s --node %s --pins %s", owners.get(1), url(joiner), pins)
          .exitsWith(0);
    }
  }

  private void restart() throws Exception {
    List<String> founding = new ArrayList<>(List.of("network = mainnet", "governors = alice, bob"));
    List<String> stopped = type("adn signer stop", name -> "--yes");
    for (ChainKind kind : ChainKind.values()) {
      stopped.stream()
          .flatMap(String::lines)
          .map(String::strip)
          .filter(line -> line.startsWith("restart." + kind.label()))
          .max(Comparator.comparingLong(line -> Long.parseLong(line.split(" ", -1)[2])))
          .ifPresent(founding::add);
    }
    Files.write(directory.resolve("founding.txt"), founding);
    type("adn validator apply", name -> "");
    List<String> hashes =
        type("adn genesis found", name -> "--yes").stream()
            .flatMap(String::lines)
            .filter(line -> line.startsWith("hash to compare"))
            .toList();
    assertThat(hashes).containsExactly(hashes.getFirst(), hashes.getFirst());
    type("adn genesis import", name -> "");
    // The packages' service has one place for its home, so the new home is moved there.
    for (String name : SURVIVORS) {
      start(
          old(name).name(),
          Files.move(directory.resolve(name + "-new"), directory.resolve(name + "-service")));
    }
  }

  /** An observer with nothing but the new pin file fetches the accounts from its peer. */
  private LiveMember join() {
    LiveMember place = network.members().getLast();
    Path home = directory.resolve("joiner");
    cli.type(
            "init --observer --network mainnet --home %s --pins %s --peer %s --p2p-port %s --rest-port %s --admin-port 0",
            home,
            directory.resolve("alice-genesis0/pins.json"),
            "127.0.0.1:" + old("alice").p2pPort(),
            place.p2pPort(),
            place.restPort())
        .exitsWith(0);
    start(place.name(), home);
    awaitBlocks(place);
    return place;
  }

  /** Has both survivors type a command of the runbook side by side, and returns their outputs. */
  private List<String> type(String start, UnaryOperator<String> more) throws Exception {
    String command =
        Runbook.named("lost-quorum").commands().stream()
            .filter(one -> one.startsWith(start))
            .findFirst()
            .orElseThrow();
    List<Process> processes = new ArrayList<>();
    for (String name : SURVIVORS) {
      LiveMember peer = old(name.equals("alice") ? "bob" : "alice");
      String own =
          (command.contains("bob.json") ? command : command.replace("alice", name))
              .replace(" old-pins.json", " " + directory.resolve("genesis/pins.json"))
              .replace(" old", " " + old(name).name())
              .replaceAll(" (new|genesis0)", " " + name + "-$1")
              .replace("bob.example:4130", "127.0.0.1:" + peer.p2pPort())
              .replaceAll(FILES, " " + directory + "/");
      processes.add(
          new ProcessBuilder(
                  LAUNCHER.mainnetCommand(Runbook.arguments(own + " " + more.apply(name))))
              .redirectErrorStream(true)
              .start());
    }
    List<String> outputs = new ArrayList<>();
    for (Process process : processes) {
      outputs.add(new String(process.getInputStream().readAllBytes(), UTF_8));

      assertThat(process.waitFor()).as(outputs.getLast()).isZero();
    }
    return outputs;
  }

  private LiveMember old(String survivor) {
    return network.members().get(SURVIVORS.indexOf(survivor));
  }

  private void start(String name, Path home) {
    network.start(name, LAUNCHER.mainnetCommand("start", "--home", home.toString()));
  }

  private void awaitBlocks(LiveMember node) {
    new Mainnet(network).await(node, "blocks", () -> node.height(ChainKind.DELTA) > 0);
  }

  /** Pays with Alice's old validator key. */
  private JsonNode pay(LiveMember node, Path pins, String chain, long amount, String key)
      throws IOException {
    Path keys = old("alice").home().resolve("keys");
    return cli.type(
            "tx transfer --key %s --passphrase-file %s --node %s --pins %s --chain %s --to %s --amount %s --idempotency-key %s --wait -o json",
            keys.resolve("validator.key"),
            keys.resolve("passphrase"),
            url(node),
            pins,
            chain,
            PAYEE,
            amount,
            key)
        .json();
  }

  /** Returns each owner's proven balances on Alpha and Delta. */
  private List<String> balances(LiveMember node, Path pins, List<String> owners)
      throws IOException {
    List<String> all = new ArrayList<>();
    for (String owner : owners) {
      JsonNode shown =
          cli.type("account show %s --node %s --pins %s -o json", owner, url(node), pins).json();
      all.addAll(
          List.of(shown.at("/alpha/balance").asString(), shown.at("/delta/balance").asString()));
    }
    return all;
  }

  private static String url(LiveMember node) {
    return "http://127.0.0.1:" + node.restPort();
  }
}
