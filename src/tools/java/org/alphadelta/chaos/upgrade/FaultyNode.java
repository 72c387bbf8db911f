package org.alphadelta.chaos.upgrade;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.app.Main;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.Shell;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.journal.EventCodec;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;

/**
 * Runs {@code adn start} with a {@link FaultInjector} in front of the node's disk and journal. The
 * last argument must be the home.
 */
public final class FaultyNode {
  /** System property: the file that receives the passed points, or the fault's marker file. */
  static final String FILE = "adn.chaos.file";

  /** System property: the fault to inject. Without it, the points are only recorded. */
  static final String FAULT = "adn.chaos.fault";

  /** System property: the point at which to inject the fault. */
  static final String POINT = "adn.chaos.point";

  private FaultyNode() {}

  /** Returns the JVM options for a fault that lasts as long as its marker file exists. */
  public static List<String> options(InjectedFault fault, FaultPoint point, Path mark) {
    return List.of(
        "-D" + FAULT + "=" + fault, "-D" + POINT + "=" + point, "-D" + FILE + "=" + mark);
  }

  public static void main(String[] arguments) {
    HomeLayout home = new HomeLayout(Path.of(arguments[arguments.length - 1]));
    Path file = Path.of(System.getProperty(FILE, ""));
    Optional<FaultInjector.Plan> plan =
        Optional.ofNullable(System.getProperty(FAULT))
            .map(InjectedFault::valueOf)
            .map(
                fault ->
                    new FaultInjector.Plan(
                        fault, FaultPoint.parse(System.getProperty(POINT, "")), file));
    FaultInjector injector =
        new FaultInjector(
            home, file, plan, passed -> StepHomes.beside(file).save(home.home(), passed));
    CliContext context = announced(Main.context(Shell.ofProcess()), injector::persist);
    System.exit(
        Main.node(context, InterceptedDisk.of(new FileDisk(), injector::before, injector::after))
            .execute(arguments));
  }

  private static CliContext announced(CliContext context, Consumer<String> before) {
    List<EventCodec<?>> codecs =
        context.codecs().all().stream()
            .<EventCodec<?>>map(codec -> announced(codec, before))
            .toList();
    return new CliContext(
        context.shell(),
        context.build(),
        context.settings(),
        EventCodecs.of(codecs),
        context.checks(),
        context.actors());
  }

  /**
   * Hooks into the codec's subject function, which the journal calls just before it persists an
   * event.
   */
  private static <E extends Canonical> EventCodec<E> announced(
      EventCodec<E> codec, Consumer<String> before) {
    return new EventCodec<>(
        codec.manifest(),
        codec.type(),
        codec.codec(),
        codec.formatter(),
        event -> {
          before.accept(codec.manifest());
          return codec.subject().apply(event);
        },
        codec.current());
  }
}
