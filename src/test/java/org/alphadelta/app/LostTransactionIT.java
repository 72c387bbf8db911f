package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.Simulated;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** An RPC node accepts transfers while the only validator is down. */
@Simulated
class LostTransactionIT {
  private static final KeyPair A = KeyPair.ofSeed(Sha256.plain(Bytes.utf8("a")).bytes());

  @TempDir private Path directory;

  @Test
  void anAcceptedTransferLandsOrIsReportedAsDropped() throws IOException {
    try (SoleValidator validator = SoleValidator.found(directory)) {
      int port = Ports.free(1, (int) ProcessHandle.current().pid()).getFirst();
      set(validator.home(), "adn.p2p.port = " + port);
      validator.start();
      ChainId alpha = validator.alpha();
      KeyPair b = validator.key();
      Path home = directory.resolve("rpc");
      SoleValidator.initialize(
          home, SoleValidator.NETWORK, "--observer", "--peer", "127.0.0.1:" + port);
      HomeSetup.copyPins(validator.genesis(0), home);
      Wallet wallet = Wallet.generate(directory);
      Path file = wallet.sign(directory.resolve("third.tx"), validator.pair(), 2);
      SignedTransaction stranded = pay(alpha, A, 1, 1);

      try (Adn.RunningNode rpc = Adn.RunningNode.start(home, directory.resolve("rpc.log"))) {
        validator.until(rpc, "/network/delta/height/latest", answer -> answer.status() == 200);
        JsonNode waited = validator.broadcastAndWait(rpc, pay(alpha, b, 0, 1_000)).body();
        JsonNode status =
            NodeHttpClient.at(URI.create(rpc.rest()))
                .get("/network/alpha/transaction/" + waited.path("id").asString());
        assertThat(waited.path("height").asLong())
            .isPositive()
            .isEqualTo(status.path("height").asLong());
        JsonNode funded =
            Wallet.type(
                    "tx transfer --home %s --chain alpha --to %s --amount 5000 --wait",
                    validator.home(), wallet.address())
                .json();
        assertThat(funded.path("fee").asLong()).isPositive();
        validator.until(
            rpc,
            "/network/alpha/transaction/" + funded.path("transaction").asString(),
            answer -> answer.body().has("height"));
        validator.stop();

        SignedTransaction first = post(rpc, pay(alpha, A, 0, 1));
        for (int sequence = 2; sequence <= 100; sequence++) {
          post(rpc, pay(alpha, b, sequence, 1));
        }
        long spent = spendWithoutBlocks(wallet, rpc, validator.address(), file);
        validator.start();
        checkSpentOnce(wallet, rpc, validator, file, 5_000 - spent);
        awaitStatus(validator, rpc, pay(alpha, b, 100, 1), "included");
        awaitStatus(validator, rpc, first, "included");

        validator.stop();
        awaitStatus(validator, rpc, post(rpc, stranded), "pending");
        rpc.kill();
      }

      set(home, "adn.mempool.expire-after = 1s");
      try (Adn.RunningNode rpc = Adn.RunningNode.start(home, directory.resolve("again.log"))) {
        JsonNode dropped = awaitStatus(validator, rpc, stranded, "dropped").path("dropped");
        assertThat(dropped.path("reason").asString()).isEqualTo("expired");
        assertThat(dropped.path("scope").asString()).isEqualTo("this-node");
        JsonNode shown = Wallet.type("tx show %s --node %s", stranded.id(), rpc.rest()).json();
        assertThat(shown.at("/dropped/reason").asString()).isEqualTo("expired");
        // The sequence number is free again.
        JsonNode waited = validator.broadcastAndWait(rpc, pay(alpha, A, 1, 2)).body();
        assertThat(waited.at("/dropped/reason").asString()).isEqualTo("expired");
      }
    }
  }

  /** Sends two equal transfers, and one file twice, while no block is made. Returns their cost. */
  private static long spendWithoutBlocks(Wallet wallet, Adn.RunningNode rpc, String to, Path file)
      throws IOException {
    long spent = 0;
    for (int sequence = 0; sequence < 2; sequence++) {
      JsonNode sent = wallet.transfer(rpc, to, 2_000).json();
      assertThat(sent.path("sequence").asInt()).isEqualTo(sequence);
      spent += 2_000 + sent.path("fee").asLong();
    }
    wallet.transfer(rpc, to, 2_000).isRefused(3, wallet.address());
    JsonNode sent = Wallet.type("tx send %s --node %s", file, rpc.rest()).json();
    assertThat(sent.path("status").asString()).isEqualTo("pending");
    assertThat(Wallet.type("tx send %s --node %s", file, rpc.rest()).json()).isEqualTo(sent);
    return spent + sent.path("fee").asLong();
  }

  private void checkSpentOnce(
      Wallet wallet, Adn.RunningNode rpc, SoleValidator validator, Path file, long left)
      throws IOException {
    JsonNode paid = Wallet.type("tx send %s --node %s --wait", file, rpc.rest()).json();
    assertThat(Wallet.type("tx send %s --node %s", file, rpc.rest()).json()).isEqualTo(paid);
    String id = paid.path("transaction").asString();
    assertThat(Wallet.type("tx show %s --node %s", id, rpc.rest()).json()).isEqualTo(paid);
    JsonNode block =
        Wallet.type("block show %s --node %s", paid.path("height").asString(), rpc.rest()).json();
    assertThat(block.path("transactions").findValuesAsString("id")).contains(id);
    Path pins = validator.genesis(0).resolve("pins.json");
    JsonNode account =
        Wallet.type("account show %s --node %s --pins %s", wallet.address(), rpc.rest(), pins)
            .json();
    assertThat(account.at("/alpha/balance").asLong()).isEqualTo(left);
    assertThat(
            new Cli().type("account export --home %s", directory.resolve("rpc")).exitsWith(0).out())
        .contains(wallet.address() + "=" + left + "\n");
  }

  private static void set(Path home, String setting) throws IOException {
    Files.writeString(new HomeLayout(home).config(), setting + "\n", StandardOpenOption.APPEND);
  }

  private static SignedTransaction pay(ChainId chain, KeyPair from, long sequence, long amount) {
    Payload payload = new Payload.TransferPublic(A.publicKey(), amount);
    return SignedTransaction.sign(
        new Transaction(chain, from.publicKey(), sequence, payload), from);
  }

  private static SignedTransaction post(Adn.RunningNode node, SignedTransaction signed) {
    JsonNode accepted =
        NodeHttpClient.at(URI.create(node.rest()))
            .post("/network/transaction/broadcast", "application/octet-stream", signed.canonical());
    assertThat(accepted.path("id").asString()).isEqualTo(signed.id().hex());
    return signed;
  }

  private static JsonNode awaitStatus(
      SoleValidator client, Adn.RunningNode node, SignedTransaction signed, String status) {
    return client
        .until(
            node,
            "/network/alpha/transaction/" + signed.id().hex(),
            answer -> answer.body().path("status").asString().equals(status))
        .body();
  }
}
