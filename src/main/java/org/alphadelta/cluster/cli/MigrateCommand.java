package org.alphadelta.cluster.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.util.List;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CliContext;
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
import org.alphadelta.core.PublicKey;
import org.alphadelta.crypto.KeyFileException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Brings a validator from one machine into the database, once and as a whole, or back. */
@Command(
    name = "migrate",
    description =
        "Bring what a validator has signed, and its journal, from the home of its only machine into"
            + " the database, or back. Once, with the node stopped.",
    footer = {
      "Examples:",
      "  adn cluster migrate --home node1",
      "  adn cluster migrate --back --home node1",
      ""
    })
final class MigrateCommand extends AdnCommand {
  private final CliContext context;

  @Mixin private final HomeOption home = new HomeOption();

  @Option(
      names = "--back",
      description = "Make this home the validator's only machine. No other one signs again.")
  private boolean back;

  MigrateCommand(CliContext context) {
    super(context.shell());
    this.context = context;
  }

  @Override
  protected int run() throws IOException, ConfigException, KeyFileException {
    Home existing = home.existing();
    NodeConfig config = HomeFiles.config(existing, context);
    Database database = new Database(ClusterSettings.of(config));
    PublicKey validator = HomeFiles.validatorKey(config).publicKey();
    Migration migration = new Migration(existing, database, validator);
    if (back) {
      migration.back();

    } else {
      migration.requireSignStates();
      ClusterKey.ensure(config, database, context.shell().random());
      migration.there();
    }
    print(
        List.of(
            "validator "
                + validator.hex()
                + " is in "
                + (back ? existing : "the database")
                + " now"),
        JsonNodeFactory.instance.objectNode().put("validator", validator.hex()).put("back", back));
    return ExitCode.DONE;
  }
}
