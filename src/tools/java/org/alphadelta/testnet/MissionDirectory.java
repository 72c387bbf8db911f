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

        made.linkAsLatest(base);
        return made;
      }
    }
    throw new IOException(
        "%s: too many runs in one second (%s are named %s). Try again."
            .formatted(base, MAX_IN_ONE_SECOND, name));
  }

  /**
   * Returns the directory of the most recent test run, to which {@code base/latest} points, if
   * there is one.
   */
  static Optional<MissionDirectory> findLatest(Path base) throws IOException {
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

  void linkAsLatest(Path base) throws IOException {
    Path link = base.resolve(LATEST);
    Files.deleteIfExists(link);
    Files.createSymbolicLink(link, base.relativize(root));
  }

  /** Returns the home of a node of the local network. */
  Path home(String name) {
    return root.resolve(name);
  }

  /** Returns the folder with the genesis of the local network. */
  Path genesis() {
    return root.resolve("genesis");
  }

  /** Returns the folder that {@code adn cluster etcd} has written for the local network. */
  Path etcd() {
    return root.resolve("etcd");
  }

  /** Returns the processes of this run that are still alive. */
  List<StartedProcess> listLiveProcesses() throws IOException {
    return StartedProcess.read(processesFile()).stream()
        .filter(one -> one.findAlive().isPresent())
        .toList();
  }

  Path summaryFile() {
    return root.resolve("summary.json");
  }

  /** Returns the file that lists the run's processes for {@code adn testnet stop}. */
  Path processesFile() {
    return root.resolve("processes.json");
  }

  @Override
  public String toString() {
    return root.toString();
  }
}
