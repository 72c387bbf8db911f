package org.alphadelta.testnet;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.alphadelta.api.json.Json;
import org.alphadelta.harness.StartedProcess;

/**
 * Paths in the directory of one run, like {@code adn-testnet/20260101-120000}, or in that of {@code
 * adn testnet up}, which is laid out as a {@code LiveNetwork}.
 */
record MissionDirectory(Path root) {
  private static final DateTimeFormatter NAME =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT);
  private static final String LOCAL = "local";
  private static final String LATEST = "latest";
  private static final int MAX_IN_ONE_SECOND = 100;

  /**
   * Creates the directory for a new test run below {@code base}, and makes {@code base/latest}
   * point to it.
   */
  static MissionDirectory create(Path base, LocalDateTime now) throws IOException {
    Files.createDirectories(base);
    String name = NAME.format(now);
    for (int i = 1; i <= MAX_IN_ONE_SECOND; i++) {
      Path root = base.resolve(i == 1 ? name : name + "-" + i);
      if (!Files.exists(root, LinkOption.NOFOLLOW_LINKS)) {
        Files.createDirectory(root);
        MissionDirectory made = new MissionDirectory(root);

        made.becomeLatest(base);
        return made;
      }
    }
    throw new IOException(
        base
            + ": too many runs in one second ("
            + MAX_IN_ONE_SECOND
            + " are named "
            + name
            + "). Try again.");
  }

  /**
   * Returns the directory of the most recent test run, to which {@code base/latest} points, if
   * there is one.
   */
  static Optional<MissionDirectory> latest(Path base) throws IOException {
    Path link = base.resolve(LATEST);
    if (!Files.isDirectory(link)) {
      return Optional.empty();
    }
    Path target = Files.isSymbolicLink(link) ? base.resolve(Files.readSymbolicLink(link)) : link;
    return Optional.of(new MissionDirectory(target));
  }

  static MissionDirectory local(Path base) {
    return new MissionDirectory(base.resolve(LOCAL));
  }

  boolean isLocal() {
    return root.endsWith(LOCAL);
  }

  void becomeLatest(Path base) throws IOException {
    Path link = base.resolve(LATEST);
    Files.deleteIfExists(link);
    Files.createSymbolicLink(link, base.relativize(root));
  }

  Path home(String name) {
    return (isLocal() ? root : root.resolve("homes")).resolve(name);
  }

  Path log(String name) {
    return (isLocal() ? root : root.resolve("logs")).resolve(name + ".log");
  }

  /**
   * Returns the output directory of {@code adn genesis create}.
   *
   * @param pair 0 for the chains before the upgrade, 1 for the new chains
   */
  Path genesis(int pair) {
    return root.resolve(isLocal() ? "genesis" : "genesis" + pair);
  }

  Path pins(int pair) {
    return genesis(pair).resolve("pins.json");
  }

  /** Returns the processes of this run that are still alive. */
  List<StartedProcess> alive() throws IOException {
    return StartedProcess.read(processes()).stream()
        .filter(one -> one.alive().isPresent())
        .toList();
  }

  /** Reads a JSON file. A missing file reads as an empty object. */
  static JsonNode json(Path file) {
    try {
      return Json.parse(Files.exists(file) ? Files.readString(file) : "{}");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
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

  @Override
  public String toString() {
    return root.toString();
  }
}
