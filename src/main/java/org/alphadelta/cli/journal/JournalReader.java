package org.alphadelta.cli.journal;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.cli.CliContext;
import org.alphadelta.core.OperatorError;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.forensics.HomeJournal;
import org.alphadelta.operator.forensics.Journal;
import org.alphadelta.storage.disk.HomeLayout;
import picocli.CommandLine.Option;

/**
 * A picocli mixin that selects the journal to read, by {@code --home}, {@code --node} or {@code
 * --file}.
 */
final class JournalReader {
  @Option(
      names = "--home",
      paramLabel = "DIR",
      description =
          "Home directory of a node. If the node is running, it is queried through its "
              + "admin port.")
  private Optional<Path> home = Optional.empty();

  @Option(
      names = "--node",
      paramLabel = "URL",
      description = "URL of a running node's public port.")
  private Optional<URI> node = Optional.empty();

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description = "File written by 'adn journal export' or 'adn debug dump'.")
  private Optional<Path> file = Optional.empty();

  Journal read(CliContext context) throws IOException {
    long named = Stream.of(home, node, file).filter(Optional::isPresent).count();
    if (named != 1) {
      throw OperatorError.usage("Give exactly one of --home, --node and --file.");
    }
    if (node.isPresent()) {
      return Journal.ofNode(NodeHttpClient.at(node.get()));
    }
    return file.isPresent()
        ? Journal.ofExport(file.get())
        : HomeJournal.openPossiblyIncomplete(home.orElseThrow(), context);
  }

  /** Returns the node directory given with {@code --home}, if any. */
  Optional<HomeLayout> home() {
    return home.map(HomeFiles::requireHome);
  }
}
