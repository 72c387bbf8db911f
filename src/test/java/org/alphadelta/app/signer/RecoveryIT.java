package org.alphadelta.app.signer;

import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Simulated;
import org.alphadelta.operator.backup.SignStates;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code adn signer recover} believes of the nodes that it asks. */
@NotInMainnetBuild
@Simulated
class RecoveryIT {
  private static final String RECOVER = "signer recover --home %s --node %s --yes ";
  private static final String ACCEPT = "--accept-double-signing";
  private static final ChainTiming TIMING = ChainTiming.running(1000);

  @TempDir private Path directory;
  private final Cli cli = new Cli();

  @Test
  void aRiskThatWasAcceptedForTheOldChainsDoesNotOpenTheNewOnes() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 4, ChainTiming.ON_DEMAND)) {
      LiveMember late = network.members().getLast();
      LiveMember moved = network.members().getFirst();
      LiveMember old = network.newcomer("old", List.of("--observer"));
      network.members().forEach(network::start);
      network.start(old, Map.of("ADN_GENESIS_FOLLOW", "chain"));
      ProposedUpgrade upgrade =
          ProposedUpgrade.submit(
              network,
              network.pair(),
              ChainTiming.ON_DEMAND,
              network.members(),
              TIMING.options(NetworkId.DEVNET));
      upgrade.approve(network.members().subList(0, 3));
      upgrade.activate();
      await("the upgrade", moved::hasUpgraded);
      await("the split", () -> old.newestHeight() >= upgrade.activation());
      GenesisPairId target = upgrade.target();
      assertThat(follow(late, moved).exitCode()).isZero();
      await("its votes", () -> hasSigned(late, target));
      network.kill(late);
      SignRecord lost = alpha(late, target).getFirst();
      loseDisk(late);

      String warning =
          cli.type(RECOVER + ACCEPT, late.home(), url(old)).exitsWith(ExitCode.DONE).err();
      assertThat(warning)
          .contains(network.pair().chain(ChainKind.ALPHA).toString())
          .doesNotContain(target.alpha().brief());
      network.start(late);
      await("the old chains", () -> late.newestHeight() >= upgrade.activation());
      assertThat(follow(late, moved).err()).contains("recovery-needed");
      assertThat(alpha(late, target)).as("a state that would sign any height again").isEmpty();
      assertThat(network.isAlive(late)).isTrue();

      network.stop(List.of(late));
      // A dishonest proposer could have dated these blocks ahead.
      cli.type(RECOVER + "--wait 8s", late.home(), url(moved)).exitsWith(ExitCode.NO);
      cli.type(RECOVER, late.home(), url(moved)).exitsWith(ExitCode.DONE);
      assertThat(alpha(late, target).getFirst().watermark()).isGreaterThan(lost.watermark());
      network.start(late);
      await("its votes", () -> hasSigned(late, target));

      network.kill(late);
      loseDisk(late);
      cli.type(RECOVER, late.home(), url(moved)).exitsWith(ExitCode.DONE);
      network.start(late);
      await("its votes, with the old pin file", () -> hasSigned(late, target));
      assertThat(moved.status().orElseThrow().evidence()).isZero();
    }
  }

  @Test
  void aTwinIsFoundInACommitteeThatNeedsEveryVote() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 2, TIMING)) {
      LiveMember own = network.members().getFirst();
      Path twin = directory.resolve("twin");
      Directories.copy(own.home(), twin);
      network.members().forEach(network::start);
      await("blocks", () -> own.newestHeight() > 1);

      cli.type(RECOVER + ACCEPT, twin, url(network.members().getLast()))
          .isRefused(ExitCode.SAFETY_STOP, "has just signed");
    }
  }

  private static Adn.Outcome follow(LiveMember member, LiveMember other) {
    String home = member.home().toString();
    return Adn.run("upgrade", "follow", "--home", home, "--node", url(other), "--yes");
  }

  private static String url(LiveMember member) {
    return "http://127.0.0.1:" + member.restPort();
  }

  private static boolean hasSigned(LiveMember member, GenesisPairId pair) {
    return alpha(member, pair).stream().anyMatch(state -> state.last().isPresent());
  }

  private static List<SignRecord> alpha(LiveMember member, GenesisPairId pair) {
    return SignStates.readAll(new HomeLayout(member.home())).values().stream()
        .filter(state -> state.chain().equals(pair.chain(ChainKind.ALPHA)))
        .toList();
  }

  private void loseDisk(LiveMember member) throws IOException {
    Directories.delete(directory.resolve("lost"));
    Path lost = Files.move(member.home(), directory.resolve("lost"));
    for (String kept : List.of("config", "keys")) {
      Directories.copy(lost.resolve(kept), member.home().resolve(kept));
    }
    Files.copy(new HomeLayout(lost).formatFile(), new HomeLayout(member.home()).formatFile());
  }
}
