package org.alphadelta.chaos.flood;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.HomesOption;
import org.alphadelta.harness.ToolCommand;
import org.alphadelta.harness.played.PlayedCommittee;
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
  /** The value of {@code --kind} that selects every kind. */
  private static final String EACH = "each";

  /** Longer floods would need more funded accounts than a genesis holds. */
  private static final int MAX_SECONDS = 3_600;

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
              .filter(k -> asked.contains(EACH) || asked.contains(k.toString()))
              .sorted(Comparator.comparing((FloodKind k) -> k.load().network()))
              .toList());
    }

    private static Stream<String> labels() {
      return Stream.concat(
          Arrays.stream(FloodKind.values()).map(FloodKind::toString), Stream.of(EACH));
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
      names = "--block-interval-ms",
      description =
          "Milliseconds that a proposer waits before it proposes an empty block "
              + "(default ${DEFAULT-VALUE}).")
  private long blockInterval = 200;

  @Option(
      names = "--committee",
      description =
          "Number of validators. Above 4, one real node is flooded, and this command plays the other members (default ${DEFAULT-VALUE}).")
  private int committee = FloodNetwork.REAL_COMMITTEE;

  @Option(
      names = "--seed",
      description = "Random seed for the contents of the flood (default ${DEFAULT-VALUE}).")
  private long seed = 1;

  @Mixin private final HomesOption homes = new HomesOption();

  @Override
  public Integer call() throws IOException {
    if (seconds < 1 || blockInterval < 1) {
      throw OperatorError.usage("--seconds and --block-interval-ms must be at least 1.");
    }
    if (seconds > MAX_SECONDS) {
      throw OperatorError.usage("--seconds must be at most " + MAX_SECONDS + ".");
    }
    if (committee < FloodNetwork.REAL_COMMITTEE || committee > PlayedCommittee.MAX_MEMBERS) {
      throw OperatorError.usage(
          "--committee must be from %s to %s."
              .formatted(FloodNetwork.REAL_COMMITTEE, PlayedCommittee.MAX_MEMBERS));
    }
    List<FloodKind> kinds = new ArrayList<>(kind.kinds());
    if (committee > FloodNetwork.REAL_COMMITTEE && kinds.remove(FloodKind.FULL_BLOCKS)) {
      String reason = "full-blocks needs --committee 4, where the attacker proposes often enough.";
      if (kinds.isEmpty()) {
        throw OperatorError.usage(reason);
      }
      say("skipped: " + reason);
    }
    List<FloodVerdict> verdicts = runFloods(kinds);
    boolean paceRequired = pace == PaceMode.require;
    if (wantsJson()) {
      print(FloodVerdict.toJson(verdicts, paceRequired));
    }
    return verdicts.stream().allMatch(one -> one.hasPassed(paceRequired))
        ? ExitCode.DONE
        : ExitCode.NO;
  }

  /**
   * Floods share a network, unless they need another setup or the last one has done lasting harm.
   */
  private List<FloodVerdict> runFloods(List<FloodKind> kinds) throws IOException {
    Path directory = homes.directory("adn-flood");
    say("homes and logs: " + directory);
    List<FloodVerdict> verdicts = new ArrayList<>();
    Deque<FloodKind> left = new ArrayDeque<>(kinds);
    for (int number = 1; !left.isEmpty(); number++) {
      FloodKind.Network setup = left.getFirst().load().network();
      try (var network =
          new FloodNetwork(
              directory.resolve("network" + number),
              committee,
              blockInterval,
              seed,
              FloodTrial.countBursts(seconds))) {
        FloodTrial trial = new FloodTrial(network, setup);
        while (!left.isEmpty() && left.getFirst().load().network() == setup && trial.isHealthy()) {
          verdicts.add(trial.runFlood(left.removeFirst(), seconds));
          printVerdict(verdicts.getLast());
        }
      }
    }
    return verdicts;
  }

  private void printVerdict(FloodVerdict verdict) {
    if (wantsJson()) {
      say(verdict.formatLine());
    } else {
      print(verdict.formatLine());
    }
    Stream.concat(verdict.problems().stream(), verdict.pace().describeShortfalls().stream())
        .forEach(problem -> say(verdict.kind() + ": " + problem));
  }
}
