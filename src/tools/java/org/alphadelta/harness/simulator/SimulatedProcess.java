package org.alphadelta.harness.simulator;

import com.google.common.reflect.Reflection;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.app.StopSignal;

/**
 * A JVM on the simulated machine. A kill drops its threads where they are, so no {@code finally}
 * block runs, and closes its files, databases and sockets. SIGTERM runs its shutdown hooks first.
 */
public final class SimulatedProcess extends Process {
  private static final int KILLED = 137;
  private static final int TERMINATED = 143;
  private static final long BOOT_NANOS = 200_000_000;
  private static final long MIN_SYNC_NANOS = 200_000;
  private static final long MAX_SYNC_NANOS = 2_000_000;

  /** Learns of each sync, on the thread that asks for it. A kill keeps what was written. */
  public interface SyncListener {
    /** May kill the process, or throw to make the sync fail. */
    void syncing(Path file) throws IOException;
  }

  private record Suspension(long sinceNanos, List<Simulation.Timer> timers) {}

  /**
   * A period in which the process did not run. Its monotonic clock went on for {@code
   * pausedMillis}, and stood still for {@code suspendedMillis}.
   */
  public record Freeze(long pausedMillis, long suspendedMillis) {}

  private record FreezeStart(long monotonicNanos, long suspendedNanos) {}

  record Output(OutputStream out, OutputStream err) {}

  final Simulation simulation;
  final Map<String, String> environment;
  final Output output;
  final Map<String, String> properties = new HashMap<>();
  final List<Thread> shutdownHooks = new ArrayList<>();
  final Monitors monitors = new Monitors();

  /** What the operating system would close at the exit, each with its path. */
  final Map<AutoCloseable, Path> open = new LinkedHashMap<>();

  /** The numbers that the program draws. Timing has another stream. */
  final SplittableRandom random;

  Thread.UncaughtExceptionHandler uncaughtHandler =
      (thread, failure) -> failure.printStackTrace(ProcessCalls.err());

  Optional<Computer> computer = Optional.empty();
  Optional<StopSignal> stopSignal = Optional.empty();

  long peerBytesSent;
  long peerBytesReceived;

  private final long pid;

  private final SplittableRandom timing;
  private final Map<Object, Object> statics = new HashMap<>();
  private final List<Runnable> postponed = new ArrayList<>();
  private final Set<Thread> threads = new LinkedHashSet<>();
  private final WaitList exited = new WaitList();
  private SyncListener syncListener = file -> {};
  private OptionalInt exitCode = OptionalInt.empty();
  private final List<Freeze> freezes = new ArrayList<>();
  private Optional<FreezeStart> freezeStart = Optional.empty();
  private boolean isPaused;
  private Predicate<Path> isHung = file -> false;
  private BooleanSupplier isDiskFrozen = () -> false;

  /** While the machine is suspended: the time at which that began, and the timers that ran then. */
  private Optional<Suspension> suspension = Optional.empty();

  private long suspendedNanos;
  private boolean isExiting;

  SimulatedProcess(
      Simulation simulation,
      long pid,
      SplittableRandom seed,
      Map<String, String> environment,
      Output output) {
    this.simulation = simulation;
    this.pid = pid;
    this.random = seed.split();
    this.timing = seed;
    this.environment = environment;
    this.output = output;
  }

  static SimulatedProcess current() {
    return SimulatedThread.current().process;
  }

  void start(Runnable main) {
    simulation.scheduleAfter(
        BOOT_NANOS,
        this,
        () ->
            newThread(
                    "main",
                    () -> {
                      LibraryCalls.startLog();
                      main.run();
                    })
                .start());
  }

  Thread newThread(String name, Runnable task) {
    Runnable listed =
        () -> {
          threads.add(Thread.currentThread());
          try {
            task.run();
          } finally {
            threads.remove(Thread.currentThread());
          }
        };
    return new SimulatedThread(this, timing.split(), name, listed).thread;
  }

  /** Returns the threads that have begun to run and have not ended, the oldest first. */
  public List<Thread> threads() {
    return List.copyOf(threads);
  }

  /**
   * Returns the bytes written to the connections of {@linkplain Simulation#registerPeerPortDelay
   * peer ports}.
   */
  public long peerBytesSent() {
    return peerBytesSent;
  }

  /** Returns the bytes read from the connections of peer ports. */
  public long peerBytesReceived() {
    return peerBytesReceived;
  }

  boolean isPaused() {
    return isPaused;
  }

  /** Runs a task on a new thread of this process. */
  void runOnNewThread(Runnable task) {
    newThread("task", task).start();
  }

  void runOrPostponeIfPaused(Runnable action) {
    if (isAlive() && (isPaused || suspension.isPresent())) {
      postponed.add(action);
    } else if (isAlive()) {
      action.run();
    }
  }

  void onUncaughtException(Thread thread, Throwable failure) {
    uncaughtHandler.uncaughtException(thread, failure);
  }

  /** Returns this process's own value of something that is static in a real JVM. */
  @SuppressWarnings("unchecked")
  <T> T processLocalValue(Object key, Supplier<T> initial) {
    if (!statics.containsKey(key)) {
      statics.put(key, initial.get());
    }
    return (T) statics.get(key);
  }

  /** Does what SIGSTOP or SIGCONT does. */
  public void pause(boolean paused) {
    isPaused = paused;
    recordFreezeStartOrEnd();
    postponed.forEach(action -> simulation.scheduleAfter(0, this, action));
    postponed.clear();
  }

  /**
   * Suspends the machine of this process until {@link #wake}. Unlike a pause, that also stops the
   * monotonic clock, so each timer keeps the time that it had left. The wall clock goes on.
   */
  public void suspend() {
    if (suspension.isEmpty()) {
      suspension = Optional.of(new Suspension(simulation.nanos(), simulation.withdrawTimers(this)));
      recordFreezeStartOrEnd();
    }
  }

  /** Ends a suspension. A pause goes on. */
  public void wake() {
    suspension.ifPresent(
        ended -> {
          suspendedNanos += simulation.nanos() - ended.sinceNanos();
          ended
              .timers()
              .forEach(timer -> simulation.scheduleAfter(timer.leftNanos(), this, timer.action()));
        });
    suspension = Optional.empty();
    pause(isPaused);
  }

  private void recordFreezeStartOrEnd() {
    if (isPaused || suspension.isPresent()) {
      freezeStart = freezeStart.or(() -> Optional.of(new FreezeStart(nanos(), suspendedNanos)));
    } else if (freezeStart.isPresent()) {
      freezes.add(
          new Freeze(
              TimeUnit.NANOSECONDS.toMillis(nanos() - freezeStart.get().monotonicNanos()),
              TimeUnit.NANOSECONDS.toMillis(suspendedNanos - freezeStart.get().suspendedNanos())));
      freezeStart = Optional.empty();
    }
  }

  /** Removes and returns the freezes that have ended, the oldest first. */
  public List<Freeze> takeFreezes() {
    List<Freeze> taken = List.copyOf(freezes);
    freezes.clear();
    return taken;
  }

  /** Returns the monotonic clock of this process, which leaves out its suspensions. */
  long nanos() {
    return simulation.nanos() - suspendedNanos;
  }

  /** Replaces the listener for the syncs of files, directories and LevelDB. */
  public void setSyncListener(SyncListener listener) {
    syncListener = listener;
  }

  /**
   * Tells the listener of a sync. The thread gets no further if that kills or pauses the process.
   */
  void reportSync(AutoCloseable file) throws IOException {
    syncListener.syncing(open.getOrDefault(file, Path.of("")));
    if (isPaused || !isAlive()) {
      awaitSyncLatency(file);
    }
  }

  /** Never returns if the power fails before or after this sync. */
  void hangIfPowerFailsAtSync(AutoCloseable file, boolean isSynced) {
    if (computer.isPresent()
        && computer
            .get()
            .reportSyncAndCheckPowerCut(this, open.getOrDefault(file, Path.of("")), isSynced)) {
      pause(true);
      ProcessCalls.neverReturn();
    }
  }

  /** Takes the time of a sync, in which other threads run. The real disk is spared. */
  void awaitSyncLatency(AutoCloseable file) {
    awaitDiskUnfrozen();
    new WaitList()
        .awaitUninterruptibly(timing.nextLong(MIN_SYNC_NANOS, MAX_SYNC_NANOS), () -> false);
    while (isHung.test(open.getOrDefault(file, Path.of("")))) {
      new WaitList().awaitUninterruptibly(TimeUnit.SECONDS.toNanos(1), () -> false);
    }
  }

  /** Holds back every sync of this process, or lets them go on. */
  public void setSyncsHanging(boolean hung) {
    setSyncsHanging(file -> hung);
  }

  /** Holds back the syncs of these files, directories and databases, and lets all others go on. */
  public void setSyncsHanging(Predicate<Path> hung) {
    isHung = hung;
  }

  /**
   * Holds back every access of this process to its files, also those that only read, or lets them
   * go on. A network file system whose server is gone behaves like that.
   */
  public void setAllFileAccessHanging(boolean frozen) {
    setAllFileAccessHanging(() -> frozen);
  }

  /**
   * Like {@link #setAllFileAccessHanging(boolean)}. Each access asks, on the thread that makes it.
   */
  public void setAllFileAccessHanging(BooleanSupplier frozen) {
    isDiskFrozen = frozen;
  }

  /** Returns once the disk is not frozen. It takes no time otherwise. */
  void awaitDiskUnfrozen() {
    while (isDiskFrozen.getAsBoolean()) {
      new WaitList().awaitUninterruptibly(TimeUnit.MILLISECONDS.toNanos(100), () -> false);
    }
  }

  /** Runs the shutdown hooks and ends the process, unless that has begun already. */
  void exit(int code) {
    if (!isExiting) {
      isExiting = true;
      List<Thread> hooks = shutdownHooks.stream().map(ThreadCalls::simulated).toList();
      hooks.forEach(Thread::start);
      hooks.forEach(Uninterruptibles::joinUninterruptibly);
      halt(code);
    }
  }

  void requireNotExiting() {
    if (isExiting) {
      throw new IllegalStateException("Shutdown in progress");
    }
  }

  void halt(int code) {
    if (isAlive()) {
      exitCode = OptionalInt.of(code);
      for (AutoCloseable resource : List.copyOf(open.keySet())) {
        try {
          computer.ifPresent(own -> own.cache.onClosed(resource));
          resource.close();
        } catch (Exception e) {
          simulation.fail(e);
        }
      }
      List.of(open.keySet(), statics.keySet(), shutdownHooks, postponed, threads)
          .forEach(Collection::clear);
      exited.wakeAll();
    }
  }

  @Override
  public void destroy() {
    runOnNewThread(
        () -> {
          stopSignal = Optional.of(StopSignal.SIGTERM);
          exit(TERMINATED);
        });
  }

  @Override
  public Process destroyForcibly() {
    halt(KILLED);
    return this;
  }

  @Override
  public long pid() {
    return pid;
  }

  @Override
  public boolean isAlive() {
    return exitCode.isEmpty();
  }

  @Override
  public int exitValue() {
    return exitCode.orElseThrow(IllegalThreadStateException::new);
  }

  @Override
  public int waitFor() throws InterruptedException {
    waitFor(WaitList.FOREVER, TimeUnit.NANOSECONDS);
    return exitValue();
  }

  @Override
  public boolean waitFor(long timeout, TimeUnit unit) throws InterruptedException {
    return exited.await(unit.toNanos(timeout), () -> !isAlive());
  }

  @Override
  public CompletableFuture<Process> onExit() {
    return CompletableFuture.supplyAsync(
        () -> {
          exited.awaitUninterruptibly(WaitList.FOREVER, () -> !isAlive());
          return this;
        },
        current()::runOnNewThread);
  }

  @Override
  public OutputStream getOutputStream() {
    return OutputStream.nullOutputStream();
  }

  @Override
  public InputStream getInputStream() {
    return inputOfPipe(output.out());
  }

  @Override
  public InputStream getErrorStream() {
    return inputOfPipe(output.err());
  }

  private static InputStream inputOfPipe(OutputStream stream) {
    return stream instanceof Loopback.End end ? end.peer().input() : InputStream.nullInputStream();
  }

  @Override
  public ProcessHandle toHandle() {
    return new Handle(this);
  }

  private record Handle(SimulatedProcess process) implements ProcessHandle {
    @Override
    public long pid() {
      return process.pid;
    }

    @Override
    public boolean isAlive() {
      return process.isAlive();
    }

    @Override
    public boolean destroy() {
      process.destroy();
      return true;
    }

    @Override
    public boolean destroyForcibly() {
      process.destroyForcibly();
      return true;
    }

    @Override
    public boolean supportsNormalTermination() {
      return true;
    }

    @Override
    public CompletableFuture<ProcessHandle> onExit() {
      return process.onExit().thenApply(ended -> this);
    }

    @Override
    public Optional<ProcessHandle> parent() {
      return Optional.empty();
    }

    @Override
    public Stream<ProcessHandle> children() {
      return Stream.empty();
    }

    @Override
    public Stream<ProcessHandle> descendants() {
      return Stream.empty();
    }

    @Override
    public Info info() {
      return Reflection.newProxy(Info.class, (proxy, method, arguments) -> Optional.empty());
    }

    @Override
    public int compareTo(ProcessHandle other) {
      return Long.compare(pid(), other.pid());
    }
  }
}
