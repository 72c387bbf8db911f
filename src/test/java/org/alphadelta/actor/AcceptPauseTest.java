package org.alphadelta.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("reads the log of the process")
class AcceptPauseTest {
  private final ActorTestKit kit = ActorTestKit.create("pause");
  private final AtomicLong open = new AtomicLong(100);
  private final AtomicLong nanos = new AtomicLong();
  private final AcceptPause pause =
      new AcceptPause(
          kit.system(),
          "the test port",
          new AcceptPause.Descriptors() {
            @Override
            public long open() {
              return open.get();
            }

            @Override
            public long most() {
              return 1_000;
            }
          },
          nanos::get);

  @AfterEach
  void end() {
    kit.shutdownTestKit();
  }

  @Test
  void acceptsOnlyWhileDescriptorsAreLeftAndSaysSoOnceAMinute() {
    assertThat(pause.next().toCompletableFuture()).isCompleted();
    open.set(900);
    CompletableFuture<?> next =
        LoggingTestKit.warn("900 of 1000 file descriptors")
            .withOccurrences(1)
            .expect(
                kit.system(),
                () -> {
                  CompletableFuture<?> waiting = pause.next().toCompletableFuture();
                  await().pollDelay(Duration.ofMillis(700)).until(() -> !waiting.isDone());
                  return waiting;
                });
    open.set(800);
    await().atMost(Duration.ofSeconds(30)).until(next::isDone);
  }
}
