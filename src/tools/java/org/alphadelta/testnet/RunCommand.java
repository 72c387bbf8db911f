package org.alphadelta.testnet;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CliContext;
import org.alphadelta.core.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code adn testnet run}: runs the whole scenario. Exits with code 0 if every check passes, and
 * with 3 otherwise.
 */
@Command(
    name = "run",
    description = "Start a local network, take it through an upgrade, and check every step.",
    footer = {
      "  adn testnet run",
      "  adn testnet run --until votes --keep",
      "  adn testnet run --from devnet",
      "  adn testnet run --to mainnet",
      "  adn testnet run --stay 2",
      "  adn testnet run --validators 11 --stay 4 --one-short",
      "  adn testnet run --late",
      "  adn testnet run --cluster",
      "  adn testnet run --remote-signer",
      "  adn testnet run --change-validators",
      "  adn testnet run --change-validators --from mainnet",
      "  adn testnet run --seed 7 -o json"
    })
final class RunCommand extends AdnCommand {
  /** A node cannot run in less memory, so a lower limit must be a mistake. */
  private static final long MIN_RESIDENT_MIB = 64;

  private final CliContext context;

  @Option(
      names = "--until",
      paramLabel = "STEP",
      description =
          "Stop after this step: agreement (the validators finalize blocks), transfer, "
              + "votes (on the upgrade), split (the Yes voters leave the old chains), swap "
              + "(they start the new chains) or joiner (a new node joins) (default: run all "
              + "steps).")
  private Optional<ScenarioStep> until = Optional.empty();

  @Mixin private final MissionFlags flags = new MissionFlags();

  @Option(
      names = "--keep",
      description = "Leave the network running. Stop it with 'adn testnet stop'.")
  private boolean keep;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Seed for random choices, to repeat an earlier run (default: random).")
  private Optional<Long> seed = Optional.empty();

  @Mixin private final RunsOption where = new RunsOption();

  @Option(
      names = "--max-resident-mb",
      paramLabel = "MB",
      description = "Resident memory limit for each validator (default: ${DEFAULT-VALUE}).")
  private long maxResidentMib = 400;

  @Option(
      names = "--max-seconds",
      paramLabel = "SECONDS",
      description =
          "Fail if the run takes longer than this; 0 means no limit (default: "
              + "${DEFAULT-VALUE}).")
  private long maxSeconds;

  @Mixin private final ChainParameterFlags numbers = new ChainParameterFlags();

  RunCommand(CliContext context) {
    super(context.shell());
    this.context = context;
  }

  @Override
  protected int run() throws IOException {
    long chosen = seed.orElseGet(() -> context.shell().random().nextLong() >>> 1);
    Plan plan = new Plan(flags, numbers, until);
    MissionDirectory directory = where.create(plan, mistakes(), context);
    Mission.Allowance allowed = new Mission.Allowance(keep, maxResidentMib, maxSeconds);
    Summary summary = new Mission(plan, chosen, allowed, directory, shell()).run();
    Files.writeString(directory.summary(), summary.json().toPrettyString() + "\n");
    print(summary.text().lines().toList(), summary.json());
    if (keep && !directory.alive().isEmpty()) {
      summary.console().ifPresent(address -> shell().say("Web console: " + address));
      shell()
          .say(
              "The network is still running in "
                  + directory
                  + ". To stop it, run: adn testnet stop"
                  + where.typed());
    }
    return summary.passed() ? ExitCode.DONE : ExitCode.NO;
  }

  private List<String> mistakes() {
    List<String> lines = new ArrayList<>();
    if (maxResidentMib < MIN_RESIDENT_MIB) {
      lines.add(
          "--max-resident-mb: found " + maxResidentMib + ", expected at least " + MIN_RESIDENT_MIB);
    }
    if (keep && flags.endsInMainnet() && until.equals(Optional.of(ScenarioStep.VOTES))) {
      lines.add("Nothing restarts a kept node at its handover to mainnet. Use --until swap.");
    }
    return lines;
  }
}
