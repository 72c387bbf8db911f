package org.alphadelta.chaos;

import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.Waiting;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Chains that a node has left end at their splits and keep no file open, but can still be read. */
@NotInMainnetBuild
@Simulated
@EnabledOnOs(OS.LINUX)
class LeftChainsIT {
  private static final ChainTiming TIMING = ChainTiming.ON_DEMAND;

  @TempDir private Path directory;

  @Test
  void areOpenOnlyWhileAClientOrAPeerReadsThem() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 1, TIMING)) {
      LiveMember validator = network.members().getFirst();
      LiveMember observer = network.newcomer("observer", List.of("--observer"));
      List.of(validator, observer).forEach(network::start);
      ProposedUpgrade upgrade =
          ProposedUpgrade.submit(
              network,
              network.pair(),
              TIMING,
              network.members(),
              ChainTiming.running(2000).inheritingOptions());
      upgrade.approve(network.members());
      assertThat(openFiles(validator, network.pair())).isPositive();
      upgrade.activate();
      await("the upgrade", validator::hasUpgraded);
      upgrade.trigger().close(); // it is a client of the old Alpha

      for (LiveMember node : List.of(validator, observer)) {
        awaitRest(node, network.pair());
        assertThat(node.ask("/devnet/alpha/block/" + upgrade.activation() + "?generation=0"))
            .isPresent();
        assertThat(openFiles(node, network.pair())).isPositive();
      }

      network.kill(validator);
      network.start(validator);
      await("restart", validator::hasUpgraded);
      awaitRest(validator, network.pair());
      LiveMember historian = network.newcomer("historian", List.of("--observer"));
      network.start(historian, Map.of("ADN_GENESIS_FOLLOW", "chain"));
      await("the old blocks", () -> historian.height(ChainKind.ALPHA) == upgrade.activation());
      awaitRest(validator, network.pair());
      assertThat(validator.status().orElseThrow().conditions()).isEmpty();

      stayDroppedBesideAPeerThatHasThem(network, validator);
    }
  }

  private static void stayDroppedBesideAPeerThatHasThem(LiveNetwork network, LiveMember node) {
    String drop = "block drop --home %s";
    Cli cli = new Cli();
    cli.type(drop + " --yes", node.home()).exitsWith(ExitCode.SAFETY_STOP);
    network.stop(List.of(node));
    cli.type(drop + " devnet-g7 --yes", node.home()).exitsWith(ExitCode.USAGE);
    cli.type(drop + " devnet-g0 devnet-g1 --yes", node.home()).exitsWith(ExitCode.NO);
    cli.type(drop, node.home()).exitsWith(ExitCode.NOT_CONFIRMED);
    Path blocks = new HomeLayout(node.home()).blocks(network.pair(), ChainKind.ALPHA);
    assertThat(blocks).isNotEmptyDirectory();
    cli.type(drop + " --yes", node.home()).exitsWith(ExitCode.DONE);

    network.start(node);
    await("restart", () -> node.hasUpgraded() && node.newestHeight() > 0);
    assertThat(cli.type("block show 1 --generation 0 --home %s", node.home()).err())
        .contains("chains-not-kept");
    assertThat(
            OperatorCommands.json(List.of("journal", "verify", "--home", node.home().toString()))
                .path("findings")
                .findValuesAsString("kind"))
        .contains("unchecked");
    assertThat(node.status().orElseThrow().conditions()).isEmpty();
    assertThat(blocks).doesNotExist();
  }

  @Test
  void endAtTheSplitOnAnObserverUnlessItChoosesToStay() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 4, TIMING)) {
      LiveMember follower = network.newcomer("follower", List.of("--observer"));
      LiveMember remaining = network.newcomer("remaining", List.of("--observer"));
      network.members().forEach(network::start);
      network.start(follower);
      network.start(remaining, Map.of("ADN_GENESIS_FOLLOW", "chain"));
      ProposedUpgrade upgrade = ProposedUpgrade.submit(network, TIMING);
      upgrade.approve(network.members().subList(1, 4));
      upgrade.activate();

      network
          .trigger(network.pair().chain(ChainKind.ALPHA))
          .advanceAndAwaitHeight(upgrade.activation() + 3);

      await(
          "the remaining validators' blocks",
          () -> remaining.height(ChainKind.ALPHA) >= upgrade.activation() + 3);
      await("the new chains", () -> follower.status().orElseThrow().generation() == 1);
      String blocks = "/devnet/alpha/block/%d?generation=0";
      assertThat(follower.ask(blocks.formatted(upgrade.activation()))).isPresent();
      assertThat(follower.ask(blocks.formatted(upgrade.activation() + 1))).isEmpty();

      Path certificates = new HomeLayout(follower.home()).certificates();
      Path file = certificates.resolve(new FileDisk().list(certificates).getFirst());
      OperatorCommands.run(
          Terminal.words(
              "upgrade follow --certificate %s --yes --home %s", file, remaining.home()));
      await("the late follower", remaining::hasUpgraded);
      network.kill(remaining);
      network.start(remaining, Map.of("ADN_GENESIS_FOLLOW", "chain"));
      await("its restart", () -> remaining.hasUpgraded() && remaining.newestHeight() > 0);
      assertThat(remaining.status().orElseThrow().conditions()).isEmpty();
      network.stop(List.of(remaining));
      OperatorCommands.run(Terminal.words("journal verify --home %s", remaining.home()));
      OperatorCommands.run(Terminal.words("block drop --yes --home %s", remaining.home()));
    }
  }

  private static void awaitRest(LiveMember node, GenesisPairId pair) {
    assertThat(
            Waiting.until(
                Duration.ofMinutes(2),
                Duration.ofSeconds(1),
                () -> node.status().isPresent() && openFiles(node, pair) == 0))
        .as(node.name())
        .isTrue();
  }

  /** Simulated nodes are all in this process. */
  private static long openFiles(LiveMember node, GenesisPairId pair) {
    Path chains = new HomeLayout(node.home()).pair(pair);
    try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
      return descriptors.filter(one -> leadsInto(one, chains)).count();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean leadsInto(Path descriptor, Path folder) {
    try {
      return Files.readSymbolicLink(descriptor).startsWith(folder);
    } catch (IOException closedMeanwhile) {
      return false;
    }
  }
}
