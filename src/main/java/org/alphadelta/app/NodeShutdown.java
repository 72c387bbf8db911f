package org.alphadelta.app;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import com.google.common.base.Suppliers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.PublicText;
import org.alphadelta.node.api.http.HttpPort;
import org.alphadelta.node.root.Node;
import org.alphadelta.node.runtime.Replies;
import org.alphadelta.node.runtime.Stop;
import org.alphadelta.operator.access.RestartRule;

/**
 * Shuts a node down in order and records why in the journal. The cause may be the node itself, a
 * signal, or an unexpected end of the actor system. Only the first cause is kept, unless it allows
 * a restart that another failure forbids.
 */
final class NodeShutdown {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Duration JOURNAL_TIMEOUT = Duration.ofSeconds(2);

  private final CompletableFuture<Stop> reason = new CompletableFuture<>();

  private final CompletableFuture<Stop> unsafe = new CompletableFuture<>();
  private final UnaryOperator<Stop> explain;
  private final Supplier<Stop> explained;

  /** {@code explain} refines the first cause once, so that the journal and the exit code agree. */
  NodeShutdown(UnaryOperator<Stop> explain) {
    this.explain = explain;
    this.explained = Suppliers.memoize(() -> explain.apply(reason.join()));
  }

  /** Returns the reason for a stop from outside, which names the signal if there was one. */
  private static Stop externalStopReason() {
    return new Stop(
        ExitCode.DONE,
        StopSignal.received().map(StopSignal::describeStop).orElse(PublicText.of("told to stop")));
  }

  void begin(Stop why) {
    why.cause().ifPresent(this::noteFailure);
    reason.complete(why);
  }

  /**
   * Remembers a failure that forbids a restart, and begins no shutdown. The disk calls this itself,
   * because an actor's report is lost if the node is already stopping for another reason.
   */
  void noteFailure(Throwable failure) {
    if (RestartRule.forbidsRestart(failure)) {
      unsafe.complete(explain.apply(Stop.of("disk", failure)));
    }
  }

  boolean hasBegun() {
    return reason.isDone();
  }

  /** Runs a short action as soon as a shutdown is requested, or now if it has been. */
  void onBegin(Runnable action) {
    reason.thenRun(action);
  }

  /** Blocks until a shutdown is requested, and returns its reason. */
  Stop await() {
    reason.join();
    Stop first = explained.get();
    return switch (first.exitCode()) {
      case ExitCode.FAILURE, ExitCode.NO_ROOM, ExitCode.NOT_READY -> unsafe.getNow(first);
      default -> first;
    };
  }

  /**
   * Registers hooks that begin the node's shutdown when the process gets a signal or the actor
   * system terminates. The hooks also write the reason to the journal.
   */
  void registerHooks(ActorSystem<Node.Command> system) {
    CoordinatedShutdown phases = CoordinatedShutdown.get(system);
    phases.addTask(
        CoordinatedShutdown.PhaseBeforeServiceUnbind(),
        "journal-the-end",
        () -> journalStopReason(system));
    phases.addTask(
        CoordinatedShutdown.PhaseActorSystemTerminate(),
        "reason-to-end",
        () -> {
          begin(reasonOf(phases));
          // After a signal, the process ends with these phases. Other stops are logged on exit.
          if (await().exitCode() == ExitCode.DONE) {
            ProcessLog.logExit(ExitCode.DONE, await().reason());
          }
          return CompletableFuture.completedFuture(Done.getInstance());
        });
    // If the guardian actor stops, the system terminates without running these phases.
    system.getWhenTerminated().whenComplete((done, failure) -> begin(reasonOf(phases)));
  }

  /**
   * Closes an HTTP port early in the shutdown, while the actors can still serve requests in
   * progress.
   */
  void closeOnShutdown(ActorSystem<Node.Command> system, HttpPort server) {
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseServiceUnbind(),
            "http-" + server.port(),
            () ->
                CompletableFuture.supplyAsync(
                    () -> {
                      server.close();
                      return Done.getInstance();
                    },
                    Thread::startVirtualThread));
  }

  /** Terminates the actor system and waits for it. */
  void terminateAndAwait(ActorSystem<Node.Command> system)
      throws InterruptedException, ExecutionException, TimeoutException {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  /**
   * Returns the exit code and reason for a shutdown that was started by Akka and not by the node
   * itself. The code is success if the process got a signal such as SIGTERM, and failure otherwise.
   */
  private static Stop reasonOf(CoordinatedShutdown phases) {
    boolean signal =
        phases.getShutdownReason().filter(CoordinatedShutdown.jvmExitReason()::equals).isPresent();
    return signal
        ? externalStopReason()
        : new Stop(ExitCode.FAILURE, PublicText.of("the actor system terminated unexpectedly"));
  }

  /**
   * Writes the reason for stopping to the journal. An unresponsive journal does not block the
   * shutdown.
   */
  private CompletionStage<Done> journalStopReason(ActorSystem<Node.Command> system) {
    Stop why = hasBegun() ? await() : reasonOf(CoordinatedShutdown.get(system));
    return Replies.<Node.Command, Done>ask(
            system, replyTo -> new Node.Ending(why, replyTo), JOURNAL_TIMEOUT, system.scheduler())
        .exceptionally(silence -> Done.getInstance());
  }
}
