package org.alphadelta.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import java.util.regex.Pattern;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** The pages about validators, blocks, transactions and accounts, and the search field. */
final class ChainChecks implements PageChecks {
  private static final String HISTORY = "Transfers and upgrades";

  private static final String CLUSTER =
      """
      {"health": {"machine": "m1", "signs": "yes", "redundant": "no", "sentence": "<img src=x>",
        "single_points_of_failure": ["<img src=part>"], "machines": [
        {"name": "m1", "state": "behind", "sentence": "<img src=why>", "survives_loss": "yes"},
        {"name": "<img src=x>\\u202E", "state": "ready", "sentence": "", "survives_loss": "no",
          "pair": {"network": "devnet", "generation": 0}, "alpha_height": "1200"}]}}
      """;

  private static final String EVIDENCE =
      """
      {"evidence": [{"kind": "double-vote", "type": "precommit", "chain": "alpha", "height": "4321",
        "round": 0, "offender": {"address": "<img src=x>"}, "first": {}, "second": {}}]}
      """;

  private static final String PEERS =
      """
      {"peers": [{"node_key": "<img src=x>", "pairs": ["<img src=peer>"], "since_millis": 0}]}
      """;

  @Override
  public void beforeProposal(ConsoleScene scene) throws Exception {
    Tab tab = scene.open(scene.node(), "console/#/validators");
    assertThat(tab.main().locator("li.signer")).hasCount(4);
    assertThat(tab.main().locator("li.signer .signed[d^=M]").first()).isAttached();
    assertThat(rows(tab, "Peers")).hasCount(3);

    search(tab, scene.transfer());
    assertThat(tab.main().locator(".memo")).containsText("<script>alert(2)</script>‹U+202E›");
    assertThat(tab.main().locator("img, script")).hasCount(0);
    assertThat(tab.main()).containsText(ConsoleScene.NONCE.hex());
    assertThat(tab.main()).containsText("4,321");
    assertThat(tab.main()).containsText("Fee paid");
    tab.inspect("transaction");

    tab.main().locator("a[href^='#/blocks/alpha/']").click();
    assertThat(rows(tab, "Transactions").filter(sent(scene))).containsText("1,234");
    tab.inspect("block");

    search(tab, Address.ofAnyNetwork(scene.remaining().address()).orElseThrow().brief());
    assertThat(rows(tab, HISTORY).filter(sent(scene))).containsText("1,234");
    assertThat(tab.main().locator(".balance").first()).containsText(balanceOfRemaining(scene));
    tab.inspect("account");

    search(tab, "<img src=x>");
    // A list is awaited. A single pattern fails at once while the previous page has several
    // headings.
    assertThat(tab.main().locator("h2")).hasText(new Pattern[] {Pattern.compile("^0 ")});
    showsAClusterAndEvidence(scene);
  }

  /** This network has no cluster, offender or hostile peer, so their responses are made up. */
  private static void showsAClusterAndEvidence(ConsoleScene scene) throws Exception {
    ObjectNode status = (ObjectNode) scene.node().node().get("/v1/node/status");
    status.set("cluster", new ObjectMapper().readTree(CLUSTER).path("health"));
    try (Tab tab = scene.watch(scene.node(), "#/search")) {
      answer(tab, "**/v1/node/status", status.toString());
      answer(tab, "**/v1/evidence", EVIDENCE);
      answer(tab, "**/v1/node/peers", PEERS);
      tab.open(ConsoleScene.url(scene.node()) + "?again#/validators");
      assertThat(rows(tab, "Evidence")).containsText("4,321");
      assertThat(rows(tab, "Peers")).containsText("<img src=peer>");
      assertThat(tab.main().locator("img")).hasCount(0);
      tab.inspect("validators");

      answer(tab, "**/v1/cluster", CLUSTER);
      tab.page().locator("nav a[href='#/cluster']").click();
      assertThat(rows(tab, "Machines").first()).containsText("<img src=why>");
      assertThat(rows(tab, "Machines").last()).containsText("1,200");
      assertThat(tab.main()).containsText("<img src=part>");
      assertThat(tab.main().locator("img")).hasCount(0);
      tab.inspect("cluster");
    }
  }

  @Override
  public void afterUpgrade(ConsoleScene scene) throws Exception {
    Tab tab = scene.open(scene.node(), "#/validators?chain=delta");
    assertThat(tab.main().locator("li.signer")).hasCount(3);

    search(tab, scene.transfer());
    assertThat(tab.page())
        .hasURL(Pattern.compile(scene.transfer() + "\\?network=devnet&generation=0$"));
    assertThat(tab.main().locator(".memo")).isVisible();

    search(tab, "1");
    assertThat(rows(tab, "Results")).hasCount(4);

    scene.open(scene.node(), "#/blocks?generation=0");
    assertThat(rows(tab, "Alpha blocks").locator(".badge.governance")).hasCount(1);
    tab.inspect("blocks");
    pagesThroughAnAccount(scene);
    marksATransferAfterTheSplit(scene);
  }

  /** The trigger has sent a transfer for most blocks of both generations. */
  private static void pagesThroughAnAccount(ConsoleScene scene) throws Exception {
    String address =
        scene.node().node().get("/network/alpha/transactions").findPath("sender").asString();
    Tab tab = scene.open(scene.node(), "#/accounts/" + address);
    assertThat(rows(tab, HISTORY)).hasCount(25);
    assertThat(rows(tab, HISTORY).first()).containsText("devnet, generation 1");
    tab.main().locator("a:text-is('Older')").click();
    assertThat(tab.main().locator("a:text-is('Newest')")).isVisible();
    assertThat(rows(tab, HISTORY).last()).containsText("devnet, generation 0");
    tab.inspect("account-history");
  }

  /** The remaining validator continues the old chains alone, and keeps no index. */
  private static void marksATransferAfterTheSplit(ConsoleScene scene) throws Exception {
    NodeHttpClient remaining = scene.remaining().node();
    long sequence =
        remaining
            .get("/network/alpha/mempool/account/" + scene.node().address())
            .path("next_sequence")
            .asLong();
    SignedTransaction late =
        TestChains.sign(
            scene.network().pair().chain(ChainKind.ALPHA),
            scene.node().validatorKeys(),
            sequence,
            TestChains.pay(scene.remaining().key(), 54));
    remaining.post("/network/transaction/broadcast", "application/octet-stream", late.canonical());
    try (Tab tab = scene.watch(scene.remaining(), "#/transactions/alpha/" + late.id().hex())) {
      Locator block = tab.main().locator("a[href^='#/blocks/alpha/']");
      assertThat(block).isVisible();
      assertThat(tab.main().locator(".badge")).hasText("Does not count");
      tab.inspect("transaction-after-split");
      block.click();
      assertThat(rows(tab, "Transactions").locator(".badge.bad").first()).isVisible();
      assertThat(tab.main()).not().containsText("final");
      tab.expectFailuresOf("/transfers");
      search(tab, scene.node().address());
      assertThat(tab.main().locator(".balance .badge.bad").first()).isVisible();
      assertThat(tab.main().locator(".notice.info")).containsText("adn.ledger.account-index");
      tab.inspect("account-after-split");
    }
  }

  private static String balanceOfRemaining(ConsoleScene scene) {
    String path = "/network/program/credits.alpha/mapping/account/" + scene.remaining().address();
    String digits = scene.node().node().get(path).at("/value/balance").asString();
    return digits.replaceAll("\\B(?=(\\d{3})+$)", ",");
  }

  private static Locator.FilterOptions sent(ConsoleScene scene) {
    return new Locator.FilterOptions().setHasText(scene.transfer().substring(0, 8));
  }

  private static Locator rows(Tab tab, String table) {
    return tab.main().locator("[aria-label='" + table + "'] tbody tr");
  }

  private static void search(Tab tab, String text) {
    Locator field = tab.page().locator("header").getByRole(AriaRole.SEARCHBOX);
    field.fill(text);
    field.press("Enter");
  }

  private static void answer(Tab tab, String url, String json) {
    tab.page().route(url, route -> route.fulfill(new Route.FulfillOptions().setBody(json)));
  }
}
