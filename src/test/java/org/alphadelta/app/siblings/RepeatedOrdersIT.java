package org.alphadelta.app.siblings;

import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.AdminOrders;
import org.alphadelta.harness.ChainProbe;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.SignerSetup;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Terminal;
import org.alphadelta.protocol.governance.Actors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A caller repeats its payment orders, and the signer's operator approves whatever is asked. */
@NotInMainnetBuild
@Simulated
class RepeatedOrdersIT {
  private static final PublicKey PAYEE = Actors.v(9);
  private static final ChainTiming TIMING = new ChainTiming(1_000, 20);
  private static final String ACCEPTED = "accepted";

  @TempDir private Path directory;

  @Test
  void anOrderThatHangsOnOneMachineIsPaidOnceThroughAnother() throws IOException {
    LiveCluster cluster = start(1);
    LiveMember second = cluster.machine(1);
    assertThat(send(second, Map.of("chain", "alpha", "to", PAYEE.hex(), "amount", "1")))
        .contains("unsafe-to-repeat");

    Map<String, Object> exact = exactOrder(cluster, 0, 1);
    orderOnHangingDisk(cluster, exact);
    assertThat(order(cluster, 1, exact)).isEqualTo(ACCEPTED);
    repairDiskAndExpect(cluster, 1);
    cluster.machines().forEach(machine -> assertThat(send(machine, exact)).isEqualTo(ACCEPTED));

    // The repeat gets another sequence number, so the signer signs the payment twice.
    Map<String, Object> keyed = keyedOrder(10);
    orderOnHangingDisk(cluster, keyed);
    assertThat(order(cluster, 1, keyedOrder(100))).isEqualTo(ACCEPTED);
    assertThat(order(cluster, 1, keyed)).isEqualTo(ACCEPTED);
    repairDiskAndExpect(cluster, 111);
    assertThat(order(cluster, 0, keyed)).contains("nonce-used");
  }

  @Test
  void theNextKeyDoesNotPayAnOrderThatTheFirstHasSigned() throws IOException {
    LiveCluster cluster = start(1);
    LiveMember second = cluster.machine(1);
    cluster.signer().run("add-key");
    // On Delta, because the rotation takes the first key's next sequence number on Alpha.
    Map<String, Object> keyed = AdminOrders.next("delta", PAYEE.hex(), 1);
    orderOnHangingDisk(cluster, keyed);

    assertThat(
            approving(
                cluster,
                () ->
                    outcomeOf(
                        () ->
                            ProposedUpgrade.adn(
                                "validator",
                                "rotate-key",
                                "--yes",
                                "--wait",
                                "--home",
                                second.home()))))
        .isEqualTo(ACCEPTED);

    assertThat(order(cluster, 1, keyed)).contains("unsafe-to-repeat");
    keyed.put("from", second.address());
    assertThat(order(cluster, 1, keyed)).isEqualTo(ACCEPTED);
    repairDiskAndExpect(cluster, 1);
  }

  @Test
  @Tag("full")
  void theCommandDoesNotChooseTheNextKeyEither() throws IOException {
    LiveCluster cluster = start(1);
    LiveMember first = cluster.machine(0);
    Path second = cluster.machine(1).home();
    String next = cluster.signer().run("add-key").findPath("key").asString();
    String transfer = "tx transfer --chain delta --to %s --amount %s --timeout 20s --home %s ";
    String keyed = transfer + "--idempotency-key rent";
    Address payee = new Address(NetworkId.DEVNET, PAYEE);
    Address successor = new Address(NetworkId.DEVNET, PublicKey.ofHex(next));
    assertThat(type(cluster, transfer + "--wait", successor, 9_000, second)).isEqualTo(ACCEPTED);
    cluster.network().simulated(first).setSyncsHanging(file -> file.toString().contains("outbox"));
    assertThat(type(cluster, keyed, payee, 1, first.home())).contains("Repeat the command");
    assertThat(type(cluster, "validator rotate-key --yes --wait --home %s", second))
        .isEqualTo(ACCEPTED);

    String repeated = type(cluster, keyed, payee, 1, second);
    repairDiskAndExpect(cluster, 1);
    assertThat(repeated).contains("unsafe-to-repeat", "--from");
    assertThat(type(cluster, keyed, payee, 1, second)).isEqualTo(ACCEPTED);
    assertThat(type(cluster, keyed + "2 --from %s", payee, 10, second, successor))
        .isEqualTo(ACCEPTED);
    repairDiskAndExpect(cluster, 11);
  }

  @Test
  @Tag("full")
  void anOrderIsPaidOnceIfTwoMachinesGetItOrOneIsKilledOrWiped() throws IOException {
    LiveCluster cluster = start(3);
    LiveMember first = cluster.machine(0);
    List<Map<String, Object>> orders =
        List.of(keyedOrder(1), keyedOrder(10), exactOrder(cluster, 2, 100));
    cluster
        .signer()
        .run(
            "approve",
            SignerSetup.findRequestId(send(first, orders.get(0))).orElseThrow(),
            "--yes");
    var rival = CompletableFuture.supplyAsync(() -> send(first, orders.get(0)));
    assertThat(List.of(send(cluster.machine(1), orders.get(0)), rival.join())).contains(ACCEPTED);
    repairDiskAndExpect(cluster, 1);

    assertThat(order(cluster, 0, orders.get(1))).isEqualTo(ACCEPTED);
    orderOnHangingDisk(cluster, orders.get(2));
    cluster.network().kill(first);
    orders.forEach(order -> order(cluster, 1, order));
    List.of("chains", "state", "journal", "signing", "mempool")
        .forEach(name -> Directories.delete(first.home().resolve(name)));
    cluster.network().start(first);
    await("its chains", () -> first.newestHeight() >= 0);
    orders.forEach(order -> order(cluster, 0, order));
    repairDiskAndExpect(cluster, 111);
  }

  @ParameterizedTest(name = "inherited accounts: {0}")
  @ValueSource(booleans = {true, false})
  void anUpgradeDoesNotLetAnOrderPayAgain(boolean inherits) throws IOException {
    LiveNetwork network = LiveNetwork.found(directory, 1, ChainTiming.ON_DEMAND);
    LiveMember node = network.members().getFirst();
    network.start(node);
    ProposedUpgrade upgrade =
        inherits
            ? ProposedUpgrade.submitInheriting(network, ChainTiming.ON_DEMAND)
            : ProposedUpgrade.submit(network, ChainTiming.ON_DEMAND);
    Map<String, Object> keyed = AdminOrders.next("delta", PAYEE.hex(), 1);
    await("the order", () -> send(node, keyed).equals(ACCEPTED));
    upgrade.approve(network.members());
    upgrade.activate();
    await("the upgrade", node::hasUpgraded);

    assertThat(send(node, keyed)).contains(inherits ? "nonce-used" : "unsafe-to-repeat");
    keyed.put("genesis_hash", network.pair().delta());
    assertThat(send(node, keyed)).contains(inherits ? "nonce-used" : "wrong-chain");
    keyed.put("nonce", "f".repeat(32));
    keyed.put("sequence", 1);
    assertThat(send(node, keyed)).contains("wrong-chain");
  }

  @Test
  @Tag("full")
  void aKeyThatAnUpgradeHasReplacedIsNotGuessed() throws IOException {
    LiveNetwork network = LiveNetwork.found(directory, 4, TIMING);
    LiveMember old = network.members().getLast();
    LiveMember next = network.createNewcomer("next");
    network.members().forEach(network::start);
    network.start(next);
    Map<String, Object> keyed = payAndFund(old, next);
    List<LiveMember> governors = new ArrayList<>(network.members());
    governors.set(3, next);
    ProposedUpgrade.submit(network, network.pair(), TIMING, governors, TIMING.inheritingOptions())
        .approve(governors.subList(0, 3));
    await("the upgrade", () -> next.status().filter(now -> now.generation() == 1).isPresent());
    await("blocks", () -> next.newestHeight() > 3);

    assertThat(send(next, keyed)).contains("unsafe-to-repeat");
  }

  @Test
  @Tag("full")
  void anUpgradeDoesNotHideARelaunch() throws IOException {
    LiveNetwork network = LiveNetwork.found(directory, 1, TIMING);
    LiveMember old = network.members().getFirst();
    Terminal cli = Terminal.open(directory.resolve("commands.sh"), command -> {});
    Path home = directory.resolve("next");
    cli.adn(
        "init --network devnet --home %s --p2p-port %s --rest-port %s --admin-port 0",
        home, old.p2pPort(), old.restPort());
    LiveMember next = LiveMember.in(home);
    network.start(old);
    Map<String, Object> keyed = payAndFund(old, next);
    network.stop(List.of(old));
    relaunch(cli, old.home(), home);
    network.start(next);
    await("blocks", () -> next.height(ChainKind.DELTA) > 1);
    String id =
        cli.adn(
                "upgrade propose --yes --wait --inherit-accounts --activation-height %s --home %s",
                TIMING.activationHeight(next.newestHeight()), home)
            .path("proposal_id")
            .asString();
    cli.adn("proposal vote %s yes --yes --home %s", id, home);
    await("the upgrade", next::hasUpgraded);
    network.stop(List.of(next));
    network.start(next);
    await("its chains", () -> next.newestHeight() > 0);

    assertThat(send(next, keyed)).contains("unsafe-to-repeat");
    assertThat(payByCommand(cli, home).err()).contains("unsafe-to-repeat");

    // The genesis still shows the relaunch when its chains are gone.
    network.stop(List.of(next));
    cli.adn("block drop --yes --home %s", home);
    network.start(next);
    await("its chains", () -> next.newestHeight() > 0);
    assertThat(send(next, keyed)).contains("unsafe-to-repeat");
  }

  private static Terminal.Outcome payByCommand(Terminal cli, Path home) {
    return cli.type(
        "tx transfer --chain alpha --amount 1 --idempotency-key rent --to %s --home %s",
        new Address(NetworkId.DEVNET, PAYEE), home);
  }

  private void relaunch(Terminal cli, Path old, Path home) throws IOException {
    Path stop = directory.resolve("stop");
    Path application = directory.resolve("application.json");
    Path genesis = directory.resolve("relaunched");
    List<String> lines = new ArrayList<>(List.of("network = devnet", "governors = alice"));
    cli.type("signer stop --yes --home %s --out %s", old, stop)
        .orThrow()
        .out()
        .lines()
        .filter(line -> line.strip().startsWith("restart."))
        .forEach(lines::add);
    Path founding = Files.write(directory.resolve("founding.txt"), lines);
    cli.adn(
        "validator apply --founding %s --name alice --home %s --stopped %s --out %s",
        founding, home, stop, application);
    cli.adn(
        "genesis found %s %s --yes --stopped %s --old-home %s --old-pins %s --home %s --out %s",
        founding, application, stop, old, directory.resolve("genesis/pins.json"), home, genesis);
    cli.adn(
        "genesis import %s --pins %s --home %s",
        genesis.resolve("genesis.pair"), genesis.resolve("pins.json"), home);
  }

  /** Returns an order that the old key has paid, and that the next key could afford. */
  private static Map<String, Object> payAndFund(LiveMember old, LiveMember next) {
    await("blocks", () -> old.height(ChainKind.DELTA) > 1);
    Map<String, Object> keyed = keyedOrder(1);
    assertThat(send(old, AdminOrders.next("alpha", next.validatorKeys().publicKey().hex(), 9_000)))
        .isEqualTo(ACCEPTED);
    await("the receipt", () -> send(old, keyed).contains("nonce-used"));
    return keyed;
  }

  private LiveCluster start(int validators) throws IOException {
    LiveNetwork network = LiveNetwork.found(directory, validators, 1_000);
    LiveCluster cluster = LiveCluster.form(network, network.members().getFirst(), 2);
    network.members().forEach(network::start);
    network.start(cluster.machine(1));
    await("blocks", () -> cluster.machine(1).height(ChainKind.DELTA) > 1);
    return cluster;
  }

  private static Map<String, Object> keyedOrder(long credits) {
    return AdminOrders.next("alpha", PAYEE.hex(), credits);
  }

  private static Map<String, Object> exactOrder(LiveCluster cluster, long sequence, long credits) {
    Map<String, Object> order = keyedOrder(credits);
    order.keySet().removeAll(List.of("idempotent", "nonce"));
    order.put("from", cluster.machine(0).address());
    order.put("sequence", sequence);
    order.put("max_fee", 1_000);
    order.put("genesis_hash", cluster.network().pair().alpha());
    return order;
  }

  private static void orderOnHangingDisk(LiveCluster cluster, Map<String, Object> order) {
    cluster
        .network()
        .simulated(cluster.machine(0))
        .setSyncsHanging(file -> file.toString().contains("outbox"));
    assertThat(order(cluster, 0, order)).contains("outcome-unknown");
  }

  private static void repairDiskAndExpect(LiveCluster cluster, long credits) {
    LiveMember first = cluster.machine(0);
    cluster.network().simulated(first).setSyncsHanging(false);
    long height = cluster.machine(1).newestHeight();
    await("blocks", () -> first.newestHeight() > height + 8);
    long paid = 0;
    for (ChainKind kind : ChainKind.values()) {
      paid +=
          new ChainProbe(first.node(), cluster.network().pair().chain(kind))
              .account(PAYEE)
              .value()
              .map(account -> account.balance())
              .orElse(0L);
    }
    assertThat(paid).isEqualTo(credits);
  }

  private static String order(LiveCluster cluster, int machine, Map<String, Object> order) {
    return approving(cluster, () -> send(cluster.machine(machine), order));
  }

  private static String type(LiveCluster cluster, String command, Object... values) {
    return approving(
        cluster, () -> outcomeOf(() -> OperatorCommands.json(Terminal.words(command, values))));
  }

  private static String approving(LiveCluster cluster, Supplier<String> request) {
    String answer = request.get();
    var id = SignerSetup.findRequestId(answer);
    id.ifPresent(asked -> cluster.signer().run("approve", asked, "--yes"));
    return id.isPresent() ? request.get() : answer;
  }

  private static String send(LiveMember machine, Map<String, Object> order) {
    return outcomeOf(() -> machine.adminClient().post("/v1/admin/transfers", order));
  }

  /** Returns {@link #ACCEPTED}, or the error with its code. */
  private static String outcomeOf(Runnable request) {
    try {
      request.run();
      return ACCEPTED;
    } catch (OperatorError | IllegalStateException failure) {
      return String.valueOf(failure.getMessage());
    }
  }
}
