package org.alphadelta.console;

import static org.alphadelta.harness.ProposedUpgrade.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.OperatorCommands;

/** A process of {@code adn journal serve}. */
final class ServedHome implements AutoCloseable {
  private static final Pattern INVITATION = Pattern.compile("Open (http\\S+) in a browser");

  private final Process process;
  private final Path log;

  ServedHome(Path home, Path log) {
    this(List.of(home), log);
  }

  ServedHome(List<Path> homes, Path log) {
    this.log = log;
    List<String> words = new ArrayList<>(List.of("journal", "serve"));
    homes.forEach(home -> words.add("--home=" + home));
    List<String> command = Launch.ofBuiltJar().adn(words, false);
    process = Launch.start(command, OperatorCommands.withoutNodeVariables(System.getenv()), log);
  }

  /** Waits for the address that the command prints. */
  String url() {
    await("the address of adn journal serve", () -> printedUrl().isPresent() || !process.isAlive());
    return printedUrl().orElseThrow(() -> new AssertionError(output()));
  }

  private Optional<String> printedUrl() {
    return INVITATION.matcher(output()).results().map(match -> match.group(1)).findFirst();
  }

  private String output() {
    try {
      return Files.readString(log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
