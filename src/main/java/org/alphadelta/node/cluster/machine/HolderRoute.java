package org.alphadelta.node.cluster.machine;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.node.cluster.machine.MachineMessage.ExecuteRequest;
import org.alphadelta.node.cluster.machine.MachineMessage.PartReceived;
import org.alphadelta.node.cluster.machine.MachineMessage.Reply;
import org.alphadelta.node.cluster.machine.MachineMessage.RequestAnswered;
import org.alphadelta.node.cluster.machine.MachineMessage.RequestDeclined;
import org.alphadelta.node.cluster.machine.MachineMessage.RequestPart;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.protocol.wire.ListenAddress;

/**
 * Takes admin requests to the holder's {@link HolderInbox}. If that is on another machine, it takes
 * two steps. The upload has no effect, so it is repeated until a holder has acknowledged it. The
 * order to execute is sent once, and another attempt follows only if the holder declines it.
 * Thread-safe.
 */
final class HolderRoute implements HolderPort {
  /** How long after the deadline the answer may take. It is longer than the holder's own waits. */
  static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(20);

  private static final Duration PART_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final MachineLink link;
  private final MachinePort machine;
  private final StatusExchange statuses;
  private final HolderInbox inbox;
  private final MonotonicClock clock;
  private final Map<Long, BlockingQueue<Reply>> pending = new ConcurrentHashMap<>();

  /** Starts anywhere, so that a reply to an earlier process answers no request of this one. */
  private final AtomicLong ids = new AtomicLong(new SecureRandom().nextLong(Long.MAX_VALUE / 2));

  HolderRoute(
      MachineLink link,
      MachinePort machine,
      StatusExchange statuses,
      HolderInbox inbox,
      MonotonicClock clock) {
    this.link = link;
    this.machine = machine;
    this.statuses = statuses;
    this.inbox = inbox;
    this.clock = clock;
  }

  @Override
  public Outcome forward(AdminRequest request, RequestDeadline deadline) {
    try {
      while (!deadline.hasPassed()) {
        Outcome outcome = inbox.executeLocalRequestIfHolder(request, deadline);
        MachineView own = machine.view();
        Optional<ListenAddress> holder = statuses.findHolder(own);
        if (outcome.equals(Unanswered.NO_HOLDER) && holder.isPresent()) {
          outcome = new Attempt(holder.get(), own).run(request.canonical(), deadline);
        }
        if (!outcome.equals(Unanswered.NO_HOLDER)) {
          return outcome;
        }
        Thread.sleep(POLL_INTERVAL);
      }
      return Unanswered.NO_HOLDER;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Unanswered.OUTCOME_UNKNOWN;
    }
  }

  void onReply(Reply reply) {
    Optional.ofNullable(pending.get(reply.id())).ifPresent(replies -> replies.add(reply));
  }

  /** One try with the holder of one epoch. */
  private final class Attempt {
    private final long id = ids.incrementAndGet();
    private final BlockingQueue<Reply> replies = new LinkedBlockingQueue<>();
    private final ListenAddress holder;
    private final MachineView own;

    Attempt(ListenAddress holder, MachineView own) {
      this.holder = holder;
      this.own = own;
    }

    Outcome run(Bytes request, RequestDeadline deadline) throws InterruptedException {
      pending.put(id, replies);
      try {
        for (int at = 0; at < request.length(); at += MachineMessage.PART_BYTES) {
          Bytes part =
              request.slice(at, Math.min(request.length(), at + MachineMessage.PART_BYTES));
          if (deadline.hasPassed()
              || !sendAndAwaitReply(new RequestPart(id, at, part), PART_TIMEOUT)
                  .equals(Optional.of(new PartReceived(id)))) {
            return Unanswered.NO_HOLDER;
          }
        }
        Duration left = deadline.remaining();
        return sendAndAwaitReply(
                new ExecuteRequest(id, own.server().orElseThrow(), own.epoch(), left.toMillis()),
                left.plus(ANSWER_TIMEOUT))
            .map(HolderRoute::toOutcome)
            .orElse(Unanswered.OUTCOME_UNKNOWN);
      } finally {
        pending.remove(id);
      }
    }

    /** Returns empty after the timeout, or as soon as the holder has lost the seat. */
    private Optional<Reply> sendAndAwaitReply(MachineMessage.Content step, Duration timeout)
        throws InterruptedException {
      long deadline = clock.millis() + timeout.toMillis();
      link.send(holder, step);
      Optional<Reply> reply;
      do {
        reply = Optional.ofNullable(replies.poll(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS));
      } while (reply.isEmpty()
          && clock.millis() < deadline
          && machine.view().epoch() == own.epoch());
      return reply;
    }
  }

  private static Outcome toOutcome(Reply reply) {
    return switch (reply) {
      case RequestAnswered answered -> answered.response();
      case RequestDeclined declined -> Unanswered.NO_HOLDER;
      case PartReceived misplaced -> Unanswered.OUTCOME_UNKNOWN;
    };
  }
}
