package org.alphadelta.chaos;

import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Simulated;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts nodes after their seed node is gone, or after their peers have pruned blocks. */
@NotInMainnetBuild
@Simulated
class LateNodesIT {
  private static final List<String> OBSERVER = List.of("--observer");
  private static final int KEPT = 100;

  @TempDir private Path directory;

  @Test
  void validatorsFindEachOtherAfterTheirSeedIsRetired() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 2, 200)) {
      LiveMember seed = network.newcomer("seed", OBSERVER);
      network.start(seed);
      for (LiveMember member : network.members()) {
        String peers = "\nadn.p2p.peers = [\"127.0.0.1:" + seed.p2pPort() + "\"]\n";
        Files.writeString(new HomeLayout(member.home()).config(), peers, StandardOpenOption.APPEND);
        network.start(member);
      }
      for (LiveMember member : network.members()) {
        await("a saved address", () -> Files.exists(new HomeLayout(member.home()).endpoints()));
      }
      network.kill(seed);
      network.members().forEach(network::kill);
      network.members().forEach(network::start);

      LiveMember first = network.members().getFirst();
      await("the restart", () -> first.newestHeight() >= 0);
      reaches(first, first.newestHeight() + 3);
    }
  }

  @Test
  void amongPrunedPeersAJoinerGetsInAndALaggardSaysWhatItLacks() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 1, 200)) {
      LiveMember validator = network.members().getFirst();
      LiveMember laggard = network.newcomer("laggard", OBSERVER);
      List.of(validator, laggard).forEach(network::start);
      reaches(laggard, 5);
      network.kill(laggard);
      long lacked = validator.newestHeight() + 1;
      network.kill(validator);
      network.start(
          validator,
          Map.of("ADN_LEDGER_KEEP_BLOCKS", "" + KEPT, "ADN_STATE_SNAPSHOT_HEIGHTS", "15"));
      reaches(validator, lacked + KEPT + 5);

      LiveMember joiner = network.newcomer("joiner", OBSERVER);
      network.start(joiner);
      follows(joiner, validator);
      assertThat(joiner.ask("/network/alpha/block/2")).isEmpty();
      network.kill(joiner);

      network.start(laggard);
      await("the condition", () -> laggard.status().toString().contains("blocks-pruned"));
      assertThat(laggard.status().toString()).doesNotContain("chain-stalled");
      network.kill(laggard);
      for (ChainKind kind : ChainKind.values()) {
        Directories.delete(new HomeLayout(laggard.home()).chain(network.pair(), kind));
      }
      network.start(laggard, Map.of("ADN_LEDGER_KEEP_BLOCKS", "" + KEPT));
      follows(laggard, validator);
    }
  }

  private static void follows(LiveMember node, LiveMember validator) {
    reaches(node, 1);
    reaches(node, validator.newestHeight() + 1);
  }

  private static void reaches(LiveMember node, long height) {
    await("height " + height + " at " + node.name(), () -> node.newestHeight() >= height);
  }
}
