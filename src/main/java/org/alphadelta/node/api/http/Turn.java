package org.alphadelta.node.api.http;

import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * A handler's right to work. The client pays for the time in which its handler has the turn, and
 * other clients wait meanwhile. These methods give the turn up, and return in a new one.
 *
 * <p>They start no timer, so the stage must complete by itself. They throw a {@link
 * ProblemException} with status 503 if the request has to make room for another.
 */
public interface Turn {
  /** The turn of a request to which no limit applies. */
  Turn UNLIMITED =
      new Turn() {
        @Override
        public <T> T await(CompletionStage<T> event) {
          return event.toCompletableFuture().join();
        }

        @Override
        public <T> T submit(int transactions, Supplier<CompletionStage<T>> submission) {
          return await(submission.get());
        }

        @Override
        public <T> T query(Supplier<CompletionStage<T>> question) {
          return RouteTable.await(question.get());
        }
      };

  /** Waits, free of charge, for something that causes the node next to no work. */
  <T> T await(CompletionStage<T> event);

  /**
   * Starts a submission to the mempool once few others are in progress, and waits for its result.
   * The client pays a fixed price for each transaction. Once the submission has started, its result
   * is returned even if the request has to make room.
   */
  <T> T submit(int transactions, Supplier<CompletionStage<T>> submission);

  /**
   * Asks an actor for something that takes it some work, such as the status, once few other queries
   * are in progress. The client pays a fixed price, however long the actor's mailbox is.
   */
  <T> T query(Supplier<CompletionStage<T>> question);
}
