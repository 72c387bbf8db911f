package org.alphadelta.node.runtime;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.JournalProtocol;
import akka.persistence.Persistence;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.JournalDamage;

/**
 * Reads a running journal with the request that a recovering actor sends to the journal plugin. The
 * plugin answers it once, on its own thread. Akka's query for LevelDB is not used, because it may
 * never complete.
 *
 * <p>{@link JournalProtocol} is internal to Akka. A public recovery cannot begin at a given record.
 *
 * @param timeout how long the plugin may stay silent
 */
public record JournalReplay(ActorSystem<?> system, Duration timeout) {
  /**
   * Returns up to {@code limit} events from {@code from} to {@code to}, both inclusive, without
   * checking their links. LevelDB stores the name of every stream that it is asked for. Fails with
   * the plugin's error, or with {@link TimeoutException}.
   */
  public CompletionStage<List<HashLinked<?>>> read(String stream, long from, long to, int limit) {
    CompletableFuture<List<HashLinked<?>>> result = new CompletableFuture<>();
    Behavior<Object> reader =
        Behaviors.setup(
            context -> {
              context.setReceiveTimeout(timeout, timeout);
              return collect(stream, result);
            });
    try {
      var plugin = Persistence.get(system).journalFor("", ConfigFactory.empty());
      var replyTo =
          Adapter.toClassic(
              system.systemActorOf(reader, "replay-" + UUID.randomUUID(), Props.empty()));
      plugin.tell(new JournalProtocol.ReplayMessages(from, to, limit, stream, replyTo), replyTo);
    } catch (IllegalStateException terminating) {
      result.completeExceptionally(new TimeoutException("the node is stopping"));
    }
    return result;
  }

  private static Behavior<Object> collect(
      String stream, CompletableFuture<List<HashLinked<?>>> result) {
    List<HashLinked<?>> events = new ArrayList<>();
    return Behaviors.receive(Object.class)
        .onMessage(
            JournalProtocol.ReplayedMessage.class,
            replayed -> {
              if (!(replayed.persistent().payload() instanceof HashLinked<?> linked)) {
                return fail(result, JournalDamage.foreignEvent(stream));
              }
              events.add(linked);
              return Behaviors.same();
            })
        .onMessage(
            JournalProtocol.RecoverySuccess.class,
            end -> {
              result.complete(events);
              return Behaviors.stopped();
            })
        .onMessage(JournalProtocol.ReplayMessagesFailure.class, end -> fail(result, end.cause()))
        .onMessage(Duration.class, silence -> Behaviors.stopped())
        .onSignal(
            PostStop.class,
            stop -> fail(result, new TimeoutException("the journal has not answered")))
        .build();
  }

  private static Behavior<Object> fail(CompletableFuture<?> result, Throwable cause) {
    result.completeExceptionally(cause);
    return Behaviors.stopped();
  }
}
