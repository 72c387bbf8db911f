package org.alphadelta.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FollowUpQueueTest {
  private final List<Thread> threads = new CopyOnWriteArrayList<>();

  private final CompletableFuture<Boolean> disk = new CompletableFuture<>();
  private final ExecutorService pool =
      FollowUpQueue.createPool(
          3,
          task -> {
            threads.add(new Thread(task));
            return threads.getLast();
          });

  @BeforeEach
  void awaitSleep() {
    while (!threads.stream()
        .allMatch(one -> String.valueOf(LockSupport.getBlocker(one)).contains("Semaphore"))) {
      Thread.onSpinWait();
    }
  }

  @AfterEach
  void stop() {
    disk.complete(true);
    pool.close();
  }

  private CompletableFuture<Thread> submit() {
    return CompletableFuture.supplyAsync(Thread::currentThread, pool);
  }

  /**
   * Returns the last follow-up of a task that then waits for the disk, as its other follow-up does.
   */
  private CompletableFuture<Thread> followUpOfBlockedTasks() {
    CompletableFuture<List<CompletableFuture<Thread>>> submitted = new CompletableFuture<>();
    pool.execute(
        () -> {
          pool.execute(disk::join);
          submitted.complete(List.of(submit()));
          disk.join();
        });
    return submitted.join().getFirst();
  }

  @Test
  void followUpsStayOnTheirThread() {
    Thread warm = submit().join();
    awaitSleep();
    CompletableFuture<Thread> followUp = followUpOfBlockedTasks();
    disk.complete(true);
    assertThat(followUp.join()).isSameAs(warm);
  }

  @Test
  void aFollowUpIsRescuedWithoutATaskFromOutside() {
    assertThat(followUpOfBlockedTasks()).succeedsWithin(ActorSystemRun.PATIENCE);
  }

  @Test
  void aTaskFromOutsideDoesNotWaitForABlockedThread() {
    CompletableFuture<Thread> followUp = followUpOfBlockedTasks();
    assertThat(submit()).succeedsWithin(ActorSystemRun.PATIENCE);
    assertThat(followUp).succeedsWithin(ActorSystemRun.PATIENCE);
  }
}
