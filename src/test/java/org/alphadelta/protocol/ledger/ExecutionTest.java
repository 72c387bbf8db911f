package org.alphadelta.protocol.ledger;

import static org.alphadelta.core.Hashes.OTHER;
import static org.alphadelta.protocol.governance.Actors.committee;
import static org.alphadelta.protocol.governance.Actors.pair;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.alphadelta.protocol.ledger.TestChains.VERIFIER;
import static org.alphadelta.protocol.ledger.TestChains.pay;
import static org.alphadelta.protocol.ledger.TestChains.sign;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signature;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.TermsBuilder;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.BlockLimits;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExecutionTest {

  private final TestChains chains = new TestChains(committee(4, 1), 0);
  private final ChainHead head = chains.alpha;

  @ParameterizedTest
  @CsvSource({"999,", "1000,insufficient-balance", "9223372036854775807,insufficient-balance"})
  void aTransferCostsAmountAndFee(long amount, String code) {
    Optional<Rejection> refused = check(head, sign(head, pair(1), pay(v(9), amount)));
    assertThat(refused.map(Rejection::code)).isEqualTo(Optional.ofNullable(code));
  }

  @Test
  void aTransferMovesTheAmountAndDestroysTheFee() {
    SignedTransaction transfer = sign(head, pair(1), pay(v(9), 10));
    assertThat(chains.alphaBlock(transfer).block().transactions()).containsExactly(transfer);
    assertThat(chains.alpha.state().account(v(1))).isEqualTo(new Account(989, 1));
    assertThat(chains.alpha.state().account(v(9))).isEqualTo(new Account(10, 0));
  }

  @Test
  void aTransferToOneselfCostsTheFee() {
    chains.alphaBlock(sign(head, pair(1), pay(v(1), 10)));
    assertThat(chains.alpha.state().account(v(1))).isEqualTo(new Account(999, 1));
  }

  @Test
  void aMemoIsSignedAndBoundedAndChangesNoBalance() {
    int most = Payload.TransferPublic.MAX_MEMO_BYTES;
    SignedTransaction noted =
        sign(head, pair(1), new Payload.TransferPublic(v(9), 10, Bytes.of(new byte[most])));
    SignedTransaction stripped =
        new SignedTransaction(sign(head, pair(1), pay(v(9), 10)).transaction(), noted.signature());
    assertThat(check(head, stripped).map(Rejection::code)).contains("bad-signature");
    chains.alphaBlock(SignedTransaction.CODEC.decode(noted.canonical()).orThrow());
    assertThat(chains.alpha.state().account(v(1))).isEqualTo(new Account(989, 1));
    assertThatThrownBy(() -> new Payload.TransferPublic(v(9), 10, Bytes.of(new byte[most + 1])))
        .hasMessageContainingAll("896", "897");
  }

  @Test
  void aBalanceDoesNotOverflow() {
    SortedMap<PublicKey, Account> accounts = new TreeMap<>();
    accounts.put(v(1), new Account(100, 0));
    accounts.put(v(2), new Account(Long.MAX_VALUE - 5, 0));
    ChainState rich = ChainState.of(NetworkId.TESTNET, ChainKind.ALPHA, accounts);
    BlockContext context = head.nextBlockContext(Optional.empty());
    assertThat(
            check(rich, context, sign(head.chain(), pair(1), 0, pay(v(2), 6))).map(Rejection::code))
        .contains("balance-overflow");
    assertThat(check(rich, context, sign(head.chain(), pair(1), 0, pay(v(2), 5)))).isEmpty();
  }

  @Test
  void onlyTheExactNextSequenceIsTaken() {
    chains.alphaBlock(sign(head, pair(1), pay(v(9), 1)));
    for (long sequence : new long[] {0, 2, Long.MAX_VALUE}) {
      Rejection refused =
          check(chains.alpha, sign(head.chain(), pair(1), sequence, pay(v(9), 1))).orElseThrow();
      assertThat(refused).isEqualTo(LedgerRejections.wrongSequence(v(1), sequence, 1));
    }
    assertThat(check(chains.alpha, sign(head.chain(), pair(1), 1, pay(v(9), 1)))).isEmpty();
  }

  /** Covers all governance payloads: submitting, voting, attesting readiness and withdrawing. */
  @Test
  void governanceIsFreeAndUsesUpASequenceNumber() {
    ProposalTerms terms = chains.terms(20);
    SignedTransaction submit = sign(chains.alpha, pair(1), new Payload.SubmitProposal(terms));
    Hash id = terms.id(chains.alpha.chain(), v(1), 0);
    List<Payload> payloads =
        List.of(
            new Payload.CastVote(id, Ballot.YES),
            new Payload.AttestReadiness(id, terms.alphaExpectedHash(), terms.deltaExpectedHash()),
            new Payload.WithdrawProposal(id));
    assertThat(chains.alphaBlock(submit).block().transactions()).containsExactly(submit);
    for (int used = 1; used <= payloads.size(); used++) {
      assertThat(chains.alpha.state().account(v(1)))
          .isEqualTo(new Account(TestChains.START_BALANCE, used));
      SignedTransaction next = sign(chains.alpha, pair(1), payloads.get(used - 1));
      chains.alphaBlock(next);
      assertThat(check(chains.alpha, next).orElseThrow())
          .as("a replay")
          .isEqualTo(LedgerRejections.wrongSequence(v(1), used, used + 1));
    }
    assertThat(chains.alpha.state().account(v(1)))
        .isEqualTo(new Account(TestChains.START_BALANCE, payloads.size() + 1));
  }

  @Test
  void everyPayloadIsBoundToItsChainAndSequence() {
    ProposalTerms terms = chains.terms(20);
    List<Payload> payloads =
        List.of(
            pay(v(2), 1),
            new Payload.SubmitProposal(terms),
            new Payload.WithdrawProposal(OTHER),
            new Payload.CastVote(OTHER, Ballot.YES),
            new Payload.AttestReadiness(OTHER, OTHER, OTHER));
    ChainId own = head.chain();
    List<ChainId> others =
        List.of(
            chains.delta.chain(),
            new ChainId(NetworkId.DEVNET, 0, ChainKind.ALPHA, own.genesis()),
            new ChainId(NetworkId.TESTNET, 1, ChainKind.ALPHA, own.genesis()),
            new ChainId(NetworkId.TESTNET, 0, ChainKind.ALPHA, OTHER));
    for (Payload payload : payloads) {
      for (ChainId other : others) {
        SignedTransaction foreign = sign(other, pair(1), 0, payload);
        assertThat(code(foreign)).isEqualTo("wrong-chain");
        Transaction moved = new Transaction(own, v(1), 0, payload);
        assertThat(code(new SignedTransaction(moved, foreign.signature())))
            .isEqualTo("bad-signature");
      }
      assertThat(code(sign(own, pair(1), 1, payload))).isEqualTo("wrong-sequence");
    }
  }

  @Test
  void aSignatureCountsOnlyForItsContentAndSender() {
    SignedTransaction good = sign(head, pair(1), pay(v(9), 1));
    for (SignedTransaction forged :
        List.of(
            new SignedTransaction(
                sign(head, pair(1), pay(v(9), 2)).transaction(), good.signature()),
            new SignedTransaction(
                sign(head, pair(2), pay(v(9), 1)).transaction(), good.signature()),
            new SignedTransaction(good.transaction(), Signature.of(new byte[Signature.LENGTH])))) {
      assertThat(code(forged)).isEqualTo("bad-signature");
    }
  }

  @Test
  void aTransactionReplayedOnItsOwnChainIsRefused() {
    SignedTransaction once = sign(head, pair(1), pay(v(9), 1));
    chains.alphaBlock(once);
    assertThat(check(chains.alpha, once).orElseThrow().code()).isEqualTo("wrong-sequence");
  }

  @Test
  void deltaTakesTransfersAlone() {
    ChainHead delta = chains.delta;
    BlockContext context = delta.nextBlockContext(chains.view.at(0));
    for (Payload payload :
        List.of(
            new Payload.SubmitProposal(chains.terms(20)),
            new Payload.WithdrawProposal(OTHER),
            new Payload.CastVote(OTHER, Ballot.YES),
            new Payload.AttestReadiness(OTHER, OTHER, OTHER))) {
      assertThat(check(delta.state(), context, sign(delta, pair(1), payload)).orElseThrow().code())
          .isEqualTo("not-alpha");
    }
    assertThat(check(delta.state(), context, sign(delta, pair(1), pay(v(2), 1)))).isEmpty();
  }

  @Test
  void oneBadTransactionMakesTheBlockInvalidAndNamesIt() {
    SignedTransaction good = sign(head, pair(1), pay(v(9), 1));
    SignedTransaction bad = sign(head.chain(), pair(2), 7, pay(v(9), 1));
    ExecutionResult result =
        Execution.execute(
            head.state(), head.nextBlockContext(Optional.empty()), List.of(good, bad), VERIFIER);
    assertThat(result)
        .isEqualTo(
            new ExecutionResult.Refused(
                LedgerRejections.badTransaction(
                    1, bad.id(), LedgerRejections.wrongSequence(v(2), 7, 0))));
  }

  @Test
  void aProposerTakesWhatAppliesInOrder() {
    SignedTransaction first = sign(head.chain(), pair(1), 0, pay(v(9), 1));
    SignedTransaction second = sign(head.chain(), pair(1), 1, pay(v(9), 1));
    SignedTransaction gap = sign(head.chain(), pair(2), 1, pay(v(9), 1));
    SignedTransaction spent = sign(head.chain(), pair(9), 0, pay(v(1), 2));
    SignedTransaction fits = sign(head.chain(), pair(9), 0, pay(v(1), 1));
    Selection selection =
        Execution.selectTransactions(
            head.state(),
            head.nextBlockContext(Optional.empty()),
            List.of(second, first, second, gap, first, spent, fits),
            VERIFIER);
    assertThat(selection.transactions()).containsExactly(first, second, fits);
    assertThat(selection.refused().get(gap.id()).code()).isEqualTo("wrong-sequence");
    assertThat(selection.refused().get(spent.id()).code()).isEqualTo("insufficient-balance");
    ExecutionResult executed =
        Execution.execute(
            head.state(),
            head.nextBlockContext(Optional.empty()),
            selection.transactions(),
            VERIFIER);
    assertThat(executed).isEqualTo(new ExecutionResult.Done(selection.executed()));
  }

  @Test
  void aBlockIsBounded() {
    BlockContext context = head.nextBlockContext(Optional.empty());
    List<SignedTransaction> transfers = transfers(BlockLimits.MAX_TRANSACTIONS + 1);
    assertThat(
            Execution.selectTransactions(richly(), context, transfers, (k, m, s) -> true)
                .transactions())
        .hasSizeLessThanOrEqualTo(BlockLimits.MAX_TRANSACTIONS)
        .hasSizeGreaterThan(5_000);
    ExecutionResult tooMany = Execution.execute(richly(), context, transfers, (k, m, s) -> true);
    assertThat(((ExecutionResult.Refused) tooMany).rejection().code()).isEqualTo("block-too-large");
  }

  private List<SignedTransaction> transfers(int count) {
    List<SignedTransaction> all = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      all.add(
          new SignedTransaction(
              new Transaction(head.chain(), v(1), i, pay(v(2), 1)),
              Signature.of(new byte[Signature.LENGTH])));
    }
    return all;
  }

  private static ChainState richly() {
    SortedMap<PublicKey, Account> accounts = new TreeMap<>();
    accounts.put(v(1), new Account(1_000_000, 0));
    return ChainState.of(NetworkId.TESTNET, ChainKind.ALPHA, accounts);
  }

  private String code(SignedTransaction transaction) {
    return check(head, transaction).orElseThrow().code();
  }

  private static Optional<Rejection> check(ChainHead at, SignedTransaction one) {
    return check(at.state(), at.nextBlockContext(Optional.empty()), one);
  }

  private static Optional<Rejection> check(
      ChainState state, BlockContext context, SignedTransaction one) {
    return new WorkingState(state, context, VERIFIER).apply(one, one.canonical().length());
  }

  /** Without a resubmission pause, one member could fill a block with keys to validate. */
  @Test
  void aBlockHoldsOneProposalOfEachMember() {
    ChainParameters noPause = Records.with(TestChains.PARAMETERS, "resubmissionPause", 0L);
    BlockContext context =
        new BlockContext(
            head.chain(), noPause, 0, head.committee(), 1, head.hash(), Optional.empty());
    ProposalTerms terms = TermsBuilder.from(head.chain(), committee(4, 1)).activation(40).build();
    Payload submit = new Payload.SubmitProposal(terms);
    Payload withdraw = new Payload.WithdrawProposal(terms.id(head.chain(), v(1), 0));
    SignedTransaction second = sign(head.chain(), pair(1), 2, submit);
    List<SignedTransaction> candidates =
        List.of(
            sign(head.chain(), pair(1), 0, submit),
            sign(head.chain(), pair(1), 1, withdraw),
            second,
            sign(head.chain(), pair(2), 0, submit));
    assertThat(
            Execution.selectTransactions(head.state(), context, candidates, TestChains.VERIFIER)
                .refused())
        .containsOnlyKeys(second.id())
        .allSatisfy((id, why) -> assertThat(why.code()).isEqualTo("second-proposal"));
  }
}
