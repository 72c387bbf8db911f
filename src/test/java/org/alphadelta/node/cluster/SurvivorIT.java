package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.AdminOrders;
import org.alphadelta.harness.ChainProbe;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.SimulatedDatabase.Mishap;
import org.alphadelta.node.api.json.NodeApi.PeerJson;
import org.alphadelta.node.api.json.NodeApi.PeersJson;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The clients and peers of a machine that keeps running do not notice a takeover. */
@Simulated
@NotInMainnetBuild
class SurvivorIT extends OnSimulatedCluster {
  static final String ONE_MEMBER = "peers take only the holder for the validator";
  static final String NOT_REPEATED = "a request that may have run has an unknown outcome";

  private static final long PAUSE_MILLIS = 20;
  private static final List<String> READS =
      List.of(
          "/livez",
          "/v1/node/status",
          "/v1/proposals",
          "/v1/cluster",
          "/v1/validators/changes",
          "/v1/evidence",
          "/v1/journal/streams/node/events");

  /** The validator is alone, so no other validator's mempool can make up for a lost transfer. */
  @Test
  void noRequestFailsAndNoAcceptedTransferIsLost() throws IOException {
    start(1);
    for (LiveMember machine : List.of(m1, m2)) {
      adn(
          m1,
          "tx transfer --chain alpha --amount 1000000 --wait --to %s",
          new Address(NetworkId.DEVNET, machine.nodeKeys().publicKey()));
    }
    awaitReadyStandby();

    serve(List.of(m1, m2), () -> adn(m1, "cluster seat move m2"));
    serve(List.of(m1, m2), () -> cutOff("m2", m1));
    serve(List.of(m2), () -> network.kill(m1));
  }

  /**
   * Cuts a holder's session and its claims until the other machine has the seat. It can still read
   * the shared journal.
   */
  private void cutOff(String machine, LiveMember next) {
    Runnable repair =
        disturb(
            Mishap.LOST_REQUEST,
            0,
            request ->
                request.machine().equals(machine)
                    && (request.hasSeat() || request.sql().startsWith("WITH taken")));
    await(SIGNS_AGAIN, () -> holder().equals(next));
    repair.run();
  }

  private void serve(List<LiveMember> survivors, Runnable takeover) {
    pass(3_000); // standbys leave a new holder alone
    awaitReadyStandby();
    LiveMember before = holder();
    AtomicBoolean isOver = new AtomicBoolean();
    List<CompletableFuture<?>> clients = new ArrayList<>();
    for (LiveMember machine : survivors) {
      clients.add(
          CompletableFuture.runAsync(() -> useUntil(isOver, machine), Thread::startVirtualThread));
    }
    pass(200);
    takeover.run();
    await(SIGNS_AGAIN, () -> !holder().equals(before));
    awaitSigning(PATIENCE_SECONDS);
    isOver.set(true);
    clients.forEach(CompletableFuture::join);
  }

  /** Reads and pays, and repeats no request. Each transfer needs the one before it. */
  private void useUntil(AtomicBoolean isOver, LiveMember machine) {
    KeyPair payer = machine.nodeKeys();
    ChainId alpha = network.pair().chain(ChainKind.ALPHA);
    long sequence = executed(machine, payer.publicKey());
    while (!isOver.get()) {
      var transfer =
          new Transaction(
              alpha, payer.publicKey(), sequence++, new Payload.TransferPublic(m1.key(), 1));
      machine
          .node()
          .post(
              "/network/transaction/broadcast",
              "application/octet-stream",
              SignedTransaction.sign(transfer, payer).canonical());
      for (String path : READS) {
        machine.node().get(path);
        pass(PAUSE_MILLIS);
      }
    }
    long accepted = sequence;
    await(
        "blocks hold all accepted transfers",
        () -> executed(machine, payer.publicKey()) == accepted);
  }

  @Test
  @Tag("full")
  void aNewHolderKeepsItsPeersAndAFormerOneIsNoMember() throws IOException {
    start(2);

    keepsItsPeer(m2, () -> adn(m1, "cluster seat move m2"));
    keepsItsPeer(m1, () -> cutOff("m2", m1));
    keepsItsPeer(m2, () -> network.kill(m1));
  }

  private void keepsItsPeer(LiveMember next, Runnable takeover) {
    awaitReadyStandby();
    LiveMember v2 = network.members().getLast();
    List<PeerJson> before = connections(next, v2.key());

    takeover.run();
    awaitSigning(PATIENCE_SECONDS);

    assertThat(connections(next, v2.key())).hasSize(1).isEqualTo(before);
    assertThat(connections(v2, m1.key()))
        .as(ONE_MEMBER)
        .extracting(PeerJson::nodeKey)
        .containsExactly(next.nodeKeys().publicKey());
  }

  private static List<PeerJson> connections(LiveMember node, PublicKey validator) {
    return node.node().get("/v1/node/peers", PeersJson.class).peers().stream()
        .filter(peer -> peer.validator().map(Address::key).equals(Optional.of(validator)))
        .toList();
  }

  @Test
  @Tag("full")
  void aForwardedRequestWithoutAnAnswerIsNotRepeated() throws IOException {
    start(1);
    proposeThroughTheStandby(Mishap.LATE_ANSWER, () -> network.kill(m1));
  }

  @Test
  @Tag("full")
  void aForwardedRequestThatCostsTheSeatIsNotRepeated() throws IOException {
    start(1);
    proposeThroughTheStandby(Mishap.LOST_ANSWER, () -> {});
  }

  /** The database stores the request's event, but the holder never learns of that. */
  private void proposeThroughTheStandby(Mishap mishap, Runnable then) {
    String events = "SELECT count(*) FROM adn.event_journal WHERE persistence_id = 'validators'";
    String before = database.query(events);
    AtomicInteger writes = new AtomicInteger(); // The first only records who has asked.
    Runnable repair =
        disturb(
            mishap,
            2_000,
            request ->
                request.hasSeat()
                    && request.sql().contains("INSERT INTO event_journal")
                    && writes.incrementAndGet() > 1);
    CompletableFuture<Throwable> failure =
        CompletableFuture.supplyAsync(
            () -> catchThrowable(() -> adn(m2, "proposal set-parameters --transfer-fee 2")));
    await("the holder journals the request", () -> !database.query(events).equals(before));
    repair.run();
    then.run();

    assertThat(String.valueOf(failure.join())).as(NOT_REPEATED).contains("outcome-unknown");
    awaitSigning(PATIENCE_SECONDS);
    assertThat(m2.node().get("/v1/validators/changes").path("changes")).hasSize(1);
  }

  @Test
  @Tag("full")
  void eachForwardedTransferIsPaidOnceWhileTheSeatMoves() throws IOException {
    start(1);
    NodeHttpClient admin = m2.adminClient();
    CompletableFuture<JsonNode> move =
        CompletableFuture.supplyAsync(() -> adn(m1, "cluster seat move m2"));
    long accepted = 0;
    while (!move.isDone()) {
      admin.post("/v1/admin/transfers", AdminOrders.next("alpha", m1.address(), 1));
      accepted++;
      pass(PAUSE_MILLIS * 5);
    }
    awaitSigning(PATIENCE_SECONDS);

    assertThat(holder()).isEqualTo(m2);
    assertThat(executed(m2, m1.key())).isPositive().isEqualTo(accepted);
  }

  private long executed(LiveMember machine, PublicKey sender) {
    ChainProbe alpha = new ChainProbe(machine.node(), network.pair().chain(ChainKind.ALPHA));
    return alpha.account(sender).value().orElseThrow().nextSequence();
  }
}
