package org.alphadelta.cli.cluster;

import java.sql.SQLException;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.cluster.Database;
import org.alphadelta.node.cluster.OldRecords;
import org.alphadelta.node.config.NodeConfig;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code adn cluster trust-records}: adds MACs to the rows that 0.3.0 and earlier wrote. */
@Command(
    name = "trust-records",
    description =
        "Accept the files and journal records that adn 0.3.0 or earlier left in the database, and add "
            + "MACs to them. Run it once, on one machine, after 'adn cluster schema' and with all nodes stopped.",
    footer = "  adn cluster trust-records --home node1")
final class TrustRecordsCommand extends DatabaseCommand {
  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  @Option(
      names = "--again",
      description =
          "Trust the records once more, after you have restored a backup from before the update.")
  private boolean again;

  @Override
  int run(Database database, NodeConfig config) throws SQLException {
    OldRecords old = new OldRecords(database, config.home());
    if (!old.hasRowsWithoutMacs()) {
      print("all records have a MAC, so there is nothing to trust", new OldRecords.Trusted(0, 0));
      return ExitCode.DONE;
    }
    if (old.hasTrustMarker() && !again) {
      throw OperatorError.safetyStop(
          "This cluster's records already had MACs, and now they have none. Whoever removed them may have forged votes."
              + " Pass --again only if you have restored a backup from before the update yourself; see docs/runbooks/forged-records.md.");
    }
    confirmation.warnAndConfirm(
        shell(),
        "The validator will act on every file and journal record that is now in the database, whoever wrote it.");
    OldRecords.Trusted trusted =
        old.addMissingMacs(
            config
                .home()
                .validatorId()
                .orElseThrow(
                    () ->
                        OperatorError.usage(
                            config.home().root()
                                + " has no validator key. Use the home of one of the cluster's machines.")));
    print(
        "trusted " + trusted.files() + " files and " + trusted.records() + " journal records",
        trusted);
    return ExitCode.DONE;
  }
}
