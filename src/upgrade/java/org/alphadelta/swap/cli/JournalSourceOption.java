package org.alphadelta.swap.cli;

import java.io.IOException;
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
import picocli.CommandLine.Mixin;

/** A picocli mixin that selects the journal to read, by {@code --node} or by {@code --home}. */
final class JournalSourceOption {
  @Mixin private final NodeOption node = new NodeOption();

  /** Returns the journal of the selected node or home. */
  SwapJournal journal(CliContext context) throws IOException, ConfigException {
    Optional<Path> home = node.home();
    return home.isPresent()
        ? journal(HomeFiles.existing(home.get()), context)
        : new SwapJournal.OfNode(node.publicPort(context));
  }

  /**
   * Returns the journal of a home. If the validator runs on several machines, the journal is read
   * from their shared database. Otherwise it is read through the node's API if the node is running,
   * and from the files if it is stopped.
   */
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
