package org.alphadelta.node.api;

import static org.alphadelta.core.chain.ChainKind.ALPHA;
import static org.alphadelta.core.chain.ChainKind.DELTA;
import static org.alphadelta.node.api.FeedNode.INDEXED;
import static org.alphadelta.node.api.FeedStory.ADDRESS;
import static org.alphadelta.node.api.FeedStory.FIRST;
import static org.alphadelta.node.api.FeedStory.FRESH;
import static org.alphadelta.node.api.FeedStory.HEIR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.TestFiles;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MerkleTree;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.api.feed.FeedCursor;
import org.alphadelta.node.api.feed.FeedCursor.Scope;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.node.api.json.FeedApi.BalanceEntryJson;
import org.alphadelta.node.api.json.FeedApi.FeedEntryJson;
import org.alphadelta.node.api.json.FeedApi.FeedJson;
import org.alphadelta.node.api.json.FeedApi.TransferEntryJson;
import org.alphadelta.node.api.json.FeedApi.UpgradeEntryJson;
import org.alphadelta.node.api.json.HistoryApi.TransactionsJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class FeedTest {
  private static final Retention PRUNING = new Retention(1, 5, 0).withAccountIndex(true);
  private static FeedNode whole;

  @TempDir private Path directory;

  @BeforeAll
  static void start(@TempDir Path home) {
    whole = new FeedNode(home, INDEXED).with(FIRST, HEIR, FRESH);
  }

  @AfterAll
  static void stop() {
    whole.close();
  }

  /** A client that keeps the entries and the cursor. */
  private static final class Follower {
    final List<FeedEntryJson> entries = new ArrayList<>();
    final String query;
    String cursor = "";

    Follower(String query) {
      this.query = query;
    }

    Follower from(String start) {
      cursor = start;
      return this;
    }

    Follower read(FeedNode node) {
      FeedJson page;
      do {
        page =
            node.client.get(
                "/network/account/"
                    + ADDRESS
                    + "/transfers?"
                    + query
                    + (cursor.isEmpty() ? "" : "&cursor=" + cursor),
                FeedJson.class);
        entries.addAll(page.entries());
        cursor = page.cursor();
      } while (page.more());
      return this;
    }

    Follower isRefused(FeedNode node, String code) {
      assertThatThrownBy(() -> read(node)).hasMessageContaining(code + ":");
      return this;
    }

    <T> List<T> only(Class<T> type) {
      return entries.stream().filter(type::isInstance).map(type::cast).toList();
    }

    List<Hash> ids() {
      return Json.mapList(only(TransferEntryJson.class), one -> one.transaction().id());
    }

    void hasEverything() {
      assertThat(ids()).containsExactlyInAnyOrderElementsOf(FeedStory.COUNTING);
      assertThat(only(UpgradeEntryJson.class)).hasSize(2);
      assertThat(only(BalanceEntryJson.class)).hasSize(4);
    }

    void hasBalances(ChainState... states) {
      Map<ChainKind, Long> ledger = new EnumMap<>(ChainKind.class);
      for (FeedEntryJson entry : entries) {
        switch (entry) {
          case BalanceEntryJson opening -> ledger.put(entry.chain().chain(), opening.balance());
          case TransferEntryJson moved ->
              ledger.merge(entry.chain().chain(), moved.credit() - moved.debit(), Long::sum);
          case UpgradeEntryJson upgrade -> {}
        }
      }
      assertThat(states)
          .allSatisfy(
              state ->
                  assertThat(ledger)
                      .containsEntry(state.kind(), state.account(ADDRESS.key()).balance()));
    }
  }

  private static Follower follower() {
    return new Follower("limit=25");
  }

  @Test
  void listsEachTransferThatCountsOnceInEitherOrder() {
    Follower oldest = follower().read(whole);
    oldest.hasEverything();
    oldest.hasBalances(FRESH.head(ALPHA).state(), FRESH.head(DELTA).state());
    assertThat(oldest.only(UpgradeEntryJson.class))
        .extracting(UpgradeEntryJson::inherits)
        .containsExactly(true, false);
    new Follower("order=newest&limit=7").read(whole).hasEverything();
    assertThat(new Follower("chain=alpha&order=newest").read(whole).ids().reversed())
        .isEqualTo(new Follower("chain=alpha").read(whole).ids());
  }

  @Test
  void continuesAfterTheCursorOfAnEntry() {
    List<FeedEntryJson> all = follower().read(whole).entries;
    for (int i = 0; i < all.size(); i += i == 2 ? 60 : 1) {
      assertThat(follower().from(all.get(i).cursor()).read(whole).entries)
          .hasSize(all.size() - 1 - i);
    }
  }

  @Test
  void waitsForTheClosingBlockAndTellsWhereTheFeedContinues() {
    try (FeedNode node = new FeedNode(directory, INDEXED).upTo(FIRST, ALPHA, 99)) {
      Follower follower = follower().isRefused(node, "chain-not-open");
      assertThat(
              follower
                  .read(node.upTo(FIRST, DELTA, FeedStory.CLOSING - 1))
                  .only(UpgradeEntryJson.class))
          .isEmpty();
      follower.isRefused(node.with(FIRST), "upgrade-not-followed");
      follower.hasBalances(HEIR.head(ALPHA).origin().state(), HEIR.head(DELTA).origin().state());
      assertThat(new Follower("order=newest").read(node).entries).hasSameSizeAs(follower.entries);
      follower.read(whole).hasEverything();
    }
  }

  @Test
  void aNodeThatIsBehindOrHasSkippedOldBlocksSaysSo() {
    try (FeedNode node =
        new FeedNode(directory, INDEXED).upTo(FIRST, ALPHA, 1).upTo(FIRST, DELTA, 0)) {
      follower()
          .from(follower().read(whole).entries.get(64).cursor())
          .isRefused(node, "node-behind");
      follower()
          .isRefused(node.upTo(FIRST, ALPHA, 99).with(HEIR, FRESH), "node-behind")
          .read(whole)
          .hasEverything();
      new Follower("order=newest").isRefused(node, "node-behind").read(whole).hasEverything();
    }
  }

  @Test
  void aJoinerContinuesFromTheUpgradeAndRefusesWhatCameBefore() {
    Follower all = follower().read(whole);
    try (FeedNode joiner = new FeedNode(directory, INDEXED).with(FRESH)) {
      follower().isRefused(joiner, "history-not-kept");
      follower().from(all.entries.getFirst().cursor()).isRefused(joiner, "history-not-kept");
      new Follower("order=newest")
          .isRefused(joiner, "history-not-kept")
          .read(whole)
          .hasEverything();
      for (String start :
          List.of(all.only(UpgradeEntryJson.class).getLast().cursor(), "genesis", "now")) {
        follower()
            .from(start)
            .read(joiner)
            .hasBalances(FRESH.head(ALPHA).state(), FRESH.head(DELTA).state());
      }
    }
  }

  @Test
  void pruningRefusesAnOldCursorButDoesNotOvertakeAQuietAccount() {
    try (FeedNode node =
        new FeedNode(directory, PRUNING).upTo(FIRST, ALPHA, 1).upTo(FIRST, DELTA, 0)) {
      Follower late = follower().read(node);
      Follower polling = follower();
      for (int height = 4; height <= 20; height += 4) {
        polling.read(node.upTo(FIRST, ALPHA, height));
      }
      polling.read(whole).hasEverything();
      late.isRefused(node, "history-not-kept").read(whole).hasEverything();
      new Follower("order=newest").isRefused(node, "history-not-kept");
    }
  }

  @Test
  void anIndexThatWasOffOrIsDamagedCatchesUpWithTheRightFees() throws IOException {
    Retention on = new Retention(1, 0, 0).withAccountIndex(true);
    new FeedNode(directory, on).upTo(FIRST, ALPHA, 1).close();
    try (FeedNode off =
        new FeedNode(directory, on.withAccountIndex(false))
            .upTo(FIRST, ALPHA, 9)
            .upTo(FIRST, DELTA, 1)) {
      follower().isRefused(off, "index-off");
    }
    try (FeedNode node = new FeedNode(directory, on).with(FIRST)) {
      Path store = new HomeLayout(directory).blocks(FIRST.pair().id(), ALPHA);
      TestFiles.flipBit(TestFiles.first(store.resolve("index/accounts"), ".run"), 0);
      Follower follower = follower().isRefused(node, "index-building");
      node.awaitIndexes(ADDRESS.key());
      follower
          .isRefused(node, "upgrade-not-followed")
          .hasBalances(HEIR.head(ALPHA).origin().state(), HEIR.head(DELTA).origin().state());
    }
  }

  @Test
  void refusesTheCursorOfAnotherFeedAndTheAddressOfALaterNetwork() {
    String cursor = follower().read(whole).cursor;
    new Follower("chain=alpha").from(cursor).isRefused(whole, "malformed-cursor");
    new Follower("order=newest").from(cursor).isRefused(whole, "malformed-cursor");
    Scope scope = new Scope(ADDRESS.key(), Optional.empty(), false);
    FeedCursor parsed = FeedCursor.parse(cursor, scope).orElseThrow();
    follower()
        .from(parsed.format(Records.with(scope, "owner", Actors.v(1))))
        .isRefused(whole, "malformed-cursor");
    follower()
        .from(Records.with(parsed, "genesis", "00000000").format(scope))
        .isRefused(whole, "other-genesis");
    assertThatThrownBy(
            () ->
                whole.client.get(
                    "/network/account/"
                        + new Address(NetworkId.MAINNET, ADDRESS.key())
                        + "/transfers"))
        .hasMessageContaining("malformed-address");
  }

  @Test
  void provesEachTransferAndFindsItByIdInAnEarlierGeneration() {
    List<TransferEntryJson> transfers =
        new Follower("proof=true").read(whole).only(TransferEntryJson.class);
    for (TransferEntryJson entry : transfers) {
      Header header = Header.CODEC.decode(entry.proof().orElseThrow().header()).orThrow();
      assertThat(header.hash()).isEqualTo(entry.block());
      assertThat(root(entry)).isEqualTo(header.transactionRoot());
    }
    String path =
        "/network/alpha/transaction/" + transfers.get(7).transaction().id() + "?proof=true";
    TransactionStatusJson found = whole.client.get(path, TransactionStatusJson.class);
    assertThat(found.chain()).contains(ChainIdJson.of(FIRST.head(ALPHA).chain()));
    assertThat(found.proof()).isEqualTo(transfers.get(7).proof());
    assertThat(whole.client.getIfFound(path + "&generation=2")).isEmpty();
    Hash late = FIRST.blocks(ALPHA).getLast().block().transactions().getFirst().id();
    assertThat(whole.client.get("/network/alpha/transaction/" + late).path("status").asString())
        .isEqualTo("after-split");
  }

  /** The algorithm of RFC 9162, section 2.1.3.2. */
  private static Hash root(TransferEntryJson entry) {
    int node = entry.index();
    int last = entry.proof().orElseThrow().transactions() - 1;
    Hash hash = MerkleTree.leafHash(entry.transaction().canonical());
    for (Hash sibling : entry.proof().orElseThrow().path()) {
      while (node == last && node != 0 && node % 2 == 0) {
        node >>= 1;
        last >>= 1;
      }
      hash = MerkleTree.root(node % 2 == 1 ? List.of(sibling, hash) : List.of(hash, sibling));
      node >>= 1;
      last >>= 1;
    }
    return hash;
  }

  @Test
  void theListOfAllTransactionsContinuesInsideALargeBlock() {
    List<Hash> listed = new ArrayList<>();
    Optional<String> before = Optional.of("99");
    while (before.isPresent()) {
      TransactionsJson page =
          whole.client.get(
              "/network/alpha/transactions?generation=0&before=" + before.get(),
              TransactionsJson.class);
      page.transactions().forEach(one -> listed.addFirst(one.transaction().id()));
      before = page.next();
    }
    assertThat(listed)
        .isEqualTo(
            FIRST.blocks(ALPHA).stream()
                .flatMap(one -> one.block().transactions().stream())
                .map(SignedTransaction::id)
                .toList());
  }
}
