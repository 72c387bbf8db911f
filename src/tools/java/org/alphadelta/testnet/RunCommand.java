package org.alphadelta.testnet;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.node.api.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code adn testnet run}: runs the whole scenario. Exits with code 0 if every check passes, with 3
 * if one fails, and with 4 if the run could not judge.
 */
@Command(
    name = "run",
    description = {
      "Run the demo upgrade: start a local network, upgrade it, and check every step.",
      "The run's summary.json and -o json have every check under a stable name.",
      "Exits with 3 if a check fails, or 4 if the run cannot tell, as on an overloaded machine.",
      "For other networks, give one of the scenarios mission-with-a-cluster, mission-with-a-signer and changing-validators to 'adn chaos run --on real'."
    },
    footer = {
      "  adn testnet run",
      "  adn testnet run --validators 7 --stay 2 --keep",
      "  adn testnet run --to mainnet",
      "  adn testnet run --seed 7 -o json"
    })
final class RunCommand extends AdnCommand {

  @Mixin private final Plan plan = new Plan();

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

  @Override
  protected int run() throws IOException {
    long chosen = seed.orElseGet(() -> shell().random().nextLong() >>> 1);
    MissionDirectory directory = where.createRunDirectory(plan, context());
    Summary summary = new Mission(plan.scenario().withSeed(chosen), keep, directory, shell()).run();
    Files.writeString(directory.summaryFile(), Json.toTree(summary).toPrettyString() + "\n");
    print(summary.lines(), summary);
    if (keep && !directory.listLiveProcesses().isEmpty()) {
      summary.consoleUrl().ifPresent(address -> shell().printNote("Web console: " + address));
      String stop = "adn testnet stop" + where.formatOption();
      shell()
          .printNote("The network is still running in " + directory + ". To stop it, run: " + stop);
    }
    return summary.exitCode();
  }
}
