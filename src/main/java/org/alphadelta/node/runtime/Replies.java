package org.alphadelta.node.runtime;

import akka.actor.typed.ActorRef;
import akka.actor.typed.RecipientRef;
import akka.actor.typed.Scheduler;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.AskPattern;
import akka.japi.function.Function;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import org.alphadelta.core.ProcessLocal;

/**
 * Asks actors. The stages that Akka returns run every continuation on the JDK's common pool, which
 * has a single thread on two cores. These stages continue on threads of their own.
 */
public final class Replies {
  /**
   * Continuations read the disk. A fork-join pool also replaces a thread that waits for another
   * reply.
   */
  private static final ProcessLocal<Executor> THREADS =
      new ProcessLocal<>(
          () ->
              new ForkJoinPool(
                  Math.max(4, Runtime.getRuntime().availableProcessors()),
                  ForkJoinPool.defaultForkJoinWorkerThreadFactory,
                  null,
                  true));

  private Replies() {}

  /**
   * Returns the actor's reply. The stage fails with a {@code TimeoutException} if none comes in
   * time.
   */
  public static <M, T> CompletionStage<T> ask(
      RecipientRef<M> actor,
      Function<ActorRef<T>, M> message,
      Duration timeout,
      Scheduler scheduler) {
    return AskPattern.ask(actor, message, timeout, scheduler)
        .whenCompleteAsync((reply, failure) -> {}, THREADS.get());
  }

  /**
   * Like {@link #ask}, but continues inside the replying actor. The caller must only wait for the
   * stage.
   */
  public static <M, T> CompletionStage<T> askForBlockingCaller(
      RecipientRef<M> actor,
      Function<ActorRef<T>, M> message,
      Duration timeout,
      Scheduler scheduler) {
    return AskPattern.ask(actor, message, timeout, scheduler)
        .whenCompleteAsync((reply, failure) -> {}, Runnable::run);
  }

  /**
   * Sends the reply to the asking actor, without waking another thread. It is empty after the
   * timeout.
   */
  public static <M, T, C> void askAndPipeToSelf(
      ActorContext<C> asker,
      RecipientRef<M> actor,
      Function<ActorRef<T>, M> message,
      Duration timeout,
      Function<Optional<T>, C> wrap) {
    asker.pipeToSelf(
        askForBlockingCaller(actor, message, timeout, asker.getSystem().scheduler()),
        (reply, late) -> wrap.apply(Optional.ofNullable(reply)));
  }
}
