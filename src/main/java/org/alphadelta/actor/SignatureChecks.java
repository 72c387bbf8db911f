package org.alphadelta.actor;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.wire.PeerClass;

/**
 * Verifies the signatures and keys in gossip (transactions, attestations and addresses) on a
 * dedicated thread, so that untrusted peers cannot keep an actor busy. Consensus messages are not
 * verified here.
 *
 * <p>Peers are served round-robin, one signature at a time, within the CPU budgets of a {@link
 * FairQueue}. The node's verifier caches valid signatures, so an actor can later verify the same
 * signature again at no cost.
 *
 * <p>The queue needs no size limit. Callers acknowledge a peer's message only after it is verified,
 * and the node stops reading from a peer that has too many unacknowledged messages.
 */
public final class SignatureChecks {
  /**
   * The result of verifying a message's signed items. Verification stops at the first forged item,
   * so {@code valid} holds only the items before it. Honest nodes verify before they forward, so
   * the sender of a forged item can be disconnected.
   */
  public record Checked<T>(List<T> valid, Optional<T> forged) {
    public Checked {
      valid = List.copyOf(valid);
    }
  }

  /**
   * The CPU budget for verifying the gossip of committee members, in percent of one core. It is
   * enough for thousands of transactions a second.
   */
  private static final int PERCENT = 40;

  /** How long the idle thread waits for more work before it exits. */
  private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final SignatureVerifier verifier;
  private final MonotonicClock clock;
  private final LongSupplier cpuNanos;
  private final FairQueue<Work<?>> queue;
  private boolean running;

  /** Creates the service. {@code verifier} must be the node's shared, caching verifier. */
  public SignatureChecks(SignatureVerifier verifier) {
    this(verifier, MonotonicClock.system(), SignatureChecks::threadCpuNanos);
  }

  SignatureChecks(SignatureVerifier verifier, MonotonicClock clock, LongSupplier cpuNanos) {
    this.cpuNanos = cpuNanos;
    this.verifier = verifier;
    this.clock = clock;
    this.queue = new FairQueue<>(PERCENT, clock.nanos());
  }

  /**
   * Queues signed items of one peer for verification, in order.
   *
   * @param rule verifies an item, for example {@code SignedTransaction::verify}
   * @param then receives the result on another thread, even if the peer has disconnected; it must
   *     do nothing but send a message
   */
  public synchronized <T> void check(
      PeerClass from,
      String peer,
      List<T> claims,
      BiPredicate<T, SignatureVerifier> rule,
      Consumer<Checked<T>> then) {
    queue.add(from, peer, new Work<>(List.copyOf(claims), rule, then));
    notifyAll();
    if (!running) {
      start();
    }
  }

  /**
   * Returns the CPU time that the calling thread has used, or elapsed time on a JVM that cannot
   * measure it. On a busy machine, elapsed time would also charge a peer for the time in which
   * other threads ran.
   */
  static long threadCpuNanos() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    return threads.isCurrentThreadCpuTimeSupported() && threads.isThreadCpuTimeEnabled()
        ? threads.getCurrentThreadCpuTime()
        : MonotonicClock.system().nanos();
  }

  private void start() {
    running = true;
    Thread.ofPlatform().name("adn-signature-checks").daemon().start(this::run);
  }

  private void run() {
    try {
      Optional<FairQueue.Turn<Work<?>>> turn = next();
      long chargedNanos = cpuNanos.getAsLong();
      while (turn.isPresent()) {
        boolean more = turn.get().work().step(verifier);
        long usedNanos = cpuNanos.getAsLong() - chargedNanos;
        chargedNanos += usedNanos;
        done(turn.get(), more, usedNanos);
        turn = next();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      ended();
    }
  }

  /** Waits for the next piece of work. Returns empty after the idle timeout. */
  private synchronized Optional<FairQueue.Turn<Work<?>>> next() throws InterruptedException {
    long idleFrom = clock.nanos();
    long now = idleFrom;
    Optional<FairQueue.Turn<Work<?>>> next = queue.next(now);
    while (next.isEmpty() && now - idleFrom < IDLE_NANOS) {
      long pause = queue.pauseNanos(now).orElse(IDLE_NANOS);
      wait(pause / 1_000_000, (int) (pause % 1_000_000));
      now = clock.nanos();
      next = queue.next(now);
    }
    return next;
  }

  private synchronized void done(FairQueue.Turn<Work<?>> turn, boolean more, long usedNanos) {
    queue.spent(turn.from(), usedNanos, clock.nanos());
    if (more) {
      queue.again(turn);
    }
  }

  /**
   * Called when the verification thread exits, normally or with an exception. Starts a new thread
   * if work is still queued.
   */
  private synchronized void ended() {
    running = false;
    if (queue.pauseNanos(clock.nanos()).isPresent()) {
      start();
    }
  }

  /** The signatures of one message, verified one at a time so that peers interleave. */
  private static final class Work<T> {
    private final List<T> claims;
    private final BiPredicate<T, SignatureVerifier> rule;
    private final Consumer<Checked<T>> then;
    private final List<T> valid = new ArrayList<>();

    Work(List<T> claims, BiPredicate<T, SignatureVerifier> rule, Consumer<Checked<T>> then) {
      this.claims = claims;
      this.rule = rule;
      this.then = then;
    }

    /** Verifies the next signature. Returns false once the result has been delivered. */
    boolean step(SignatureVerifier verifier) {
      Optional<T> forged = Optional.empty();
      if (valid.size() < claims.size()) {
        T next = claims.get(valid.size());
        if (rule.test(next, verifier)) {
          valid.add(next);
        } else {
          forged = Optional.of(next);
        }
      }
      boolean more = forged.isEmpty() && valid.size() < claims.size();
      if (!more) {
        then.accept(new Checked<>(valid, forged));
      }
      return more;
    }
  }
}
