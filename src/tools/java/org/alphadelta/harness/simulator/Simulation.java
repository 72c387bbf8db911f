package org.alphadelta.harness.simulator;

import java.io.OutputStream;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.alphadelta.signer.etcd.Register;

/**
 * One simulated machine: its virtual time, its processes, and the queue of events that runs all
 * their threads, one at a time. Computing takes no virtual time. The seed decides how long each
 * wake-up takes, and so the order of everything.
 */
public final class Simulation {

  private static final Duration LONGEST_STEP = Duration.ofSeconds(60);

  /** Above every real process id, so that no signal can reach a real process. */
  private static final long FIRST_PID = 5_000_000;

  private record Scheduled(long dueNanos, long number, SimulatedProcess process, Runnable action)
      implements Comparable<Scheduled> {
    @Override
    public int compareTo(Scheduled other) {
      return dueNanos == other.dueNanos
          ? Long.compare(number, other.number)
          : Long.compare(dueNanos, other.dueNanos);
    }
  }

  final Loopback network = new Loopback();
  final Map<URI, Register> etcds = new HashMap<>();
  final List<ClusterCalls.SignerTap> signerTaps = new ArrayList<>();
  final Map<Object, Object> computed = new HashMap<>();
  final Thread carrier = Thread.ofPlatform().daemon().name("simulation").unstarted(this::loop);
  private final Queue<Scheduled> queue = new PriorityQueue<>();
  private final List<SimulatedProcess> processes = new ArrayList<>();
  private final CompletableFuture<Object> result = new CompletableFuture<>();
  private final AtomicLong scheduled = new AtomicLong();
  private final SplittableRandom random;
  private long nowNanos;

  private Simulation(long seed) {
    this.random = new SplittableRandom(seed);
  }

  /** {@link Sandbox#run} calls this method in its copy of this class. */
  static Object run(long seed, Class<Function<Object, Object>> program, Object argument)
      throws Throwable {
    Simulation simulation = new Simulation(seed);
    simulation
        .newProcess(System.getenv(), System.out, System.err)
        .start(
            () -> {
              try {
                var constructor = program.getDeclaredConstructor();
                constructor.setAccessible(true);
                simulation.result.complete(constructor.newInstance().apply(argument));
              } catch (Exception | Error e) {
                simulation.fail(e);
              }
            });
    simulation.carrier.start();
    simulation.awaitEnd();
    if (simulation.result.isCompletedExceptionally()) {
      throw simulation.result.handle((none, failure) -> failure).join();
    }
    return simulation.result.join();
  }

  private void awaitEnd() {
    StepTimeout timeout = new StepTimeout(carrier, scheduled::get, LONGEST_STEP);
    while (carrier.isAlive()) {
      if (timeout.hasExpired()) {
        throw SimulatedThread.stuckException(
            "has not returned for " + LONGEST_STEP.toSeconds() + " s");
      }
      try {
        carrier.join(timeout.pollInterval());
        timeout.chargeInterval();
      } catch (InterruptedException e) {
        fail(e);
      }
    }
  }

  private void loop() {
    try {
      while (!result.isDone()) {
        Scheduled next = queue.poll();
        if (next == null) {
          throw new IllegalStateException("All simulated threads wait for each other.");
        }
        nowNanos = next.dueNanos();
        next.process().runOrPostponeIfPaused(next.action());
      }
    } catch (RuntimeException | Error e) {
      fail(e);
    } finally {
      processes.forEach(SimulatedProcess::destroyForcibly);
    }
  }

  /** Returns whether the calling code runs in the simulator. */
  public static boolean isActive() {
    return Simulation.class.getClassLoader().getClass().getName().equals(Sandbox.class.getName());
  }

  /**
   * Runs code from outside the sandbox, which may wait in real time. Virtual time stands still
   * meanwhile.
   */
  public static <T> T callOutsideSandbox(Callable<T> work) {
    return SimulatedThread.current().callOnCarrierThread(work);
  }

  /**
   * Declares that peers connect to this port, on any address. Each process counts its bytes on such
   * connections. The bytes, and the end of the stream, take {@code delay} in each direction, and a
   * new connection first takes a round trip for TCP's handshake. Nothing is lost, and there is no
   * slow start. The calling process must outlive the connections.
   */
  public static void registerPeerPortDelay(int port, Duration delay) {
    current().network.registerPeerPortDelay(port, delay.toNanos());
  }

  /**
   * A process that {@link #pauseAndInspectAfter} has paused. {@code wasFrozen} if it was paused
   * already.
   */
  public record Stopped(SimulatedProcess process, boolean wasFrozen) {}

  /**
   * Pauses all processes after a time, and runs an inspection in a new one. The simulation then
   * ends with the inspection's result in place of the program's. Until then, this call changes
   * nothing.
   *
   * @param inspection receives the living processes, the program's own first
   */
  public static void pauseAndInspectAfter(
      Duration time, Function<List<Stopped>, Object> inspection) {
    Simulation simulation = current();
    simulation.scheduleAfter(
        time.toNanos(),
        SimulatedProcess.current(),
        () -> simulation.pauseAllAndInspect(inspection));
  }

  private void pauseAllAndInspect(Function<List<Stopped>, Object> inspection) {
    List<Stopped> living =
        processes.stream()
            .filter(SimulatedProcess::isAlive)
            .map(one -> new Stopped(one, one.isPaused()))
            .toList();
    living.forEach(one -> one.process().pause(true));
    SimulatedProcess inspector = newProcess(System.getenv(), System.out, System.err);
    inspector.uncaughtHandler = (thread, failure) -> fail(failure);
    inspector.runOnNewThread(() -> result.complete(inspection.apply(living)));
  }

  static Simulation current() {
    return SimulatedProcess.current().simulation;
  }

  long nanos() {
    return nowNanos;
  }

  /**
   * Schedules an action that must not block. It is dropped if the process ends, and postponed while
   * the process is paused.
   */
  void scheduleAfter(long nanos, SimulatedProcess process, Runnable action) {
    long due = nowNanos + Math.max(0, nanos);
    if (due >= 0) {
      queue.add(new Scheduled(due, scheduled.incrementAndGet(), process, action));
    }
  }

  /** An action that was due after {@code leftNanos}. */
  record Timer(long leftNanos, Runnable action) {}

  /** Takes the actions of a process out of the queue, and returns them in their order. */
  List<Timer> withdrawTimers(SimulatedProcess process) {
    List<Timer> timers =
        queue.stream()
            .filter(one -> one.process() == process)
            .sorted()
            .map(one -> new Timer(one.dueNanos() - nowNanos, one.action()))
            .toList();
    queue.removeIf(one -> one.process() == process);
    return timers;
  }

  /** Ends the run with an exception. Any thread may call this method. */
  void fail(Throwable cause) {
    result.completeExceptionally(cause);
  }

  SimulatedProcess newProcess(Map<String, String> environment, OutputStream out, OutputStream err) {
    processes.add(
        new SimulatedProcess(
            this,
            FIRST_PID + processes.size(),
            random.split(),
            environment,
            new SimulatedProcess.Output(out, err)));
    return processes.getLast();
  }

  Optional<SimulatedProcess> process(long pid) {
    return processes.stream().filter(one -> one.pid() == pid && one.isAlive()).findFirst();
  }
}
