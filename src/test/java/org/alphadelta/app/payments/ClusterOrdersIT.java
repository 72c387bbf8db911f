package org.alphadelta.app.payments;

import static org.alphadelta.app.payments.Payouts.awaitReceived;
import static org.alphadelta.app.payments.Payouts.lookUp;
import static org.alphadelta.app.payments.Payouts.order;
import static org.alphadelta.app.payments.Payouts.place;
import static org.alphadelta.app.payments.Payouts.received;
import static org.alphadelta.app.payments.Payouts.tryPlace;
import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.alphadelta.app.siblings.LiveCluster;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.SignerSetup;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Terminal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The machines of one validator take orders at the same time, and so take each other's numbers. */
@Simulated
class ClusterOrdersIT {
  @TempDir private Path directory;
  private LiveNetwork network;

  @Test
  void ordersAtAllMachinesAtOnceAreAllAcceptedAndPaid() throws IOException {
    List<LiveMember> machines = startWithBuiltInSigners();

    List<CompletableFuture<List<String>>> callers = new ArrayList<>();
    for (LiveMember machine : machines) {
      callers.add(
          CompletableFuture.supplyAsync(
              () -> Stream.generate(() -> tryPlace(machine, order("alpha", 1))).limit(20).toList(),
              task -> new Thread(task).start()));
    }

    assertThat(callers.stream().flatMap(caller -> caller.join().stream())).containsOnly("accepted");
    awaitReceived(machines.getFirst(), "alpha", 60);
  }

  @Test
  void oneApprovalCoversTheSuccessorAndOnlyAKeptOrderHasOne() throws IOException {
    network = LiveNetwork.found(directory, 2, 1_000);
    LiveMember other = network.members().getLast();
    LiveCluster cluster = LiveCluster.form(network, network.members().getFirst(), 2);
    LiveMember first = cluster.machine(0);
    LiveMember second = cluster.machine(1);
    List.of(first, other).forEach(network::start);
    await("blocks", () -> first.height(ChainKind.DELTA) > 1);
    network.stop(List.of(other));

    String kept = approveAndPlace(cluster, first, order("alpha", 1));
    Map<String, Object> numbered = order("alpha", 10);
    numbered.put("sequence", 1);
    String exact = approveAndPlace(cluster, first, numbered);
    network.kill(first);
    List.of(second, other).forEach(network::start);
    await("the sibling", () -> second.height(ChainKind.DELTA) > 1);
    approveAndPlace(cluster, second, order("alpha", 100));
    approveAndPlace(cluster, second, order("alpha", 1_000));
    awaitReceived(second, "alpha", 1_100);
    network.start(first);

    awaitReceived(second, "alpha", 1_101);
    network.kill(first);
    network.start(first);
    await("the lookup", () -> lookUp(first, "alpha", kept).has("successor"));
    JsonNode replaced = lookUp(first, "alpha", kept);
    assertThat(replaced.at("/dropped/scope").asString()).isEqualTo("this-node");
    assertThat(
            lookUp(first, "alpha", replaced.path("successor").asString()).path("status").asString())
        .isEqualTo("included");
    assertThat(lookUp(first, "alpha", exact).has("successor")).isFalse();
    assertThat(
            OperatorCommands.json(Terminal.words("tx show %s --home %s", kept, first.home()))
                .path("successor"))
        .isEqualTo(replaced.path("successor"));
  }

  @Test
  void anOrderThatTheBalanceNoLongerCoversIsReportedAsDropped() throws IOException {
    List<LiveMember> machines = startWithBuiltInSigners();
    LiveMember first = machines.getFirst();
    LiveMember second = machines.get(1);
    long most = LiveNetwork.CREDITS * 2 / 3;
    network.stop(network.members().subList(0, 1));
    network.stop(machines.subList(1, 3));
    String id = place(first, order("alpha", most));
    network.kill(first);
    List.of(network.members().getFirst(), second).forEach(network::start);
    await(
        "the sibling's order",
        () ->
            second.newestHeight() > 0
                && tryPlace(second, order("alpha", most + 1)).equals("accepted"));
    awaitReceived(second, "alpha", most + 1);

    network.start(first);

    await("the drop", () -> lookUp(first, "alpha", id).has("dropped"));
    assertThat(lookUp(first, "alpha", id).at("/dropped/reason").asString())
        .isEqualTo("insufficient-balance");
    assertThat(received(second, "alpha")).isEqualTo(most + 1);
  }

  private static String approveAndPlace(
      LiveCluster cluster, LiveMember machine, Map<String, Object> order) {
    await("the signer", () -> tryPlace(machine, order).equals("needs-approval"));
    String refusal = catchThrowable(() -> place(machine, order)).getMessage();
    cluster.signer().run("approve", SignerSetup.findRequestId(refusal).orElseThrow(), "--yes");
    return place(machine, order);
  }

  /** Starts two validators, of which the second has three machines. */
  private List<LiveMember> startWithBuiltInSigners() throws IOException {
    network = LiveNetwork.found(directory, 2, 1_000);
    List<LiveMember> machines =
        LiveCluster.formWithBuiltInSigners(
            network.members().getLast(), directory.resolve("etcd"), 3);
    network.start(network.members().getFirst());
    machines.forEach(network::start);
    machines.forEach(one -> await("Delta", () -> one.height(ChainKind.DELTA) > 0));
    return machines;
  }
}
