package org.alphadelta.chaos;

import static org.alphadelta.harness.ChainTiming.ON_DEMAND;
import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.node.api.json.GenesisApi.PairJson;
import org.alphadelta.node.home.MainnetHandover;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.StoreFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * A stopped node that has a part of an upgrade before it. Its home can be restored any number of
 * times, because no peer ever sees a new signature of it.
 *
 * @param pursue does what the operator must do, and returns whether the part is complete
 * @param check asserts that the result is right
 */
record UpgradePart(LiveNetwork network, LiveMember node, BooleanSupplier pursue, Runnable check) {
  enum Kind {
    /** The only validator votes Yes and reports its readiness. */
    VOTE,
    /**
     * A Yes voter comes back just before the activation height, which its three peers have passed.
     */
    SWAP,
    /** A new node downloads the genesis, and finds the upgrade in the blocks. */
    JOIN,
    /** The only validator of a testnet leaves its home to the mainnet build. */
    HANDOVER
  }

  static UpgradePart prepare(Kind kind, Path directory) throws IOException {
    return switch (kind) {
      case VOTE -> vote(directory);
      case SWAP -> swap(directory);
      case JOIN -> join(swap(directory).network());
      case HANDOVER -> handover(directory);
    };
  }

  private static UpgradePart vote(Path directory) throws IOException {
    ChainTiming timing = ChainTiming.running(500);
    LiveNetwork network = LiveNetwork.found(directory, 1, timing);
    LiveMember node = network.members().getFirst();
    network.start(node);
    ProposedUpgrade upgrade = ProposedUpgrade.submitInheriting(network, timing);
    upgrade.awaitRebuild(node);
    network.kill(node);
    BooleanSupplier pursue =
        () -> {
          if (node.status().isPresent() && !node.has("governor", "vote-cast")) {
            OperatorCommands.succeeds(
                "proposal vote %s yes --home %s --yes --timeout 0s", upgrade.id(), node.home());
          }
          return node.has("governor", "readiness-recorded")
              && node.has("succession", "preflighted");
        };
    return new UpgradePart(
        network,
        node,
        pursue,
        () ->
            assertThat(node.events("governor").map(event -> event.manifest().split("\\.", -1)[1]))
                .containsOnlyOnce(
                    "vote-cast", "vote-recorded", "readiness-attested", "readiness-recorded"));
  }

  private static UpgradePart swap(Path directory) throws IOException {
    LiveNetwork network = LiveNetwork.found(directory, 4, ON_DEMAND);
    // The others need no block from the last proposer.
    LiveMember node = network.proposer(0);
    network.members().forEach(network::start);
    ProposedUpgrade upgrade =
        ProposedUpgrade.submit(
            network, network.pair(), ON_DEMAND, network.members(), ON_DEMAND.inheritingOptions());
    // This makes the accounts that Delta passes on differ from those of its genesis.
    network.trigger(network.pair().chain(ChainKind.DELTA)).advanceAndAwaitHeight(2);
    killBeforeActivation(network, upgrade, node);
    network.members().stream()
        .filter(network::isAlive)
        .forEach(peer -> await("upgrade", peer::hasUpgraded));
    upgrade.trigger().runTo(0);
    InheritedBalances balances = new InheritedBalances(network.genesis(), upgrade);
    return new UpgradePart(
        network,
        node,
        () -> node.hasUpgraded() && servesProposals(node) && balances.areServedBy(node),
        () -> {
          assertRuns(node, upgrade.target());
          assertThat(balances.wrongAt(node)).isEmpty();
        });
  }

  private static UpgradePart join(LiveNetwork network) throws IOException {
    LiveMember node = network.newcomer("newcomer", List.of("--set", "adn.genesis.follow=chain"));
    return new UpgradePart(
        network,
        node,
        () -> node.has("ratifier", "approved") && servesProposals(node),
        () -> assertRuns(node, network.pair()));
  }

  private static UpgradePart handover(Path directory) throws IOException {
    LiveNetwork network =
        LiveNetwork.found(
            directory, NetworkId.TESTNET, 1, List.of(), ON_DEMAND.options(NetworkId.TESTNET));
    LiveMember node = network.members().getFirst();
    network.start(node);
    ProposedUpgrade upgrade = ProposedUpgrade.submitInheriting(network, ON_DEMAND);
    killBeforeActivation(network, upgrade, node);
    InheritedBalances balances = new InheritedBalances(network.genesis(), upgrade);
    Runnable check =
        () -> {
          assertThat(MainnetHandover.findMainnetPair(new FileDisk(), new HomeLayout(node.home())))
              .contains(upgrade.target());
          for (ChainKind kind : ChainKind.values()) {
            try (LevelBlockStore store = openCopy(network, node, kind)) {
              assertThat(balances.wrongIn(store, kind)).isEmpty();
            }
          }
        };
    return new UpgradePart(
        network,
        node,
        () -> network.exitCode(node).equals(Optional.of(ExitCode.OTHER_BUILD)),
        check);
  }

  private static void killBeforeActivation(
      LiveNetwork network, ProposedUpgrade upgrade, LiveMember node) {
    upgrade.approve(network.members());
    await("preflight", () -> node.upgradeStep().equals("preflighted"));
    upgrade.holdBeforeActivation(node);
    network.kill(node);
    upgrade.activate();
  }

  /** After a start, the routes of the journal respond before those of the chains. */
  private static boolean servesProposals(LiveMember node) {
    return node.ask("/v1/proposals?generation=0").isPresent() && node.newestHeight() >= 0;
  }

  /** Asserts that a node runs these chains, and has journaled one decision on each proposal. */
  static void assertRuns(LiveMember node, GenesisPairId pair) {
    assertThat(node.status().orElseThrow().pair()).contains(PairJson.of(pair));
    assertThat(node.events("ratifier").count())
        .as("decisions")
        .isEqualTo(node.node().get("/v1/proposals?generation=0").path("proposals").size());
  }

  /** Returns the blocks of the source chains that a stopped node has stored. */
  static List<Bytes> sourceBlocks(LiveNetwork network, LiveMember node) {
    List<Bytes> blocks = new ArrayList<>();
    for (ChainKind kind : ChainKind.values()) {
      if (Files.exists(
          new HomeLayout(node.home()).blocks(network.pair(), kind).resolve("CURRENT"))) {
        try (LevelBlockStore store = openCopy(network, node, kind)) {
          LongStream.rangeClosed(1, store.height())
              .forEach(height -> blocks.add(store.encodedWithoutCertificate(height).orElseThrow()));
        }
      }
    }
    return blocks;
  }

  /** Kills a node, and asserts that its journal verifies and that it still has these blocks. */
  static void assertSoundDisk(LiveNetwork network, LiveMember node, List<Bytes> earlier) {
    network.kill(node);
    ProposedUpgrade.adn("journal", "verify", "--home", node.home());
    assertThat(earlier).isSubsetOf(sourceBlocks(network, node));
  }

  private static LevelBlockStore openCopy(LiveNetwork network, LiveMember node, ChainKind kind) {
    Path scratch = network.directory().resolve("scratch");
    Directories.delete(scratch);
    try {
      new StoreFiles(new HomeLayout(node.home()).blocks(network.pair(), kind))
          .copyWithHardLinksTo(scratch);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return LevelBlockStore.open(scratch);
  }
}
