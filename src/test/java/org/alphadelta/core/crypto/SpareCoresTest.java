package org.alphadelta.core.crypto;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.Uninterruptibles;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.alphadelta.core.UnsafeState;
import org.junit.jupiter.api.Test;

class SpareCoresTest {
  /** The tasks wait for each other, so each has its own thread. */
  @Test
  void theCallerGetsTheFailureOfEitherThread() {
    Thread caller = Thread.currentThread();
    for (boolean failsOnCaller : List.of(false, true)) {
      UnsafeState damage = new UnsafeState("a damaged page");
      CountDownLatch begun = new CountDownLatch(2);
      Supplier<String> task =
          () -> {
            begun.countDown();
            Uninterruptibles.awaitUninterruptibly(begun);
            if (Thread.currentThread().equals(caller) == failsOnCaller) {
              throw damage;
            }
            return "read";
          };

      assertThatThrownBy(() -> SpareCores.getAllInParallel(List.of(task, task))).isSameAs(damage);
    }
  }
}
