package org.alphadelta.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.crypto.VerifiedSignatures;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.PeerClass;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Uses the real thread and real signatures. */
@Isolated("measures shares of real time")
class SignatureChecksTest {
  private final TestChains chains = new TestChains(Actors.committee(4, 0), 1000);
  private final AtomicInteger checked = new AtomicInteger();
  private final SignatureVerifier verifier =
      new VerifiedSignatures(
          (key, message, signature) -> {
            checked.incrementAndGet();
            return TestChains.VERIFIER.verify(key, message, signature);
          });
  private final SignatureChecks checks =
      new SignatureChecks(verifier, ProcessorDemand.alwaysBusy());
  private final BlockingQueue<SignatureChecks.Checked<SignedTransaction>> told =
      new ArrayBlockingQueue<>(100);

  private SignedTransaction pay(long sequence) {
    return TestChains.sign(
        chains.alpha.chain(), Actors.pair(1), sequence, TestChains.pay(Actors.v(2), 1));
  }

  private SignedTransaction forged(long sequence) {
    return new SignedTransaction(pay(sequence).transaction(), pay(sequence + 1).signature());
  }

  private SignatureChecks.Checked<SignedTransaction> check(SignedTransaction... claims)
      throws InterruptedException {
    checks.verifyAsync(
        PeerClass.UNTRUSTED,
        CostAccount.single("peer"),
        List.of(claims),
        SignedTransaction::verify,
        told::add);
    SignatureChecks.Checked<SignedTransaction> result =
        told.poll(ActorSystemRun.PATIENCE.toSeconds(), TimeUnit.SECONDS);
    assertThat(result).isNotNull();
    return result;
  }

  @Test
  void reportsAndCachesValidSignatures() throws InterruptedException {
    assertThat(check(pay(0), pay(1)))
        .isEqualTo(new SignatureChecks.Checked<>(List.of(pay(0), pay(1)), Optional.empty()));
    assertThat(pay(0).verify(verifier)).isTrue();
    assertThat(checked).hasValue(2);
  }

  @Test
  void aMessageCostsNothingMoreAfterItsFirstForgedSignature() throws InterruptedException {
    assertThat(check(pay(0), forged(1), forged(2), pay(3)))
        .isEqualTo(new SignatureChecks.Checked<>(List.of(pay(0)), Optional.of(forged(1))));
    assertThat(checked).hasValue(2);
  }

  @Test
  void anEmptyMessageIsAnsweredToo() throws InterruptedException {
    assertThat(check()).isEqualTo(new SignatureChecks.Checked<>(List.of(), Optional.empty()));
  }

  /** Each check appears to take 10 ms, and untrusted peers get a fifth of a core. */
  @Test
  void untrustedPeersStayWithinTheirCpuBudget() throws InterruptedException {
    AtomicLong worked = new AtomicLong();
    SignatureChecks slow =
        new SignatureChecks(
            verifier,
            ProcessorDemand.alwaysBusy(),
            () -> System.nanoTime() + worked.get(),
            worked::get);
    BiPredicate<Integer, SignatureVerifier> costly =
        (claim, with) -> worked.addAndGet(TimeUnit.MILLISECONDS.toNanos(10)) > 0;
    List<Integer> claims = Collections.nCopies(30, 1);
    CountDownLatch done = new CountDownLatch(1);
    long start = System.nanoTime();
    slow.verifyAsync(
        PeerClass.UNTRUSTED,
        CostAccount.single("peer"),
        claims,
        costly,
        result -> done.countDown());
    assertThat(done.await(ActorSystemRun.PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    assertThat(System.nanoTime() - start).isGreaterThan(TimeUnit.MILLISECONDS.toNanos(900));
  }

  /** The clock stands still, so a peer that is charged more than its burst never runs again. */
  @Test
  void aPeerDoesNotPayForTimeInWhichTheThreadDidNotRun() throws InterruptedException {
    SignatureChecks stopped =
        new SignatureChecks(
            verifier, ProcessorDemand.alwaysBusy(), () -> 0, SignatureChecks::threadCpuNanos);
    BiPredicate<Integer, SignatureVerifier> preempted =
        (claim, with) -> {
          Uninterruptibles.sleepUninterruptibly(Duration.ofNanos(PeerWork.BURST_NANOS));
          return true;
        };
    CountDownLatch done = new CountDownLatch(1);
    stopped.verifyAsync(
        PeerClass.MEMBER,
        CostAccount.single("peer"),
        List.of(1, 2),
        preempted,
        result -> done.countDown());
    assertThat(done.await(ActorSystemRun.PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void exceptionInOneCheckDoesNotBlockOtherChecks() throws InterruptedException {
    CountDownLatch waiting = new CountDownLatch(1);
    checks.verifyAsync(
        PeerClass.UNTRUSTED,
        CostAccount.single("bug"),
        List.of(1),
        (claim, with) -> {
          Thread.currentThread().setUncaughtExceptionHandler((thread, bug) -> {});
          while (waiting.getCount() > 0) {
            Thread.onSpinWait();
          }
          throw new IllegalStateException("a bug");
        },
        result -> {});
    checks.verifyAsync(
        PeerClass.UNTRUSTED,
        CostAccount.single("p"),
        List.of(pay(0)),
        SignedTransaction::verify,
        told::add);
    waiting.countDown();
    assertThat(told.poll(ActorSystemRun.PATIENCE.toSeconds(), TimeUnit.SECONDS)).isNotNull();
  }

  @Test
  void theCallerVerifiesAFewSignaturesWhileTheBudgetLasts() {
    AtomicLong now = new AtomicLong();
    AtomicLong worked = new AtomicLong();
    SignatureChecks timed =
        new SignatureChecks(verifier, ProcessorDemand.alwaysBusy(), now::get, worked::get);
    long costNanos = PeerWork.BURST_NANOS * Runtime.getRuntime().availableProcessors();
    List<CompletableFuture<Thread>> threads =
        List.of(new CompletableFuture<>(), new CompletableFuture<>());
    for (CompletableFuture<Thread> thread : threads) {
      timed.verifyOnAllCores(
          CostAccount.single("member"),
          List.of(1),
          (claim, with) -> worked.addAndGet(costNanos) > 0,
          result -> thread.complete(Thread.currentThread()));
    }
    assertThat(threads.getFirst()).isCompletedWithValue(Thread.currentThread());
    assertThat(threads.getLast()).isNotDone();
    now.set(TimeUnit.SECONDS.toNanos(1));
    assertThat(threads.getLast()).succeedsWithin(ActorSystemRun.PATIENCE);
  }

  @Test
  void slicesRunSideBySideAndTheFirstForgeryCounts() {
    int threads = Math.min(2, Runtime.getRuntime().availableProcessors());
    CountDownLatch together = new CountDownLatch(threads);
    List<Integer> claims = IntStream.range(0, 3 * SignatureChecks.SLICE).boxed().toList();
    int forged = SignatureChecks.SLICE + 5;
    CompletableFuture<SignatureChecks.Checked<Integer>> result = new CompletableFuture<>();
    checks.verifyOnAllCores(
        CostAccount.single("member"),
        claims,
        (claim, with) -> {
          together.countDown();
          return Uninterruptibles.awaitUninterruptibly(together, ActorSystemRun.PATIENCE)
              && claim < forged;
        },
        result::complete);
    assertThat(result.join())
        .isEqualTo(new SignatureChecks.Checked<>(claims.subList(0, forged), Optional.of(forged)));
  }
}
