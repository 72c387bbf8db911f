package org.alphadelta.cli.cluster;

import java.io.IOException;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.ContextCommand;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.cluster.ClusterKey;
import org.alphadelta.cluster.ClusterSettings;
import org.alphadelta.cluster.Database;
import org.alphadelta.cluster.Migration;
import org.alphadelta.config.ConfigException;
import org.alphadelta.config.Home;
import org.alphadelta.config.NodeConfig;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.crypto.KeyFileException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code adn cluster migrate}: moves a validator's signing state and journal from its home into the
 * database, or back.
 */
@Command(
    name = "migrate",
    description =
        "Move a validator's signing state (the record that prevents double signing) and "
            + "event journal from its home directory into the cluster's database, or back. Run "
            + "this command once, with the node stopped.",
    footer = {"  adn cluster migrate --home node1", "  adn cluster migrate --back --home node1"})
final class MigrateCommand extends ContextCommand {

  @Mixin private final HomeOption home = new HomeOption();

  @Option(
      names = "--back",
      description =
          "Move the data from the database back into this home directory. This machine "
              + "becomes the validator's only machine. The other machines can no longer sign.")
  private boolean back;

  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  MigrateCommand(CliContext context) {
    super(context);
  }

  @Override
  protected int run() throws IOException, ConfigException, KeyFileException {
    Home existing = home.existing();
    NodeConfig config = HomeFiles.config(existing, context);
    Database database = new Database(ClusterSettings.of(config));
    ValidatorId validator = HomeFiles.validatorIdentity(config);
    Migration migration = new Migration(existing, database, validator);
    if (back) {
      confirmation.require(
          shell(),
          "This machine will be the validator's only one. The other machines and this database can never sign for it again.");
      migration.back();

    } else {
      migration.requireSignStates();
      migration.requireOnlyMachine();
      ClusterKey.ensure(config, database, context.shell().random());
      migration.there();
    }
    record Report(ValidatorId validator, boolean back) {}
    String location = back ? existing.toString() : "the database";
    print(
        "validator " + validator.hex() + " is now stored in " + location,
        new Report(validator, back));
    return ExitCode.DONE;
  }
}
