package org.alphadelta.chaos.upgrade;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.app.Main;
import org.alphadelta.app.NodeWiring;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.Shell;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.journal.EventCodec;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;

/**
 * Runs {@code adn start} with a {@link FaultInjector} that intercepts the node's disk and journal
 * operations. The last argument must be the node's home directory.
 */
public final class FaultyNode {
  /**
   * The system property that names the file through which the node communicates with the test. If
   * no fault is planned, the node lists its {@link FaultPoint}s in the file. Otherwise the file
   * exists while the fault is active.
   */
  static final String FILE = "adn.chaos.file";

  /**
   * The system property that names the fault to inject. If it is not set, the node only records the
   * {@link FaultPoint}s that it passes.
   */
  static final String FAULT = "adn.chaos.fault";

  /** The system property that names the {@link FaultPoint} at which the fault is injected. */
  static final String POINT = "adn.chaos.point";

  private FaultyNode() {}

  /**
   * Returns the JVM options that make a node inject this fault at this point. The node then creates
   * the file {@code mark}, and the fault lasts until that file is deleted.
   */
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
    Disk disk = InterceptedDisk.of(new FileDisk(), injector::before, injector::after);
    System.exit(Main.node(context, NodeWiring.standard().with(disk)).execute(arguments));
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
   * Returns a codec that calls {@code before} whenever an event is about to be written to the
   * journal. The call is added to the function {@link EventCodec#subject} only because the journal
   * invokes that function just before each write.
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
