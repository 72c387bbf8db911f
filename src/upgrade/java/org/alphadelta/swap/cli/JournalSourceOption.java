package org.alphadelta.swap.cli;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.cli.SharedRecords;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.cli.client.NodeOption;
import org.alphadelta.cluster.DatabaseRecords;
import org.alphadelta.config.ConfigException;
import org.alphadelta.config.Home;
import org.alphadelta.store.disk.HomeLock;
import picocli.CommandLine.Option;

/**
 * The journal to read: of a node by URL, or of a home, through its node while that runs and from
 * its files otherwise. A mixin.
 */
final class JournalSourceOption {
  @Option(
      names = "--node",
      paramLabel = "URL",
      description = "Public port of a node, like http://127.0.0.1:4180.")
  private Optional<URI> node = Optional.empty();

  @Option(
      names = "--home",
      paramLabel = "DIR",
      description = "Home of a node on this machine, running or stopped.")
  private Optional<Path> home = Optional.empty();

  /** The journal of the given node or home. */
  SwapJournal journal(CliContext context) throws IOException, ConfigException {
    NodeOption.requireOne(node, home);
    return node.isPresent()
        ? new SwapJournal.OfNode(NodeHttpClient.at(node.get()))
        : journal(HomeFiles.existing(home.orElseThrow()), context);
  }

  /** The journal of a home: from its validator's database, or through its node while that runs. */
  static SwapJournal journal(Home home, CliContext context) throws IOException, ConfigException {
    Optional<NodeHttpClient> running =
        HomeLock.heldBy(HomeFiles.layout(home)).isPresent()
            ? Optional.of(NodeOption.publicPort(home.root(), context))
            : Optional.empty();
    return SharedRecords.shared(home, context)
        .<SwapJournal>map(
            config -> new SwapJournal.OfFiles(DatabaseRecords.journal(config), running))
        .or(() -> running.map(SwapJournal.OfNode::new))
        .orElseGet(() -> SwapJournal.ofStopped(home));
  }
}
