package org.alphadelta.operator.access;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.ShellWord;
import org.alphadelta.storage.disk.HomeLayout;

/** Finds the homes that a user may have meant, such as those of {@code adn testnet up}. */
public final class NearbyHomes {
  private static final int MAX_ENTRIES = 200;
  private static final int MAX_SHOWN = 10;

  /** Where the directory of {@code adn testnet} has the homes of its newest network. */
  private static final List<String> IN_TESTNET = List.of("latest", "latest/homes");

  private NearbyHomes() {}

  /** Returns a sentence that names the homes in the first of these directories that has any. */
  public static Optional<String> describe(List<Path> directories) {
    return directories.stream()
        .map(NearbyHomes::listHomes)
        .filter(homes -> !homes.isEmpty())
        .findFirst()
        .map(NearbyHomes::formatSentence);
  }

  private static String formatSentence(List<Path> homes) {
    String shown =
        homes.stream().limit(MAX_SHOWN).map(ShellWord::quote).collect(Collectors.joining(", "));
    String more = homes.size() > MAX_SHOWN ? " and " + (homes.size() - MAX_SHOWN) + " more" : "";
    return (homes.size() == 1 ? "This home is nearby: " : "These homes are nearby: ")
        + shown
        + more
        + ".";
  }

  private static List<Path> listHomes(Path directory) {
    List<Path> near = Stream.concat(Stream.of(directory), list(directory).stream()).toList();
    Stream<Path> ofTestnets =
        near.stream()
            .flatMap(base -> IN_TESTNET.stream().map(base::resolve))
            .flatMap(run -> list(followLink(run)).stream());
    return Stream.concat(near.stream(), ofTestnets)
        .filter(path -> Files.isRegularFile(new HomeLayout(path).config()))
        .map(path -> path.toString().isEmpty() ? Path.of(".") : path)
        .toList();
  }

  /** Shows a home under the path that {@code adn testnet up} has printed. */
  private static Path followLink(Path path) {
    try {
      return path.resolveSibling(Files.readSymbolicLink(path));
    } catch (IOException noLink) {
      return path;
    }
  }

  private static List<Path> list(Path directory) {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.limit(MAX_ENTRIES).sorted().toList();
    } catch (IOException | UncheckedIOException unreadable) {
      return List.of();
    }
  }
}
