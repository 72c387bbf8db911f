package org.alphadelta.testnet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.chaos.run.Interruption;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.cli.ShowsAddresses;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.standin.Headroom;
import org.alphadelta.harness.standin.HomeState;
import org.alphadelta.harness.standin.Rehearsal;
import org.alphadelta.harness.standin.RehearsalReport;
import org.alphadelta.harness.standin.StandIns;
import org.alphadelta.operator.access.HashPrefix;
import org.alphadelta.protocol.governance.Progression;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn upgrade rehearse}: runs a {@link Rehearsal} in a directory that it then deletes. */
@Command(
    name = "rehearse",
    description = {
      "Try a proposed upgrade on a copy of the live accounts.",
      "Stand-in validators carry it out on this machine. The command reports the outcome, the pause, and the "
          + "disk and memory needed. It loads no real key, dials no peer, and does not write to the home, "
          + "whose node may be running. Exits with 3 if the upgrade fails, or 4 if it cannot tell."
    },
    footer = {
      "  adn upgrade rehearse 5f0c93ab --home node1",
      "  adn upgrade rehearse --home node1 --validators 4 --keep"
    })
@ShowsAddresses // Finding the node's own name would open its key file.
public final class RehearseCommand extends AdnCommand {
  /** Unlike {@code /tmp}, this is rarely held in memory. */
  private static final Path LARGE_FILES = Path.of("/var/tmp");

  private static final String PREFIX = "adn-rehearsal-";

  @Parameters(
      arity = "0..1",
      paramLabel = "ID",
      description = "Proposal id, or its first digits (default: the only open upgrade).")
  private Optional<HashPrefix> id = Optional.empty();

  @Mixin private final HomeOption home = new HomeOption();

  @Option(
      names = "--params",
      paramLabel = "DIR",
      description = "Directory with the proposal's files (default: the node's copies).")
  private Optional<Path> params = Optional.empty();

  @Option(
      names = "--validators",
      paramLabel = "N",
      description = "Number of stand-in validators (default: ${DEFAULT-VALUE}).")
  private int validators = 1;

  @Option(
      names = "--dir",
      paramLabel = "DIR",
      description =
          "Directory in which the copy is made, outside the home (default: $TMPDIR, or /var/tmp).")
  private Optional<Path> parent = Optional.empty();

  @Option(names = "--keep", description = "Keep the homes and logs of the stand-ins.")
  private boolean keep;

  /** Returns an {@code adn upgrade} with only this command, to be merged into the node's. */
  public static CommandLine upgradeCommandLine() {
    return new CommandLine(CommandSpec.create().name("upgrade"))
        .addSubcommand(new RehearseCommand());
  }

  @Override
  protected int run() throws IOException {
    StandIns.requireCount(validators);
    Path real = home.requireHome().root();
    Path base = parent.orElseGet(this::defaultTempDirectory).toAbsolutePath();
    HomeState.requireNoPathOverlap(real, base.resolve(PREFIX));
    NetworkId network = HomeState.readCurrentGenesis(real).id().network();
    if (Progression.isNeverUpgraded(network)) {
      throw OperatorError.no("This home runs " + network + ", which cannot be upgraded.");
    }
    context().requireBuildSupports(network);
    RehearsalReport report = rehearse(new Rehearsal.Request(real, id, params, validators), base);
    print(report.lines(), report);
    return report.passes() ? ExitCode.DONE : ExitCode.NO;
  }

  private Path defaultTempDirectory() {
    String chosen = shell().environment().getOrDefault("TMPDIR", "");
    if (!chosen.isEmpty()) {
      return Path.of(chosen);
    }
    return Files.isWritable(LARGE_FILES)
        ? LARGE_FILES
        : Path.of(System.getProperty("java.io.tmpdir"));
  }

  private RehearsalReport rehearse(Rehearsal.Request request, Path base) throws IOException {
    RunLog log = new RunLog(shell());
    try (Interruption interruption = new Interruption()) {
      Path directory = Files.createTempDirectory(Files.createDirectories(base), PREFIX);
      Headroom room = new Headroom(directory, interruption);
      try {
        return new Rehearsal(request, room, shell(), log::printTimed).run();
      } catch (IllegalStateException maybeShuttingDown) {
        room.requireCanContinue();
        throw maybeShuttingDown;
      } finally {
        if (keep) {
          shell().printNote("The homes and logs of the stand-ins are in " + directory);
        } else {
          Directories.delete(directory);
        }
      }
    }
  }
}
