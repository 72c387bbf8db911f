package org.alphadelta.core.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignatureVerifier;
import org.junit.jupiter.api.Test;

class VerifiedSignaturesTest {
  private static final int MAX = 4;
  private static final Set<Thread.State> WAITS = Set.of(Thread.State.BLOCKED, Thread.State.WAITING);
  private static final KeyPair PAIR = pair(1);

  private final AtomicInteger checked = new AtomicInteger();
  private final SignatureVerifier verifier =
      new VerifiedSignatures(
          (key, message, signature) -> {
            checked.incrementAndGet();
            return Ed25519.verifier().verify(key, message, signature);
          },
          MAX);

  private static KeyPair pair(int seed) {
    byte[] bytes = new byte[KeyPair.SEED_LENGTH];
    bytes[0] = (byte) seed;
    return KeyPair.ofSeed(Bytes.of(bytes));
  }

  private static Bytes message(int number) {
    return Bytes.utf8("message " + number);
  }

  private boolean verify(int number) {
    return verifier.verify(PAIR.publicKey(), message(number), PAIR.sign(message(number)));
  }

  @Test
  void aValidSignatureIsCheckedOnce() {
    assertThat(verify(1)).isTrue();
    assertThat(verify(1)).isTrue();
    assertThat(checked).hasValue(1);
  }

  @Test
  void expectedSignaturesAreCheckedAheadUntilOneIsForged() {
    List<Integer> numbers = IntStream.range(0, 1_000).boxed().toList();
    verifier.preverify(numbers.subList(0, 10), (number, by) -> verify(number));
    assertThat(checked).hasValue(10);

    Signature forged = PAIR.sign(message(-1));
    verifier.preverify(
        numbers, (number, by) -> by.verify(PAIR.publicKey(), message(number), forged));
    assertThat(checked).hasValueBetween(11, numbers.size() / 2);
  }

  /** As when a transaction comes from a peer while the block that holds it is validated. */
  @Test
  void aSignatureThatTwoThreadsAskAboutIsCheckedOnce() throws InterruptedException {
    CompletableFuture<Boolean> result = new CompletableFuture<>();
    SignatureVerifier slow =
        new VerifiedSignatures(
            (key, message, signature) -> {
              checked.incrementAndGet();
              return result.join();
            });
    Signature signature = PAIR.sign(message(1));
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      Thread thread = new Thread(() -> slow.verify(PAIR.publicKey(), message(1), signature));
      threads.add(thread);
      thread.start();
      await().until(() -> WAITS.contains(thread.getState()));
    }
    result.complete(true);
    for (Thread thread : threads) {
      thread.join();
    }
    assertThat(checked).hasValue(1);
  }

  @Test
  void aValidSignatureVouchesForNoOtherSignatureKeyOrMessage() {
    verify(1);
    Signature valid = PAIR.sign(message(1));
    Signature other = pair(2).sign(message(1));
    PublicKey outsider = pair(2).publicKey();
    assertThat(verifier.verify(PAIR.publicKey(), message(1), other)).isFalse();
    assertThat(verifier.verify(outsider, message(1), valid)).isFalse();
    assertThat(verifier.verify(PAIR.publicKey(), message(2), valid)).isFalse();
  }

  @Test
  void doesNotCacheAnInvalidSignature() {
    verify(1);
    for (int i = 0; i < 10 * MAX; i++) {
      verifier.verify(PAIR.publicKey(), message(i), pair(2).sign(message(i)));
    }
    checked.set(0);
    assertThat(verify(1)).isTrue();
    assertThat(checked).hasValue(0);
  }

  @Test
  void keepsWhatIsUsedAndForgetsTheOldest() {
    for (int i = 1; i <= 10 * MAX; i++) {
      assertThat(verify(i)).isTrue();
      assertThat(verify(0)).isTrue();
    }
    assertThat(checked).as("the one in use is checked once").hasValue(10 * MAX + 1);
    verify(1);
    assertThat(checked).as("the oldest is checked again").hasValue(10 * MAX + 2);
  }

  /** Each check ends only when a second thread has begun one. */
  @Test
  void manyExpectedSignaturesAreCheckedSideBySide() {
    Set<Thread> threads = ConcurrentHashMap.newKeySet();
    verifier.preverify(
        IntStream.range(0, 16).boxed().toList(),
        (number, by) -> {
          threads.add(Thread.currentThread());
          await()
              .pollInSameThread()
              .pollDelay(Duration.ZERO)
              .atMost(Duration.ofSeconds(60))
              .until(() -> threads.size() > 1);
          return true;
        });
    assertThat(threads).hasSizeGreaterThan(1);
  }
}
