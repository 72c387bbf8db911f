package org.alphadelta.cluster.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cluster.ClusterSettings;
import org.alphadelta.cluster.Schema;
import org.alphadelta.config.PeerAddress;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.wire.ListenAddress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Makes the tables of a validator's database, or brings them to this build's version. */
@Command(
    name = "schema",
    description =
        "Make the tables of a validator's database, or bring them to this version. By the owner of"
            + " the database, with the nodes stopped.",
    footer = {
      "Examples:",
      "  adn cluster schema --database db.example:5432 --password-file owner.txt --authority"
          + " ca.pem",
      ""
    })
final class SchemaCommand extends AdnCommand {
  @Option(
      names = "--database",
      required = true,
      paramLabel = "HOST:PORT",
      description = "The PostgreSQL server that takes writes.")
  private String server = "";

  @Option(
      names = "--database-name",
      paramLabel = "NAME",
      description = "The validator's database (default: ${DEFAULT-VALUE}).")
  private String name = "adn";

  @Option(
      names = "--owner",
      paramLabel = "ROLE",
      description = "Its owner (default: ${DEFAULT-VALUE}).")
  private String owner = "adn_owner";

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description = "File whose first line is the owner's password.")
  private Path password = Path.of("/dev/null");

  @Option(
      names = "--database-user",
      paramLabel = "ROLE",
      description = "The role of the nodes (default: ${DEFAULT-VALUE}).")
  private String node = "adn";

  @Option(
      names = "--authority",
      paramLabel = "FILE",
      description = "Certificate that signed the server's.")
  private Path authority = Path.of("");

  @Option(names = "--no-tls", description = "Connect without TLS, to a server on this machine.")
  private boolean plain;

  SchemaCommand(CliContext context) {
    super(context.shell());
  }

  @Override
  protected int run() {
    if (!plain && !Files.isRegularFile(authority)) {
      throw OperatorError.usage("--authority", "no file", "a certificate in PEM, or --no-tls");
    }
    if (!Files.isReadable(password)) {
      throw OperatorError.usage("--password-file", "no readable file at " + password, "one");
    }
    if (node.equals(owner) || node.contains("\"")) {
      throw OperatorError.usage(
          "--database-user", node, "the name of a role that is not the owner");
    }
    int applied =
        Schema.migrate(
            new ClusterSettings(
                "",
                List.of(address("--database", server)),
                name,
                owner,
                password,
                !plain,
                authority),
            node,
            Schema.MIGRATIONS);
    print(
        "the schema is at version " + Schema.VERSION + "; migrations applied now: " + applied,
        JsonNodeFactory.instance
            .objectNode()
            .put("version", Schema.VERSION)
            .put("applied", applied));
    return ExitCode.DONE;
  }

  static ListenAddress address(String option, String text) {
    return PeerAddress.parse(text)
        .map(PeerAddress::address)
        .orElseThrow(() -> OperatorError.usage(option, "'" + text + "'", "host:port"));
  }
}
