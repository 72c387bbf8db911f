package org.alphadelta.node.api;

import static org.alphadelta.core.chain.ChainKind.ALPHA;
import static org.alphadelta.node.api.FeedStory.ADDRESS;
import static org.alphadelta.node.api.FeedStory.FIRST;
import static org.alphadelta.node.api.FeedStory.FRESH;
import static org.alphadelta.node.api.FeedStory.HEIR;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.alphadelta.ExampleWallet;
import org.alphadelta.NodeJs;
import org.alphadelta.Records;
import org.alphadelta.cli.Cli;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MerkleTree;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.Header;
import org.alphadelta.node.api.feed.FeedCursor;
import org.alphadelta.node.api.feed.FeedCursor.Position;
import org.alphadelta.node.api.feed.FeedCursor.Scope;
import org.alphadelta.node.api.json.FeedApi.BalanceEntryJson;
import org.alphadelta.node.api.json.FeedApi.FeedEntryJson;
import org.alphadelta.node.api.json.FeedApi.FeedJson;
import org.alphadelta.node.api.json.FeedApi.InclusionProofJson;
import org.alphadelta.node.api.json.FeedApi.TransferEntryJson;
import org.alphadelta.node.api.json.FeedApi.UpgradeEntryJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.state.StateProof;
import org.alphadelta.storage.chain.records.Retention;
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
    pins = Files.writeString(directory.resolve("pins.json"), PinFile.format(Pins.of(FIRST.pair())));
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
            "--cursor genesis",
            "--chain delta",
            "--cursor " + Json.parse(last).path("cursor").asString())) {
      assertThat(entries(verified(options).exitsWith(0)))
          .isNotEmpty()
          .isEqualTo(entries(new Cli().type(command(options))));
    }
    verified("--cursor 12").isRefused(2, "--cursor");
  }

  /** Returns the printed entries without their cursors. */
  private static List<String> entries(Cli.Outcome outcome) {
    return outcome
        .out()
        .lines()
        .map(Json::parse)
        .filter(line -> line.has("chain"))
        .map(line -> line.remove(List.of("cursor")).toString())
        .toList();
  }

  private static List<String> cursors(Cli.Outcome outcome) {
    return outcome.out().lines().map(line -> Json.parse(line).path("cursor").asString()).toList();
  }

  private void replaceNode(Path directory, Retention retention) {
    node.close();
    node = new FeedNode(directory, retention);
  }

  @Test
  void continuesFromAnyLineWhoseStateIsPruned(@TempDir Path directory) {
    replaceNode(directory, new Retention(1, 0, 0).withAccountIndex(true));
    node.with(FIRST, HEIR, FRESH);
    for (String order : List.of("", "--newest-first ")) {
      Cli.Outcome whole = verified(order).exitsWith(0);
      assertThat(whole.err()).contains("not proven");
      for (int line : List.of(0, 62)) {
        assertThat(entries(verified(order + "--cursor " + cursors(whole).get(line)).exitsWith(0)))
            .isEqualTo(entries(whole).stream().skip(line + 1L).toList());
      }
      verified(order + "--cursor " + cursors(whole).get(7).replace("_", "_1"))
          .isRefused(2, "--cursor");
    }
  }

  @Test
  void verifiesANodeThatHasCaughtUpWithoutMostCertificates() {
    node.catchesUp = true;
    node.with(HEIR, FRESH);
    String block = "/testnet/alpha/block/2";

    assertThat(node.client.get(block).has("certificate")).isFalse();
    assertThat(entries(verified("").exitsWith(0))).isEqualTo(entries(new Cli().type(command(""))));
    assertThat(node.client.get(block + "/proof?generation=1").path("under").asInt())
        .isEqualTo(FeedStory.ACTIVATION);
  }

  @Test
  void leavesTransfersAboveTheProvenBlockToTheNextRun(@TempDir Path directory) {
    replaceNode(directory, FeedNode.INDEXED);
    node.upTo(FIRST, ALPHA, 1);
    AtomicInteger pages = new AtomicInteger();
    node.lie =
        page -> {
          // The proof comes after the first page, and the third page has block 2.
          int number = pages.incrementAndGet();
          node.upTo(FIRST, ALPHA, Math.min(number, 2));
          return number > 2
              ? page
              : new FeedJson(page.entries().subList(0, 2), page.entries().get(1).cursor(), true);
        };

    Cli.Outcome first = verified("--chain alpha").exitsWith(0);

    assertThat(entries(first)).hasSize(61);
    String counted = cursors(first).getLast();
    for (String cursor : List.of(counted, counted.substring(0, counted.indexOf('_')))) {
      assertThat(entries(verified("--chain alpha --cursor " + cursor).exitsWith(0))).hasSize(3);
    }
  }

  @Test
  void acceptsTheSequenceNumbersThatAValidatorSpentOnVotes() {
    node.with(HEIR, FRESH);
    Address validator = new Address(ADDRESS.network(), Actors.v(1));

    assertThat(
            new Cli()
                .type("account history %s --node %s --pins %s", validator, node.client, pins)
                .exitsWith(0)
                .err())
        .contains("votes");
  }

  @Test
  void theJavaScriptVerifierReadsTheSameFeedAndRefusesTheSameLies(@TempDir Path directory)
      throws IOException {
    node.catchesUp = true;
    node.with(HEIR, FRESH);
    ExampleWallet.install(directory);
    String name = "feed-lies.mjs";
    Path script =
        Files.write(directory.resolve(name), Resources.toByteArray(Resources.getResource(name)));

    NodeJs.Result result =
        NodeJs.run(
            List.of(
                script.toString(),
                node.client.toString(),
                pins.toString(),
                ADDRESS.key().hex(),
                FIRST.pair().alpha().hash().hex(),
                FIRST.pair().delta().hash().hex(),
                String.join(",", Json.mapList(FeedStory.COUNTING, Hash::hex))));

    assertThat(result.exit()).as(result.output()).isZero();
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
        page ->
            told.getAndIncrement() > 0
                ? new FeedJson(List.of(), page.cursor(), false)
                : new FeedJson(
                    lie.apply(page.entries()), page.entries().getFirst().cursor(), false);
    Cli.Outcome outcome = verified(options).exitsWith(3);
    assertThat(outcome.err()).contains(code);
    assertThat(told).hasPositiveValue();
    if (!options.contains("--newest-first")) {
      assertThat(cursors(outcome)).containsOnly("");
    }
  }

  private static UnaryOperator<List<FeedEntryJson>> edited(Consumer<List<FeedEntryJson>> edit) {
    return all -> {
      List<FeedEntryJson> copy = new ArrayList<>(all);
      edit.accept(copy);
      return copy;
    };
  }

  @Test
  void refusesANodeThatStartsAnywhereButAtTheCursor() {
    String stored = "--cursor " + cursors(verified("")).get(5);
    FeedJson now =
        node.client.get(
            "/network/account/" + ADDRESS + "/transfers?cursor=now&proof=true", FeedJson.class);
    for (String start : List.of(stored, "", "--cursor genesis")) {
      refuses("out-of-order", start, all -> now.entries());
      refuses("incomplete", start, all -> List.of());
      refuses("incomplete", start, all -> List.of(all.getLast()));
    }
  }

  @Test
  void refusesAHiddenDeposit() {
    refuses("incomplete", "", edited(all -> all.remove(2)));
    refuses("incomplete", "", edited(all -> all.remove(all.size() - 2)));
    refuses("incomplete", "--newest-first", edited(List::removeFirst));
    refuses("incomplete", "--newest-first", all -> all.subList(0, 9));
    node.with(HEIR);
    refuses("incomplete", "--newest-first", edited(List::removeFirst));
  }

  /** A balance precedes 60 deposits of 5 credits, and withdrawals of 115 and 15. */
  @Test
  void refusesDepositsHiddenBehindAWithdrawal() {
    refuses(
        "incomplete",
        "--chain alpha",
        edited(
            all -> {
              all.remove(62);
              all.subList(2, 5).clear();
            }));
  }

  @Test
  void refusesDepositsHiddenBehindAFee() {
    refuses(
        "false-fee",
        "--chain alpha",
        edited(
            all -> {
              all.set(
                  61,
                  Records.with(
                      Records.with((TransferEntryJson) all.get(61), "fee", 10L), "debit", 15L));
              all.subList(2, 22).clear();
            }));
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
        edited(
            all -> all.add(Records.with((UpgradeEntryJson) all.removeLast(), "inherits", false))));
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
  void refusesARepeatAndAnotherOrder() {
    refuses("out-of-order", "", edited(all -> all.set(3, all.get(2))));
    refuses("out-of-order", "", edited(all -> Collections.swap(all, 2, 3)));
    refuses("out-of-order", "", all -> List.of(all.getLast(), all.getLast()));
    refuses("out-of-order", "", all -> List.of(all.get(2), all.get(1)));
    refuses("out-of-order", "", all -> List.of(all.getLast(), all.get(2)));
  }

  @Test
  void fetchesTheBlockOfADepositOnlyIfItsProofLacksWitnesses() {
    node.with(HEIR, FRESH);
    List<String> withWitnesses = entries(verified("--chain alpha").exitsWith(0));
    assertThat(node.servedBlocks).isNotEmpty();
    int before = Collections.frequency(node.servedBlocks, "alpha 1");
    node.servedBlocks.clear();

    node.lie =
        page ->
            Records.with(
                page,
                "entries",
                Json.mapList(page.entries(), AccountHistoryTest::withoutWitnesses));

    assertThat(entries(verified("--chain alpha").exitsWith(0))).isEqualTo(withWitnesses);
    assertThat(Collections.frequency(node.servedBlocks, "alpha 1")).isGreaterThan(before);
  }

  private static FeedEntryJson withoutWitnesses(FeedEntryJson entry) {
    return entry instanceof TransferEntryJson transfer
        ? Records.with(
            transfer,
            "proof",
            transfer.proof().map(proof -> Records.with(proof, "witnesses", Optional.empty())))
        : entry;
  }

  /**
   * Block 1 has 60 equal deposits. The path of deposit 32 also leads to the root as that of number
   * 64 among 92, so the node lists it twice, and hides another.
   */
  @Test
  void refusesADepositThatIsRepeatedUnderAFalseIndex() {
    for (UnaryOperator<FeedEntryJson> form :
        List.<UnaryOperator<FeedEntryJson>>of(
            entry -> entry, AccountHistoryTest::withoutWitnesses)) {
      refuses(
          "false-entry",
          "--chain alpha",
          edited(
              all -> {
                TransferEntryJson real = (TransferEntryJson) all.get(33);
                InclusionProofJson proof =
                    Records.with(real.proof().orElseThrow(), "transactions", 92);
                assertThat(
                        MerkleTree.rootOfPath(
                            MerkleTree.leafHash(real.transaction().canonical()),
                            64,
                            92,
                            proof.path()))
                    .contains(FIRST.blocks(ALPHA).getFirst().block().header().transactionRoot());
                all.add(
                    61,
                    form.apply(
                        Records.with(
                            Records.with(real, "index", 64), "proof", Optional.of(proof))));
                all.remove(2);
              }));
    }
  }

  @Test
  void refusesATransferInABlockThatNobodyHasCertified() {
    node.lie =
        page ->
            Records.with(
                page,
                "entries",
                Json.mapList(
                    page.entries(),
                    entry ->
                        entry instanceof TransferEntryJson transfer && entry.height() == 1
                            ? redated(transfer)
                            : entry));

    verified("--chain alpha").exitsWith(3);
  }

  private static FeedEntryJson redated(TransferEntryJson entry) {
    InclusionProofJson proof = entry.proof().orElseThrow();
    Header forged = Records.with(Header.CODEC.decode(proof.header()).orThrow(), "timeMillis", 7L);
    return Records.with(
        Records.with(Records.with(entry, "timeMillis", 7L), "block", forged.hash()),
        "proof",
        Optional.of(Records.with(proof, "header", forged.canonical())));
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
        cursor.format(SCOPE),
        ADDRESS.key(),
        FIRST.blocks(ALPHA).get(height - 1).block(),
        0,
        10,
        Optional.empty());
  }
}
