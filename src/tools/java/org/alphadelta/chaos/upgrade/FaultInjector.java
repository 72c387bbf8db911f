package org.alphadelta.chaos.upgrade;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.StackWalker.StackFrame;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.HomeLayout;

/**
 * Intercepts every file change and journal event inside a node's process. Each is a {@link
 * FaultPoint} at which a fault could be injected.
 *
 * <p>If no fault is planned, the injector only lists the fault points in a file. Otherwise it
 * injects the planned fault at one point. It either halts the process, or makes the operation fail
 * until the test deletes a marker file.
 */
final class FaultInjector {
  /** The exit code of a process that received SIGKILL. */
  static final int KILLED = 137;

  private static final Set<String> READING =
      Set.of("open", "exists", "list", "read", "size", "close");
  private static final Set<String> CREATING = Set.of("create", "mkdirs", "rename");
  private static final String PACKAGE = "org.alphadelta.";
  private static final String ANCHOR = "signing/journal.anchor";

  /** A planned fault. The marker file {@code mark} exists while the fault is active. */
  record Plan(InjectedFault fault, FaultPoint point, Path mark) {}

  /**
   * Returns the directory to which the node's genesis parameter files are moved when a fault
   * simulates their loss.
   */
  static Path backup(Path mark) {
    return mark.resolveSibling(mark.getFileName() + ".params");
  }

  private final HomeLayout home;
  private final Path points;
  private final Optional<Plan> plan;
  private final Map<FaultPoint, Integer> counts = new HashMap<>();
  private final IntConsumer stepBegins;

  /**
   * The names of the actors that are in the middle of a step. A step is a series of file changes
   * that ends when {@link FaultPoint#endsStep} is true.
   */
  private final Set<String> withinStep = new HashSet<>();

  private int passed;
  private volatile boolean injected;
  private volatile boolean persisting;

  /**
   * Creates the fault injector for one node process.
   *
   * @param points the file in which the fault points are listed if no fault is planned
   * @param stepBegins if no fault is planned, called whenever an actor begins a new series of file
   *     changes; it receives the number of fault points passed so far
   */
  FaultInjector(HomeLayout home, Path points, Optional<Plan> plan, IntConsumer stepBegins) {
    this.stepBegins = stepBegins;
    this.home = home;
    this.points = points;
    this.plan = plan;
  }

  void before(String operation, Path path) {
    if (persisting && operation.equals("write") && place(path).equals(ANCHOR)) {
      // The journal anchor is written as soon as the event is durable.
      end();
    }
    point(operation, place(path)).ifPresent(point -> reached(point, path));
  }

  void after(String operation, Path path) {
    plan.filter(p -> p.fault() == InjectedFault.KILLED_AFTER && injected && !p.point().isEvent())
        .filter(p -> p.point().operation().equals(operation))
        .filter(p -> p.point().place().equals(place(path)))
        .ifPresent(p -> end());
  }

  /**
   * Called just before the node writes an event to its journal, which is a point where a fault can
   * be injected.
   */
  void persist(String manifest) {
    point(FaultPoint.PERSIST, manifest).ifPresent(point -> reached(point, home.journal()));
  }

  private String place(Path path) {
    return FaultPoint.place(home.home(), path);
  }

  private Optional<FaultPoint> point(String operation, String place) {
    return READING.contains(operation)
        ? Optional.empty()
        : actor(operation).map(actor -> new FaultPoint(actor, operation, place, 0));
  }

  /**
   * Returns the name of the actor that is performing {@code operation}, found from the call stack.
   * Returns empty if no fault should be injected into the operation, such as a routine write that
   * occurs with every block.
   */
  private static Optional<String> actor(String operation) {
    List<String> classes =
        StackWalker.getInstance()
            .walk(frames -> frames.map(StackFrame::getClassName).toList())
            .stream()
            .filter(name -> name.startsWith(PACKAGE) && !name.startsWith(PACKAGE + "chaos."))
            .map(name -> name.replaceAll("\\$.*", ""))
            .toList();
    Stream<String> actors =
        classes.reversed().stream()
            .filter(
                name -> name.startsWith(PACKAGE + "swap.") || name.startsWith(PACKAGE + "actor."));
    return actors
        .filter(name -> !name.endsWith(".JournaledBehavior"))
        .findFirst()
        // When these write depends on clients and peers, so such a point cannot be repeated.
        .filter(name -> !name.endsWith(".Mempool") && !name.endsWith(".SavedEndpoints"))
        .filter(name -> !name.startsWith(PACKAGE + "actor.chain.") || CREATING.contains(operation))
        .map(name -> name.substring(name.lastIndexOf('.') + 1));
  }

  private void reached(FaultPoint point, Path path) {
    FaultPoint counted = count(point);
    if (plan.isEmpty()) {
      record(counted);
      return;
    }
    Plan planned = plan.get();
    boolean first = !injected && counted.equals(planned.point());
    if (first) {
      injected = true;
      if (planned.fault().losesParameters()) {
        // Move the files before writing the marker, so the backup is complete when the marker
        // appears.
        parameters(planned.fault() == InjectedFault.PARAMETERS_DAMAGED, backup(planned.mark()));
      }
      note(planned.mark(), counted + "\n");
    }
    if (first || injected && planned.point().at(0).equals(point) && Files.exists(planned.mark())) {
      inject(planned, path);
    }
  }

  private synchronized void record(FaultPoint point) {
    if (withinStep.add(point.actor())) {
      stepBegins.accept(passed);
    }
    if (point.endsStep()) {
      withinStep.remove(point.actor());
    }
    note(points, point + "\n");
    passed++;
  }

  private synchronized FaultPoint count(FaultPoint point) {
    return point.at(counts.merge(point, 1, Integer::sum));
  }

  private void inject(Plan planned, Path path) {
    switch (planned.fault()) {
      case KILLED_BEFORE -> end();
      case KILLED_AFTER -> persisting = planned.point().isEvent();
      case DISK_FULL, PERMISSION_DENIED, SYNC_FAILED ->
          throw new DiskFailure(planned.point().operation(), path, planned.fault().reason());
      case PARAMETERS_GONE, PARAMETERS_DAMAGED -> {}
    }
  }

  private void parameters(boolean damaged, Path backup) {
    if (!Files.isDirectory(home.parameters())) {
      return; // No file has been fetched yet.
    }
    try (Stream<Path> files = Files.list(home.parameters())) {
      Files.createDirectories(backup);
      // A file that is still being written has a suffix, and is about to be renamed.
      for (Path file : files.filter(f -> !f.getFileName().toString().contains(".")).toList()) {
        Files.move(file, backup.resolve(file.getFileName()));
        if (damaged) {
          Files.writeString(file, "{}");
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void note(Path file, String line) {
    try {
      Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void end() {
    Runtime.getRuntime().halt(KILLED);
  }
}
