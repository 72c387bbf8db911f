package org.alphadelta.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.actor.Cancellable;
import akka.actor.Scheduler;
import akka.actor.SchedulerException;
import akka.event.NoLogging;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import scala.concurrent.ExecutionContext;
import scala.runtime.BoxedUnit;

class SleepingSchedulerTest {
  private static final ExecutionContext DIRECT =
      ExecutionContext.fromExecutor(Runnable::run, failure -> BoxedUnit.UNIT);
  private static final Duration SOON = Duration.ofMillis(5);
  private static final Duration NEVER = Duration.ofNanos(Long.MAX_VALUE);

  private final List<String> ran = new CopyOnWriteArrayList<>();
  private Thread thread;
  private final SleepingScheduler scheduler =
      new SleepingScheduler(
          ConfigFactory.parseString("akka.scheduler.tick-duration = 1 ms"),
          NoLogging.getInstance(),
          task -> thread = new Thread(task));

  @AfterEach
  void endsItsThread() throws InterruptedException {
    scheduler.close();
    assertThat(thread.join(ActorSystemRun.PATIENCE)).isTrue();
  }

  private Cancellable once(Duration delay, String name) {
    return scheduler.scheduleOnce(delay, () -> ran.add(name), DIRECT);
  }

  @Test
  void wakesForAnEarlierTimerAndSurvivesAFailingOne() {
    Cancellable late = once(NEVER, "late");
    await().until(() -> thread.getState() == Thread.State.TIMED_WAITING);
    Cancellable first = once(SOON, "first");
    scheduler.scheduleOnce(
        SOON,
        () -> {
          throw new IllegalStateException();
        },
        DIRECT);
    once(SOON, "second");

    await().until(() -> ran.equals(List.of("first", "second")));
    assertThat(List.of(first.cancel(), late.cancel(), late.cancel()))
        .containsExactly(false, true, false);
  }

  @Test
  void repeatsUntilCancelledEvenDuringARun() {
    CompletableFuture<Cancellable> timer = new CompletableFuture<>();
    Runnable poll =
        () -> {
          ran.add("poll");
          if (ran.size() == 3 && timer.join().cancel()) {
            once(SOON.multipliedBy(10), "end");
          }
        };
    timer.complete(scheduler.scheduleAtFixedRate(SOON, SOON, poll, DIRECT));

    await().until(() -> ran.equals(List.of("poll", "poll", "poll", "end")));
  }

  @Test
  void closesAsAkkaExpects() {
    once(NEVER, "dropped");
    scheduler.scheduleOnce(NEVER, (Scheduler.TaskRunOnClose) () -> ran.add("cleanup"), DIRECT);
    scheduler.close();

    assertThat(ran).containsExactly("cleanup");
    assertThatThrownBy(() -> once(Duration.ZERO, "refused"))
        .isInstanceOf(IllegalStateException.class)
        .hasCauseInstanceOf(SchedulerException.class);
  }
}
