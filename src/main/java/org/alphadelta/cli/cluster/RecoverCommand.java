package org.alphadelta.cli.cluster;

import com.google.common.collect.Maps;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.ExitCode;
import org.alphadelta.node.cluster.Database;
import org.alphadelta.node.cluster.Overview;
import org.alphadelta.node.cluster.PositionText;
import org.alphadelta.node.cluster.RollbackDetector;
import org.alphadelta.node.cluster.Seat;
import org.alphadelta.node.cluster.SeatPoll;
import org.alphadelta.node.cluster.SigningRecovery;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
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
            + "database has lost through a failover or restore. After such a loss, signing is "
            + "paused, and this command reports the last signatures of its home. Exits with 3 while the pause lasts, or while a restarted database is unchecked.",
    footer = {
      "  adn cluster recover --home node1",
      "  adn cluster recover --restored --home node1"
    })
final class RecoverCommand extends DatabaseCommand {
  private static final String UNCHECKED =
      "the database has not been checked since its last restart, failover or restore";

  private record Report(
      Optional<String> doubt,
      Map<String, Map<String, String>> remembers,
      List<String> silent,
      Map<String, String> unaccounted) {}

  @Option(
      names = "--restored",
      description =
          "Declare that the database was restored from a backup. Signing is paused until the machines "
              + "have reported their last signatures. Run this after every restore, before you start a machine.")
  private boolean restored;

  @Override
  int run(Database database, NodeConfig config) throws SQLException {
    database.requireInUse();
    HomeLayout home = config.home();
    if (restored) {
      database.pauseSigning(home, "an operator has restored the database");
    }
    SeatPoll look = database.pollAndDetectRollback(home);
    return look.seat().doubt().exists()
        ? reportPaused(database, home)
        : reportNotPaused(database, look);
  }

  private int reportNotPaused(Database database, SeatPoll look) throws SQLException {
    List<String> silent =
        database.readOverview().machines().stream()
            .filter(machine -> !machine.runs())
            .map(Overview.Machine::name)
            .toList();
    List<String> lines = new ArrayList<>();
    if (look.isServerCheckedForRollback()) {
      lines.add("No signature is known to be missing.");
      silent.forEach(machine -> lines.add(machine + ": is not running"));
      if (!silent.isEmpty()) {
        lines.add("If you have restored the database, use --restored before you start a machine.");
      }
    } else {
      lines.add("doubt    " + UNCHECKED);
      lines.add("Start all machines. They check the database before they sign.");
    }
    print(
        lines,
        new Report(
            look.isServerCheckedForRollback() ? Optional.empty() : Optional.of(UNCHECKED),
            Map.of(),
            silent,
            Map.of()));
    return look.isServerCheckedForRollback() ? ExitCode.DONE : ExitCode.NO;
  }

  private int reportPaused(Database database, HomeLayout home) throws SQLException {
    SigningRecovery found = database.readRecovery();
    Seat.Doubt doubt = found.seat().doubt();
    if (!doubt.exists()) {
      return reportNotPaused(database, database.pollAndDetectRollback(home));
    }
    List<String> lines = new ArrayList<>(List.of("doubt    " + doubt.reason()));
    found
        .lostPositionsByMachine()
        .forEach(
            (machine, missing) ->
                lines.add(
                    machine
                        + ": "
                        + (missing.isEmpty()
                            ? "has signed nothing that the database lacks"
                            : Maps.transformValues(missing, PositionText::parse))));
    found
        .silent()
        .forEach(
            machine -> lines.add(machine + ": is not running, or has lost its home directory"));
    Map<String, String> unaccounted =
        found.unaccountedPositions(RollbackDetector.readSeenPositions(new FileDisk(), home));

    unaccounted.forEach(
        (file, position) ->
            lines.add(
                "a missing machine has signed at "
                    + PositionText.parse(position)
                    + ", and perhaps later, in "
                    + file));
    lines.add(
        database.hasRemoteSigner()
            ? "The remote signer has every signature. Signing resumes as soon as one machine runs. A sole validator may need the last holder."
            : found.hasEnoughReports()
                ? "No report is missing. The running machines now resume signing by themselves."
                : "To resume signing, start the missing machines, or run 'adn signer recover --node URL'.");

    print(
        lines,
        new Report(
            Optional.of(doubt.reason()),
            found.lostPositionsByMachine(),
            found.silent(),
            unaccounted));
    return ExitCode.NO;
  }
}
