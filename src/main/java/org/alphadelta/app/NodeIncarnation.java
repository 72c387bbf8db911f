package org.alphadelta.app;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.alphadelta.actor.node.Node;
import org.alphadelta.cli.Failures;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.jspecify.annotations.Nullable;

/**
 * One of the nodes that run one after another in a process, with a thread beside it that says when
 * it is the next one's turn.
 */
final class NodeIncarnation {
  private final NodeProcess node;
  private final AtomicReference<Node.@Nullable Stop> over = new AtomicReference<>();

  NodeIncarnation(NodeProcess node) {
    this.node = node;
  }

  /** Runs beside a node; what it throws ends the process as it would end a command. */
  interface Watch {
    void run() throws InterruptedException;
  }

  /** Ends the node and not the process. */
  void over(String reason) {
    Node.Stop why = new Node.Stop(ExitCode.DONE, reason);
    over.compareAndSet(null, why);
    node.end(why);
  }

  /** Runs the node to its end; returns why the process has to end, or nothing if it goes on. */
  Optional<Node.Stop> run(List<String> recovered, Watch watch) throws IOException {
    Thread beside = Thread.ofPlatform().daemon().name("seat").start(() -> watch(watch));
    try {
      return Optional.of(node.runToEnd(recovered)).filter(why -> !why.equals(over.get()));
    } finally {
      beside.interrupt();
      join(beside);
    }
  }

  private void watch(Watch watch) {
    try {
      watch.run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      OperatorError told = Failures.told(e);
      node.end(new Node.Stop(told.exitCode(), String.join("; ", told.lines())));
    }
  }

  private static void join(Thread thread) {
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
