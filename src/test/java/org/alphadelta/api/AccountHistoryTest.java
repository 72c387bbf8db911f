package org.alphadelta.api;

import static org.alphadelta.api.FeedStory.ADDRESS;
import static org.alphadelta.api.FeedStory.FIRST;
import static org.alphadelta.api.FeedStory.FRESH;
import static org.alphadelta.api.FeedStory.HEIR;
import static org.alphadelta.core.chain.ChainKind.ALPHA;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.alphadelta.Records;
import org.alphadelta.api.feed.FeedCursor;
import org.alphadelta.api.feed.FeedCursor.Position;
import org.alphadelta.api.feed.FeedCursor.Scope;
import org.alphadelta.api.json.FeedApi.BalanceEntryJson;
import org.alphadelta.api.json.FeedApi.FeedEntryJson;
import org.alphadelta.api.json.FeedApi.FeedJson;
import org.alphadelta.api.json.FeedApi.TransferEntryJson;
import org.alphadelta.api.json.FeedApi.UpgradeEntryJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.cli.Cli;
import org.alphadelta.cli.Typed;
import org.alphadelta.config.PinFile;
import org.alphadelta.core.Bytes;
import org.alphadelta.genesis.Pins;
import org.alphadelta.ledger.StateProof;
import org.alphadelta.ledger.TestChains;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code adn account history} against a node that serves real stores, and then lies. */
@Tag("campaign")
class AccountHistoryTest {
  private static final Scope SCOPE = new Scope(ADDRESS.key(), Optional.empty(), false);

  private FeedNode node;
  private Path pins;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    pins = Files.writeString(directory.resolve("pins.json"), PinFile.text(Pins.of(FIRST.pair())));
    node = new FeedNode(directory, FeedNode.INDEXED).with(FIRST);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private String command(String options) {
    return ("account history " + ADDRESS + " -o json --node " + node.client + " " + options)
        .strip();
  }

  private Cli.Outcome verified(String options) {
    return new Cli().type(command(options) + " --pins %s", pins);
  }

  @Test
  void verifiesEveryKindOfEntryAndContinuesFromItsLastLine() {
    String last =
        verified("")
            .exitsWith(5)
            .out()
            .lines()
            .filter(line -> line.startsWith("{\"type\""))
            .toList()
            .getLast();
    node.with(HEIR, FRESH);
    for (String options :
        List.of(
            "",
            "--newest-first",
            "--cursor now",
            "--cursor " + Json.parse(last).path("cursor").asText())) {
      assertThat(verified(options).exitsWith(0).out())
          .isNotEmpty()
          .isEqualTo(new Cli().type(command(options)).out());
    }
    verified("--cursor 12").isRefused(2, "--cursor");
  }

  @Test
  void followsThroughUpgradesForWhichItHasToWait() throws InterruptedException {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    Thread follower =
        Thread.ofPlatform()
            .start(
                () ->
                    new Cli()
                        .root(new PrintWriter(out), new PrintWriter(err))
                        .execute(Typed.words(command("--follow --pins %s"), pins)));
    try {
      Awaitility.await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> err.toString().contains("upgrade-not-followed"));
      node.with(HEIR, FRESH);
      Awaitility.await()
          .atMost(Duration.ofMinutes(1))
          .failFast(() -> !follower.isAlive())
          .untilAsserted(
              () ->
                  assertThat(FeedStory.COUNTING)
                      .allSatisfy(id -> assertThat(out.toString()).containsOnlyOnce(id.hex())));
    } finally {
      follower.interrupt();
      follower.join();
    }
  }

  private void refuses(String code, String options, UnaryOperator<List<FeedEntryJson>> lie) {
    AtomicInteger told = new AtomicInteger();
    node.lie =
        page -> {
          List<FeedEntryJson> entries = lie.apply(page.entries());
          told.incrementAndGet();
          return new FeedJson(entries, entries.getLast().cursor(), false);
        };
    verified(options).isRefused(3, code);
    assertThat(told).hasValue(1);
  }

  @Test
  void refusesFalseEntries() {
    refuses(
        "false-entry",
        "",
        all -> List.of(Records.with((TransferEntryJson) all.get(2), "credit", 500L)));
    refuses(
        "false-entry",
        "",
        all -> List.of(Records.with((BalanceEntryJson) all.get(0), "balance", 500L)));
    refuses(
        "false-entry",
        "",
        all -> List.of(Records.with((UpgradeEntryJson) all.getLast(), "inherits", false)));
    refuses("false-entry", "", all -> List.of(firstOfBlock(3, all)));
  }

  @Test
  void refusesABalanceOfAnotherHeight() {
    Optional<Bytes> old =
        FIRST
            .head(ALPHA)
            .origin()
            .state()
            .prove(TestChains.accountKey(ALPHA, ADDRESS.key()))
            .map(StateProof::canonical);
    refuses(
        "false-entry",
        "--cursor now",
        all ->
            List.of(
                Records.with(
                    Records.with((BalanceEntryJson) all.get(0), "balance", 1_000L), "proof", old)));
  }

  @Test
  void refusesARepeatAndACursorThatGoesBack() {
    refuses("out-of-order", "", all -> List.of(all.get(2), all.get(2)));
    refuses("out-of-order", "", all -> List.of(all.getLast(), all.getLast()));
    refuses("out-of-order", "", all -> List.of(all.get(2), all.get(1)));
    refuses("out-of-order", "", all -> List.of(all.getLast(), all.get(2)));
  }

  @Test
  void refusesACertifiedTransferAfterTheSplit() {
    refuses("after-split", "", all -> List.of(firstOfBlock(FeedStory.ACTIVATION + 1, all)));
  }

  private static FeedEntryJson firstOfBlock(int height, List<FeedEntryJson> all) {
    FeedCursor cursor =
        FeedCursor.parse(all.getFirst().cursor(), SCOPE)
            .orElseThrow()
            .with(ALPHA, new Position(height, 1));
    return TransferEntryJson.of(
        cursor.text(SCOPE),
        ADDRESS.key(),
        FIRST.blocks(ALPHA).get(height - 1).block(),
        0,
        10,
        Optional.empty());
  }
}
