package org.alphadelta.cli.journal;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.cli.CliContext;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.ShellWord;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.forensics.HomeJournal;
import org.alphadelta.operator.forensics.Journal;
import org.alphadelta.operator.forensics.JournalSource;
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

  @Option(
      names = "--cluster",
      description = "Also read the journals of the other machines of the validator in --home.")
  private boolean includesSiblings;

  boolean hasOnlyFiles() {
    return homes.isEmpty() && nodes.isEmpty();
  }

  /** Returns the option that selects only the first journal, as it is typed. */
  String firstOption() {
    if (!homes.isEmpty()) {
      return "--home " + ShellWord.quote(homes.getFirst());
    }
    return files.isEmpty()
        ? "--node " + nodes.getFirst()
        : "--file " + ShellWord.quote(files.getFirst());
  }

  /** Returns the sources, with short names where those are distinct. Fails if there is none. */
  List<JournalSource> list(CliContext context) {
    Map<String, JournalSource> byLocation = new LinkedHashMap<>();
    if (includesSiblings && homes.size() != 1) {
      throw OperatorError.usage("--cluster needs exactly one --home.");
    }
    for (Path home : homes) {
      if (includesSiblings) {
        HomeJournal.listMachines(home, context)
            .forEach(machine -> byLocation.put("machine " + machine.name(), machine));
        continue;
      }
      byLocation.put(
          location(home),
          new JournalSource(
              name(home),
              Optional.of(home),
              () -> HomeJournal.openPossiblyIncomplete(home, context)));
    }
    for (Path file : files) {
      String name = name(file).replaceFirst("(?<=.)[.](jsonl?|zip)$", "");
      byLocation.put(
          location(file), new JournalSource(name, Optional.empty(), () -> Journal.ofExport(file)));
    }
    for (URI node : nodes) {
      NodeHttpClient client = NodeHttpClient.at(node);
      byLocation.put(
          node.toString(),
          new JournalSource(
              String.valueOf(node.getAuthority()), Optional.empty(), () -> Journal.ofNode(client)));
    }
    if (byLocation.isEmpty()) {
      throw OperatorError.usage("Give at least one of --home, --node and --file.");
    }
    List<String> names = byLocation.values().stream().map(JournalSource::name).toList();
    List<JournalSource> sources = new ArrayList<>();
    byLocation.forEach(
        (location, source) -> {
          boolean isClear =
              Collections.frequency(names, source.name()) == 1 && !source.name().equals(ALL);
          sources.add(
              isClear ? source : new JournalSource(location, source.home(), source.opener()));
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
