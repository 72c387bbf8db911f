package org.alphadelta.cli;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.AdminAccess;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.NameLookup;
import org.alphadelta.operator.client.AdminFile;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import picocli.CommandLine.Option;

/**
 * A picocli mixin that selects the node to query, either by {@code --node} or by {@code --home}.
 */
public final class NodeOption implements KnownNames.Node {
  @Option(
      names = "--node",
      paramLabel = "URL",
      description = "URL of a node's public port, such as http://127.0.0.1:4180.")
  private Optional<URI> node = Optional.empty();

  @Option(
      names = "--home",
      paramLabel = "DIR",
      description = "Home directory of a node on this machine.")
  private Optional<Path> home = Optional.empty();

  public boolean isGiven() {
    return node.isPresent() || home.isPresent();
  }

  public Optional<Path> home() {
    requireNodeOrHome();
    return home;
  }

  /** Returns the home, unless this user reaches its node only with a token. */
  public Optional<Path> readableHome(Shell shell) {
    return home().filter(path -> !AdminAccess.hasOnlyTokenAccess(path, shell));
  }

  /** Returns a client for the public port of the selected node. */
  public NodeHttpClient publicClient(CliContext context) throws ConfigException, IOException {
    requireNodeOrHome();
    if (node.isPresent()) {
      return NodeHttpClient.at(node.get());
    }
    return publicClient(home.orElseThrow(), context);
  }

  /**
   * Returns a client for the public port of the node whose directory is {@code home}.
   *
   * <p>A running node publishes its actual address in {@code run/admin.json}. That address takes
   * precedence over the configuration, because the node may have taken its port from an environment
   * variable or from the operating system. A user who cannot read that file gets the configured
   * port, if the home's lock shows that the node has it.
   */
  public static NodeHttpClient publicClient(Path home, CliContext context)
      throws ConfigException, IOException {
    if (AdminAccess.hasOnlyTokenAccess(home, context.shell())) {
      return AdminAccess.discoverPublicClient(home, context.shell());
    }
    HomeLayout existing = HomeFiles.requireHome(home);
    NodeConfig config = HomeFiles.loadConfig(existing, context);
    if (!AdminAccess.isAdminFileHidden(existing)) {
      return AdminFile.readIfRunning(existing)
          .flatMap(admin -> admin.publicClient(existing))
          .orElseThrow(() -> AdminFile.notRunningError(existing));
    }
    int port = config.rest().port();
    if (port == 0 || !Files.isReadable(existing.lockFile())) {
      throw OperatorError.usage(
          "This user cannot find out which port the node in "
              + existing
              + " has. Give --node URL, or run the command as the node's user.");
    }
    return AdminAccess.tieToHome(existing, NodeHttpClient.at(config.rest().localUrl(port)));
  }

  /**
   * Returns a client for the node's admin port if {@code --home} was given, or for its public port
   * if {@code --node} was given.
   */
  public NodeHttpClient adminOrPublicClient(Shell shell) throws IOException {
    requireNodeOrHome();
    return home.isPresent()
        ? AdminAccess.adminClient(home.get(), shell)
        : NodeHttpClient.at(node.orElseThrow());
  }

  @Override
  public ValidatorNames fetchValidatorNames() {
    return node.map(NodeHttpClient::at).map(NameLookup::fetchFromNode).orElse(ValidatorNames.NONE);
  }

  /** Fails with exit code 2 unless exactly one of {@code --node} and {@code --home} is given. */
  private void requireNodeOrHome() {
    if (node.isPresent() == home.isPresent()) {
      throw OperatorError.usage("Give exactly one of --node and --home.");
    }
  }

  /** Returns a client for the public port of a home's node, or empty if the node is stopped. */
  public static Optional<NodeHttpClient> findRunningNode(HomeLayout home, CliContext context)
      throws ConfigException, IOException {
    return HomeLock.findHolder(home).isPresent()
        ? Optional.of(publicClient(home.root(), context))
        : Optional.empty();
  }
}
