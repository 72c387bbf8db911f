package org.alphadelta.node.runtime;

import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.Behaviors;
import com.google.common.collect.EvictingQueue;
import com.google.common.math.IntMath;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Supplier;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.condition.PastCondition;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.Underway;
import org.alphadelta.storage.disk.Underway.Kind;

/**
 * Notices when this process's own disks or actors hang. It samples the operations that are {@link
 * Underway} once a second, and counts samples instead of time, so a frozen process that thaws has
 * not hung. A chain without blocks has no operation underway, and so is no hang either.
 *
 * <p>The actor that evaluates conditions may itself be held up by a hang or a pause. So the
 * watchdog keeps each such period, with its own times, until that actor takes it.
 */
public final class Watchdog implements AutoCloseable {
  static final int SLOW_SECONDS = 2;
  static final int DISK_SECONDS = 5;

  /** The limit for actors, which others can give costly blocks, and for a disk during long work. */
  static final int PATIENT_SECONDS = 20;

  static final int DEAD_SECONDS = 60;

  /**
   * Long work may compute for a while between two calls of a disk, and a restart would repeat it.
   */
  static final int WORK_STUCK_SECONDS = 60;

  static final int WORK_DEAD_SECONDS = 600;

  /** After a hang, the node must read its peers' messages before it may judge them again. */
  static final int RECOVERY_SECONDS = 3;

  private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(1);

  /** The root actor takes them every second, unless it hangs. */
  private static final int MAX_UNTAKEN = 64;

  /**
   * A slowness may never end, so it is reported in parts, at a rate that the journal always takes.
   */
  private static final long FIRST_PART_MILLIS = 30_000;

  private static final long LATER_PART_MILLIS = 300_000;

  private long partMillis = FIRST_PART_MILLIS;
  private final Queue<PastCondition> untaken = EvictingQueue.create(MAX_UNTAKEN);
  private InstantSource wall = InstantSource.system();
  private Optional<PauseDetector> pauses = Optional.empty();

  /** The slowness that the last sample has shown, as long as it had lasted then. */
  private Optional<PastCondition> slowness = Optional.empty();

  private final Path home;
  private final Supplier<List<Underway>> operations;
  private final Supplier<Optional<Underway>> slowCalls;
  private Optional<Thread> thread = Optional.empty();
  private Map<Underway, Integer> ages = new LinkedHashMap<>();
  private int recovering;
  private int slowDiskSeconds;
  private int soundDiskSeconds;
  private long sinceSlowDisk = RECOVERY_SECONDS;
  private volatile Optional<Hang> hang = Optional.empty();

  /** Creates a watchdog that reports no hang until it is started. */
  public Watchdog(HomeLayout home) {
    this(home, Underway::all, Underway::pollSlowCall);
  }

  Watchdog(
      HomeLayout home,
      Supplier<List<Underway>> operations,
      Supplier<Optional<Underway>> slowCalls) {
    this.slowCalls = slowCalls;
    this.home = home.root();
    this.operations = operations;
  }

  /** Wraps an actor, so that each of its messages is an operation. */
  public static <T> Behavior<T> watchActor(Class<T> type, String name, Behavior<T> actor) {
    return Behaviors.intercept(
        () ->
            new BehaviorInterceptor<T, T>(type) {
              @Override
              public Behavior<T> aroundReceive(
                  TypedActorContext<T> context, T message, ReceiveTarget<T> target) {
                try (Underway handling = Underway.beginActorWork(name)) {
                  return target.apply(context, message);
                }
              }
            },
        actor);
  }

  /** Starts to sample. {@code clock} dates what the watchdog observes. */
  public synchronized Watchdog start(InstantSource clock) {
    wall = clock;
    pauses =
        Optional.of(
            new PauseDetector(
                MonotonicClock.system(),
                new Uptime(Uptime::readUptimeMillis)::readOrGiveUp,
                clock));
    thread = Optional.of(Thread.ofPlatform().daemon().name("watchdog").start(this::run));
    return this;
  }

  @Override
  public void close() {
    thread.ifPresent(Thread::interrupt);
  }

  /** Removes and returns the pauses, clock jumps and hangs that have ended, the oldest first. */
  public synchronized List<PastCondition> takePastConditions() {
    detectPauses(); // after a thaw, the caller may run before the watchdog's thread
    if (hang.isEmpty() && slowness.filter(open -> open.lastedMillis() >= partMillis).isPresent()) {
      queueOngoingSlownessAsCondition();
    }
    List<PastCondition> taken = List.copyOf(untaken);
    untaken.clear();
    return taken;
  }

  /** Makes a slowness that still lasts a past condition, as far as it has come. */
  public synchronized void queueOngoingSlownessAsCondition() {
    slowness.filter(open -> open.lastedMillis() > 0).ifPresent(untaken::add);
    slowness =
        slowness.map(
            open ->
                new PastCondition(
                    open.condition().withSinceMillis(open.untilMillis()), 0, open.untilMillis()));
    partMillis = LATER_PART_MILLIS;
  }

  /** Returns whether the process was paused so recently that its peers' messages may be unread. */
  public synchronized boolean detectRecentProcessPause() {
    detectPauses();
    return pauses.isPresent()
        && pauses.get().hasResumedWithin(Duration.ofSeconds(RECOVERY_SECONDS));
  }

  private synchronized void detectPauses() {
    pauses.ifPresent(detector -> untaken.addAll(detector.detectPauses()));
  }

  private synchronized void extendOrEndSlowPeriod(Optional<Hang> slow) {
    long now = wall.millis();
    Optional<PastCondition> seen = slow.map(one -> one.toPastCondition(now));
    if (seen.isPresent()
        && slowness.isPresent()
        && seen.get().condition().code() == slowness.get().condition().code()) {
      long lasted = slowness.get().lastedMillis() + SAMPLE_INTERVAL.toMillis();
      slowness = Optional.of(new PastCondition(slowness.get().condition(), lasted, now));
    } else {
      queueOngoingSlownessAsCondition();
      slowness = seen;
      partMillis = FIRST_PART_MILLIS;
    }
  }

  /** Returns the worst hang at the last sample. */
  public Optional<Hang> worstHang() {
    return hang;
  }

  /** Returns a sentence, without paths, about an actor or disk that does not respond. */
  public Optional<String> whyStuck() {
    return hang.filter(Hang::isStuck).map(Hang::sentence);
  }

  private void run() {
    try {
      while (true) {
        Thread.sleep(SAMPLE_INTERVAL);
        detectPauses();
        Optional<String> before = whyStuck();
        sampleOperations();
        // The actor that logs conditions may be the one that hangs.
        whyStuck().filter(now -> before.isEmpty()).ifPresent(LogCode.NODE_UNRESPONSIVE::log);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  void sampleOperations() {
    List<Underway> open = operations.get();
    List<Kind> lasting = open.stream().filter(ages::containsKey).map(Underway::kind).toList();
    boolean isBusy = lasting.contains(Kind.LONG_WORK);
    Map<Underway, Integer> next = new LinkedHashMap<>();
    for (Underway one : open) {
      int step = one.kind() == Kind.ACTOR && isBusy ? 0 : 1;
      next.put(one, one.takeProgressFlag() ? 0 : ages.getOrDefault(one, -1) + step);
    }
    ages = next;
    Optional<Hang> disk = findLongestHang(Kind.DISK, isBusy ? PATIENT_SECONDS : DISK_SECONDS);
    // An actor that waits for a disk is only the effect.
    Optional<Hang> actor = findLongestHang(Kind.ACTOR, PATIENT_SECONDS);
    extendOrEndSlowPeriod(sampleSlowComponent(actor));
    Optional<Hang> worst =
        disk.filter(Hang::isStuck)
            .or(() -> actor.filter(Hang::isStuck))
            .or(() -> findLongestHang(Kind.LONG_WORK, WORK_STUCK_SECONDS).filter(Hang::isStuck));
    sinceSlowDisk = disk.isPresent() ? 0 : sinceSlowDisk + 1;
    recovering = worst.isPresent() ? RECOVERY_SECONDS : Math.max(0, recovering - 1);
    if (worst.isPresent() || recovering == 0) {
      // A slow disk still explains a stall between two of its calls.
      Optional<Hang> recent =
          hang.filter(last -> !last.isStuck() && sinceSlowDisk < RECOVERY_SECONDS);
      hang = worst.or(() -> disk).or(() -> recent).or(() -> actor);
    }
  }

  /**
   * One long call counts like many slow ones in a row. An actor that waits for them is not slow.
   */
  private Optional<Hang> sampleSlowComponent(Optional<Hang> actor) {
    Optional<Underway> call =
        slowCalls
            .get()
            .or(
                () ->
                    ages.entrySet().stream()
                        .filter(one -> one.getKey().kind() == Kind.DISK && one.getValue() > 0)
                        .map(Map.Entry::getKey)
                        .findFirst());
    slowDiskSeconds = call.isPresent() ? slowDiskSeconds + 1 : 0;
    soundDiskSeconds = call.isPresent() ? 0 : IntMath.saturatedAdd(soundDiskSeconds, 1);
    return call.map(
            one -> new Hang(one.kind(), describeComponent(one), slowDiskSeconds, Hang.Level.SLOW))
        .or(
            () ->
                actor.map(
                    one ->
                        new Hang(
                            one.kind(),
                            one.part(),
                            Math.min(one.seconds(), soundDiskSeconds),
                            one.level())))
        .filter(one -> one.seconds() >= SLOW_SECONDS);
  }

  private Optional<Hang> findLongestHang(Kind kind, int stuckSeconds) {
    return ages.entrySet().stream()
        .filter(one -> one.getKey().kind() == kind && one.getValue() >= SLOW_SECONDS)
        .max(Map.Entry.comparingByValue())
        .map(
            one ->
                new Hang(
                    kind,
                    describeComponent(one.getKey()),
                    one.getValue(),
                    hangLevel(kind, one.getValue(), stuckSeconds)));
  }

  private static Hang.Level hangLevel(Kind kind, int seconds, int stuckSeconds) {
    if (seconds >= (kind == Kind.LONG_WORK ? WORK_DEAD_SECONDS : DEAD_SECONDS)) {
      return Hang.Level.DEAD;
    }
    return seconds >= stuckSeconds ? Hang.Level.STUCK : Hang.Level.SLOW;
  }

  private String describeComponent(Underway operation) {
    if (operation.kind() == Kind.ACTOR) {
      return "the actor " + operation.subject();
    } else if (operation.kind() == Kind.LONG_WORK) {
      return operation.subject();
    }
    Path path = Path.of(operation.subject());
    return path.startsWith(home) && !path.equals(home)
        ? "the disk of " + home.relativize(path).getName(0) + "/"
        : "the disk of the home";
  }
}
