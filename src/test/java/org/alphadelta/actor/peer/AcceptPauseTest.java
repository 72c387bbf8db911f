package org.alphadelta.actor.peer;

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

  private CompletableFuture<?> next() {
    CompletableFuture<Boolean> open = new CompletableFuture<>();
    Thread.startVirtualThread(
        () -> {
          try {
            pause.awaitDescriptors();
            open.complete(true);
          } catch (InterruptedException e) {
            open.completeExceptionally(e);
          }
        });
    return open;
  }

  @Test
  void acceptsOnlyWhileDescriptorsAreLeftAndSaysSoOnceAMinute() {
    assertThat(next()).succeedsWithin(Duration.ofSeconds(30));
    open.set(900);
    CompletableFuture<?> next =
        LoggingTestKit.warn("900 of 1000 file descriptors")
            .withOccurrences(1)
            .expect(
                kit.system(),
                () -> {
                  CompletableFuture<?> waiting = next();
                  await().pollDelay(Duration.ofMillis(700)).until(() -> !waiting.isDone());
                  return waiting;
                });
    open.set(800);
    await().atMost(Duration.ofSeconds(30)).until(next::isDone);
  }
}
