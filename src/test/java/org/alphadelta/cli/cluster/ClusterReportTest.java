package org.alphadelta.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.node.cluster.Overview;
import org.alphadelta.node.cluster.Replication;
import org.alphadelta.node.cluster.Seat;
import org.alphadelta.node.cluster.Signing;
import org.junit.jupiter.api.Test;

class ClusterReportTest {
  @Test
  void namesAStoppedMachineOnceIfNothingIsSigned() {
    for (String holder : List.of("", "m1")) {
      assertThat(printWithM1Stopped(holder).getFirst())
          .startsWith("Not signing:")
          .containsOnlyOnce("m1");
    }
  }

  @Test
  void showsNoLagWithoutAHolderToCompareWith() {
    assertThat(printWithM1Stopped("")).anyMatch(line -> line.matches("m2 +Unknown .*"));
    assertThat(printWithM1Stopped("m2")).anyMatch(line -> line.matches("m2 +0 .*"));
  }

  private static List<String> printWithM1Stopped(String holder) {
    Overview overview =
        new Overview(
            new Seat("v", 4, "", holder, "", new Seat.Doubt("", 0, true, 0), ""),
            Instant.EPOCH,
            List.of(
                new Overview.Machine("m1", 9, false, false, "", 0, true),
                new Overview.Machine("m2", 0, true, true, "", 0, true)),
            Map.of(),
            new Signing(Optional.of(1.0), 9, 1, true, ""),
            new Replication("", List.of(), false),
            List.of(),
            List.of());
    return new ClusterReport(overview, 0, false).lines();
  }
}
