package org.alphadelta.cluster.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.cluster.ClusterKey;
import org.alphadelta.cluster.ClusterSettings;
import org.alphadelta.cluster.Database;
import org.alphadelta.cluster.EditedConfig;
import org.alphadelta.cluster.Migration;
import org.alphadelta.config.ClusterKeys;
import org.alphadelta.config.ConfigException;
import org.alphadelta.config.Home;
import org.alphadelta.config.NodeConfig;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.crypto.KeyFileException;
import org.alphadelta.store.disk.AtomicFile;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Makes a home one machine of several. The first one brings the validator into the database; each
 * other one has to have its key and the cluster key. Everything is checked before anything is
 * written.
 */
@Command(
    name = "init",
    description =
        "Make a home one machine of several: its name and the database that they share. The first"
            + " one brings the validator there. Once for each, with the node stopped.",
    footer = {
      "Examples:",
      "  adn cluster init --home node1 --machine m1 --database db.example:5432 --authority ca.pem",
      "  adn cluster init --home node1 --machine m1 --database 127.0.0.1:5432 --no-tls",
      ""
    })
final class ClusterInitCommand extends AdnCommand {
  private final CliContext context;

  @Mixin private final HomeOption home = new HomeOption();

  @Option(
      names = "--machine",
      required = true,
      paramLabel = "NAME",
      description = "Name of this machine; no other has it.")
  private String machine = "";

  @Option(
      names = "--database",
      required = true,
      paramLabel = "HOST:PORT",
      description = "PostgreSQL server; may be repeated, the one that takes writes is used.")
  private List<String> servers = new ArrayList<>();

  @Option(
      names = "--database-name",
      paramLabel = "NAME",
      description = "Sets adn.cluster.database.name.")
  private Optional<String> name = Optional.empty();

  @Option(
      names = "--database-user",
      paramLabel = "ROLE",
      description = "Sets adn.cluster.database.user.")
  private Optional<String> user = Optional.empty();

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description = "Existing file whose first line is that role's password.")
  private Optional<Path> password = Optional.empty();

  @Option(
      names = "--authority",
      paramLabel = "FILE",
      description = "Certificate that signed the server's; copied into the home.")
  private Optional<Path> authority = Optional.empty();

  @Option(names = "--no-tls", description = "The server is on this machine.")
  private boolean plain;

  @Option(
      names = "--listen",
      paramLabel = "HOST:PORT",
      description =
          "Where the other machines reach this one; sets adn.cluster.host and adn.cluster.port.")
  private Optional<String> listen = Optional.empty();

  @Option(names = "--machines", paramLabel = "N", description = "Sets adn.cluster.machines.")
  private Optional<String> machines = Optional.empty();

  @Option(
      names = "--seed",
      paramLabel = "HOST:PORT",
      description = "Sets adn.cluster.seeds; may be repeated.")
  private List<String> seeds = new ArrayList<>();

  ClusterInitCommand(CliContext context) {
    super(context.shell());
    this.context = context;
  }

  @Override
  protected int run() throws IOException, ConfigException, KeyFileException {
    Home existing = home.existing();
    NodeConfig config = HomeFiles.config(existing, chosen(), context);
    PublicKey validator = HomeFiles.validatorKey(config).publicKey();
    boolean first;
    Migration migration;
    try (HomeLock lock = HomeFiles.lock(existing)) {
      Optional<Bytes> certificate = readAuthority();
      Path kept = ClusterSettings.authority(existing);
      ClusterSettings.membership(config.settings());
      Database database = new Database(ClusterSettings.of(config, authority.orElse(kept)));
      first = isFirst(database, validator);
      migration = new Migration(existing, database, validator);
      if (first) {
        migration.requireWhole();
      }
      ClusterKey.ensure(config, database, context.shell().random());
      certificate.ifPresent(new AtomicFile(new FileDisk(), kept)::replace);
      EditedConfig.write(existing, text -> EditedConfig.with(text, chosen()));
    }
    if (first) {
      migration.there();
    } else {
      migration.mark();
    }
    print(
        List.of(
            machine + " is a machine of validator " + validator.hex(),
            first
                ? "its signatures and journal are in the database now; the other machines need"
                    + " copies of keys/validator.key and keys/cluster.key"
                : "start it as any other"),
        JsonNodeFactory.instance
            .objectNode()
            .put("machine", machine)
            .put("validator", validator.hex())
            .put("first", first));
    return ExitCode.DONE;
  }

  private static boolean isFirst(Database database, PublicKey validator) {
    try {
      return !database.hasValidator(validator);
    } catch (SQLException e) {
      throw database.failure(e);
    }
  }

  private Map<String, String> chosen() {
    Map<String, String> chosen = new LinkedHashMap<>();
    chosen.put(ClusterKeys.MACHINE.key(), machine);
    chosen.put(ClusterKeys.DATABASE_SERVERS.key(), String.join(",", servers));
    chosen.put(ClusterKeys.DATABASE_TLS.key(), String.valueOf(!plain));
    name.ifPresent(value -> chosen.put(ClusterKeys.DATABASE_NAME.key(), value));
    user.ifPresent(value -> chosen.put(ClusterKeys.DATABASE_USER.key(), value));
    password.ifPresent(
        file ->
            chosen.put(
                ClusterKeys.DATABASE_PASSWORD_FILE.key(),
                file.toAbsolutePath().normalize().toString()));
    machines.ifPresent(value -> chosen.put(ClusterKeys.MACHINES.key(), value));
    listen
        .map(text -> SchemaCommand.address("--listen", text))
        .ifPresent(
            at -> {
              chosen.put(ClusterKeys.HOST.key(), at.host());
              chosen.put(ClusterKeys.PORT.key(), String.valueOf(at.port()));
            });
    if (!seeds.isEmpty()) {
      chosen.put(ClusterKeys.SEEDS.key(), String.join(",", seeds));
    }
    return chosen;
  }

  private Optional<Bytes> readAuthority() {
    return authority.map(
        file -> {
          try {
            return Bytes.of(Files.readAllBytes(file));
          } catch (IOException e) {
            throw OperatorError.usage(file.toString(), "no readable file", "a certificate in PEM");
          }
        });
  }
}
