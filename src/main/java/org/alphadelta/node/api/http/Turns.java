package org.alphadelta.node.api.http;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.node.api.http.ConnectionEviction.Activity;

/**
 * Gives the handlers of one port their {@link Turn}s, and charges clients for them. Thread-safe.
 */
final class Turns {
  /** The mempool's work for one transaction. Signature checks have a budget of their own. */
  static final long TRANSACTION_NANOS = 40_000;

  /** An estimate of the actors' work for one query. */
  static final long QUERY_NANOS = 1_000_000;

  /** An estimate for copying, encrypting and writing one byte of a response, after the turn. */
  static final long BYTE_NANOS = 5;

  /** The most local submissions, remote submissions or remote queries inside the node. */
  static final int SLOTS = 4;

  /** How long a query waits for a slot. A node that hangs frees slots only very slowly. */
  static final Duration QUERY_SLOT_TIMEOUT = Duration.ofSeconds(10);

  /** The most handlers that work at a time, which bounds their heap. */
  private static final int MAX_SERVED = 4;

  private static final int QUEUE_SECONDS = 10;

  private final ClientTimeShare share;
  private final MonotonicClock clock;
  private final Duration querySlotTimeout;
  private final Semaphore served = new Semaphore(MAX_SERVED, true);
  private final Semaphore localSlots = new Semaphore(SLOTS, true);
  private final ClientTimeShare remoteSlots;
  private final ClientTimeShare querySlots;

  Turns(ClientTimeShare share, MonotonicClock clock, Duration querySlotTimeout) {
    this.share = share;
    this.clock = clock;
    this.querySlotTimeout = querySlotTimeout;
    this.remoteSlots = ClientTimeShare.ofSlots(SLOTS, clock);
    this.querySlots = ClientTimeShare.ofSlots(SLOTS, clock);
  }

  /**
   * Runs a handler in the client's turn.
   *
   * @param activity learns when the request is queued, and may be interrupted, and when it is
   *     served
   * @throws ProblemException if the request gets no turn
   */
  Answer runRateLimited(
      Client client, Consumer<Activity> activity, Function<Turn, Answer> handler) {
    RequestTurn turn = new RequestTurn(client, activity);
    try {
      turn.acquire();
      Answer answer = handler.apply(turn);
      turn.releaseAndCharge(answer.body().length() * BYTE_NANOS);
      return answer;
    } finally {
      turn.releaseAndCharge(0);
    }
  }

  private final class RequestTurn implements Turn {
    private final Client client;
    private final Consumer<Activity> activity;
    private boolean isHeld;
    private long sinceNanos;

    RequestTurn(Client client, Consumer<Activity> activity) {
      this.client = client;
      this.activity = activity;
    }

    @Override
    public <T> T await(CompletionStage<T> event) {
      releaseAndCharge(0);
      activity.accept(Activity.QUEUED);
      try {
        T result = event.toCompletableFuture().get();
        acquire();
        return result;
      } catch (ExecutionException e) {
        acquire();
        throw new CompletionException(e.getCause());
      } catch (InterruptedException e) {
        throw HttpGateway.BUSY.toException();
      }
    }

    @Override
    public <T> T submit(int transactions, Supplier<CompletionStage<T>> submission) {
      releaseAndCharge(transactions * TRANSACTION_NANOS);
      Runnable release =
          client.isLocal() ? acquireLocalSlot() : acquireSlot(remoteSlots, Long.MAX_VALUE);
      try {
        return submission.get().toCompletableFuture().join();
      } finally {
        release.run();
        reacquireAfterSubmission();
      }
    }

    @Override
    public <T> T query(Supplier<CompletionStage<T>> question) {
      if (client.isLocal()) {
        return await(question.get());
      }
      releaseAndCharge(QUERY_NANOS);
      Runnable release = acquireSlot(querySlots, querySlotTimeout.toNanos());
      try {
        return question.get().toCompletableFuture().join();
      } finally {
        release.run();
        acquire();
      }
    }

    /** Waits for a slot, and returns the action that frees it. */
    private Runnable acquireSlot(ClientTimeShare slots, long timeoutNanos) {
      activity.accept(Activity.QUEUED);
      try {
        if (!slots.tryAcquire(client, timeoutNanos)) {
          throw HttpGateway.BUSY.toException();
        }
      } catch (InterruptedIOException e) {
        throw HttpGateway.BUSY.toException();
      }
      // A client that disconnects must not free the slot, because its work is still queued.
      activity.accept(Activity.SERVED);
      long since = clock.nanos();
      return () -> slots.releaseAndCharge(client, clock.nanos() - since);
    }

    private Runnable acquireLocalSlot() {
      activity.accept(Activity.QUEUED);
      try {
        localSlots.acquire();
      } catch (InterruptedException e) {
        throw HttpGateway.BUSY.toException();
      }
      activity.accept(Activity.SERVED);
      return localSlots::release;
    }

    /** Without a turn the handler still reports the result, or the client might pay again. */
    private void reacquireAfterSubmission() {
      try {
        acquire();
      } catch (ProblemException busy) {
        activity.accept(Activity.SERVED);
      }
    }

    void acquire() {
      activity.accept(Activity.QUEUED);
      try {
        share.acquire(client);
        try {
          isHeld = served.tryAcquire(QUEUE_SECONDS, TimeUnit.SECONDS);
        } finally {
          if (!isHeld) {
            share.releaseAndCharge(client, 0);
          }
        }
      } catch (InterruptedException | InterruptedIOException e) {
        throw HttpGateway.BUSY.toException();
      }
      if (!isHeld) {
        throw HttpGateway.BUSY.toException();
      }
      activity.accept(Activity.SERVED);
      sinceNanos = clock.nanos();
    }

    void releaseAndCharge(long furtherWorkNanos) {
      if (isHeld) {
        isHeld = false;
        long workNanos = clock.nanos() - sinceNanos + furtherWorkNanos;
        served.release();
        share.releaseAndCharge(client, workNanos);
      }
    }
  }
}
