package org.alphadelta.app;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.alphadelta.actor.Stop;
import org.alphadelta.cli.Failures;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.store.disk.DiskFailure;
import org.jspecify.annotations.Nullable;

/**
 * Runs a node on one machine of a clustered validator until the machine gains or loses the seat
 * (the right to sign). A background thread watches for that change and stops the node. The process
 * then starts a new node in the new role.
 */
final class NodeIncarnation {
  private final NodeProcess node;
  private final AtomicReference<@Nullable Stop> over = new AtomicReference<>();

  NodeIncarnation(NodeProcess node) {
    this.node = node;
  }

  /**
   * A background task that runs while the node runs, for example to wait until this machine gains
   * the right to sign. If it throws, the process exits with an error for the operator.
   */
  interface Watch {
    void run() throws InterruptedException;
  }

  /**
   * Stops the running node without ending the process, so that the caller can start a new node.
   * Called, for example, when this machine gains or loses the right to sign.
   */
  void over(String reason) {
    Stop why = new Stop(ExitCode.DONE, reason);
    over.compareAndSet(null, why);
    node.end(why);
  }

  /** Like {@link #over}, after the loss of the seat. The next node journals the reason. */
  void fenced(String reason) {
    node.fence();
    over(reason);
  }

  /**
   * Runs the node until it stops. Returns why the process must exit, or empty if it should start
   * the next node.
   */
  Optional<Stop> run(List<String> recovered, Watch watch) throws IOException {
    Thread beside = Thread.ofPlatform().daemon().name("seat").start(() -> watch(watch));
    try {
      return Optional.of(node.runToEnd(recovered)).filter(why -> !why.equals(over.get()));
    } finally {
      beside.interrupt();
      Uninterruptibles.joinUninterruptibly(beside, Duration.ofSeconds(1));
      node.awaitStop(() -> !beside.isAlive());
    }
  }

  private void watch(Watch watch) {
    try {
      watch.run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (DiskFailure e) {
      node.end(new Stop(ExitCode.SAFETY_STOP, String.valueOf(e.getMessage())));
    } catch (RuntimeException e) {
      OperatorError told = Failures.told(e);
      node.end(new Stop(told.exitCode(), String.join("; ", told.lines())));
    }
  }
}
