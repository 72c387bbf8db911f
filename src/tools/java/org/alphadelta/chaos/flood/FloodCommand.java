package org.alphadelta.chaos.flood;

import java.io.IOException;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.alphadelta.core.ExitCode;
import org.alphadelta.harness.HomesOption;
import org.alphadelta.harness.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** {@code adn chaos flood}: a committee member floods the others. */
@Command(
    name = "flood",
    description =
        "Floods three honest validators from the fourth place, and measures their memory and block"
            + " rate.",
    mixinStandardHelpOptions = true)
public final class FloodCommand implements Callable<Integer> {
  /** One kind, or each in turn. */
  record Choice(List<FloodKind> kinds) {}

  static final class Kinds implements Iterable<String>, ITypeConverter<Choice> {
    @Override
    public Iterator<String> iterator() {
      return labels().iterator();
    }

    @Override
    public Choice convert(String text) {
      List<String> asked = List.of(text.split(",", -1));
      List<String> known = labels().toList();
      if (!known.containsAll(asked)) {
        throw new TypeConversionException(
            "found '" + text + "', expected some of " + String.join(", ", known));
      }
      return new Choice(
          Arrays.stream(FloodKind.values())
              .filter(k -> asked.contains(FloodPlan.EACH) || asked.contains(k.toString()))
              .toList());
    }

    private static Stream<String> labels() {
      return Stream.concat(
          Arrays.stream(FloodKind.values()).map(FloodKind::toString), Stream.of(FloodPlan.EACH));
    }
  }

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--seconds",
      description =
          "How long to flood with each kind, in bursts after as long silences, after a joiner has"
              + " come (default ${DEFAULT-VALUE}).",
      defaultValue = "30")
  private int seconds;

  @Option(
      names = "--kind",
      description =
          "Some of ${COMPLETION-CANDIDATES}, separated by commas (default ${DEFAULT-VALUE}).",
      defaultValue = "all",
      completionCandidates = Kinds.class,
      converter = Kinds.class)
  private Choice kind = new Choice(List.of(FloodKind.ALL));

  @Option(
      names = "--measurements",
      description =
          "How often to measure a kind at most, on a new network each time, until it holds (default"
              + " ${DEFAULT-VALUE}).",
      defaultValue = "1")
  private int measurements;

  @Option(
      names = "--block-interval-ms",
      description = "Pause before an empty block (default ${DEFAULT-VALUE}).",
      defaultValue = "200")
  private long blockInterval;

  @Option(
      names = "--seed",
      description = "Chooses what the flood is made of (default ${DEFAULT-VALUE}).",
      defaultValue = "1")
  private long seed;

  @Mixin private final HomesOption homes = new HomesOption();

  @Mixin private final OutputOption output = new OutputOption();

  @Override
  public Integer call() throws IOException {
    if (seconds < 1 || blockInterval < 1 || measurements < 1) {
      say("--seconds, --block-interval-ms and --measurements: expected 1 or more");
      return 2;
    }
    FloodPlan plan =
        new FloodPlan(kind.kinds(), seconds, seed, blockInterval, homes.directory("adn-flood"));
    say("homes and logs: " + plan.directory());
    List<FloodVerdict> verdicts = new FloodRun(plan, measurements, this::say).run();
    say("repeat: " + plan.repeat());
    if (output.json()) {
      spec.commandLine().getOut().println(FloodVerdict.json(verdicts));
    } else {
      verdicts.forEach(verdict -> spec.commandLine().getOut().println(text(verdict)));
    }
    boolean ok =
        verdicts.size() == plan.kinds().size() && verdicts.stream().allMatch(FloodVerdict::ok);
    return ok ? ExitCode.DONE : ExitCode.NO;
  }

  private static String text(FloodVerdict v) {
    return String.format(
        Locale.ROOT,
        "%-26s %-6s %8d handled; blocks/s %5.1f before, %5.1f during, %5.1f after; %3d MiB;"
            + " joined in %4.1f s; answers in %d ms",
        v.kind(),
        v.ok() ? "holds" : "FAILS",
        v.handled(),
        v.before(),
        v.during(),
        v.after(),
        v.residentMib(),
        v.joinerSeconds(),
        v.statusMillis());
  }

  private void say(String line) {
    spec.commandLine().getErr().println(line);
  }
}
