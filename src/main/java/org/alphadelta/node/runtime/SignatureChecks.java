package org.alphadelta.node.runtime;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.protocol.wire.PeerClass;

/**
 * Verifies the signatures and keys in gossip (transactions, attestations and addresses) on a
 * dedicated thread, so that untrusted peers cannot keep an actor busy. Consensus messages are not
 * verified here.
 *
 * <p>Peers are served one signature at a time, and share the CPU budgets of a {@link PeerWork} by
 * time. The node's verifier caches valid signatures, so an actor can later verify the same
 * signature again at no cost.
 *
 * <p>Transfers from members and local clients have further threads, one for each core.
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

  /** The CPU budget for the other gossip of committee members, in percent of one core. */
  private static final int PERCENT = 40;

  /** The share of each core that {@link #verifyOnAllCores} may use. Consensus keeps the rest. */
  private static final int PERCENT_OF_EACH_CORE = 60;

  /** The number of signatures that are worth waking another thread: about 2 ms of work. */
  static final int SLICE = 32;

  /** So few signatures are not worth a switch of threads. */
  private static final int FEW = 16;

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final SignatureVerifier verifier;
  private final ProcessorDemand demand;
  private final CheckThreads oneCore;
  private final CheckThreads allCores;

  /** Creates the service. {@code verifier} must be the node's shared, caching verifier. */
  public SignatureChecks(SignatureVerifier verifier, ProcessorDemand demand) {
    this(verifier, demand, MonotonicClock.system(), SignatureChecks::threadCpuNanos);
  }

  SignatureChecks(
      SignatureVerifier verifier,
      ProcessorDemand demand,
      MonotonicClock clock,
      LongSupplier cpuNanos) {
    int cores = Runtime.getRuntime().availableProcessors();
    this.verifier = verifier;
    this.demand = demand;
    this.oneCore =
        new CheckThreads(
            "adn-signature-checks",
            1,
            new PeerWork<>(PERCENT, demand, clock.nanos()),
            clock,
            cpuNanos);
    this.allCores =
        new CheckThreads(
            "adn-transfer-checks",
            cores,
            new PeerWork<>(cores * PERCENT_OF_EACH_CORE, demand, clock.nanos()),
            clock,
            cpuNanos);
  }

  ProcessorDemand processorDemand() {
    return demand;
  }

  /**
   * Queues signed items of one peer for verification, in order.
   *
   * @param rule verifies an item, for example {@code SignedTransaction::verify}
   * @param then receives the result on another thread, even if the peer has disconnected; it must
   *     do nothing but send a message
   */
  public <T> void verifyAsync(
      PeerClass from,
      CostAccount account,
      List<T> claims,
      BiPredicate<T, SignatureVerifier> rule,
      Consumer<Checked<T>> then) {
    Work<T> work = new Work<>(List.copyOf(claims), rule, then);
    oneCore.add(new PeerWork.Turn<>(from, account, () -> work.verifyNext(verifier)));
  }

  /**
   * Like {@link #verifyAsync}, but verifies slices of the items side by side. Use it only for
   * members and local clients, because items after a forged one may be verified in vain. {@code
   * rule} must be thread-safe. A few items may be verified on the calling thread.
   */
  public <T> void verifyOnAllCores(
      CostAccount account,
      List<T> claims,
      BiPredicate<T, SignatureVerifier> rule,
      Consumer<Checked<T>> then) {
    int slices = Math.max(1, Math.ceilDiv(claims.size(), SLICE));
    AtomicInteger open = new AtomicInteger(slices);
    AtomicInteger valid = new AtomicInteger(claims.size());
    for (int slice = 0; slice < slices; slice++) {
      int from = slice * claims.size() / slices;
      int to = (slice + 1) * claims.size() / slices;
      BooleanSupplier step =
          () -> {
            for (int i = from; i < Math.min(to, valid.get()); i++) {
              if (!rule.test(claims.get(i), verifier)) {
                valid.accumulateAndGet(i, Math::min);
              }
            }
            if (open.decrementAndGet() == 0) {
              then.accept(
                  new Checked<>(
                      claims.subList(0, valid.get()),
                      claims.stream().skip(valid.get()).findFirst()));
            }
            return false;
          };
      var turn = new PeerWork.Turn<>(PeerClass.MEMBER, account, step);
      if (claims.size() <= FEW) {
        allCores.runInlineOrEnqueue(turn);
      } else {
        allCores.add(turn);
      }
    }
  }

  /**
   * Returns the CPU time that the calling thread has used, or elapsed time on a JVM that cannot
   * measure it. On a busy machine, elapsed time would also charge a peer for the time in which
   * other threads ran.
   */
  static long threadCpuNanos() {
    return THREADS.isCurrentThreadCpuTimeSupported() && THREADS.isThreadCpuTimeEnabled()
        ? THREADS.getCurrentThreadCpuTime()
        : MonotonicClock.system().nanos();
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
    boolean verifyNext(SignatureVerifier verifier) {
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
