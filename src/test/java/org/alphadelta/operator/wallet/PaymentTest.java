package org.alphadelta.operator.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.alphadelta.Records;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Header;
import org.alphadelta.node.api.http.Refusals;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Runs {@code adn tx transfer --wait} against nodes that lag, restart, upgrade and lie. */
@Tag("campaign")
class PaymentTest extends WalletFixture {
  private static final String PAY = "--amount 250 --wait";
  private static final String ONCE = PAY + " --idempotency-key order-17";
  private static final String ONE_POLL = " --timeout 0";

  @ParameterizedTest
  @CsvSource({"key, 0", "home, 0", "key, 25"})
  void aSecondEqualPaymentThroughANodeThatIsBehindIsPaidToo(String signer, long oldestState) {
    node.pay(signer, PAY).exitsWith(0);
    fallsBehind();
    node.oldestState = oldestState;

    node.pay(signer, PAY).exitsWith(0);

    assertThat(node.offeredNumbers()).containsExactly(0L, 0L, 1L);
    assertThat(node.received()).isEqualTo(500);
  }

  @ParameterizedTest
  @CsvSource({PAY + ONE_POLL + ", 4, 0", ONCE + ", 0, 250"})
  void withoutTheRivalsBlockOnlyAnIdempotencyKeyTakesAnotherNumber(
      String options, int exitCode, long paid) {
    node.onOffer(
        stale -> {
          node.chains().alphaBlock(rival());
          node.chains().alphaTo(8);
          node.oldestBlock = 7;
        });

    node.pay("key", options).exitsWith(exitCode);

    assertThat(node.received()).isEqualTo(paid);
  }

  @ParameterizedTest
  @CsvSource({"key, --memo a, 6", "home, --memo a, 6", "key, --idempotency-key a, 1"})
  void commandsAtOnceAreEachPaidOnce(String signer, String option, long paid) throws Exception {
    // No block is made until six offers with the same sequence number have arrived.
    IntStream.range(0, 5).forEach(offer -> node.onOffer(lost -> {}));
    Callable<Cli.Outcome> command = () -> node.pay(signer, "--amount 1 --wait " + option);

    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (Future<Cli.Outcome> outcome : threads.invokeAll(Collections.nCopies(6, command))) {
        outcome.get().exitsWith(0);
      }
    }

    assertThat(node.received()).isEqualTo(paid);
  }

  @ParameterizedTest
  @CsvSource({"key", "home"})
  void waitsAtTheNodeForAPendingTransfer(String signer) {
    node.isLosing = true;
    node.onOffer(signed -> node.held = Optional.of(signed));
    node.pay(signer, PAY).exitsWith(0);
    assertThat(node.received()).isEqualTo(250);
  }

  @ParameterizedTest
  @CsvSource({
    "key, not-ready, --wait",
    "key, deadline-passed, --wait",
    "home, deadline-passed, --memo a"
  })
  void sendsTheSameTransferAgainAfterStatus503(String signer, String code, String option) {
    assertThat(Refusals.status(code).code()).isEqualTo(503);
    node.refuse(code, lost -> {});
    node.pay(signer, "--amount 250 " + option).exitsWith(0);
    assertThat(node.offered).hasSize(2).containsOnly(node.offered.getFirst());
    assertThat(node.received()).isEqualTo(250);
  }

  @Test
  void aRestartLosesTheTransferThePortAndTheToken() throws Exception {
    CompletableFuture<Void> arrived = new CompletableFuture<>();
    node.isLosing = true;
    node.onOffer(lost -> arrived.complete(null));
    try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
      Future<Cli.Outcome> command = thread.submit(() -> node.pay("home", PAY));
      arrived.get(30, TimeUnit.SECONDS);
      node.restart();
      node.isLosing = false;
      command.get().exitsWith(0);
    }
    assertThat(node.offeredNumbers()).containsExactly(0L);
    assertThat(node.received()).isEqualTo(250);
  }

  @Test
  void aReceiptOfTheOldNetworkCountsEvenBeforeTheFirstBlockOfARestart() throws Exception {
    JsonNode paid = node.pay("key", ONCE).json();
    TestChains old = node.chains();
    var last = new AccountsRoot.Restart(old.alpha.chain(), new BlockId(5, old.alpha.hash()), 1);
    var accounts = new AccountsRoot(old.alpha.state().accountsRoot(), 2, Optional.of(last));
    GenesisPair pair =
        GenesisGenerator.generatePair(
            ScriptedNode.FIRST.alpha().parameters().with(accounts),
            ScriptedNode.FIRST.delta().parameters(),
            Optional.empty());
    ChainOrigin alpha = GenesisGenerator.origin(pair.alpha(), old.alpha.state().trees().getFirst());
    node.stored.set(
        0,
        new ScriptedNode.Generation(
            pair, new TestChains(List.of(alpha, GenesisGenerator.origin(pair.delta())))));

    JsonNode again = node.pay("key", ONCE + ONE_POLL).json();

    assertThat(again.path("transaction")).isEqualTo(paid.path("transaction"));
    assertThat(again.path("chain")).isEqualTo(paid.path("chain"));
    assertThat(node.offered).hasSize(1);
  }

  @Test
  void aNodeThatBuildsItsIndexTakesAndProvesAPaymentButDeniesNone() {
    node.indexing = Optional.of(ChainKind.ALPHA);
    node.onOffer(lost -> {});

    node.pay("key", PAY).exitsWith(0);

    assertThat(node.offeredNumbers()).containsExactly(0L);
    assertThat(node.received()).isEqualTo(250);
    assertThat(node.type("tx show " + node.offered.getFirst().id()).exitsWith(5).err())
        .contains("index-building");
    node.type("tx show --wait " + node.offered.getFirst().transaction().canonical().hex())
        .exitsWith(0);
    node.indexing = Optional.of(ChainKind.DELTA);
    node.type("tx show " + node.offered.getFirst().id()).exitsWith(0);
  }

  @Test
  void aTransferThatTheNodeDeniesAndKeepsIsPaidOnce() {
    node.hasIndex = false;
    node.refuse("sequence-taken", signed -> node.chains().alphaBlock(signed));

    node.pay("key", PAY).exitsWith(0);

    assertThat(node.offeredNumbers()).containsExactly(0L);
    assertThat(node.received()).isEqualTo(250);
  }

  @ParameterizedTest
  @CsvSource({"body, wrong-block", "certificate, other-block-certified", "signature, not-in-block"})
  void aForgedRivalGetsNoSecondSignature(String forgery, String code) {
    SignedTransaction rival = rival();
    node.onOffer(
        signed -> {
          CertifiedBlock real = node.chains().alphaBlock(signed);
          node.chains().alphaBlock();
          node.forged.put(
              5L,
              switch (forgery) {
                case "body" ->
                    new CertifiedBlock(
                        new Block(real.block().header(), List.of(rival)), real.certificate());
                case "certificate" ->
                    new CertifiedBlock(holding(5, rival).block(), real.certificate());
                default ->
                    holding(5, new SignedTransaction(rival.transaction(), signed.signature()));
              });
        });

    assertThat(node.pay("key", PAY + ONE_POLL).exitsWith(4).err()).contains(code);
    assertThat(node.offeredNumbers()).containsExactly(0L);
  }

  @Test
  void aForgedInclusionIsNoSuccess() {
    node.onOffer(
        signed ->
            node.forged.put(
                2L,
                new CertifiedBlock(
                    holding(2, signed).block(), node.chains().alphaBlocks.get(1).certificate())));

    assertThat(node.pay("key", PAY + ONE_POLL).exitsWith(4).err())
        .contains("other-block-certified");
    String id = node.offered.getFirst().id().hex();
    assertThat(node.type("tx show " + id).exitsWith(0).out()).contains("included");
    node.type("tx show %s --pins %s", id, node.pins).isRefused(3, "other-block-certified");
    node.type("block show 2 --pins %s", node.pins).isRefused(3, "other-block-certified");
  }

  @Test
  void keysThatHaveLeftCannotRewriteABlockBelowTheSplit() {
    String show = "block show 2 --generation 0 --pins %s";
    TestChains old = node.chains();
    node.upgrade(true);
    long split = old.alpha.height();
    old.alphaBlock();
    node.type(show, node.pins).exitsWith(0);

    node.forged.put(2L, holding(2, rival()));
    node.type(show, node.pins).isRefused(3, AncestorProof.NOT_ANCESTOR);
    node.forgesProofs = true;
    node.type(show, node.pins).isRefused(3, AncestorProof.WRONG);

    assertThat(node.provenUnder).containsExactly(split, split, split);
  }

  @Test
  void aBlockWithoutACertificateIsProvenUnderTheNewestBlock() {
    String id = node.chains().alphaBlock(rival()).block().transactions().getFirst().id().hex();
    node.chains().alphaTo(9);
    node.uncertified.addAll(List.of(2L, 5L));

    node.type("tx show %s --pins %s", id, node.pins).exitsWith(0);
    assertThat(node.type("block show 2 --pins %s", node.pins).exitsWith(0).out())
        .contains("verified from the pin file");
    node.forged.put(2L, holding(2, rival()));
    node.type("block show 2 --pins %s", node.pins).isRefused(3, AncestorProof.NOT_ANCESTOR);
    // The proofs under block 4 only bring its header, which the fee of the transfer needs.
    assertThat(node.provenUnder).containsExactly(4L, 9L, 4L, 9L, 9L);

    node.uncertified.add(9L);
    node.type("block show 9 --pins %s", node.pins).isRefused(3, "commit certificate");
  }

  @Test
  void aDropIsFinalOnceTheChainHasReachedTheLastValidHeight() throws IOException {
    node.isLosing = true;
    node.onOffer(lost -> node.chains().alphaTo(8));
    String advice =
        node.pay("key", PAY + ONE_POLL + " --last-valid-height 9").exitsWith(4).err().strip();
    String show = "tx show --wait -o json " + advice.substring(advice.lastIndexOf(' ') + 1);
    node.type(show + ONE_POLL).exitsWith(4);
    node.chains().alphaBlock();
    assertThat(node.type(show).exitsWith(3).out()).contains("transaction-expired", "every-node");

    node.onOffer(lost -> node.chains().alphaTo(12));
    assertThat(node.pay("home", PAY + " --last-valid-height 12").exitsWith(3).out())
        .contains("transaction-expired");
    assertThat(node.offeredNumbers()).containsExactly(0L, 0L);
  }

  @Test
  void aTransferPaysTheFeeInForceAndAnOldOneShowsTheFeeOfItsBlock() throws IOException {
    String first = node.pay("key", PAY).json().path("transaction").asString();
    node.voteFee(30);

    JsonNode second = node.pay("key", PAY + " --pins " + node.pins).json();

    assertThat(second.path("fee").asLong()).isEqualTo(30);
    assertThat(second.at("/payload/max_fee").asLong()).isEqualTo(30);
    assertThat(node.type("tx show -o json " + first).json().path("fee").asLong()).isEqualTo(110);
  }

  @ParameterizedTest
  @CsvSource({"key, --sequence 0", "home, --sequence 0", "key, --idempotency-key a"})
  void aRiseOfTheFeeIsNoProvenDropAndTheReplacementExcludesTheFirstAttempt(
      String signer, String same) {
    node.onOffer(waiting -> node.voteFee(30));
    String first = same.contains("key") ? PAY + " " + same : PAY;
    assertThat(node.pay(signer, first).exitsWith(4).err())
        .contains("--max-fee", same.replace(" a", ""));

    node.pay(signer, PAY + " --max-fee 300 " + same).exitsWith(0);
    node.voteFee(10);

    // The replacement has the first attempt's nonce, so it is that payment.
    node.type("tx show --wait " + node.offered.getFirst().transaction().canonical().hex())
        .exitsWith(0);
    assertThat(node.received()).isEqualTo(250);
  }

  @Test
  void aLaterAttemptDoesNotRaiseTheHighestFee() {
    node.onOffer(
        lost -> {
          node.chains().alphaBlock(rival());
          node.voteFee(30);
        });

    assertThat(node.pay("key", PAY).exitsWith(3).err()).contains("--max-fee 130");
    assertThat(node.offered).hasSize(1);
  }

  @Test
  void anIdempotencyKeyThatHasPaidIsFoundWithAnyHighestFee() throws IOException {
    JsonNode first = node.pay("key", ONCE).json();
    node.voteFee(30);

    assertThat(node.pay("key", ONCE + " --max-fee 500").json()).isEqualTo(first);
    assertThat(node.offered).hasSize(1);
  }

  @Test
  void withARemoteSignerOnlyTheUserSetsALastValidHeight() throws IOException {
    node.hasRemoteSigner = true;
    node.restart();

    node.pay("home", PAY).exitsWith(0);
    node.pay("home", PAY + " --last-valid-height 90").exitsWith(0);

    assertThat(node.offered)
        .map(one -> one.transaction().lastValidHeight())
        .containsExactly(0L, 90L);
  }

  @Test
  void aPrunedTransferIsNotTakenForAnExpiredOne() {
    node.hasIndex = false;
    node.onOffer(
        signed -> {
          node.chains().alphaBlock(signed);
          node.chains().alphaTo(12);
          node.oldestBlock = 10;
        });

    assertThat(node.pay("key", PAY + ONE_POLL + " --last-valid-height 9").exitsWith(4).err())
        .contains("block 5");
  }

  @ParameterizedTest
  @CsvSource({"key, true", "home, true", "key, false"})
  void aTransferAfterTheSplitIsSignedAgainWithItsNumber(String signer, boolean keepsOldChain)
      throws IOException {
    node.onOffer(
        signed -> {
          node.upgrade(true);
          node.stored.getFirst().chains().alphaBlock(signed);
          if (!keepsOldChain) {
            node.stored.removeFirst();
          }
        });

    assertThat(node.pay(signer, PAY).json().at("/chain/generation").asInt()).isOne();
    assertThat(node.offeredNumbers()).containsExactly(0L, 0L);
    assertThat(node.received()).isEqualTo(250);
  }

  @Test
  void onlyARivalChangesTheNumber() {
    node.onOffer(
        lost -> {
          node.upgrade(true);
          node.available = Optional.of(new Account(1000, 1));
        });

    node.pay("key", "--amount 1 --wait --timeout 10s").exitsWith(0);

    assertThat(node.offeredNumbers()).containsExactly(0L, 0L);
  }

  @ParameterizedTest
  @CsvSource({"true, true, 0", "false, true, 0", "true, false, 4", "false, false, 4"})
  void aTransferBeforeTheSplitIsNeverSignedAgain(
      boolean inherits, boolean keepsOldChain, int exitCode) {
    node.onOffer(
        signed -> {
          node.chains().alphaBlock(signed);
          node.upgrade(inherits);
          node.chains().alphaBlock(rival());
          if (!keepsOldChain) {
            node.stored.removeFirst();
          }
        });

    node.pay("key", PAY + ONE_POLL).exitsWith(exitCode);

    assertThat(node.offeredNumbers()).containsExactly(0L);
  }

  @Test
  void aFalseAnswerNeverHasTheExitCodeOfAProvenDrop() throws IOException {
    String paid = node.pay("key", ONCE).json().path("unsigned").asString();
    node.upgrade(true);
    node.certificates.clear();

    node.type("tx show --wait --pins %s %s", node.pins, paid).isRefused(4, "certificates");
    node.pay("key", ONCE + " --pins " + node.pins).isRefused(4, "certificates");
  }

  @Test
  void theAdviceAfterATimeoutKeepsThePins() {
    node.isLosing = true;

    assertThat(node.pay("key", PAY + ONE_POLL + " --pins " + node.pins).exitsWith(4).err())
        .contains("--pins");
  }

  @ParameterizedTest
  @EnumSource(ChainKind.class)
  void anotherNetworkOfTheSameNameProvesNoDrop(ChainKind kind) {
    node.upgrade(true);
    node.stored.removeFirst();
    node.chains().alphaTo(5);
    node.chains().deltaBlock();
    ChainId own = ScriptedNode.FIRST.id().chain(kind);
    Payload transfer = TestChains.pay(Actors.v(8), 1);

    assertThat(await(own, transfer).exitsWith(3).out()).contains("chain-left");
    await(Records.with(own, "genesis", Sha256.plain(own.canonical())), transfer)
        .isRefused(4, "does not have");
  }

  @Test
  void aPaymentDoesNotFollowAnUpgradeThatResetsTheAccounts() {
    node.onOffer(lost -> node.upgrade(false));

    assertThat(node.pay("key", PAY).exitsWith(3).out()).contains("chain-left");
    assertThat(node.offeredNumbers()).containsExactly(0L);
  }

  @Test
  void anUpgradeWithoutACertificateIsNotFollowed() {
    node.onOffer(
        lost -> {
          node.upgrade(true);
          node.certificates.clear();
        });

    assertThat(node.pay("key", PAY + ONE_POLL).exitsWith(4).err()).contains("unproven-upgrade");
  }

  @ParameterizedTest
  @ValueSource(strings = {PAY, ONCE})
  void theChainOfTheNoVotersPaysNothing(String options) {
    node.onOffer(
        signed -> {
          node.split(true);
          node.chains().alphaBlock(signed);
        });

    assertThat(node.pay("key", options + ONE_POLL).exitsWith(3).out()).contains("after-split");
    node.pay("key", "--amount 1").isRefused(3, "upgraded");
    assertThat(node.pay("key", PAY + ONE_POLL).exitsWith(3).err()).startsWith("note: ");
    assertThat(node.offeredNumbers()).containsExactly(0L);
    node.pay("key", "--amount 1 --after-split").exitsWith(0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anIdempotencyKeyPaysOnceAcrossAnUpgrade(boolean inherits) throws IOException {
    JsonNode first = node.pay("key", ONCE).json();
    assertThat(first.path("fee").asLong()).isEqualTo(210);
    fallsBehind();
    assertThat(node.pay("home", ONCE).json()).isEqualTo(first);
    node.upgrade(inherits);

    assertThat(node.pay("key", ONCE).json().path("transaction"))
        .isEqualTo(first.path("transaction"));
    assertThat(node.offered).hasSize(2);
  }

  @Test
  void anIdempotencyKeyWithOtherTermsIsRefused() throws IOException {
    String id = node.pay("key", ONCE).json().path("transaction").asString();

    node.pay("key", ONCE.replace("250", "251")).isRefused(3, id);
    node.pay("key", ONCE + " --memo x").isRefused(3, id);
    assertThat(
            await(node.chains().alpha.chain(), TestChains.payOnce(Actors.v(8), 1, "order-17"))
                .exitsWith(3)
                .out())
        .contains(id);
    node.type(
            "tx transfer --chain delta --key %s --to %s " + ONCE + ONE_POLL,
            node.key,
            ScriptedNode.TO)
        .isRefused(3, id);
    assertThat(node.offered).hasSize(1);
  }

  @Test
  void afterAResetANodeWithoutTheOldChainsCannotVouchForAKey() {
    node.upgrade(false);
    node.stored.removeFirst();

    node.pay("key", ONCE).isRefused(4, "--key-since 1");
    node.certificates.clear();
    node.pay("key", ONCE).isRefused(4, "--key-since 1");
    node.pay("key", ONCE + " --key-since 1").exitsWith(0);
  }

  @Test
  void aForgedStateAtTheSplitHidesNoReceipt() {
    node.pay("key", ONCE).exitsWith(0);
    node.upgrade(false);
    TestChains old = node.stored.getFirst().chains();
    node.forgedStates.put(old.alpha.height(), old.alphaHeads.getFirst().state());
    old.alphaBlock();

    node.pay("key", ONCE).isRefused(4, "wrong-proof");
  }

  /** The node shows block 4 of 30, and catches up once it has accepted a transfer. */
  private void fallsBehind() {
    node.chains().alphaTo(30);
    node.shownHeight = 4;
    node.onOffer(stale -> node.shownHeight = Long.MAX_VALUE);
  }

  private Cli.Outcome await(ChainId chain, Payload transfer) {
    var unsigned = new Transaction(chain, ScriptedNode.KEY.publicKey(), 0, transfer);
    return node.type("tx show --wait -o json " + unsigned.canonical().hex() + ONE_POLL);
  }

  private SignedTransaction rival() {
    return TestChains.sign(node.chains().alpha, ScriptedNode.KEY, TestChains.pay(Actors.v(8), 1));
  }

  /** Returns another block of the first chain, which its founders have signed. */
  private CertifiedBlock holding(int height, SignedTransaction signed) {
    TestChains first = node.stored.getFirst().chains();
    Header header =
        Records.with(
            first.alphaBlocks.get(height - 1).block().header(),
            "transactionRoot",
            Block.transactionRoot(List.of(signed)));
    return TestChains.certify(first.alphaHeads.getFirst(), new Block(header, List.of(signed)));
  }
}
