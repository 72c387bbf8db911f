package org.alphadelta.cli.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.cluster.ClusterSettings;
import org.alphadelta.node.cluster.Schema;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code adn cluster schema}: creates the tables of a validator's database, or migrates them to
 * this build's schema version.
 */
@Command(
    name = "schema",
    description =
        "Create the tables of a validator's database, or migrate them to this version. Run "
            + "it as the database owner, with all nodes stopped.",
    footer =
        "  adn cluster schema --database db.example:5432 --password-file owner.txt "
            + "--authority ca.pem")
final class SchemaCommand extends AdnCommand {
  @Mixin private final ServersOption servers = new ServersOption();

  @Option(
      names = "--database-name",
      paramLabel = "NAME",
      description = "Name of the validator's database (default: ${DEFAULT-VALUE}).")
  private String name = "adn";

  @Option(
      names = "--owner",
      paramLabel = "ROLE",
      description = "Role that owns the database (default: ${DEFAULT-VALUE}).")
  private String owner = "adn_owner";

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description = "File whose first line is the owner's password.")
  private Path password = Path.of("/dev/null");

  @Option(
      names = "--database-user",
      paramLabel = "ROLE",
      description = "Role that the nodes connect as (default: ${DEFAULT-VALUE}).")
  private String node = "adn";

  @Option(
      names = "--authority",
      paramLabel = "FILE",
      description = "CA certificate (PEM) that signed the database server's certificate.")
  private Path authority = Path.of("");

  @Option(
      names = "--no-tls",
      description = "Connect without TLS. Only for a database server on this machine.")
  private boolean plain;

  @Override
  protected int run() {
    if (!plain && !Files.isRegularFile(authority)) {
      throw OperatorError.usage(
          "Give --authority with an existing CA certificate in PEM format, or use --no-tls.");
    }
    if (!Files.isReadable(password)) {
      throw OperatorError.usage(
          "--password-file: cannot read " + password + ". Check the path and permissions.");
    }
    if (node.equals(owner) || node.contains("\"")) {
      throw OperatorError.usage(
          "--database-user: cannot use the role "
              + node
              + ". It must differ from the owner and must not contain a double quote.");
    }
    int applied =
        Schema.migrate(
            new ClusterSettings(
                "", servers.addresses(), name, owner, password, !plain, authority, false, false),
            node,
            Schema.MIGRATIONS);
    record Report(int version, int applied) {}
    print(
        "the schema is at version " + Schema.VERSION + "; migrations applied now: " + applied,
        new Report(Schema.VERSION, applied));
    return ExitCode.DONE;
  }
}
