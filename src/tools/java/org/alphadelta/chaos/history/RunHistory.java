package org.alphadelta.chaos.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Numbers the events of a run and passes them to its readers, such as the checker and the file. An
 * event that a reader records is passed on after the current one, so all readers see the same
 * order. Not thread-safe.
 */
public final class RunHistory {
  private final List<Consumer<Entry>> readers = new ArrayList<>();
  private final Deque<Entry> waiting = new ArrayDeque<>();
  private LongSupplier clock = () -> 0;
  private volatile BooleanSupplier interrupted = () -> false;
  private boolean hasRecordedInterruption;
  private long count;
  private boolean passing;

  public void subscribe(Consumer<Entry> reader) {
    readers.add(reader);
  }

  /** Sets the source of the entries' times. Until then, the time is 0. */
  public void setClock(Scheduler scheduler) {
    clock = scheduler::nowMillis;
  }

  /**
   * Records {@link Event.Interrupted} before the first event that follows a signal, because that
   * event may already be a consequence, such as the exit of a node.
   */
  public void setInterruptionSource(BooleanSupplier signalled) {
    interrupted = signalled;
  }

  /** Returns whether the signal has come. Any thread may call this. */
  public boolean isInterrupted() {
    return interrupted.getAsBoolean();
  }

  public boolean isEmpty() {
    return count == 0;
  }

  public void record(Event event) {
    if (!hasRecordedInterruption && count > 0 && isInterrupted()) {
      hasRecordedInterruption = true;
      waiting.add(new Entry(count++, clock.getAsLong(), new Event.Interrupted()));
    }
    waiting.add(new Entry(count++, clock.getAsLong(), event));
    if (passing) {
      return;
    }
    passing = true;
    try {
      while (!waiting.isEmpty()) {
        Entry next = waiting.remove();
        readers.forEach(reader -> reader.accept(next));
      }
    } finally {
      passing = false;
    }
  }
}
