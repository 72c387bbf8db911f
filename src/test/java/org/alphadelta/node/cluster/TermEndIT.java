package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.ExitCode;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.SimulatedDatabase.Mishap;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** However a holder's term ends, the seat is free soon, and the process says why if it exits. */
@Simulated
@NotInMainnetBuild
@Tag("full")
class TermEndIT extends OnSimulatedCluster {
  @Test
  void aHolderWhoseLedgerFailsGivesTheSeatUpAtOnce() throws IOException {
    start(1);
    failSyncs(file -> file.toString().contains("/blocks"));

    await("m2 takes over", 2, () -> holder().equals(m2));
    awaitExit(ExitCode.SAFETY_STOP, "Input/output error");
  }

  @Test
  void aFailureOfTheLastWriteOfATermStopsTheNode() throws IOException {
    start(1);
    failSyncs(new HomeLayout(m1.home()).journalAnchor()::equals);
    adn(m2, "cluster seat move m2");

    awaitExit(ExitCode.SAFETY_STOP, "Input/output error");
  }

  @Test
  void aHungAnchorDoesNotDelayAMove() throws IOException {
    start(1);
    network.simulated(m1).setSyncsHanging(new HomeLayout(m1.home()).journalAnchor()::equals);
    network.simulated(m1).destroy();

    await("m2 takes over", 4, () -> holder().equals(m2));
    await("m1 stops", () -> !network.simulated(m1).isAlive());
    assertThat(network.log(m1)).content().contains("stopped: told to stop by SIGTERM");
  }

  @Test
  void aHolderWhoseWholeDiskHangsExits() throws IOException {
    start(1);
    network.simulated(m1).setSyncsHanging(true);
    awaitSigning(15);
    network.kill(m2);

    await("m1 exits", 120, () -> !network.simulated(m1).isAlive());
    assertThat(network.exitCode(m1)).contains(ExitCode.FAILURE);
  }

  @Test
  void aMachineRetakesTheSeatAfterALossAtAnyPointOfATakeover() throws IOException {
    start(2);
    network.kill(m2);
    for (int passing = 0; passing < 30; passing++) {
      // The first request ends the term, and the other one hits the next takeover.
      Set<Integer> failing = Set.of(0, passing + 1);
      AtomicInteger requests = new AtomicInteger();
      Runnable repair =
          disturb(
              Mishap.LOST_ANSWER,
              0,
              request -> request.hasSeat() && failing.contains(requests.getAndIncrement()));
      await("both requests fail", () -> requests.get() > Collections.max(failing));
      repair.run();
      String before = signed();
      await(SIGNS_AGAIN, () -> !signed().equals(before));
    }

    awaitSigning(PATIENCE_SECONDS);
    assertThat(network.simulated(m1).threads())
        .filteredOn(thread -> thread.getName().equals("journal-anchor"))
        .hasSize(2);
    assertThat(network.log(m1)).content().doesNotContain("library.message");
    assertThat(OperatorCommands.succeeds("journal verify --home %s", m1.home())).isTrue();
  }

  private void failSyncs(Predicate<Path> which) {
    network
        .simulated(m1)
        .setSyncListener(
            file -> {
              if (which.test(file)) {
                throw new IOException("Input/output error");
              }
            });
  }

  private void awaitExit(int code, String reason) {
    await("m1 exits", () -> !network.simulated(m1).isAlive());
    assertThat(network.exitCode(m1)).contains(code);
    assertThat(network.log(m1)).content().contains(reason);
    awaitSigning(5);
  }
}
