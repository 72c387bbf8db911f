package org.alphadelta.cli.journal;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.config.Home;
import org.alphadelta.core.OperatorError;
import picocli.CommandLine.Option;

/** Which journal to look at: a home's, a running node's or an exported one. A mixin. */
final class JournalReader {
  @Option(
      names = "--home",
      paramLabel = "DIR",
      description = "Home of a node; a running one is asked through its admin port.")
  private Optional<Path> home = Optional.empty();

  @Option(names = "--node", paramLabel = "URL", description = "Public port of a running node.")
  private Optional<URI> node = Optional.empty();

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description = "What 'adn journal export' has written.")
  private Optional<Path> file = Optional.empty();

  Journal read(CliContext context) throws IOException {
    long named = Stream.of(home, node, file).filter(Optional::isPresent).count();
    if (named != 1) {
      throw OperatorError.usage(
          "--home, --node, --file", named == 0 ? "none" : "several", "one of them");
    }
    if (node.isPresent()) {
      return Journal.ofNode(NodeHttpClient.at(node.get()));
    }
    return file.isPresent()
        ? Journal.ofExport(file.get())
        : Journal.ofHome(home.orElseThrow(), context);
  }

  /** The home that was named, also where its journal is in a database. */
  Optional<Home> home() {
    return home.map(HomeFiles::existing);
  }
}
