package org.alphadelta.cli.journal;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.cli.CliContext;
import org.alphadelta.client.NodeHttpClient;
import org.alphadelta.core.OperatorError;
import picocli.CommandLine.Option;

/** A picocli mixin that selects any number of journals. {@link JournalReader} selects one. */
final class JournalSources {
  /** Stands for all origins, so no journal may have this name. */
  static final String ALL = "all";

  @Option(
      names = "--home",
      paramLabel = "DIR",
      description = "Home directory of a running or stopped node. Can be repeated.")
  private List<Path> homes = new ArrayList<>();

  @Option(
      names = "--node",
      paramLabel = "URL",
      description = "URL of a running node's public port. Can be repeated.")
  private List<URI> nodes = new ArrayList<>();

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description = "File written by 'adn journal export' or 'adn debug dump'. Can be repeated.")
  private List<Path> files = new ArrayList<>();

  interface Opener {
    Journal open() throws IOException;
  }

  /** A selected journal. Its name comes from the command line, so no node can take another's. */
  record Source(String name, Optional<Path> home, Opener opener) {}

  boolean hasOnlyFiles() {
    return homes.isEmpty() && nodes.isEmpty();
  }

  /** Returns the sources, with short names where those are distinct. Fails if there is none. */
  List<Source> list(CliContext context) {
    Map<String, Source> byLocation = new LinkedHashMap<>();
    for (Path home : homes) {
      byLocation.put(
          location(home),
          new Source(
              name(home), Optional.of(home), () -> HomeJournal.openReachable(home, context)));
    }
    for (Path file : files) {
      String name = name(file).replaceFirst("(?<=.)[.](jsonl?|zip)$", "");
      byLocation.put(
          location(file), new Source(name, Optional.empty(), () -> Journal.ofExport(file)));
    }
    for (URI node : nodes) {
      NodeHttpClient client = NodeHttpClient.at(node);
      byLocation.put(
          node.toString(),
          new Source(
              String.valueOf(node.getAuthority()), Optional.empty(), () -> Journal.ofNode(client)));
    }
    if (byLocation.isEmpty()) {
      throw OperatorError.usage("Give at least one of --home, --node and --file.");
    }
    List<String> names = byLocation.values().stream().map(Source::name).toList();
    List<Source> sources = new ArrayList<>();
    byLocation.forEach(
        (location, source) -> {
          boolean isClear =
              Collections.frequency(names, source.name()) == 1 && !source.name().equals(ALL);
          sources.add(isClear ? source : new Source(location, source.home(), source.opener()));
        });
    return sources;
  }

  private static String location(Path path) {
    return Path.of(".").resolve(path.normalize()).toString();
  }

  private static String name(Path path) {
    return String.valueOf(path.toAbsolutePath().normalize().getFileName());
  }
}
