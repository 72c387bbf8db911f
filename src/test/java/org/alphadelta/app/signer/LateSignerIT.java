package org.alphadelta.app.signer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.app.OtherBuild;
import org.alphadelta.app.upgrade.MainnetHandoverIT;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.SignerSetup;
import org.alphadelta.harness.SlowLinks;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.config.BuildInfo;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * A validator votes for mainnet with its own key, and moves to a remote signer before the handover.
 */
@Tag("full")
@NotInMainnetBuild
class LateSignerIT {
  private static final ChainTiming TIMING = new ChainTiming(2000, 30);

  @TempDir private Path directory;
  private Optional<Process> serving = Optional.empty();

  @AfterEach
  void stopTheSigner() {
    serving.ifPresent(signer -> signer.destroyForcibly().onExit().join());
  }

  @Test
  void reachesMainnetOnceTheOperatorApprovesTheCertificate() throws IOException {
    Path testnet = Files.createDirectory(directory.resolve("testnet"));
    Files.writeString(
        testnet.resolve("adn-build.properties"), "build=network-upgrades\nversion=1\n");
    try (LiveNetwork network =
        LiveNetwork.found(
            directory,
            NetworkId.TESTNET,
            1,
            List.of(),
            TIMING.options(NetworkId.TESTNET),
            SlowLinks.none(),
            new HomeSetup(LateSignerIT::json))) {
      LiveMember node = network.members().getFirst();
      network.start(node, testnet);
      ProposedUpgrade upgrade = propose(network, node);
      upgrade.approve(List.of(node));
      network.stop(List.of(node));

      SignerSetup signer = moveToSigner(node);
      network.start(node, testnet);
      upgrade.activate();
      ProposedUpgrade.await("the handover", () -> !network.isAlive(node));
      assertThat(network.exitCode(node)).as(network.logTail(node)).contains(ExitCode.OTHER_BUILD);

      network.start(node, MainnetHandoverIT.compileMainnet(directory));
      ProposedUpgrade.await(
          "the refused attestation",
          () -> signer.run("log").findValuesAsString("code").contains("signer-other-network"));
      ProposedUpgrade.await(
          "the request", () -> signer.run("approvals").path("requests").size() == 1);
      signer.run("approve", signer.run("approvals").at("/requests/0/id").asString(), "--yes");
      ProposedUpgrade.await("mainnet", () -> node.ask("/mainnet/delta/block/1").isPresent());

      assertThat(signer.run("status").path("sign_states"))
          .hasSize(4)
          .allMatch(
              state ->
                  state.hasNonNull("last_height")
                      == state.path("network").asString().equals("testnet"));
    }
  }

  private ProposedUpgrade propose(LiveNetwork network, LiveMember node) throws IOException {
    ProposedUpgrade.await("a block", () -> node.newestHeight() > ChainTiming.DELTA_GATE);
    Path next = directory.resolve("next");
    adn(
        "genesis create --from %s --yes --network mainnet --inherit-accounts --out %s",
        node.home(), next);
    long activation = TIMING.activationHeight(node.newestHeight());

    JsonNode submitted =
        adn(
            "upgrade propose --yes --params %s --activation-height %s --home %s --wait",
            next, activation, node.home());
    return new ProposedUpgrade(
        submitted.path("proposal_id").asString(),
        InputFile.read(next.resolve("genesis.pair"), GenesisPair.CODEC).id(),
        activation,
        network.trigger(network.pair().chain(ChainKind.ALPHA)));
  }

  private static JsonNode adn(String line, Object... values) {
    return json(List.of(Typed.words(line, values)));
  }

  private SignerSetup moveToSigner(LiveMember node) throws IOException {
    SignerSetup signer = new SignerSetup(directory.resolve("signer"), LateSignerIT::json);
    signer.run("init", "--network", "testnet", "--from", node.home().toString(), "--yes");
    List<String> serve =
        signer.command("serve", "--node", signer.configureNodeForSigner(node.home()));
    serving =
        Optional.of(
            Launch.start(
                Launch.ofBuiltJar().adn(serve, false),
                System.getenv(),
                directory.resolve("signer.log")));
    return signer;
  }

  private static JsonNode json(List<String> words) {
    Adn.Outcome outcome =
        OtherBuild.run(
            BuildInfo.Kind.NETWORK_UPGRADES,
            Stream.concat(words.stream(), Stream.of("-o", "json")).toArray(String[]::new));
    assertThat(outcome.exitCode()).as("%s: %s", words, outcome).isZero();
    return Json.parse(outcome.out());
  }
}
