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
 * Hears every change of a file and every event of a node that it lives in. It writes each {@link
 * FaultPoint} to a file, or injects one fault at one of them: it ends the process, or lets the
 * operation fail until its mark is deleted.
 */
final class FaultInjector {
  /** As of a process that was killed. */
  static final int KILLED = 137;

  private static final Set<String> READING =
      Set.of("open", "exists", "list", "read", "size", "close");
  private static final Set<String> CREATING = Set.of("create", "mkdirs", "rename");
  private static final String PACKAGE = "org.alphadelta.";
  private static final String ANCHOR = "signing/journal.anchor";

  /** A planned fault; its mark exists from the moment it is injected until its cause is gone. */
  record Plan(InjectedFault fault, FaultPoint point, Path mark) {}

  /** Where the parameter files are as they were before the fault with this mark. */
  static Path backup(Path mark) {
    return mark.resolveSibling(mark.getFileName() + ".params");
  }

  private final HomeLayout home;
  private final Path points;
  private final Optional<Plan> plan;
  private final Map<FaultPoint, Integer> counts = new HashMap<>();
  private final IntConsumer stepBegins;

  /** Actors whose last point has not ended a step. */
  private final Set<String> withinStep = new HashSet<>();

  private int passed;
  private volatile boolean injected;
  private volatile boolean persisting;

  /**
   * An injector for one process.
   *
   * @param points where points are written when there is no plan
   * @param stepBegins told then, before the first point of an actor's step, how many were passed
   */
  FaultInjector(HomeLayout home, Path points, Optional<Plan> plan, IntConsumer stepBegins) {
    this.stepBegins = stepBegins;
    this.home = home;
    this.points = points;
    this.plan = plan;
  }

  void before(String operation, Path path) {
    if (persisting && operation.equals("write") && place(path).equals(ANCHOR)) {
      // The anchor follows an event as soon as it is durable.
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

  /** An event is about to be persisted. */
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

  /** The actor at work; empty for those whose operations come with every block. */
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
        // Before the mark: whoever sees that one knows which files have to come back.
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
      return; // none was fetched yet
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
