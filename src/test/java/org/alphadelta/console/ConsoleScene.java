package org.alphadelta.console;

import static org.alphadelta.harness.ProposedUpgrade.await;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.node.api.json.ChainApi.HeadJson;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.jspecify.annotations.Nullable;

/** A devnet of four governors on its way through an upgrade, and the browser that looks at it. */
final class ConsoleScene {
  /** Markup, a right-to-left override, and a word that is wider than any screen. */
  static final String HOSTILE_MEMO =
      "<img src=x onerror=alert(1)><script>alert(2)</script>\u202Egnp.exe" + "W".repeat(400);

  /** The credits that {@link #transfer} moves. */
  static final long AMOUNT = 1234;

  static final Bytes NONCE = Bytes.ofHex("5a".repeat(16));

  private static final ChainTiming TIMING = ChainTiming.ON_DEMAND;

  private final LiveNetwork network;
  private final Chromium browser;
  private String transfer = "";
  private @Nullable ProposedUpgrade proposal;

  ConsoleScene(LiveNetwork network, Chromium browser) {
    this.network = network;
    this.browser = browser;
  }

  /** Returns the address of a node's console, which ends with a slash. */
  static String url(LiveMember member) {
    return "http://127.0.0.1:" + member.restPort() + "/";
  }

  /** Shows a view, such as {@code #/blocks}, in the tab that all checks share. */
  Tab open(LiveMember member, String view) {
    return browser.sharedTab().open(url(member) + view);
  }

  /** Shows a view in a new tab, which stays open until the caller closes it. */
  Tab watch(LiveMember member, String view) {
    return browser.newTab().open(url(member) + view);
  }

  LiveNetwork network() {
    return network;
  }

  /** Returns the first mover, which submits the proposal. Most checks look at its console. */
  LiveMember node() {
    return movers().getFirst();
  }

  /** Returns the three governors of generation 1. */
  List<LiveMember> movers() {
    return network.members().subList(0, 3);
  }

  LiveMember remaining() {
    return network.members().getLast();
  }

  /** Returns the pin file of generation 0. */
  Path pins() {
    return network.directory().resolve("genesis").resolve("pins.json");
  }

  /**
   * Returns the id of a transfer with {@link #HOSTILE_MEMO}, from {@link #node} to the {@link
   * #remaining} on Alpha of generation 0.
   */
  String transfer() {
    return transfer;
  }

  ProposedUpgrade proposal() {
    return Objects.requireNonNull(proposal, "no proposal has been submitted yet");
  }

  void begin() {
    movers().forEach(mover -> network.start(mover, Map.of("ADN_LEDGER_ACCOUNT_INDEX", "true")));
    network.start(remaining());
    network
        .trigger(network.pair().chain(ChainKind.ALPHA))
        .advanceAndAwaitHeight(ChainTiming.DELTA_GATE);
    network.trigger(network.pair().chain(ChainKind.DELTA)).advanceAndAwaitHeight(2);
    for (LiveMember member : network.members()) {
      await("Delta at " + member.name(), () -> member.height(ChainKind.DELTA) >= 2);
    }
    sendHostileMemo();
  }

  private void sendHostileMemo() {
    var payload =
        new Payload.TransferPublic(
            remaining().key(), AMOUNT, Bytes.utf8(HOSTILE_MEMO), NONCE, 4321, true, 5000);
    var unsigned = new Transaction(network.pair().chain(ChainKind.ALPHA), node().key(), 0, payload);
    SignedTransaction signed = SignedTransaction.sign(unsigned, node().validatorKeys());
    node()
        .node()
        .post("/network/transaction/broadcast", "application/octet-stream", signed.canonical());
    transfer = signed.id().hex();
    for (LiveMember member : network.members()) {
      await("transfer at " + member.name(), () -> member.newestHeight() > ChainTiming.DELTA_GATE);
    }
  }

  void beginVoting() {
    proposal =
        ProposedUpgrade.submit(
            network, network.pair(), TIMING, movers(), TIMING.inheritingOptions());
    proposal().vote(remaining(), "no");
    proposal().approve(movers().subList(0, 2));
    String tally = "/v1/proposals/" + proposal().id() + "/tally";
    await("three votes", () -> node().node().get(tally).at("/governors/no").asInt() == 1);
  }

  void approve() {
    proposal().approve(List.of(movers().getLast()));
    network.members().forEach(proposal()::holdBeforeActivation);
  }

  void upgrade() {
    proposal().activate();
    movers().forEach(mover -> await("upgrade of " + mover.name(), mover::hasUpgraded));
    proposal().trigger().runTo(0);
    network.trigger(proposal().target().chain(ChainKind.DELTA)).advanceAndAwaitHeight(2);
    movers().forEach(mover -> await("new Delta at " + mover.name(), () -> deltaHeight(mover) >= 2));
    await(
        "activation at the remaining validator",
        () -> remaining().newestHeight() >= proposal().activation());
  }

  private static long deltaHeight(LiveMember member) {
    return member
        .ask("/network/delta/height/latest", HeadJson.class)
        .map(HeadJson::height)
        .orElse(-1L);
  }
}
