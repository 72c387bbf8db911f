package org.alphadelta.app.disk;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.alphadelta.harness.Launch;

/**
 * Plays systemd for a unit of {@code deploy/}, without its sandbox and its pause before a restart.
 */
final class ShippedUnit implements AutoCloseable {
  private static final Path REPOSITORY = Path.of(System.getProperty("adn.basedir", "."));

  private final List<String> lines;
  private final Path launcher;
  private final Path log;
  private final List<String> command = new ArrayList<>();
  private Optional<Process> process = Optional.empty();

  /** {@code words} replace those of {@code ExecStart}, such as the home. */
  ShippedUnit(String name, Path scratch, Map<String, String> words) throws IOException {
    lines = Files.readAllLines(REPOSITORY.resolve("deploy").resolve(name));
    log = scratch.resolve(name + ".log");
    launcher = scratch.resolve(name + ".launcher");
    Files.writeString(
        launcher,
        Launch.ofBuiltJar().adn(List.of(), false).stream()
            .collect(Collectors.joining("' '", "#!/bin/sh\nexec '", "' \"$@\"\n")));
    Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
    for (String word : setting("ExecStart")) {
      command.add(
          word.equals("/opt/adn/adn")
              ? launcher.toString()
              : words.getOrDefault(word, word.replace("/opt/adn", REPOSITORY.toString())));
    }
    assertThat(setting("Restart")).containsExactly("on-failure");
    assertThat(setting("StartLimitIntervalSec")).as("no limit on restarts").containsExactly("0");
  }

  private List<String> setting(String key) {
    return lines.stream()
        .filter(line -> line.startsWith(key + "="))
        .flatMap(line -> Splitter.on(' ').splitToStream(line.substring(key.length() + 1)))
        .toList();
  }

  /**
   * Starts the service behind these words, unless it runs. Fails if systemd would leave it down.
   */
  void restartIfEnded(String... prefix) throws IOException {
    if (isAlive()) {
      return;
    }
    if (process.isPresent()) {
      assertThat(String.valueOf(exitCode()))
          .as(log())
          .isNotEqualTo("0")
          .isNotIn(setting("SuccessExitStatus"))
          .isNotIn(setting("RestartPreventExitStatus"));
    }
    Files.writeString(log, "");
    List<String> whole = new ArrayList<>(List.of(prefix));
    whole.addAll(command);
    Map<String, String> environment =
        Map.of("PATH", "/usr/bin:/bin", "LC_ALL", "C.UTF-8", "ADN_LOG", "WARN");
    // Only adn-run reads ADN, and removes it.
    if (!command.getFirst().equals(launcher.toString())) {
      whole.addAll(0, List.of("env", "ADN=" + launcher));
    }
    process = Optional.of(Launch.start(whole, environment, log));
  }

  boolean isAlive() {
    return process.filter(Process::isAlive).isPresent();
  }

  long pid() {
    return process.orElseThrow().pid();
  }

  int exitCode() {
    return process.orElseThrow().exitValue();
  }

  /** Returns the output of the newest process. */
  String log() throws IOException {
    return Files.readString(log);
  }

  /** Kills the process, which the unit counts as a failure. */
  @Override
  public void close() {
    process.ifPresent(running -> running.destroyForcibly().onExit().join());
  }
}
