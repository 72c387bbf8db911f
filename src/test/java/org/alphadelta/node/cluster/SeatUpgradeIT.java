package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.ExitCode;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Terminal;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Upgrades of a sole validator, whose machines get no help from any peer. */
@Simulated
@NotInMainnetBuild
@Tag("full")
class SeatUpgradeIT extends OnSimulatedCluster {
  private static final int UPGRADE_SECONDS = 150;

  /** Each holder does the file work of a step, and loses the seat when it journals that step. */
  private static final String IN_TURNS =
      """
      ALTER TABLE adn.event_journal ADD CHECK
        (persistence_id <> 'succession' OR writer = 'm' || (sequence_number % 2 + 1))
      """;

  SeatUpgradeIT() {
    timing = new ChainTiming(500, 24);
  }

  @Test
  void anotherMachineContinuesEachStepOfAnUpgradeAndOfTheHandover() throws IOException {
    start(1);
    database.query(IN_TURNS);

    approve("testnet");
    awaitUpgraded();
    approve("mainnet");

    for (LiveMember machine : List.of(m1, m2)) {
      await("each machine exits", UPGRADE_SECONDS, () -> !network.isAlive(machine));
      assertThat(network.exitCode(machine)).contains(ExitCode.OTHER_BUILD);
    }
  }

  @Test
  void aForgottenUpgradeIsRepeatedOnIdleChainsAndWithoutThem() throws IOException {
    start(1);
    database.saveDump();
    approve("testnet");
    awaitUpgraded();

    pass(65_000); // the source chains come to rest
    database.restoreDump();
    pass(2_000);
    awaitUpgraded();

    for (LiveMember machine : List.of(m1, m2)) {
      network.stop(List.of(machine));
      adn(machine, "block drop --yes");
      network.start(machine);
      awaitBlocks();
      awaitReadyStandby();
    }
    database.restoreDump();
    pass(2_000);
    awaitBlocks();
  }

  private void approve(String target) {
    LiveMember holder = holder();
    Path next = directory.resolve(target);
    Path terms = next.resolve("terms");
    OperatorCommands.json(
        Terminal.words(
            "genesis create --from %s --yes --network %s --inherit-accounts --out %s",
            holder.home(), target, next));
    adn(holder, Typed.DRAFT, terms, next, timing.activationHeight(holder.newestHeight()));
    String id =
        adn(holder, "proposal submit %s --yes --params %s --wait", terms, next)
            .path("proposal_id")
            .asText();
    pass(1_000);
    adn(holder, "proposal vote %s yes --yes", id);
  }

  private void awaitUpgraded() {
    await("both machines upgrade", UPGRADE_SECONDS, () -> m1.hasUpgraded() && m2.hasUpgraded());
    awaitBlocks();
    awaitReadyStandby();
  }

  private void awaitBlocks() {
    long goal = Math.max(m1.newestHeight(), m2.newestHeight()) + 2;
    await(SIGNS_AGAIN, 60, () -> Math.min(m1.newestHeight(), m2.newestHeight()) >= goal);
  }
}
