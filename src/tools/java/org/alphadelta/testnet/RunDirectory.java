package org.alphadelta.testnet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.alphadelta.api.json.Json;
import org.alphadelta.harness.Generation;

/** Paths in the directory of one run, like {@code adn-testnet/20260101-120000}. */
record RunDirectory(Path root) {
  private static final DateTimeFormatter NAME =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT);
  private static final String LATEST = "latest";
  private static final int MOST_IN_ONE_SECOND = 100;
  private static final List<Integer> PAIRS = List.of(0, 1);

  /**
   * Creates the directory for a new test run below {@code base}, and makes {@code base/latest}
   * point to it.
   */
  static RunDirectory create(Path base, LocalDateTime now) throws IOException {
    Files.createDirectories(base);
    String name = NAME.format(now);
    for (int i = 1; i <= MOST_IN_ONE_SECOND; i++) {
      Path root = base.resolve(i == 1 ? name : name + "-" + i);
      if (!Files.exists(root, LinkOption.NOFOLLOW_LINKS)) {
        Files.createDirectory(root);
        RunDirectory made = new RunDirectory(root);
        Files.createDirectory(made.homes());
        Files.createDirectory(made.logs());
        made.becomeLatest(base);
        return made;
      }
    }
    throw new IOException(
        base
            + ": too many runs in one second ("
            + MOST_IN_ONE_SECOND
            + " are named "
            + name
            + "). Try again.");
  }

  /**
   * Returns the directory of the most recent test run, to which {@code base/latest} points, if
   * there is one.
   */
  static Optional<RunDirectory> latest(Path base) throws IOException {
    Path link = base.resolve(LATEST);
    if (!Files.isDirectory(link)) {
      return Optional.empty();
    }
    Path target = Files.isSymbolicLink(link) ? base.resolve(Files.readSymbolicLink(link)) : link;
    return Optional.of(new RunDirectory(target));
  }

  private void becomeLatest(Path base) throws IOException {
    Path link = base.resolve(LATEST);
    Files.deleteIfExists(link);
    Files.createSymbolicLink(link, base.relativize(root));
  }

  Path homes() {
    return root.resolve("homes");
  }

  Path home(String name) {
    return homes().resolve(name);
  }

  Path logs() {
    return root.resolve("logs");
  }

  Path log(String name) {
    return logs().resolve(name + ".log");
  }

  /**
   * Returns the output directory of {@code adn genesis create}.
   *
   * @param pair 0 for the chains before the upgrade, 1 for the new chains
   */
  Path genesis(int pair) {
    return root.resolve("genesis" + pair);
  }

  /** Returns the directory of the target genesis that is derived from the running network. */
  Path proposed() {
    return root.resolve("proposed");
  }

  Path pins(int pair) {
    return genesis(pair).resolve("pins.json");
  }

  /**
   * Returns the pin file (the list of trusted governors) for the chains of the given network
   * generation.
   */
  Path pins(Generation generation) throws IOException {
    for (int pair : PAIRS) {
      if (generation.equals(Generation.of(Json.parse(Files.readString(pins(pair)))))) {
        return pins(pair);
      }
    }
    throw new IOException(
        root
            + " has no pin file for "
            + generation
            + ". Start a new network with 'adn testnet run --keep'.");
  }

  Path pair(int pair) {
    return genesis(pair).resolve("genesis.pair");
  }

  Path terms() {
    return root.resolve("upgrade.terms");
  }

  Path summary() {
    return root.resolve("summary.json");
  }

  Path commands() {
    return root.resolve("commands.sh");
  }

  /** Returns the file that lists the run's processes for {@code adn testnet stop}. */
  Path processes() {
    return root.resolve("processes.json");
  }

  /** Returns the file that lists the nodes' ports and addresses for {@code adn testnet join}. */
  Path network() {
    return root.resolve("network.json");
  }

  @Override
  public String toString() {
    return root.toString();
  }
}
