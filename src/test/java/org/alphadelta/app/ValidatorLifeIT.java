package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Maps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.api.json.ChainApi.HeadJson;
import org.alphadelta.api.json.GovernanceApi.TallyJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.backup.SignStates;
import org.alphadelta.cli.Typed;
import org.alphadelta.cluster.EditedConfig;
import org.alphadelta.cluster.OnPostgres;
import org.alphadelta.config.BuildInfo;
import org.alphadelta.config.Home;
import org.alphadelta.consensus.message.OwnMessage;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.crypto.TokenHost;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.SignerSetup;
import org.alphadelta.harness.SlowLinks;
import org.alphadelta.harness.Waiting;
import org.alphadelta.store.disk.HomeLayout;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The life of a clustered validator whose keys are in tokens behind a remote signer, on real
 * processes and with an operator's commands. The committee has two members, so every block proves
 * that this validator signs.
 */
@NotInMainnetBuild
@Tag("full")
class ValidatorLifeIT extends OnPostgres {
  private static final Duration PATIENCE = Duration.ofSeconds(120);
  private static final String HOST = "127.0.0.1:";

  /** Voting stays open for minutes, until a trigger hurries the chain to its end. */
  private static final ChainTiming TIMING = new ChainTiming(2000, 60);

  /** For each machine: its peer, public, cluster and signer port. */
  private final List<Integer> ports = Ports.free(8, 23 * (int) ProcessHandle.current().pid());

  /** The value of {@code --node} for each machine. */
  private final Map<String, String> dialled = new TreeMap<>();

  @TempDir private Path directory;
  private TokenHost host;
  private Path signer;
  private Path testnet;
  private Optional<Process> serving = Optional.empty();
  private LiveNetwork network;
  private LiveMember other;
  private LiveMember holder;
  private LiveMember standby;

  @AfterEach
  void end() {
    serving.ifPresent(Process::destroyForcibly);
    Optional.ofNullable(network).ifPresent(LiveNetwork::close);
  }

  @Test
  @Timeout(value = 12, unit = TimeUnit.MINUTES)
  void rotatesFailsOverLosesADiskUpgradesAndReachesMainnet() throws Exception {
    found();
    rotate();
    failOver();
    replaceTheLostMachine();
    failOver();
    start(standby);
    GenesisPairId upgraded = approveUpgrade(network.pair(), NetworkId.TESTNET);
    await("the upgrade", () -> other.hasUpgraded() && holder.hasUpgraded());
    bothChainsAdvance();
    network.stop(List.of(standby));
    approveUpgrade(upgraded, NetworkId.MAINNET);
    handOver();

    for (JsonNode state : adn("signer status --home %s", signer).path("sign_states")) {
      assertThat(state.hasNonNull("last_height"))
          .as("a mark in %s", state)
          .isEqualTo(state.path("network").asText().equals("testnet"));
    }
    network.stop(List.of(holder));
    adn("journal verify --home %s", holder.home());
  }

  private void found() throws Exception {
    host = new TokenHost(Files.createDirectory(directory.resolve("signer-host")));
    signer = directory.resolve("signer");
    testnet = Files.createDirectory(directory.resolve("testnet"));
    Files.writeString(
        testnet.resolve("adn-build.properties"), "build=network-upgrades\nversion=1\n");
    network =
        LiveNetwork.found(
            directory,
            NetworkId.TESTNET,
            2,
            List.of(),
            TIMING.options(NetworkId.TESTNET),
            SlowLinks.none(),
            new HomeSetup(ValidatorLifeIT::json));
    holder = network.members().getFirst();
    other = network.members().getLast();
    atSigner(
        "signer init --network testnet --from %s --key %s --yes --home %s",
        holder.home(), host.softHsm("first", holder.validatorKeys()), signer);
    dialled.put(
        holder.name(), new SignerSetup(signer, ValidatorLifeIT::json).connect(holder.home()));
    adn(
        "cluster init --home %s --machine v1 --no-tls --database %s --listen %s",
        holder.home(), HOST + server().port(), HOST + ports.get(2));
    EditedConfig.write(
        new Home(holder.home()),
        text -> EditedConfig.with(text, Map.of("adn.cluster.machines", "2")));
    standby = addMachine("m2", ports.subList(4, 8));
    serve();
    List.of(other, holder).forEach(this::start);
    bothChainsAdvance();
    start(standby);
  }

  private LiveMember addMachine(String name, List<Integer> own) {
    Path home = directory.resolve(name);
    JsonNode added =
        adn(
            "cluster add %s --home %s --out %s --set %s --set %s --listen %s --set %s",
            name,
            holder.home(),
            home,
            "adn.p2p.port=" + own.get(0),
            "adn.rest.port=" + own.get(1),
            HOST + own.get(2),
            "adn.signer.port=" + own.get(3));
    dialled.put(name, added.path("signer_node").asText());
    return LiveMember.of(name, home, own.get(0), own.get(1), holder.address());
  }

  /** Starts the signer for the current machines, after killing the one before. */
  private void serve() throws IOException {
    serving.ifPresent(before -> before.destroyForcibly().onExit().join());
    List<String> command =
        List.of(
            Typed.words(
                "signer serve --home %s --node %s", signer, String.join(",", dialled.values())));
    serving =
        Optional.of(
            host.process(Launch.ofBuiltJar().adn(command, false))
                .redirectErrorStream(true)
                .redirectOutput(
                    ProcessBuilder.Redirect.appendTo(directory.resolve("signer.log").toFile()))
                .start());
  }

  private void rotate() throws Exception {
    KeyPair next = KeyPair.generate(new SecureRandom());
    atSigner("signer add-key --key %s --home %s", host.softHsm("next", next), signer);
    await(
        "the next key",
        () ->
            adn("keys list --home %s", holder.home()).toString().contains(next.publicKey().hex()));
    approved("validator rotate-key --yes --home %s", holder.home());
    network.trigger(network.pair().chain(ChainKind.ALPHA)).runTo(other.newestHeight() + 14);
    await(
        "the rotation",
        () ->
            SignStates.of(new HomeLayout(signer)).values().stream()
                .allMatch(
                    state ->
                        state
                            .last()
                            .map(OwnMessage::author)
                            .equals(Optional.of(next.publicKey()))));
    approved(
        "tx transfer --home %s --from %s --to %s --amount 5 --chain alpha --wait",
        holder.home(), holder.address(), other.address());
  }

  private void failOver() {
    await("the standby", () -> standby.newestHeight() >= other.newestHeight());
    Awaitility.await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() -> adn("cluster status --home %s", standby.home()));
    LiveMember lost = holder;
    network.kill(lost);
    holder = standby;
    standby = lost;
    bothChainsAdvance();
  }

  private void replaceTheLostMachine() throws IOException {
    Directories.delete(standby.home());
    standby =
        addMachine(
            standby.name(),
            List.of(standby.p2pPort(), standby.restPort(), ports.get(2), ports.get(3)));
    serve();
    start(standby);
  }

  /** Has both validators vote for new chains, and hurries Alpha to the activation height. */
  private GenesisPairId approveUpgrade(GenesisPairId source, NetworkId target) throws IOException {
    Path next = directory.resolve("genesis-" + target);
    Path terms = directory.resolve(target + ".terms");
    adn(
        "genesis create --from %s --yes --network %s --inherit-accounts --out %s",
        other.home(), target, next);
    GenesisPairId pair =
        GenesisPair.CODEC
            .decode(Bytes.of(Files.readAllBytes(next.resolve("genesis.pair"))))
            .orThrow()
            .id();
    long activation = TIMING.activation(other.newestHeight());
    adn(
        "proposal draft %s --params %s --home %s --activation-height %s --readiness-required",
        terms, next, other.home(), activation);
    String id =
        adn("proposal submit %s --yes --params %s --home %s --wait", terms, next, other.home())
            .path("proposal_id")
            .asText();
    ProposedUpgrade upgrade =
        new ProposedUpgrade(id, pair, activation, network.trigger(source.chain(ChainKind.ALPHA)));
    upgrade.vote(other, "yes");
    upgrade.awaitRebuild(holder);
    approved("proposal vote %s yes --yes --home %s --wait", id, holder.home());
    await(
        "readiness",
        () ->
            other
                .ask("/v1/proposals/" + id + "/tally", TallyJson.class)
                .filter(tally -> tally.committed().size() == 2)
                .isPresent());
    upgrade.activate();
    return pair;
  }

  private void handOver() throws IOException {
    Path mainnet = HandoverIT.compileMainnet(directory);
    for (LiveMember node : List.of(holder, other)) {
      await("the handover of " + node.name(), () -> !network.isAlive(node));
      assertThat(network.exitCode(node)).as(network.logTail(node)).contains(20);
      network.start(node, mainnet);
    }
    await("mainnet", () -> other.ask("/mainnet/delta/block/1").isPresent());
    bothChainsAdvance();
  }

  private void bothChainsAdvance() {
    Map<ChainKind, Long> before = Maps.toMap(List.of(ChainKind.values()), this::height);
    before.forEach((kind, height) -> await(kind + " blocks", () -> height(kind) >= height + 2));
    assertThat(other.status().orElseThrow().evidence()).isZero();
  }

  private long height(ChainKind kind) {
    return other
        .ask("/network/" + kind.label() + "/height/latest", HeadJson.class)
        .map(HeadJson::height)
        .orElse(0L);
  }

  /** Repeats a command that the signer refuses, and approves each request that it names. */
  private void approved(String line, Object... values) {
    Set<String> requests = new HashSet<>();
    String[] command = Typed.words(line, values);
    for (Adn.Outcome outcome = run(command); outcome.exitCode() != 0; outcome = run(command)) {
      Optional<String> request = SignerSetup.request(outcome.out() + outcome.err());
      assertThat(request.filter(requests::add)).as("%s: %s", line, outcome).isPresent();
      adn("signer approve %s --yes --home %s", request.orElseThrow(), signer);
    }
    assertThat(requests).as("the approvals for %s", line).isNotEmpty();
  }

  private void atSigner(String line, Object... values) throws Exception {
    host.adn(Typed.words(line, values)).exitsWith(0);
  }

  private static JsonNode adn(String line, Object... values) {
    return json(List.of(Typed.words(line, values)));
  }

  private static JsonNode json(List<String> words) {
    Adn.Outcome outcome =
        run(Stream.concat(words.stream(), Stream.of("-o", "json")).toArray(String[]::new));
    assertThat(outcome.exitCode()).as("%s: %s", words, outcome).isZero();
    return Json.parse(outcome.out());
  }

  private static Adn.Outcome run(String... words) {
    return OtherBuild.run(BuildInfo.Kind.NETWORK_UPGRADES, words);
  }

  private void start(LiveMember node) {
    network.start(node, testnet);
  }

  private static void await(String what, BooleanSupplier condition) {
    assertThat(Waiting.until(PATIENCE, condition)).as(what).isTrue();
  }
}
