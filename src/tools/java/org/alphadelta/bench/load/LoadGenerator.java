package org.alphadelta.bench.load;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.Signature;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * Generates the transfer load for a benchmark, in one of two modes.
 *
 * <p>In closed-loop mode, a new transfer is sent whenever an earlier transfer has been committed.
 * Refused or lost transfers are sent again. In open-loop mode, transfers are sent at a fixed rate,
 * whether or not the nodes accept them.
 */
public final class LoadGenerator implements AutoCloseable {
  private static final long RETRY_MILLIS = 100;
  private static final long LOST_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long OFFER_MILLIS = 10;

  /**
   * The maximum length of one node's send queue when transfers are sent at a fixed rate. While the
   * queue is full, new transfers for that node are skipped.
   */
  private static final int MAX_QUEUED = 100;

  private enum Loop {
    CLOSED,
    OPEN,
    ENDING
  }

  private final Senders senders;

  private final List<BlockingQueue<SignedTransaction>> queues = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();
  private final Map<Signature, Outstanding> outstanding = new HashMap<>();
  private final ScheduledExecutorService later =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("bench-timer").factory());
  private final MonotonicClock clock = MonotonicClock.system();
  private final Latencies latencies = new Latencies();
  private Loop loop = Loop.ENDING;
  private Optional<IOException> failure = Optional.empty();

  /** Whether the transfers that replace those of a block are being signed. */
  private volatile boolean signing;

  /** Whether the nodes answer posts when they are final, so that no block must be read. */
  private volatile boolean isAnswered;

  private int window;
  private double owed;
  private long done;
  private long refused;
  private long unsent;
  private int blocks;
  private int secondRoundBlocks;

  private record Outstanding(Senders.Transfer transfer, long begun) {}

  /**
   * The transfer counts and latencies since the last call of {@link #takeAndResetStats}.
   *
   * @param done the number of transfers that were committed
   * @param unsent the number of transfers that were skipped because the send queue was full or no
   *     sending account was free
   */
  public record Progress(
      long done,
      long refused,
      long unsent,
      double p50Millis,
      double p99Millis,
      int blocks,
      int secondRoundBlocks) {}

  /** Starts a sending thread for each channel. {@code entries} has the channels to each node. */
  public LoadGenerator(Senders senders, List<List<SubmitChannel>> entries) {
    this.senders = senders;

    for (List<SubmitChannel> node : entries) {
      BlockingQueue<SignedTransaction> queue = new LinkedBlockingQueue<>();
      queues.add(queue);
      Lock gathering = new ReentrantLock(true);
      node.forEach(
          entry ->
              threads.add(
                  Thread.ofPlatform()
                      .daemon()
                      .name("bench")
                      .start(() -> runSendLoop(queue, gathering, entry))));
    }
  }

  /**
   * Sends {@code window} transfers, and from then on sends a new transfer whenever an earlier
   * transfer is committed.
   */
  public synchronized void startClosedLoop(int window) {
    loop = Loop.CLOSED;
    this.window = window;
    signing = true;
    for (int i = 0; i < window; i++) {
      submitTransfer(senders.nextTransfer());
    }
    signing = false;
    later.scheduleWithFixedDelay(this::resendOverdue, LOST_NANOS, LOST_NANOS, TimeUnit.NANOSECONDS);
  }

  /** Starts sending this many transfers per second, whether or not the nodes accept them. */
  public synchronized void startOpenLoop(double perSecond) {
    loop = Loop.OPEN;
    later.scheduleAtFixedRate(
        () -> submitDueTransfers(perSecond * OFFER_MILLIS / 1e3),
        0,
        OFFER_MILLIS,
        TimeUnit.MILLISECONDS);
  }

  private synchronized void submitDueTransfers(double more) {
    for (owed += more; owed >= 1 && loop == Loop.OPEN; owed--) {
      submitTransfer(senders.nextTransfer());
    }
  }

  /** Stops creating transfers. Returns true if every transfer created so far has been committed. */
  public synchronized boolean stopAndCheckDrained() {
    loop = Loop.ENDING;
    return outstanding.isEmpty();
  }

  private void submitTransfer(Optional<Senders.Transfer> next) {
    if (next.isEmpty()
        || (loop == Loop.OPEN && queues.get(next.get().node()).size() >= MAX_QUEUED)) {
      unsent++;
      next.ifPresent(senders::requeue);
      return;
    }
    outstanding.put(next.get().signed().signature(), new Outstanding(next.get(), clock.nanos()));
    enqueue(next.get());
  }

  private synchronized void enqueue(Senders.Transfer transfer) {
    if (outstanding.containsKey(transfer.signed().signature())) {
      queues.get(transfer.node()).add(transfer.signed());
    }
  }

  private void runSendLoop(
      BlockingQueue<SignedTransaction> queue, Lock gathering, SubmitChannel entry) {
    try (entry) {
      while (true) {
        List<SignedTransaction> due = awaitBatch(queue, gathering, entry);
        List<SignedTransaction> rejected = entry.send(due);
        rejected.forEach(this::onRefused);
        if (entry.areLastSentTransactionsFinal()) {
          isAnswered = true;
          onCommitted(due.stream().filter(one -> !rejected.contains(one)).toList());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      synchronized (this) {
        failure = Optional.of(e);
      }
    }
  }

  /** One channel of a node gathers at a time, because several would split a batch among them. */
  private List<SignedTransaction> awaitBatch(
      BlockingQueue<SignedTransaction> queue, Lock gathering, SubmitChannel entry)
      throws InterruptedException {
    gathering.lockInterruptibly();
    try {
      List<SignedTransaction> due = new ArrayList<>(List.of(queue.take()));
      while (entry.waitsToFillBatch() && signing && queue.size() < entry.maxBatchSize() - 1) {
        Thread.sleep(1);
      }
      queue.drainTo(due, entry.maxBatchSize() - 1);
      return due;
    } finally {
      gathering.unlock();
    }
  }

  private synchronized void onRefused(SignedTransaction signed) {
    Outstanding one = outstanding.get(signed.signature());
    if (one == null) {
      return;
    }
    refused++;
    if (loop == Loop.OPEN) {
      outstanding.remove(signed.signature());
      senders.requeue(one.transfer());
    } else {
      later.schedule(() -> enqueue(one.transfer()), RETRY_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /**
   * Resends transfers that have been pending for too long. A node does not respond to gossiped
   * transfers, so a timeout is the only sign that it has dropped a transfer.
   */
  private synchronized void resendOverdue() {
    long now = clock.nanos();
    for (Outstanding one : outstanding.values()) {
      if (now - one.begun() > LOST_NANOS) {
        refused++;
        enqueue(one.transfer());
      }
    }
  }

  boolean detectsCommitsFromBlocks() {
    return !isAnswered;
  }

  /** Records the transfers in a durable block as completed. */
  synchronized void onBlock(CommittedBlock committed) {
    blocks++;
    secondRoundBlocks += committed.certificate().filter(own -> own.round() > 0).isPresent() ? 1 : 0;
    onCommitted(committed.block().transactions());
  }

  private synchronized void onCommitted(List<SignedTransaction> included) {
    signing = true;
    long now = clock.nanos();
    for (SignedTransaction signed : included) {
      Outstanding one = outstanding.remove(signed.signature());
      if (one != null) {
        done++;

        latencies.add(now - one.begun());
        senders.onCommitted(one.transfer());
        if (loop == Loop.CLOSED) {
          // Each node keeps its share of the window, so that a batch stays together.
          submitTransfer(
              window < queues.size()
                  ? senders.nextTransfer()
                  : senders.nextTransfer(one.transfer().node()));
        }
      }
    }
    signing = false;
  }

  public synchronized Progress takeAndResetStats() throws IOException {
    if (failure.isPresent()) {
      throw new IOException(
          "a node cannot be reached: " + failure.get().getMessage(), failure.get());
    }
    Progress progress =
        new Progress(
            done,
            refused,
            unsent,
            latencies.percentileMillis(50),
            latencies.percentileMillis(99),
            blocks,
            secondRoundBlocks);
    blocks = 0;
    secondRoundBlocks = 0;
    done = 0;

    refused = 0;
    unsent = 0;
    latencies.clear();
    return progress;
  }

  @Override
  public synchronized void close() {
    outstanding.clear();
    later.shutdownNow();
    threads.forEach(Thread::interrupt);
  }
}
