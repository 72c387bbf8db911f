package org.alphadelta.protocol.ledger.state;

import static org.alphadelta.protocol.governance.Actors.v;
import static org.alphadelta.protocol.ledger.TestChains.VERIFIER;
import static org.alphadelta.protocol.ledger.TestChains.pay;
import static org.alphadelta.protocol.ledger.TestChains.payOnce;
import static org.alphadelta.protocol.ledger.TestChains.payUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.BlockContext;
import org.alphadelta.protocol.ledger.Execution;
import org.alphadelta.protocol.ledger.ExecutionResult;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.pool.Share;
import org.alphadelta.protocol.ledger.pool.Source;
import org.alphadelta.protocol.ledger.pool.TransactionPool;
import org.alphadelta.protocol.ledger.pool.TransactionPool.Check;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.tree.StateKey;
import org.junit.jupiter.api.Test;

/** Nonces, receipts and last valid heights. A transfer costs 1 credit, and a new entry 100. */
class PaidOnceTest {
  private static final ChainParameters PRICES =
      Records.with(TestChains.PARAMETERS, "newAccountFee", 100L);
  private static final TransferPublic INVOICE = payOnce(v(2), 250, "invoice 17");
  private static final Source UNTRUSTED =
      new Source("stranger", false, new Share(Share.Kind.UNTRUSTED, "stranger"));

  private final TestChains chains = TestChains.with(Actors.committee(4, 0), PRICES);
  private final List<String> drops = new ArrayList<>();
  private final TransactionPool pool =
      new TransactionPool(
          100,
          state(),
          next(),
          (gone, why) -> drops.add(gone.transaction().sequence() + " " + why.code()));

  private ChainState state() {
    return chains.alpha.state();
  }

  private BlockContext next() {
    return chains.alpha.nextBlockContext(Optional.empty());
  }

  private SignedTransaction signed(long sequence, Payload payload) {
    return TestChains.sign(chains.alpha.chain(), Actors.pair(1), sequence, payload);
  }

  private void block(SignedTransaction... included) {
    chains.alphaBlock(included);
    pool.recheckAfterBlock(state(), next(), List.of(included));
  }

  /** Returns why validators refuse a block that a dishonest proposer has filled like this. */
  private List<String> refusals(SignedTransaction... block) {
    assertThat(Execution.execute(state(), next(), List.of(block), VERIFIER))
        .isInstanceOf(ExecutionResult.Refused.class);
    return Execution.selectTransactions(state(), next(), List.of(block), VERIFIER)
        .refused()
        .values()
        .stream()
        .map(Rejection::code)
        .toList();
  }

  private String add(long sequence, Payload payload) {
    return add(sequence, payload, Source.LOCAL);
  }

  private String add(long sequence, Payload payload, Source source) {
    return pool.add(signed(sequence, payload), source, VERIFIER) instanceof Check.Refused refused
        ? refused.rejection().code()
        : "accepted";
  }

  @Test
  void aPlainNonceChangesTheIdAndLeavesNoState() {
    TransferPublic plain = Records.with(INVOICE, "idempotent", false);
    assertThat(signed(0, plain).id()).isNotEqualTo(signed(0, pay(v(2), 250)).id());
    block(signed(0, plain), signed(1, plain));
    assertThat(state().account(v(1))).isEqualTo(new Account(498, 2));
    assertThat(state().receipt(v(1), plain.nonce())).isEmpty();
  }

  @Test
  void impossibleValuesAreRefused() {
    for (Bytes nonce : List.of(Bytes.EMPTY, Bytes.of(new byte[15]), Bytes.of(new byte[17]))) {
      assertThatIllegalArgumentException().isThrownBy(() -> Records.with(INVOICE, "nonce", nonce));
    }
    assertThatIllegalArgumentException().isThrownBy(() -> Receipt.nonceOf(""));
    assertThat(INVOICE.fee(Records.with(PRICES, "newAccountFee", Long.MAX_VALUE / 2 + 1), true))
        .isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void aKeyPaysOnceForEachSender() {
    assertThat(refusals(signed(0, INVOICE), signed(1, INVOICE))).containsExactly("nonce-used");
    block(signed(0, INVOICE));
    assertThat(refusals(signed(1, payOnce(v(3), 1, "invoice 17")))).containsExactly("nonce-used");
    assertThat(add(1, INVOICE)).isEqualTo("nonce-used");
    block(TestChains.sign(chains.alpha, Actors.pair(3), INVOICE));
    assertThat(state().account(v(2)).balance()).isEqualTo(1500);
  }

  @Test
  void aReceiptIsPaidForAndARefusedTransferLeavesNone() {
    TransferPublic tooMuch = payOnce(v(5), 800, "invoice 17");
    assertThat(add(0, tooMuch)).isEqualTo("insufficient-balance");
    SignedTransaction all = signed(0, payOnce(v(5), 799, "invoice 17"));
    assertThat(refusals(signed(0, tooMuch), all)).containsExactly("insufficient-balance");
    block(all);
    assertThat(state().account(v(1)).balance()).isZero();
  }

  @Test
  void aReceiptIsProvenAbsentAndThenPresent() {
    StateKey at =
        Mappings.receiptStateKey(NetworkId.TESTNET, ChainKind.ALPHA, v(1), INVOICE.nonce());
    StateProof absent = state().prove(at).orElseThrow();
    assertThat(absent.value()).isEmpty();
    assertThat(absent.verify(state().root())).isTrue();
    block(signed(0, INVOICE));
    assertThat(absent.verify(state().root())).isFalse();
    StateProof present = state().prove(at).orElseThrow();
    assertThat(present.verify(state().root())).isTrue();
    Receipt receipt = Receipt.CODEC.decode(present.value().orElseThrow()).orThrow();
    assertThat(receipt)
        .isEqualTo(
            new Receipt(
                signed(0, INVOICE).id(),
                chains.alpha.chain(),
                1,
                0,
                Receipt.hashRecipientAmountAndMemo(INVOICE)));
    assertThat(receipt.matches(payUntil(v(2), 250, 9))).isTrue();
    assertThat(
            List.of(
                Records.with(INVOICE, "amount", 251L),
                Records.with(INVOICE, "recipient", v(3)),
                Records.with(INVOICE, "memo", Bytes.utf8("x"))))
        .noneMatch(receipt::matches);
    String address = TestChains.accountKey(ChainKind.ALPHA, v(1)).key();
    for (String other :
        List.of(address, address + ":", address + ":" + "0".repeat(32), at.key() + "0")) {
      assertThat(Records.with(present, "at", Records.with(at, "key", other)).verify(state().root()))
          .as(other)
          .isFalse();
    }
  }

  @Test
  void aReceiptIsNoAccount() {
    block(signed(0, INVOICE));
    List<PublicKey> owners = new ArrayList<>();
    state().forEachAccount((owner, account) -> owners.add(owner));
    assertThat(owners).hasSize(4);
    assertThat(new AccountCounter().continueCount(state().trees().getFirst(), 100))
        .contains(new AccountTotals(4, 3899));
  }

  @Test
  void aTransferIsValidUpToItsLastHeight() {
    block(signed(0, payUntil(v(2), 1, 1)));
    assertThat(refusals(signed(1, payUntil(v(2), 1, 1)))).containsExactly("transaction-expired");
    assertThat(add(1, payUntil(v(2), 1, 1))).isEqualTo("transaction-expired");
    assertThat(add(0, payUntil(v(2), 1, 1))).as("it has paid").isEqualTo("wrong-sequence");
  }

  @Test
  void anExpiredTransferFreesItsNumberAndThoseAfterIt() {
    add(0, payUntil(v(2), 1, 2));
    add(1, pay(v(2), 1));
    add(2, payUntil(v(2), 1, 2));
    add(3, INVOICE);
    block();
    assertThat(drops).isEmpty();
    block(signed(0, payUntil(v(2), 1, 2)));
    assertThat(drops).containsExactly("2 transaction-expired", "3 earlier-dropped");
    assertThat(add(2, INVOICE)).isEqualTo("accepted");
    block();
    assertThat(pool.size()).isEqualTo(2);
  }

  @Test
  void anOutsiderCannotHaveATransferRelayedThatIsAboutToExpire() {
    assertThat(add(0, payUntil(v(2), 1, 2), UNTRUSTED)).isEqualTo("expires-too-soon");
    assertThat(add(0, payUntil(v(2), 1, 3), UNTRUSTED)).isEqualTo("accepted");
    assertThat(
            add(
                1,
                payUntil(v(2), 1, 1),
                new Source("member", true, new Share(Share.Kind.VALIDATOR, "member"))))
        .isEqualTo("accepted");
  }

  @Test
  void aKeyWaitsOnlyOnce() {
    assertThat(pool.check(List.of(signed(0, INVOICE), signed(1, INVOICE)), UNTRUSTED))
        .hasExactlyElementsOfTypes(Check.Applies.class, Check.Refused.class);
    assertThat(add(0, INVOICE)).isEqualTo("accepted");
    assertThat(add(1, INVOICE)).isEqualTo("nonce-pending");
  }

  @Test
  void aKeyThatPaidThroughAnotherNodeDoesNotJamTheQueue() {
    add(0, pay(v(2), 1));
    add(1, INVOICE);
    add(2, pay(v(2), 1));
    block(signed(0, INVOICE));
    assertThat(drops).containsExactly("0 sequence-used", "1 nonce-used", "2 earlier-dropped");
    assertThat(pool.accountAfterPending(v(1)).nextSequence()).isEqualTo(1);
  }
}
