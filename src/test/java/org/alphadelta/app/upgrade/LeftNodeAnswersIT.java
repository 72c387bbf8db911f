package org.alphadelta.app.upgrade;

import static org.alphadelta.core.chain.ChainKind.ALPHA;
import static org.alphadelta.core.chain.ChainKind.DELTA;
import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Simulated;
import org.alphadelta.node.api.json.NodeApi.ConditionJson;
import org.alphadelta.node.api.json.RequestApi.BatchRequestJson;
import org.alphadelta.node.api.json.RequestApi.BroadcastRequestJson;
import org.alphadelta.node.api.json.RequestApi.TransferRequestJson;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.storage.disk.HomeLayout;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What clients get from a node whose network has moved to new chains without it. */
@NotInMainnetBuild
@Simulated
class LeftNodeAnswersIT {
  private static final ChainTiming TIMING = new ChainTiming(1_000, 12);
  private static final String LEFT_BEHIND = "left-behind";
  private static final String[] WAYS_ON = {"adn upgrade follow", "adn.genesis.follow"};

  @TempDir private Path directory;
  private LiveNetwork network;
  private List<LiveMember> movers;
  private LiveMember last;

  @AfterEach
  void stopAll() {
    network.close();
  }

  @Test
  void aValidatorWithoutAVoteRefusesUntilItFollows() throws IOException {
    ProposedUpgrade upgrade = propose();
    activate(upgrade);
    assertRefuses(last);

    restart(last);
    assertRefuses(last);
    long height = last.newestHeight();
    await("further old blocks", () -> last.newestHeight() > height + 2);

    adn("upgrade follow --yes --home %s", last.home()).exitsWith(ExitCode.DONE);
    await("readiness", () -> last.hasUpgraded() && last.ask("/readyz").isPresent());
    adn("tx transfer --chain alpha --wait --home %s --to %s --amount 5", last.home(), payee())
        .exitsWith(ExitCode.DONE);
    adn("account show %s --home %s", payee(), last.home()).exitsWith(ExitCode.DONE);
    adn("account export --home %s", last.home()).exitsWith(ExitCode.DONE);
  }

  @Test
  void paymentCommandsNeedAfterSplit() throws IOException {
    activate(propose());
    Path key = directory.resolve("payer.key");
    KeyFile.writePlain(key, movers.getFirst().validatorKeys());
    Path file = directory.resolve("pay.tx");
    Files.writeString(
        file, "{\"transaction\":\"" + sign(last, movers.get(1), DELTA).canonical().hex() + "\"}");
    String transfer = "tx transfer --chain alpha --to " + payee() + " --amount 1000";
    long before = readOldBalance(ALPHA) + readOldBalance(DELTA);

    for (String command :
        List.of(
            transfer + " --home " + last.home(),
            transfer + " --key " + key + " --node " + last.node())) {
      assertThat(adn(command).exitsWith(ExitCode.NO).err()).contains(WAYS_ON);
      adn(command + " --after-split").exitsWith(ExitCode.DONE);
    }
    adn("tx send %s --node %s", file, last.node()).exitsWith(ExitCode.NO);
    adn("tx send %s --node %s --after-split", file, last.node()).exitsWith(ExitCode.DONE);

    await("three payments", () -> readOldBalance(ALPHA) + readOldBalance(DELTA) == before + 3000);
    assertThat(
            last.ask("/v1/journal/streams/audit/events?from=1&limit=500").orElseThrow().toString())
        .contains("after_split true");
  }

  @Test
  @Tag("full")
  void theOldChainsCanStillBeReadAndProven() throws IOException {
    ProposedUpgrade upgrade = propose();
    activate(upgrade);
    Path pins = new HomeLayout(last.home()).pins();

    for (String path : statePaths(ALPHA)) {
      assertThat(last.ask(path + "?generation=0")).isPresent();
    }
    assertThat(last.node().get("/network/alpha/height/latest").path("after_split").asBoolean())
        .isTrue();
    adn("proposal show %s --verify --pins %s --node %s", upgrade.id(), pins, last.node())
        .exitsWith(ExitCode.DONE);
    adn("account export --generation 0 --home %s", last.home()).exitsWith(ExitCode.DONE);
    adn("account export --height %s --home %s", upgrade.activation(), last.home())
        .exitsWith(ExitCode.DONE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"no", "abstain"})
  void aVoteToStayKeepsTheNodeInService(String ballot) throws IOException {
    ProposedUpgrade upgrade = propose();
    upgrade.vote(last, ballot);
    activate(upgrade);
    assertServes(last);

    restart(last);
    assertServes(last);
  }

  @Test
  void theSettingPutsTheNodeBackInService() throws IOException {
    activate(propose());

    Files.writeString(
        new HomeLayout(last.home()).config(),
        "adn.genesis.follow = chain\n",
        StandardOpenOption.APPEND);
    restart(last);

    assertServes(last);
  }

  @Test
  @Tag("full")
  void aNoOnAnotherProposalIsNoChoiceToStay() throws IOException {
    ProposedUpgrade upgrade = propose();
    ProposedUpgrade.propose(network, movers.get(1), upgrade.activation() + 1);
    await("the rival", () -> findRival(upgrade).isPresent());
    String rival = findRival(upgrade).orElseThrow();
    adn("proposal vote %s no --yes --force --home %s", rival, last.home()).exitsWith(ExitCode.DONE);
    await(
        "the No in a block",
        () ->
            last.ask(
                    "/network/program/credits.alpha/mapping/upgrade_votes/%s:%s"
                        .formatted(rival, last.key().hex()))
                .isPresent());
    activate(upgrade);

    assertRefuses(last);
  }

  @Test
  void anObserverRefusesIfItsBuildCannotFollow() throws IOException {
    network =
        LiveNetwork.found(
            directory, NetworkId.TESTNET, 1, List.of(), TIMING.options(NetworkId.TESTNET));
    movers = network.members();
    movers.forEach(network::start);
    last = network.newcomer("observer", List.of("--observer"));
    network.start(last);
    await("its start", () -> last.height(DELTA) > 0);
    ProposedUpgrade upgrade = ProposedUpgrade.submit(network, TIMING);
    upgrade.approve(movers);
    await("the closing block", () -> hasClosed(last));

    assertRefuses(last);
  }

  @Test
  void aValidatorThatHasOnlyTheCertificateRefuses() throws IOException {
    ProposedUpgrade upgrade = propose();
    sleepUntilTheOldBlocksAreGone(upgrade);

    assertThat(last.newestHeight()).isLessThan(upgrade.activation());
    assertRefuses(last);
    Path key = directory.resolve("payer.key");
    KeyFile.writePlain(key, movers.getFirst().validatorKeys());
    for (String payer :
        List.of(
            "--home " + last.home(),
            "--home " + last.home() + " --idempotency-key rent",
            "--key " + key + " --node " + last.node())) {
      Typed typed = adn("tx transfer --chain alpha --to %s --amount 1 %s", payee(), payer);
      assertThat(typed.exitsWith(ExitCode.NO).err()).contains(WAYS_ON);
    }
    // The node cannot tell whether a block before the split has paid this file.
    Path file = directory.resolve("pay.tx");
    Files.writeString(
        file, "{\"transaction\":\"" + sign(last, movers.get(1), ALPHA).canonical().hex() + "\"}");
    assertThat(adn("tx send %s --node %s", file, last.node()).exitsWith(ExitCode.CANNOT_TELL).err())
        .contains(WAYS_ON);
  }

  @Test
  void aYesVoterIsNeverLeft() throws IOException {
    ProposedUpgrade upgrade = propose();
    upgrade.approve(movers);
    LiveMember voter = movers.getFirst();
    await(
        "the upgrade",
        () -> {
          for (ChainKind kind : ChainKind.values()) {
            assertThat(findRefusal(() -> voter.node().get(statePaths(kind).getFirst())))
                .isNotEqualTo(Optional.of(LEFT_BEHIND));
          }
          assertThat(conditions(voter)).doesNotContain(LEFT_BEHIND);
          return voter.hasUpgraded();
        });
  }

  private void assertRefuses(LiveMember node) {
    for (ChainKind kind : ChainKind.values()) {
      SignedTransaction signed = sign(node, movers.getFirst(), kind);
      assertLeftBehind(() -> broadcast(node, signed));
      JsonNode batch =
          node.node()
              .post(
                  "/network/transaction/batch", new BatchRequestJson(List.of(signed.canonical())));
      assertThat(batch.at("/results/0/problem/code").asString()).isEqualTo(LEFT_BEHIND);
      assertThat(batch.at("/results/0/problem/status").asInt()).isEqualTo(503);
      assertLeftBehind(() -> order(node, signed.transaction()));
      assertThat(node.ask("/network/" + kind + "/transaction/" + signed.id())).isEmpty();
      statePaths(kind).forEach(path -> assertLeftBehind(() -> node.node().get(path)));
    }
    assertThat(node.ask("/readyz")).isEmpty();
    assertThat(node.ask("/livez")).isPresent();
    assertThat(adn("status --home %s", node.home()).exitsWith(ExitCode.NO).out()).contains(WAYS_ON);
    for (Typed typed :
        List.of(
            adn("account show %s --node %s", payee(), node.node()),
            adn(
                "account show %s --node %s --pins %s",
                payee(), node.node(), new HomeLayout(node.home()).pins()),
            adn("account export --home %s", node.home()),
            adn("account export --chain delta --home %s", node.home()))) {
      assertThat(typed.exitsWith(ExitCode.NO).err()).contains(WAYS_ON);
      assertThat(typed.outcome().out()).isEmpty();
    }
  }

  private void assertServes(LiveMember node) {
    await("readiness", () -> node.ask("/readyz").isPresent());
    for (ChainKind kind : ChainKind.values()) {
      assertThat(
              broadcast(node, sign(node, movers.getFirst(), kind)).path("after_split").asBoolean())
          .isTrue();
      assertThat(order(node, sign(node, node, kind).transaction()).path("after_split").asBoolean())
          .isTrue();
      statePaths(kind).forEach(node.node()::get);
    }
    assertThat(conditions(node)).contains("staying-behind").doesNotContain(LEFT_BEHIND);
    adn("status --home %s", node.home()).exitsWith(ExitCode.DONE);
    adn("account show %s --node %s", payee(), node.node()).exitsWith(ExitCode.DONE);
    adn("account export --home %s", node.home()).exitsWith(ExitCode.DONE);
  }

  private ProposedUpgrade propose() throws IOException {
    network = LiveNetwork.found(directory, 4, TIMING);
    network.members().forEach(network::start);
    movers = network.members().subList(0, 3);
    last = network.members().getLast();
    return ProposedUpgrade.submit(
        network, network.pair(), TIMING, network.members(), TIMING.inheritingOptions());
  }

  private void activate(ProposedUpgrade upgrade) {
    upgrade.approve(movers);
    await("the upgrade", () -> movers.stream().allMatch(LiveMember::hasUpgraded));
    await("the closing block", () -> hasClosed(last));
    await("a block after the split", () -> last.newestHeight() > upgrade.activation());
  }

  private void sleepUntilTheOldBlocksAreGone(ProposedUpgrade upgrade) {
    network.kill(last);
    upgrade.approve(movers);
    movers.forEach(one -> await("new blocks", () -> one.hasUpgraded() && one.newestHeight() > 5));
    network.stop(movers);
    movers.forEach(one -> InheritedAccountsIT.prune(one, network.pair()));
    movers.forEach(one -> network.start(one, InheritedAccountsIT.PRUNING));
    network.start(last);
    await("the notice", () -> conditions(last).contains(LEFT_BEHIND) && last.height(DELTA) >= 0);
  }

  private boolean hasClosed(LiveMember node) {
    return node.ask(statePaths(DELTA).getLast() + "?generation=0")
        .filter(account -> account.has("after_split"))
        .isPresent();
  }

  private void restart(LiveMember node) {
    network.kill(node);
    network.start(node);
    await("its start", () -> node.height(DELTA) > 0);
  }

  private Optional<String> findRival(ProposedUpgrade upgrade) {
    return last.node().get("/v1/proposals").findValuesAsString("proposal_id").stream()
        .filter(id -> !id.equals(upgrade.id()))
        .findFirst();
  }

  private Address payee() {
    return new Address(network.pair().network(), movers.getLast().key());
  }

  private List<String> statePaths(ChainKind kind) {
    return List.of(
        "/network/program/credits." + kind + "/mapping/account/" + payee(),
        "/" + network.pair().network() + "/" + kind + "/supply",
        "/network/" + kind + "/mempool/account/" + payee());
  }

  private long readOldBalance(ChainKind kind) {
    return last.node()
        .get(statePaths(kind).getFirst() + "?generation=0")
        .at("/value/balance")
        .asLong();
  }

  private SignedTransaction sign(LiveMember node, LiveMember sender, ChainKind kind) {
    long sequence =
        node.node()
            .get("/network/" + kind + "/mempool/account/" + sender.key().hex() + "?generation=0")
            .path("next_sequence")
            .asLong();
    return SignedTransaction.sign(
        new Transaction(
            network.pair().chain(kind),
            sender.key(),
            sequence,
            new TransferPublic(payee().key(), 1000)),
        sender.validatorKeys());
  }

  private static JsonNode broadcast(LiveMember node, SignedTransaction signed) {
    return node.node()
        .post("/network/transaction/broadcast", new BroadcastRequestJson(signed.canonical()));
  }

  /** The order names every field, and so also the genesis. */
  private static JsonNode order(LiveMember node, Transaction wanted) {
    return node.adminClient().post("/v1/admin/transfers", TransferRequestJson.of(wanted, false));
  }

  private static List<String> conditions(LiveMember node) {
    return node.status().stream()
        .flatMap(status -> status.conditions().stream())
        .map(ConditionJson::code)
        .toList();
  }

  private static Optional<String> findRefusal(Runnable request) {
    try {
      request.run();
      return Optional.empty();
    } catch (OperatorError refusal) {
      return refusal.code();
    }
  }

  private static void assertLeftBehind(ThrowingCallable request) {
    assertThatThrownBy(request)
        .isInstanceOfSatisfying(
            OperatorError.class,
            refusal -> {
              assertThat(refusal.code()).contains(LEFT_BEHIND);
              assertThat(refusal.lines().getFirst()).contains(WAYS_ON);
            });
  }

  private static Typed adn(String line, Object... values) {
    return new Typed(Adn.run(line.formatted(values).split(" ")));
  }

  private record Typed(Adn.Outcome outcome) {
    Adn.Outcome exitsWith(int code) {
      assertThat(outcome.exitCode()).as("%s", outcome).isEqualTo(code);
      return outcome;
    }
  }
}
