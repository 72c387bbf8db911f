package org.alphadelta.app;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.alphadelta.actor.node.Node;
import org.alphadelta.api.http.HttpServer;
import org.alphadelta.core.ExitCode;

/**
 * Ends a node in order and knows why: a reason of its own, a signal, or an actor system that ended
 * by itself. The first reason counts, and the journal holds it.
 */
final class NodeShutdown {
  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final Duration LAST_WORDS = Duration.ofSeconds(2);

  private final CompletableFuture<Node.Stop> reason = new CompletableFuture<>();

  void begin(int exitCode, String why) {
    begin(new Node.Stop(exitCode, why));
  }

  void begin(Node.Stop why) {
    reason.complete(why);
  }

  /** Waits until there is a reason to end. */
  Node.Stop await() {
    return reason.join();
  }

  /** From now on a signal, or the end of the actor system, is a reason too. */
  void follow(ActorSystem<Node.Command> system) {
    CoordinatedShutdown phases = CoordinatedShutdown.get(system);
    phases.addTask(
        CoordinatedShutdown.PhaseBeforeServiceUnbind(), "journal-the-end", () -> journal(system));
    phases.addTask(
        CoordinatedShutdown.PhaseActorSystemTerminate(),
        "reason-to-end",
        () -> {
          begin(reasonOf(phases));
          return CompletableFuture.completedFuture(Done.getInstance());
        });
    // A guardian that ends takes the system with it, without any of these phases.
    system.getWhenTerminated().whenComplete((done, failure) -> begin(reasonOf(phases)));
  }

  /** Requests under way are answered while the actors that answer them still run. */
  void closeFirst(ActorSystem<Node.Command> system, HttpServer server) {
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

  /** Ends the actor system and waits for it. */
  void end(ActorSystem<Node.Command> system)
      throws InterruptedException, ExecutionException, TimeoutException {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  /** Only a signal means that somebody told the node to stop. */
  private static Node.Stop reasonOf(CoordinatedShutdown phases) {
    boolean signal =
        phases.getShutdownReason().filter(CoordinatedShutdown.jvmExitReason()::equals).isPresent();
    return signal
        ? new Node.Stop(ExitCode.DONE, "told to stop")
        : new Node.Stop(ExitCode.FAILURE, "the actor system ended by itself");
  }

  /** Journals why the process ends; a journal that cannot answer does not keep it from ending. */
  private CompletionStage<Done> journal(ActorSystem<Node.Command> system) {
    Node.Stop why = reason.getNow(reasonOf(CoordinatedShutdown.get(system)));
    return AskPattern.<Node.Command, Done>ask(
            system, replyTo -> new Node.Ending(why, replyTo), LAST_WORDS, system.scheduler())
        .exceptionally(silence -> Done.getInstance());
  }
}
