package org.alphadelta.chaos.upgrade;

import java.io.IOException;
import java.util.Optional;
import org.alphadelta.api.json.Json;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.HomesOption;
import org.alphadelta.harness.ToolCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code adn chaos upgrade}: injects crashes and disk errors at every step of an upgrade. */
@Command(
    name = "upgrade",
    description =
        "Inject faults at every step of an upgrade, and check that the validator "
            + "recovers and completes it.",
    footer = {"  adn chaos upgrade --cases 6"})
public final class UpgradeMatrixCommand extends ToolCommand {
  private static final String ALL = "all";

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
        "repeat: ./adn chaos upgrade --cases %s --seed %s --matching \"%s\""
            .formatted(cases, chosen, matching));
    print(wantsJson() ? Json.write(verdict).utf8() : verdict);
    return verdict.passed() ? ExitCode.DONE : ExitCode.NO;
  }
}
