package org.alphadelta.chaos.run;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;

/**
 * Turns Ctrl-C and SIGTERM into a request to stop. The process stays alive until {@link #close}, so
 * that the command can stop its nodes, close the history and print what it has found.
 */
public final class Interruption implements BooleanSupplier, AutoCloseable {
  private static final Duration LONGEST_CLEANUP = Duration.ofMinutes(1);

  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread hook = new Thread(this::requestStopAndAwaitCleanup, "end-chaos-run");
  private volatile boolean requested;

  public Interruption() {
    Runtime.getRuntime().addShutdownHook(hook);
  }

  private void requestStopAndAwaitCleanup() {
    requested = true;
    if (!Uninterruptibles.awaitUninterruptibly(closed, LONGEST_CLEANUP)) {
      ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    }
  }

  @Override
  public boolean getAsBoolean() {
    return requested;
  }

  @Override
  public void close() {
    closed.countDown();
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException shuttingDown) {
      // The hook is running, and ends now.
    }
  }
}
