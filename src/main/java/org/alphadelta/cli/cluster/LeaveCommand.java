package org.alphadelta.cli.cluster;

import java.io.IOException;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.node.cluster.Database;
import org.alphadelta.node.cluster.Migration;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.storage.disk.HomeLayout;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code adn cluster leave}: turns a clustered validator back into a single machine. */
@Command(
    name = "leave",
    description =
        "Make this machine the validator's only one. Its signing state (the record that prevents double "
            + "signing) and event journal move from the database into this home. Stop all machines first. "
            + "The others can never sign again.",
    footer = "  adn cluster leave --home node1")
final class LeaveCommand extends AdnCommand {
  @Mixin private final HomeOption home = new HomeOption();

  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  @Override
  protected int run() throws IOException, ConfigException, KeyFileException {
    HomeLayout existing = home.requireHome();
    NodeConfig config = HomeFiles.loadConfig(existing, context());
    Database database = Database.ofValidator(config);
    ValidatorId validator = HomeFiles.readValidatorId(config);
    confirmation.warnAndConfirm(
        shell(),
        "This machine will be the validator's only one. The other machines and this database can never sign for it again.");
    new Migration(existing, database, validator).moveIntoHome();
    record Report(ValidatorId validator) {}
    print("validator " + validator.hex() + " is now stored in " + existing, new Report(validator));
    return ExitCode.DONE;
  }
}
