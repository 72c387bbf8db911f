package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Simulated;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Follows the receipts of a validator's own payments through a restart and an upgrade. */
@NotInMainnetBuild
@Tag("full")
@Simulated
class ReceiptsIT {
  private static final int PAYMENTS = 300;

  /** After so many refusals, the admin port slows a token down to protect the journal. */
  private static final int REFUSALS_PER_START = 100;

  @TempDir private Path directory;

  @Test
  void receiptsAreProvenInheritedAndNeverCountedAsAccounts() throws IOException {
    try (SoleValidator sole = SoleValidator.inheriting(directory, SoleValidator.NETWORK)) {
      sole.start();
      sole.startDelta();
      List<String> ids =
          IntStream.range(0, PAYMENTS).mapToObj(i -> pay(sole, i).path("id").asString()).toList();
      sole.until(
          "/network/delta/transaction/" + ids.getLast(), answer -> answer.body().has("height"));
      assertThat(verified(sole).at("/value/transaction").asString()).isEqualTo(ids.getFirst());

      long activation = ChainTiming.ON_DEMAND.activationHeight(ChainTiming.DELTA_GATE + 1);
      sole.approve();
      sole.runTo(activation);
      sole.until("/network/delta/block/1?generation=1", answer -> answer.status() == 200);

      for (int i = 0; i < PAYMENTS; i++) {
        if (i % REFUSALS_PER_START == 0) {
          sole.stop();
          sole.start();
          sole.until("/network/delta/block/1?generation=1", answer -> answer.status() == 200);
        }
        assertThat(pay(sole, i).path("code").asString()).isEqualTo("nonce-used");
      }
      JsonNode exported =
          SoleValidator.command(
              "account", "export", "--chain", "delta", "--home", sole.home().toString());
      JsonNode counted =
          sole.until("/network/delta/supply", answer -> answer.status() == 200).body();
      assertThat(counted.path("accounts").asInt())
          .isEqualTo(exported.path("count").asInt())
          .isBetween(1, 2);
      sole.stop();
      SoleValidator.command("journal", "verify", "--home", sole.home().toString());
    }
  }

  /** Pays on Delta, so that Alpha's height stays where the upgrade expects it. */
  private static JsonNode pay(SoleValidator sole, int invoice) {
    var request =
        Map.of(
            "chain",
            "delta",
            "to",
            sole.address(),
            "amount",
            "1",
            "nonce",
            nonce(invoice),
            "idempotent",
            true);
    return sole.postAsAdmin(
            "/v1/admin/transfers",
            "application/json",
            BodyPublishers.ofString(Json.write(request).utf8()))
        .body();
  }

  private static String nonce(int invoice) {
    return Receipt.nonceOf("invoice " + invoice).hex();
  }

  private JsonNode verified(SoleValidator sole) throws IOException {
    JsonNode entry =
        sole.get(
                "/network/program/credits.delta/mapping/account/%s:%s?proof=true"
                    .formatted(sole.address(), nonce(0)))
            .body();
    JsonNode block = sole.get("/network/delta/block/" + entry.path("height").asString()).body();
    Path answers = Files.writeString(directory.resolve("answers.json"), entry + "\n" + block);
    return SoleValidator.command(
        "verify", "proof", answers.toString(), "--genesis", sole.pair().toString());
  }
}
