package org.alphadelta.chaos.flood;

import java.io.IOException;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.harness.HomesOption;
import org.alphadelta.harness.ToolCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/**
 * The {@code adn chaos flood} command, which runs denial-of-service attacks against a local
 * network.
 */
@Command(
    name = "flood",
    description =
        "Flood three of four local validators, as untrusted peers and as a Byzantine "
            + "committee member. Checks that the flooded validators stay up, stay within their "
            + "memory budget, serve clients and keep deciding blocks.",
    footer = {"  adn chaos flood --kind each --seconds 2 --pace report"})
public final class FloodCommand extends ToolCommand {
  /** The flood kinds selected with {@code --kind}. */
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
            "unknown flood kind in '" + text + "'; choose from " + String.join(", ", known));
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

  private enum PaceMode {
    report,
    require
  }

  @Option(
      names = "--seconds",
      description =
          "Seconds for which the block rate is measured under each flood. The rate "
              + "without the flood is measured for the same time (default ${DEFAULT-VALUE}).")
  private int seconds = 30;

  @Option(
      names = "--kind",
      description =
          "Flood kinds, separated by commas: ${COMPLETION-CANDIDATES}. 'each' runs "
              + "every kind; 'all' is a mix of the vote floods (default ${DEFAULT-VALUE}).",
      defaultValue = "all",
      completionCandidates = Kinds.class,
      converter = Kinds.class)
  private Choice kind = new Choice(List.of(FloodKind.ALL));

  @Option(
      names = "--pace",
      description =
          "With 'require', the test fails if a flood halves the block rate, or if the "
              + "rate does not recover afterwards. 'report' only prints the rates, for machines "
              + "that are too noisy to judge speed. All other checks always apply (default "
              + "${DEFAULT-VALUE}).",
      defaultValue = "require")
  private PaceMode pace = PaceMode.require;

  @Option(
      names = "--measurements",
      description =
          "Maximum number of attempts per flood: 1 or 2. With 2, if a low block rate was "
              + "the only failure, the flood is repeated on a new network and both results are "
              + "reported. Other failures are never retried (default ${DEFAULT-VALUE}).")
  private int measurements = 1;

  @Option(
      names = "--block-interval-ms",
      description =
          "Milliseconds that a proposer waits before it proposes an empty block "
              + "(default ${DEFAULT-VALUE}).")
  private long blockInterval = 200;

  @Option(
      names = "--committee",
      description =
          "Number of validators, from 4 to 200. Four are real nodes. This command simulates the others, "
              + "which propose blocks and sign real votes (default ${DEFAULT-VALUE}).")
  private int committee = FloodPlan.PROCESSES;

  @Option(
      names = "--seed",
      description = "Random seed for the contents of the flood (default ${DEFAULT-VALUE}).")
  private long seed = 1;

  @Mixin private final HomesOption homes = new HomesOption();

  @Override
  public Integer call() throws IOException {
    if (seconds < 1 || blockInterval < 1 || measurements < 1 || measurements > 2) {
      throw OperatorError.usage(
          "--seconds and --block-interval-ms must be at least 1, and --measurements "
              + "must be 1 or 2.");
    }
    if (committee < FloodPlan.PROCESSES || committee > Committee.MAX_MEMBERS) {
      throw OperatorError.usage(
          "--committee must be from " + FloodPlan.PROCESSES + " to " + Committee.MAX_MEMBERS + ".");
    }
    FloodPlan plan =
        new FloodPlan(
            kind.kinds(), seconds, seed, blockInterval, committee, homes.directory("adn-flood"));
    say("homes and logs: " + plan.directory());
    boolean paceRequired = pace == PaceMode.require;
    List<FloodVerdict> verdicts =
        new FloodRun(plan, paceRequired && measurements == 2, this::say).run();
    say("repeat: " + plan.repeat() + " --pace " + pace);
    if (wantsJson()) {
      print(FloodVerdict.json(verdicts, paceRequired));
    } else {
      verdicts.forEach(verdict -> print(verdict.text()));
    }
    return FloodVerdict.passed(plan.kinds(), verdicts, paceRequired) ? ExitCode.DONE : ExitCode.NO;
  }
}
