package org.alphadelta.app.payments;

import static org.alphadelta.app.payments.Payouts.awaitReceived;
import static org.alphadelta.app.payments.Payouts.order;
import static org.alphadelta.app.payments.Payouts.place;
import static org.alphadelta.app.payments.Payouts.tryPlace;
import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.AdminOrders;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Rotations;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.Waiting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A validator's idempotency keys, after it has got another key. */
@Simulated
class ChangedKeyOrdersIT {
  @TempDir private Path directory;
  private Terminal cli;
  private LiveNetwork network;

  @Test
  void theCommandAndThePortRefuseTheSameOrdersAfterAKeyIsReplaced() throws IOException {
    start(4);
    LiveMember old = network.members().getLast();
    LiveMember next = network.createNewcomer("next");
    network.start(next);
    String paid = pay(old, "--idempotency-key rent").orThrow().out();
    Map<String, Object> funds = AdminOrders.next("alpha", next.key().hex(), 9_000);
    place(old, funds);
    await("the funds", () -> tryPlace(old, funds).equals("nonce-used"));
    network.kill(old);
    await("the new node", () -> next.height(ChainKind.DELTA) > 1);

    // The new node does not know yet whom it replaces.
    assertThat(pay(next, "--idempotency-key rent").err()).contains("unsafe-to-repeat", "--from");
    assertThat(tryPlace(next, order("alpha", 1))).isEqualTo("unsafe-to-repeat");
    replaceKey(old, next);

    assertThat(pay(next, "--idempotency-key rent").orThrow().out()).isEqualTo(paid);
    assertThat(pay(next, "--idempotency-key rent --from " + next.address()).orThrow().out())
        .isEqualTo(paid);
    funds.put("from", next.address());
    assertThat(tryPlace(next, funds)).isEqualTo("nonce-used");
    Terminal.Outcome refused = pay(next, "--idempotency-key wages");
    assertThat(refused.exitCode()).isEqualTo(ExitCode.NO);
    assertThat(refused.err()).contains("unsafe-to-repeat", next.address(), old.address());
    assertThat(tryPlace(next, order("alpha", 1))).isEqualTo("unsafe-to-repeat");
    awaitReceived(next, "alpha", 1);

    pay(next, "--idempotency-key wages --from " + next.address()).orThrow();
    awaitReceived(next, "alpha", 2);
  }

  @Test
  void aLoneNodeThatHasRotatedItsKeyNeedsNoSenderWhileItIsCurrent() throws IOException {
    start(2);
    LiveMember node = network.members().getLast();
    pay(node, "--idempotency-key rent").orThrow();
    Rotations.rotate(node.home());
    String key = node.adminClient().get("/v1/admin/status").at("/validator/key").asString();
    Map<String, Object> funds = AdminOrders.next("alpha", key, 9_000);
    funds.put("from", node.address());
    place(node, funds);
    await("the funds", () -> tryPlace(node, funds).equals("nonce-used"));

    pay(node, "--idempotency-key rent").orThrow();
    pay(node, "--idempotency-key wages").orThrow();
    awaitReceived(node, "alpha", 2);

    network.kill(network.members().getFirst());
    Waiting.until(Duration.ofMinutes(2), () -> false);
    assertThat(tryPlace(node, order("alpha", 1))).isEqualTo("unsafe-to-repeat");
  }

  @Test
  void anUnfinishedPaymentOfTheEarlierKeyIsResumed() throws IOException {
    start(2);
    LiveMember node = network.members().getLast();
    LiveMember other = network.members().getFirst();
    network.kill(other);
    assertThat(pay(node, "--timeout 2s").exitCode()).isEqualTo(ExitCode.CANNOT_TELL);
    network.start(other);
    awaitReceived(node, "alpha", 1);
    Rotations.rotate(node.home());

    assertThat(pay(node, "--timeout 2s").orThrow().out()).contains(node.address());
    awaitReceived(node, "alpha", 1);
  }

  private void start(int validators) throws IOException {
    cli = Terminal.open(directory.resolve("commands.sh"), command -> {});
    network = LiveNetwork.found(directory, validators, 1_000);
    network.members().forEach(network::start);
    await("blocks", () -> network.members().getLast().height(ChainKind.DELTA) > 1);
  }

  private void replaceKey(LiveMember old, LiveMember next) {
    Path application = directory.resolve("application.json");
    List<LiveMember> governors = network.members().subList(0, 3);
    cli.adn("validator apply --home %s --out %s", next.home(), application);
    String id =
        cli.adn(
                "proposal replace-key %s %s --home %s",
                old.address(), application, governors.getFirst().home())
            .at("/change/change_id")
            .asString();
    await(
        "the proposal",
        () ->
            governors.stream()
                .allMatch(
                    one -> cli.type("proposal show %s --home %s", id, one.home()).exitCode() == 0));
    governors.forEach(one -> cli.adn("proposal vote %s yes --yes --home %s", id, one.home()));
    await(
        "the replacement",
        () ->
            next.ask("/network/alpha/committee/latest")
                .filter(committee -> committee.toString().contains(next.address()))
                .isPresent());
  }

  private Terminal.Outcome pay(LiveMember node, String options) {
    return cli.type(
        "tx transfer --wait -o json --chain alpha --amount 1 --to %s --home %s " + options,
        new Address(NetworkId.DEVNET, Payouts.PAYEE),
        node.home());
  }
}
