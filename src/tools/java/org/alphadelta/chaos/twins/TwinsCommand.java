package org.alphadelta.chaos.twins;

import java.util.Locale;
import java.util.Optional;
import org.alphadelta.chaos.sim.Engines;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.ToolCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The {@code adn chaos twins} command. It tests consensus against a validator that runs twice with
 * the same key, under every combination of proposers and network partitions in three rounds.
 */
@Command(
    name = "twins",
    description =
        "Run the Twins test: four validators, one of which runs twice with the same "
            + "key, under all 262,144 combinations of proposers and partitions in three "
            + "rounds.",
    footer = {"  adn chaos twins --schedule 97"})
public final class TwinsCommand extends ToolCommand {
  @Option(
      names = "--schedule",
      description =
          "Run only the schedule (one combination of proposers and network partitions) "
              + "with this number, for example to reproduce a failure.")
  private Optional<Integer> schedule = Optional.empty();

  @Override
  public Integer call() {
    int first = schedule.orElse(0);
    if (first >= TwinSchedule.ALL) {
      throw OperatorError.usage("--schedule must be less than " + TwinSchedule.ALL + ".");
    }
    int end = schedule.map(s -> s + 1).orElse(TwinSchedule.ALL);
    TwinsCampaign.Result result = new TwinsCampaign(first, end, 1, Engines.REAL).run();
    for (TwinsCampaign.Bad bad : result.bad()) {
      bad.violations().forEach(v -> say("schedule " + bad.schedule() + ": " + v));
      say("repeat: ./adn chaos twins --schedule " + bad.schedule());
    }
    print(wantsJson() ? json(result) : text(result));
    return result.violations() == 0 && result.undecided() == 0 ? ExitCode.DONE : ExitCode.NO;
  }

  private static String json(TwinsCampaign.Result r) {
    return String.format(
        Locale.ROOT,
        "{\"schedules\":%d,\"violations\":%d,\"undecided\":%d,\"seconds\":%.1f}",
        r.schedules(),
        r.violations(),
        r.undecided(),
        r.seconds());
  }

  private static String text(TwinsCampaign.Result r) {
    return String.format(
        Locale.ROOT,
        "%d schedules in %.1f s: %d violations, %d undecided after healing",
        r.schedules(),
        r.seconds(),
        r.violations(),
        r.undecided());
  }
}
