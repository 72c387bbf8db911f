package org.alphadelta.app.payments;

import static org.alphadelta.app.payments.Payouts.awaitReceived;
import static org.alphadelta.app.payments.Payouts.lookUp;
import static org.alphadelta.app.payments.Payouts.order;
import static org.alphadelta.app.payments.Payouts.place;
import static org.alphadelta.app.payments.Payouts.tryPlace;
import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.siblings.LiveCluster;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.Waiting;
import org.alphadelta.harness.simulator.SimulatedProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A payer goes on sending idempotent orders while its network is upgraded. */
@NotInMainnetBuild
@Simulated
@Tag("full")
class UpgradeOrdersIT {
  private static final ChainTiming TIMING = new ChainTiming(1_000, 20);

  @TempDir private Path directory;
  private LiveNetwork network;
  private LiveMember payer;

  @ParameterizedTest(name = "built-in signer: {0}")
  @ValueSource(booleans = {false, true})
  void everyOrderAroundTheSplitIsAcceptedAndPaidOnce(boolean hasSigner) throws IOException {
    found(2);
    if (hasSigner) {
      LiveCluster.formWithBuiltInSigners(payer, directory.resolve("etcd"), 1);
    }
    ProposedUpgrade upgrade = startAndPropose(TIMING.inheritingOptions());
    upgrade.approve(network.members());
    await("the last blocks", () -> payer.newestHeight() >= upgrade.activation() - 1);

    AtomicLong orders = new AtomicLong();
    Waiting.until(
        Duration.ofMinutes(1),
        Duration.ofMillis(40),
        () -> {
          for (ChainKind kind : ChainKind.values()) {
            Map<String, Object> order = order(kind.label(), 1);
            if (orders.get() % 2 == 0) {
              order.put("from", payer.address());
              order.put("genesis_hash", network.pair().hash(kind));
            }
            assertThat(tryPlace(payer, order)).isEqualTo("accepted");
          }
          orders.incrementAndGet();
          return payer.hasUpgraded();
        });

    assertThat(payer.hasUpgraded()).isTrue();
    assertThat(orders.get()).isGreaterThan(2);
    awaitReceived(payer, "alpha", orders.get());
    awaitReceived(payer, "delta", orders.get());
  }

  @Test
  void aCommandThatDoesNotWaitForItsBlockStillWaitsForTheNewChain() throws IOException {
    pauseAtTheSplit();

    Terminal.Outcome paid =
        Terminal.open(directory.resolve("commands.sh"), command -> {})
            .type(
                "tx transfer --chain alpha --amount 1 --idempotency-key rent --to %s --home %s",
                new Address(NetworkId.DEVNET, Payouts.PAYEE), payer.home());

    assertThat(paid.orThrow().err()).contains("waiting up to");
    awaitReceived(payer, "alpha", 1);
  }

  @Test
  void aLookupInThePauseWaitsForTheSuccessor() throws IOException {
    pauseAtTheSplit();
    String id = place(payer, order("alpha", 1));

    Terminal.Outcome shown =
        Terminal.open(directory.resolve("commands.sh"), command -> {})
            .type("tx show %s --wait --home %s", id, payer.home());

    awaitReceived(payer, "alpha", 1);
    assertThat(shown.exitCode()).as(shown.out() + shown.err()).isZero();
  }

  /** Returns at the start of a pause of five seconds. */
  private void pauseAtTheSplit() throws IOException {
    found(2);
    ProposedUpgrade upgrade = startAndPropose(TIMING.inheritingOptions());
    upgrade.approve(network.members());
    SimulatedProcess process = network.simulated(payer);
    process.setSyncsHanging(file -> file.toString().contains(upgrade.target().directory()));
    await("the split", () -> payer.newestHeight() >= upgrade.activation());
    new Thread(
            () -> {
              Waiting.until(Duration.ofSeconds(5), () -> false);
              process.setSyncsHanging(false);
            })
        .start();
  }

  @ParameterizedTest(name = "inherited accounts: {0}")
  @ValueSource(booleans = {true, false})
  void anOrderOnAMachineThatHasSleptThroughTheUpgradeFollowsOnlyItsReceipts(boolean inherits)
      throws IOException {
    found(4);
    ProposedUpgrade upgrade =
        startAndPropose(inherits ? TIMING.inheritingOptions() : TIMING.options(NetworkId.DEVNET));
    upgrade.approve(network.members());
    List<LiveMember> others = network.members().subList(0, 3);
    network.stop(others);
    String id = place(payer, order("delta", 1));
    assertThat(lookUp(payer, "alpha", id).isMissingNode()).as("on the other chain").isTrue();
    Map<String, Object> limited = order("delta", 10);
    limited.put("last_valid_height", 1_000_000);
    String withHeight = place(payer, limited);
    network.kill(payer);
    others.forEach(network::start);
    await("the upgrade", others.getFirst()::hasUpgraded);

    network.start(payer);

    await("the payer's upgrade", payer::hasUpgraded);
    awaitReceived(payer, "delta", inherits ? 1 : 0);
    assertThat(lookUp(payer, "delta", id).at("/dropped/reason").asString())
        .isEqualTo(inherits ? "signed-again" : "chain-left");
    assertThat(lookUp(payer, "delta", withHeight).at("/dropped/reason").asString())
        .isEqualTo("chain-left");
  }

  @Test
  void anOrderThatOnlyTheOldChainHasPaidIsPaidWhenItsNodeFollows() throws IOException {
    found(4);
    ProposedUpgrade upgrade = startAndPropose(TIMING.inheritingOptions());
    List<LiveMember> others = network.members().subList(0, 3);
    upgrade.approve(others);
    network.stop(others);
    String id = place(payer, order("alpha", 1));
    network.kill(payer);
    others.forEach(network::start);
    await("the upgrade", others.getFirst()::hasUpgraded);
    network.start(payer);
    await("the block after the split", () -> lookUp(payer, "alpha", id).has("height"));
    Waiting.until(Duration.ofSeconds(3), () -> false);

    Map<String, Object> meantForOldChain = order("alpha", 10);
    assertThat(tryPlace(payer, meantForOldChain)).isEqualTo("left-behind");
    payer.adminClient().post("/v1/admin/transfers?after_split=true", meantForOldChain);

    ProposedUpgrade.adn("upgrade", "follow", "--yes", "--home", payer.home());

    awaitReceived(others.getFirst(), "alpha", 1);
    assertThat(lookUp(payer, "alpha", id).path("status").asString()).isEqualTo("after-split");
    assertThat(lookUp(payer, "alpha", id).has("successor")).isTrue();
  }

  @Test
  void noOrderIsAcceptedAtASplitThatItCannotCross() throws IOException {
    found(2);
    ProposedUpgrade upgrade = startAndPropose(TIMING.options(NetworkId.DEVNET));
    upgrade.approve(network.members());
    await("the last blocks", () -> payer.newestHeight() >= upgrade.activation() - 1);

    List<String> answers = new ArrayList<>();
    Waiting.until(
        Duration.ofMinutes(1),
        Duration.ofMillis(2),
        () -> {
          Map<String, Object> order = order("alpha", 1);
          order.put("genesis_hash", network.pair().alpha());
          boolean hasSplit =
              payer
                  .ask("/devnet/alpha/block/" + upgrade.activation() + "?generation=0")
                  .isPresent();
          if (hasSplit) {
            answers.add(tryPlace(payer, order));
          }
          return payer.hasUpgraded();
        });

    assertThat(answers).contains("not-ready").doesNotContain("accepted");
  }

  private void found(int validators) throws IOException {
    network = LiveNetwork.found(directory, validators, TIMING);
    payer = network.members().getLast();
  }

  private ProposedUpgrade startAndPropose(List<String> options) {
    network.members().forEach(network::start);
    await("blocks", () -> payer.height(ChainKind.DELTA) > 0);
    return ProposedUpgrade.submit(network, network.pair(), TIMING, network.members(), options);
  }
}
