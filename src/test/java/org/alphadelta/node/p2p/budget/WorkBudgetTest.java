package org.alphadelta.node.p2p.budget;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.alphadelta.node.runtime.CostAccount;
import org.alphadelta.node.runtime.ProcessorDemand;
import org.alphadelta.protocol.wire.PeerClass;
import org.junit.jupiter.api.Test;

/** Simulates peers that cause 0.1 ms of work as often as they are allowed to. */
class WorkBudgetTest {
  private static final long WORK = 100_000;
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  private final WorkBudget budget = new WorkBudget(ProcessorDemand.alwaysBusy());

  /** Runs the simulation and returns each connection's work in milliseconds per second. */
  private static double[] run(
      WorkBudget budget, PeerClass peerClass, List<CostAccount> connections, int seconds) {
    long[] next = new long[connections.size()];
    long[] done = new long[connections.size()];
    for (long now = 0; now < seconds * SECOND; now += WORK) {
      for (int i = 0; i < next.length; i++) {
        if (next[i] <= now) {
          next[i] = now + budget.chargeCpu(peerClass, connections.get(i), WORK, now).toNanos();
          done[i] += WORK;
        }
      }
    }
    return Arrays.stream(done).mapToDouble(d -> d / 1_000_000.0 / seconds).toArray();
  }

  private static List<CostAccount> holders(int count) {
    return IntStream.range(0, count).mapToObj(i -> CostAccount.single("holder " + i)).toList();
  }

  @Test
  void untrustedPeersShareOneBudget() {
    for (int holders : new int[] {1, 10, 200}) {
      double all =
          Arrays.stream(
                  run(
                      new WorkBudget(ProcessorDemand.alwaysBusy()),
                      PeerClass.UNTRUSTED,
                      holders(holders),
                      10))
              .sum();
      assertThat(all).as("%d addresses", holders).isBetween(60.0, 170.0);
    }
  }

  @Test
  void busyAddressesGetEqualShares() {
    double[] each = run(budget, PeerClass.UNTRUSTED, holders(10), 20);
    assertThat(Arrays.stream(each).min().orElseThrow())
        .isGreaterThan(Arrays.stream(each).max().orElseThrow() / 2);
  }

  @Test
  void connectingAgainRefillsNothing() {
    Duration pause = Duration.ZERO;
    for (int i = 0; i < 1_000; i++) {
      pause = budget.chargeCpu(PeerClass.UNTRUSTED, CostAccount.single("a"), WORK, 0);
    }
    Duration after = budget.chargeCpu(PeerClass.UNTRUSTED, CostAccount.single("a"), WORK, 0);
    assertThat(after).isGreaterThan(pause).isGreaterThan(Duration.ofMillis(500));
  }

  @Test
  void eachMemberHasAnIndependentBudget() {
    run(budget, PeerClass.UNTRUSTED, holders(50), 2);
    for (int i = 0; i < 1_000; i++) {
      budget.chargeCpu(PeerClass.MEMBER, CostAccount.single("hostile"), 10 * WORK, 2 * SECOND);
    }
    assertThat(budget.chargeCpu(PeerClass.MEMBER, CostAccount.single("honest"), WORK, 2 * SECOND))
        .isZero();
    assertThat(budget.chargeCpu(PeerClass.PINNED, CostAccount.single("pinned"), WORK, 2 * SECOND))
        .isZero();
  }

  @Test
  void aMemberHasAThousandVotesASecondHoweverOftenItIsConnected() {
    for (int connections : new int[] {1, 20}) {
      List<CostAccount> one = Collections.nCopies(connections, CostAccount.single("member"));
      double all =
          Arrays.stream(
                  run(new WorkBudget(ProcessorDemand.alwaysBusy()), PeerClass.MEMBER, one, 10))
              .sum();
      assertThat(all).as("%d connections", connections).isBetween(950.0, 1050.0);
    }
  }

  @Test
  void anAddressWithManyConnectionsLeavesAnotherItsHalf() {
    List<CostAccount> connections =
        new ArrayList<>(Collections.nCopies(20, CostAccount.single("greedy")));
    connections.add(CostAccount.single("honest"));
    double[] each = run(budget, PeerClass.UNTRUSTED, connections, 20);
    assertThat(each[20]).isGreaterThan(Arrays.stream(each).sum() / 3);
  }

  @Test
  void aNetworkWithManyAddressesLeavesAnotherItsHalf() {
    List<CostAccount> connections = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      connections.add(new CostAccount("network", "address " + i));
    }
    connections.add(CostAccount.single("honest"));
    double[] each = run(budget, PeerClass.UNTRUSTED, connections, 20);
    assertThat(each[20]).isGreaterThan(Arrays.stream(each).sum() / 3);
  }

  /** Half a second of work at once, a long time after the last. */
  @Test
  void unusedBudgetAccumulatesOnlyBriefly() {
    budget.chargeCpu(PeerClass.UNTRUSTED, CostAccount.single("first"), WORK, 0);
    budget.chargeCpu(PeerClass.MEMBER, CostAccount.single("member"), WORK, 0);
    Duration outsider = Duration.ZERO;
    Duration member = Duration.ZERO;
    for (int i = 0; i < 500; i++) {
      outsider =
          budget.chargeCpu(
              PeerClass.UNTRUSTED, CostAccount.single("address " + i), 10 * WORK, 100 * SECOND);
      member =
          budget.chargeCpu(PeerClass.MEMBER, CostAccount.single("member"), 10 * WORK, 100 * SECOND);
    }
    assertThat(outsider).isGreaterThan(Duration.ofSeconds(3));
    assertThat(member).isGreaterThan(Duration.ofMillis(200));
  }

  @Test
  void untrustedPeersShareAWholeCoreOfAnIdleNode() {
    WorkBudget idle = new WorkBudget(new ProcessorDemand(() -> 0));
    assertThat(idle.chargeCpu(PeerClass.UNTRUSTED, CostAccount.single("a"), SECOND, 0))
        .hasNanos(SECOND - WorkBudget.BURST_NANOS);
  }
}
