package org.alphadelta.app;

import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.WireClient;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.PeerMessage.TransactionGossip;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One validator of four fills an observer with valid transfers that it gives to no proposer. */
@Tag("full")
class StuckMempoolIT {
  private static final List<String> DEFAULT_HEAP =
      List.of("-Xmx184m", "-Xmn80m", "-XX:SurvivorRatio=3", "-XX:+ExitOnOutOfMemoryError");
  private static final List<KeyPair> SENDERS =
      IntStream.range(0, 5).mapToObj(i -> key("sender " + i)).toList();

  /** With the longest memos, that is all the room that one validator has. */
  private static final int EACH = 230;

  @TempDir private Path directory;

  @Test
  void theObserverServesItsClientsAndMakesTheTransfersPay()
      throws IOException, InterruptedException {
    KeyPair client = key("client");
    List<PublicKey> funded =
        Stream.concat(SENDERS.stream(), Stream.of(client)).map(KeyPair::publicKey).toList();
    try (LiveNetwork network = LiveNetwork.found(directory, 4, 1_000, funded)) {
      LiveMember hostile = network.members().getLast();
      LiveMember observer = network.newcomer("observer", List.of("--observer"));
      network.members().subList(0, 3).forEach(one -> network.start(one, Main.class, DEFAULT_HEAP));
      network.start(observer, Main.class, DEFAULT_HEAP);
      ChainId alpha = network.pair().chain(ChainKind.ALPHA);
      await("a ready observer", () -> observer.ask("/readyz").isPresent());

      for (KeyPair sender : SENDERS) {
        List<SignedTransaction> flood =
            IntStream.range(0, EACH).mapToObj(i -> pay(alpha, sender, i)).toList();
        try (WireClient link =
            WireClient.dial(
                observer.p2pPort(),
                network.pair(),
                key("node of " + sender.publicKey()),
                Optional.of(hostile.validatorKeys()))) {
          for (TransactionGossip batch : TransactionGossip.batches(flood)) {
            link.send(batch);
          }
          await("the flood", () -> lookUp(observer, flood.getLast(), "/status").equals("pending"));
        }
      }

      SignedTransaction honest = pay(alpha, client, 0);
      assertThat(postAsRemoteClient(observer, honest)).isBetween(200, 202);
      await("the client's block", () -> lookUp(observer, honest, "/status").equals("included"));
      SignedTransaction flooded = pay(alpha, SENDERS.getFirst(), EACH - 1);
      await("the flood's block", () -> lookUp(observer, flooded, "/status").equals("included"));
      await("a ready observer", () -> observer.ask("/readyz").isPresent());
    }
  }

  private static KeyPair key(String name) {
    return KeyPair.ofSeed(Sha256.plain(Bytes.utf8(name)).bytes());
  }

  /** Returns a transfer with the longest memo. */
  private static SignedTransaction pay(ChainId chain, KeyPair from, long sequence) {
    Bytes memo = Bytes.of(new byte[Payload.TransferPublic.MAX_MEMO_BYTES]);
    return TestChains.sign(
        chain, from, sequence, new Payload.TransferPublic(from.publicKey(), 1, memo));
  }

  private static String lookUp(LiveMember node, SignedTransaction signed, String field) {
    return node.ask("/network/alpha/transaction/" + signed.id().hex())
        .map(json -> json.at(field).asString())
        .orElse("");
  }

  /** A forwarded request does not get the quota of local clients. */
  private static int postAsRemoteClient(LiveMember node, SignedTransaction signed)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(
                URI.create(
                    "http://127.0.0.1:" + node.restPort() + "/network/transaction/broadcast"))
            .version(HttpClient.Version.HTTP_1_1)
            .header("Content-Type", "application/octet-stream")
            .header("X-Forwarded-For", "192.0.2.1")
            .POST(HttpRequest.BodyPublishers.ofByteArray(signed.canonical().toArray()))
            .build();
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }
  }
}
