package org.alphadelta.storage.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import org.alphadelta.core.log.Upkeep;
import org.alphadelta.core.log.UpkeepTask;
import org.junit.jupiter.api.Test;

class MaintenanceTest {
  private static final Runnable FAILING =
      () -> {
        throw new IllegalStateException("broken");
      };

  private final Upkeep upkeep = new Upkeep();
  private final Queue<Runnable> started = new ArrayDeque<>();
  private long nanos;
  private final Maintenance pruning =
      new Maintenance(UpkeepTask.PRUNING, Path.of("blocks"), upkeep, started::add, () -> nanos);

  @Test
  void aFailureLastsUntilARetrySucceedsEvenIfNothingIsDueAnyMore() {
    pruning.startIfDue(() -> true, () -> FAILING);
    pruning.startIfDue(() -> true, () -> FAILING);
    started.remove().run();
    pruning.startIfDue(() -> true, () -> FAILING);
    assertThat(started).isEmpty();

    nanos += Maintenance.RETRY_DELAY.toNanos();
    pruning.startIfDue(() -> false, () -> () -> {});
    assertThat(upkeep.failures()).hasSize(1);
    started.remove().run();
    assertThat(upkeep.failures()).isEmpty();

    pruning.startIfDue(() -> false, () -> FAILING);
    assertThat(started).isEmpty();
  }

  @Test
  void workThatTheClosingOfItsStoreEndsIsNoFailure() {
    pruning.startIfDue(() -> true, () -> FAILING);
    pruning.close();
    started.remove().run();
    assertThat(upkeep.failures()).isEmpty();
  }
}
