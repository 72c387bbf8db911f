package org.alphadelta.storage.disk;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.alphadelta.core.ProcessLocal;

/**
 * An operation that this process has begun and not finished. A watchdog samples them to notice a
 * hang, so an idle node needs no probes. Thread-safe.
 */
public final class Underway implements AutoCloseable {
  public enum Kind {
    /** One call of the file system or of LevelDB. A failure ends it too. */
    DISK,
    /** An actor's handling of one message. */
    ACTOR,
    /**
     * Work that takes as long as the data is large. Actors may have to wait for it. It must show
     * {@link Underway#reportProgress}.
     */
    LONG_WORK
  }

  /** A height takes several syncs in a row, so calls of this length can already cost one. */
  private static final long SLOW_CALL_NANOS = 250_000_000;

  private record Table(
      AtomicLong ids,
      Map<Long, Underway> open,
      Map<Thread, Underway> working,
      AtomicReference<Optional<Underway>> slowCall) {}

  private static final ProcessLocal<Table> TABLE =
      new ProcessLocal<>(
          () ->
              new Table(
                  new AtomicLong(),
                  new ConcurrentHashMap<>(),
                  new ConcurrentHashMap<>(),
                  new AtomicReference<>(Optional.empty())));

  private final Table table = TABLE.get();
  private final long id = table.ids().incrementAndGet();
  private final Kind kind;
  private final String subject;
  private final long beganNanos;
  private volatile boolean progressed;

  private Underway(Kind kind, String subject) {
    this.kind = kind;
    this.subject = subject;
    this.beganNanos = kind == Kind.DISK ? System.nanoTime() : 0;
  }

  private static Underway begin(Kind kind, String subject) {
    reportProgress();
    Underway begun = new Underway(kind, subject);
    begun.table.open().put(begun.id, begun);
    return begun;
  }

  public static Underway beginDiskCall(Path path) {
    return begin(Kind.DISK, path.toString());
  }

  public static Underway beginActorWork(String name) {
    return begin(Kind.ACTOR, name);
  }

  /** Begins long work on this thread. {@code what} is the subject of a public sentence. */
  public static Underway beginLongWork(String what) {
    Underway work = begin(Kind.LONG_WORK, what);
    work.table.working().put(Thread.currentThread(), work);
    return work;
  }

  /** Notes that this thread's long work, if any, advances. Beginning any operation does so too. */
  public static void reportProgress() {
    Underway work = TABLE.get().working().get(Thread.currentThread());
    if (work != null) {
      work.progressed = true;
    }
  }

  /** Returns whether this operation has advanced since the last call. */
  public boolean takeProgressFlag() {
    boolean was = progressed;
    if (was) {
      progressed = false;
    }
    return was;
  }

  /** Returns the operations of this process, the oldest first. */
  public static List<Underway> all() {
    return List.copyOf(new TreeMap<>(TABLE.get().open()).values());
  }

  /** Returns a disk call that has ended since the last poll, and took 250 ms or more. */
  public static Optional<Underway> pollSlowCall() {
    return Objects.requireNonNull(TABLE.get().slowCall().getAndSet(Optional.empty()));
  }

  public Kind kind() {
    return kind;
  }

  /** Returns the path, or the name of the actor or of the work. */
  public String subject() {
    return subject;
  }

  @Override
  public void close() {
    table.open().remove(id);
    if (kind == Kind.DISK && System.nanoTime() - beganNanos >= SLOW_CALL_NANOS) {
      table.slowCall().set(Optional.of(this));
    }
    if (kind == Kind.LONG_WORK) {
      table.working().values().remove(this);
    }
  }
}
