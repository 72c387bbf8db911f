package org.alphadelta.cluster.cli;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.cluster.Database;
import org.alphadelta.cluster.PositionText;
import org.alphadelta.cluster.RollbackDetector;
import org.alphadelta.cluster.Seat;
import org.alphadelta.cluster.SigningRecovery;
import org.alphadelta.config.NodeConfig;
import org.alphadelta.core.ExitCode;
import org.alphadelta.store.disk.FileDisk;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code adn cluster recover}: shows which signatures the database may have lost in a rollback, and
 * how signing can resume.
 */
@Command(
    name = "recover",
    description =
        "Show the signatures that each machine of the cluster has recorded but the shared "
            + "database has lost through a restore or rollback. After such a loss, signing is "
            + "paused. Exits with 3 while the pause lasts.",
    footer = {
      "  adn cluster recover --home node1",
      "  adn cluster recover --complete --home node1"
    })
final class RecoverCommand extends DatabaseCommand {
  @Option(
      names = "--complete",
      description =
          "Resume signing after a database rollback without waiting for every machine to "
              + "report its last signatures. DANGEROUS: if a machine that has not reported "
              + "signed more recently than the others, the validator may double-sign.")
  private boolean complete;

  RecoverCommand(CliContext context) {
    super(context);
  }

  @Override
  int run(Database database, NodeConfig config) throws SQLException {
    SigningRecovery found = database.recollection();
    found.seat().requireNotHalted();
    Seat.Doubt doubt = found.seat().doubt();

    if (!doubt.exists()) {
      print(List.of("the database has every signature"), Map.of("doubt", Optional.empty()));
      return ExitCode.DONE;
    }
    List<String> lines = new ArrayList<>(List.of("doubt    " + doubt.reason()));
    found
        .missing()
        .forEach(
            (machine, missing) ->
                lines.add(
                    machine
                        + ": "
                        + (missing.isEmpty()
                            ? "has signed nothing that the database lacks"
                            : missing)));
    found
        .silent()
        .forEach(
            machine -> lines.add(machine + ": is not running, or has lost its home directory"));
    Map<String, String> unaccounted =
        found.unaccounted(RollbackDetector.seen(new FileDisk(), HomeFiles.layout(config.home())));

    unaccounted.forEach(
        (file, position) ->
            lines.add(
                "a missing machine has signed at "
                    + PositionText.parse(position)
                    + ", and perhaps later, in "
                    + file));
    if (complete) {
      database.complete(found.seat());
      lines.add("Signing will resume using the records of these machines.");
    } else {
      lines.add(
          found.isComplete()
              ? "The lost signatures will be restored automatically."
              : "To resume signing, start the missing machines, or wait for responses from "
                  + "other validators with more than two thirds of the voting weight, or use "
                  + "--complete.");
    }
    record Report(
        String doubt,
        Map<String, Map<String, String>> remembers,
        List<String> silent,
        Map<String, String> unaccounted) {}
    print(lines, new Report(doubt.reason(), found.missing(), found.silent(), unaccounted));
    return complete ? ExitCode.DONE : ExitCode.NO;
  }
}
