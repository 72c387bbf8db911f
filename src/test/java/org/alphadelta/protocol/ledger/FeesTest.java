package org.alphadelta.protocol.ledger;

import static org.alphadelta.protocol.governance.Actors.committee;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.pool.Share;
import org.alphadelta.protocol.ledger.pool.Source;
import org.alphadelta.protocol.ledger.pool.TransactionPool;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the fee in blocks and in the mempool. A transfer costs 1 credit, a memo byte 2 and a new
 * account 100. Keys 1 to 4 start with 1000 credits, and key 9 has no account.
 */
class FeesTest {
  private static final Source MEMBER =
      new Source("member", true, new Share(Share.Kind.VALIDATOR, "member"));

  private TestChains chains = chains(2);

  private static TestChains chains(long memoByteFee) {
    return TestChains.with(
        committee(4, 0), new ChainParameters(400, 5, 8, 2, 100, 3, 1, 0, memoByteFee, 100));
  }

  @ParameterizedTest
  @CsvSource({"2, 0, 1", "2, 300, 601", "9, 0, 101", "9, 300, 701"})
  void theFeeGrowsWithTheMemoAndWithANewAccount(int to, int memoBytes, long fee) {
    SignedTransaction tooMuch = pay(1, 0, to, 1001 - fee, memoBytes);
    SignedTransaction everything = pay(1, 0, to, 1000 - fee, memoBytes);

    assertThat(refusalInPool(pool(), tooMuch)).contains("insufficient-balance");
    assertThat(refusalInBlock(tooMuch)).contains("insufficient-balance");
    assertThat(refusalInPool(pool(), everything)).isEmpty();
    chains.alphaBlock(everything);
    assertThat(balance(1)).isZero();
  }

  @ParameterizedTest
  @CsvSource({"2, 1", "9, 101"})
  void noTransferPaysMoreThanItsHighestFee(int to, long fee) {
    assertThat(refusalInPool(pool(), limited(to, fee - 1))).contains("fee-above-limit");
    assertThat(refusalInBlock(limited(to, fee - 1))).contains("fee-above-limit");
    assertThat(refusalInPool(pool(), limited(to, fee))).isEmpty();
    assertThat(refusalInBlock(limited(to, fee))).isEmpty();

    chains.alphaBlock(limited(to, fee + 50));
    assertThat(balance(1)).isEqualTo(999 - fee);
  }

  @Test
  void onlyTheTransferThatCreatesAnAccountPaysForIt() {
    chains.alphaBlock(pay(1, 0, 9, 1, 0), pay(2, 0, 9, 1, 0));
    chains.alphaBlock(pay(3, 0, 9, 1, 0));

    assertThat(List.of(balance(1), balance(2), balance(3))).containsExactly(898L, 998L, 998L);
  }

  @Test
  void aWaitingTransferReservesTheHighestFeeAndPaysTheActualOne() {
    TransactionPool pool = pool();
    SignedTransaction waiting = pay(1, 0, 9, 898, 0);
    assertThat(refusalInPool(pool, waiting)).isEmpty();
    assertThat(refusalInPool(pool, pay(1, 1, 2, 1, 0))).contains("insufficient-balance");

    SignedTransaction sooner = pay(2, 0, 9, 1, 0);
    chains.alphaBlock(sooner);
    pool.recheckAfterBlock(chains.alpha.state(), next(), List.of(sooner));
    assertThat(pool.selectForNextBlock()).containsExactly(waiting);
    chains.alphaBlock(waiting);
    pool.recheckAfterBlock(chains.alpha.state(), next(), List.of(waiting));

    assertThat(balance(1)).isEqualTo(101);
    assertThat(refusalInPool(pool, pay(1, 1, 9, 100, 0))).isEmpty();
  }

  @Test
  void aFeeThatOverflowsCannotBePaid() {
    chains = chains(1L << 62);

    assertThat(refusalInPool(pool(), pay(1, 0, 9, 1, 4))).contains("insufficient-balance");
    assertThat(refusalInBlock(pay(1, 0, 9, 1, 4))).contains("insufficient-balance");
  }

  private SignedTransaction pay(int from, long sequence, int to, long amount, int memoBytes) {
    Payload transfer = new Payload.TransferPublic(v(to), amount, Bytes.of(new byte[memoBytes]));
    return TestChains.sign(chains.alpha.chain(), Actors.pair(from), sequence, transfer);
  }

  private SignedTransaction limited(int to, long maxFee) {
    Payload transfer = new Payload.TransferPublic(v(to), 1).withMaxFee(maxFee);
    return TestChains.sign(chains.alpha.chain(), Actors.pair(1), 0, transfer);
  }

  private long balance(int owner) {
    return chains.alpha.state().account(v(owner)).balance();
  }

  private BlockContext next() {
    return chains.alpha.nextBlockContext(Optional.empty());
  }

  private TransactionPool pool() {
    return new TransactionPool(100, chains.alpha.state(), next(), (dropped, reason) -> {});
  }

  private static Optional<String> refusalInPool(TransactionPool pool, SignedTransaction transfer) {
    return pool.add(transfer, MEMBER, TestChains.VERIFIER)
            instanceof TransactionPool.Check.Refused refused
        ? Optional.of(refused.rejection().code())
        : Optional.empty();
  }

  private Optional<String> refusalInBlock(SignedTransaction transfer) {
    Selection selection =
        Execution.selectTransactions(
            chains.alpha.state(), next(), List.of(transfer), TestChains.VERIFIER);
    return selection.refused().values().stream().map(rejection -> rejection.code()).findFirst();
  }
}
