package org.alphadelta.chaos.upgrade;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.alphadelta.cli.HelpOptions;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.HomesOption;
import org.alphadelta.harness.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code adn chaos upgrade}: injects crashes and disk errors at every step of an upgrade. */
@Command(
    name = "upgrade",
    description =
        "Inject faults at every step of an upgrade, and check that the validator "
            + "recovers and completes it.",
    footer = {"  adn chaos upgrade --cases 6"})
public final class UpgradeMatrixCommand extends HelpOptions implements Callable<Integer> {
  private static final String ALL = "all";

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--cases",
      paramLabel = "N|all",
      description = "Number of cases to run, chosen by the seed (default: ${DEFAULT-VALUE}).",
      defaultValue = "40")
  private String cases = "";

  @Option(names = "--seed", description = "Seed that chooses the cases (default: random).")
  private Optional<Long> seed = Optional.empty();

  @Option(
      names = "--matching",
      paramLabel = "TEXT",
      description = "Run only the cases whose printed description contains this text.",
      defaultValue = "")
  private String matching = "";

  @Mixin private final HomesOption homes = new HomesOption();

  @Mixin private final OutputOption output = new OutputOption();

  @Override
  public Integer call() throws IOException {
    if (!cases.equals(ALL) && !cases.matches("[1-9][0-9]{0,8}")) {
      throw OperatorError.usage(
          "--cases: found '" + cases + "', expected a positive number or 'all'");
    }
    int most = cases.equals(ALL) ? Integer.MAX_VALUE : Integer.parseInt(cases);
    long chosen = seed.orElseGet(() -> System.nanoTime() & 0xFFFF_FFFFL);
    UpgradeMatrixResult verdict =
        new UpgradeMatrix(homes.directory("adn-upgrade"), matching, this::say).run(chosen, most);
    say(
        "repeat: ./adn chaos upgrade --cases "
            + cases
            + " --seed "
            + chosen
            + " --matching \""
            + matching
            + "\"");
    spec.commandLine().getOut().println(output.json() ? verdict.json() : verdict);
    return verdict.ok() ? ExitCode.DONE : ExitCode.NO;
  }

  private void say(String line) {
    spec.commandLine().getErr().println(line);
  }
}
