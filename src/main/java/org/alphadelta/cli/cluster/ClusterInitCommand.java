package org.alphadelta.cli.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.node.cluster.ClusterKey;
import org.alphadelta.node.cluster.ClusterSettings;
import org.alphadelta.node.cluster.Database;
import org.alphadelta.node.cluster.Migration;
import org.alphadelta.node.config.ClusterKeys;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.EditedConfig;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.config.RemoteSignerKeys;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.SignerTarget;
import org.alphadelta.operator.cluster.ClusterSetup;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code adn cluster init}: configures a home as one machine of a clustered validator.
 *
 * <p>With a database, on the first machine it moves the validator's signing state and journal into
 * the database. Every later machine needs copies of the validator key and the cluster key. All
 * checks run before anything is written.
 */
@Command(
    name = "init",
    description =
        "Make this node the first machine of a validator that runs on several machines through a remote signer. "
            + "With --database, the machines share a PostgreSQL database instead: stop the node, and its signing state and journal move there.",
    footer = {
      "  adn cluster init --home node1 --machine m1 --listen 10.0.0.1:4133",
      "  adn cluster init --home node1 --machine m1 --database db.example:5432 --authority ca.pem",
      "  adn cluster init --home node1 --machine m1 --database 127.0.0.1:5432 --no-tls"
    })
final class ClusterInitCommand extends AdnCommand {

  @Spec private CommandSpec command = CommandSpec.create();
  @Mixin private final HomeOption home = new HomeOption();

  @Option(
      names = "--machine",
      required = true,
      paramLabel = "NAME",
      description = "Name of this machine. Must be unique in the cluster.")
  private String machine = "";

  @Mixin private final ServersOption servers = new ServersOption();

  @Option(
      names = "--database-name",
      paramLabel = "NAME",
      description = "Name of the database (adn.cluster.database.name).")
  private Optional<String> name = Optional.empty();

  @Option(
      names = "--database-user",
      paramLabel = "ROLE",
      description = "Database role that the node connects as (adn.cluster.database.user).")
  private Optional<String> user = Optional.empty();

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description = "File whose first line is the password of the database role.")
  private Optional<Path> password = Optional.empty();

  @Option(
      names = "--authority",
      paramLabel = "FILE",
      description =
          "CA certificate (PEM) that signed the database server's certificate. It is "
              + "copied into the home.")
  private Optional<Path> authority = Optional.empty();

  @Option(
      names = "--no-tls",
      description = "Connect without TLS. Only for a database server on this machine.")
  private boolean plain;

  @Option(
      names = "--listen",
      paramLabel = "HOST:PORT",
      description =
          "Address at which the other machines reach this machine (adn.cluster.host and "
              + "adn.cluster.port).")
  private Optional<String> listen = Optional.empty();

  @Option(
      names = "--machines",
      paramLabel = "N",
      description = "Number of machines in the cluster (adn.cluster.machines).")
  private Optional<String> machines = Optional.empty();

  @Option(
      names = "--signer",
      paramLabel = "LINK_KEY",
      description = "Link key of the remote signer, unless adn.signer.link-key is set already.")
  private Optional<String> linkKey = Optional.empty();

  @Override
  protected int run() throws IOException, ConfigException, KeyFileException {
    if (Stream.of(
            "--database",
            "--database-name",
            "--database-user",
            "--password-file",
            "--authority",
            "--no-tls",
            "--machines")
        .anyMatch(command.commandLine().getParseResult()::hasMatchedOption)) {
      return initWithDatabase();
    }
    ListenAddress address =
        ClusterCommand.parseAddress(
            "--listen",
            listen.orElseThrow(
                () ->
                    OperatorError.usage(
                        "Add --listen HOST:PORT, the address at which the other machines reach this one.")));
    NodeConfig formed =
        new ClusterSetup(HomeFiles.loadConfig(home.requireHome(), context()), context())
            .form(machine, address, linkKey);
    ValidatorId validator = HomeFiles.readValidatorId(formed);
    String signerNode = SignerTarget.findDialAddress(formed).orElseThrow();
    record Report(String machine, ValidatorId validator, String signerNode) {}
    print(
        List.of(
            machine + " is now a machine of validator " + validator.hex(),
            "'adn signer serve' needs: --node " + signerNode,
            "Next, create the other machines' homes with 'adn cluster add'."),
        new Report(machine, validator, signerNode));
    return ExitCode.DONE;
  }

  private int initWithDatabase() throws IOException, ConfigException, KeyFileException {
    HomeLayout existing = home.requireHome();
    NodeConfig config = HomeFiles.loadConfig(existing, configOverrides(), context());
    ValidatorId validator = HomeFiles.readValidatorId(config);
    boolean first;
    Migration migration;
    try (HomeLock lock = HomeFiles.lock(existing)) {
      Optional<Bytes> certificate = readCaCertificate();
      Path kept = ClusterSettings.authorityFile(existing);
      requireValidMembershipSettings(config);
      Database database =
          new Database(
              ClusterSettings.of(config, authority.orElse(kept)), ClusterKey.lazyReader(config));
      first = isFirstMachine(database, validator);
      migration = new Migration(existing, database, validator);
      if (first) {
        migration.requireNotYetClustered();
        migration.requireIntactHome();
      } else {
        // Whatever fails from here on, this home must not sign alone.
        migration.markHomeClustered();
      }
      ClusterKey.registerOrVerify(config, database, shell().random());
      certificate.ifPresent(new AtomicFile(new FileDisk(), kept)::replace);
      EditedConfig.write(existing, text -> EditedConfig.withValues(text, configOverrides()));
    }
    if (first) {
      migration.moveIntoDatabase();
    } else {
      migration.registerMachine(machine);
    }
    List<String> lines = new ArrayList<>();
    lines.add(machine + " is now a machine of validator " + validator.hex());
    String moved =
        config.hasRemoteSigner() ? "The journal is" : "The signing state and journal are";
    lines.add(
        first
            ? moved
                + " now in the database. Create the other machines' homes with 'adn cluster add'."
            : "Start it with 'adn start'.");
    Optional<String> signerNode = SignerTarget.findDialAddress(config);
    signerNode.map(SignerTarget::formatDialAdvice).ifPresent(lines::add);
    record Report(
        String machine, ValidatorId validator, boolean first, Optional<String> signerNode) {}
    print(lines, new Report(machine, validator, first, signerNode));
    return ExitCode.DONE;
  }

  private static boolean isFirstMachine(Database database, ValidatorId validator) {
    try {
      return !database.hasValidator(validator);
    } catch (SQLException e) {
      throw database.toOperatorError(e);
    }
  }

  private Map<String, String> configOverrides() {
    Map<String, String> chosen = new LinkedHashMap<>();
    chosen.put(ClusterKeys.MACHINE.key(), machine);
    chosen.put(
        ClusterKeys.DATABASE_SERVERS.key(),
        servers.addresses().stream().map(ListenAddress::toString).collect(Collectors.joining(",")));
    chosen.put(ClusterKeys.DATABASE_TLS.key(), String.valueOf(!plain));
    linkKey.ifPresent(value -> chosen.put(RemoteSignerKeys.LINK_KEY.key(), value));
    name.ifPresent(value -> chosen.put(ClusterKeys.DATABASE_NAME.key(), value));
    user.ifPresent(value -> chosen.put(ClusterKeys.DATABASE_USER.key(), value));
    password.ifPresent(
        file ->
            chosen.put(
                ClusterKeys.DATABASE_PASSWORD_FILE.key(),
                file.toAbsolutePath().normalize().toString()));
    machines.ifPresent(value -> chosen.put(ClusterKeys.MACHINES.key(), value));
    listen
        .map(text -> ClusterCommand.parseAddress("--listen", text))
        .ifPresent(
            at -> {
              chosen.put(ClusterKeys.HOST.key(), at.host());
              chosen.put(ClusterKeys.PORT.key(), String.valueOf(at.port()));
            });
    return chosen;
  }

  private Optional<Bytes> readCaCertificate() {
    return authority.map(
        file -> {
          try {
            return Bytes.of(Files.readAllBytes(file));
          } catch (IOException e) {
            throw OperatorError.usage(
                "--authority: cannot read "
                    + file
                    + ". Give the path of a CA certificate in PEM format.");
          }
        });
  }

  /** A starting node retries a name that does not resolve. Here, it is a mistyped option. */
  private static void requireValidMembershipSettings(NodeConfig config) {
    try {
      ClusterSettings.membershipSettings(config.settings());
    } catch (OperatorError wrong) {
      throw new OperatorError(ExitCode.USAGE, wrong.lines());
    }
  }
}
