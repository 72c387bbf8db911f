package org.alphadelta.app;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.alphadelta.cli.Typed;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs the two journal verifiers: {@code adn journal verify} (the first) and {@code
 * examples/verify-journal/verify_journal.py} (the second), which was written from the specification
 * alone.
 */
public final class SecondVerifier {
  private static final Path FOLDER =
      Path.of(System.getProperty("adn.basedir", "."), "examples", "verify-journal");
  private static final Set<String> OF_BYTES = Set.of("damaged", "torn");
  private static final int PATIENCE_SECONDS = 120;

  private SecondVerifier() {}

  /**
   * A verifier's result for a journal. {@code places} holds the kind, file and offset of each
   * defect.
   */
  public record Judgement(
      int exitCode, String verdict, int events, int streams, Set<String> places) {
    private static Judgement of(int exitCode, String printed) {
      try {
        JsonNode json = new JsonMapper().readTree(printed);
        Set<String> places = new TreeSet<>();
        for (JsonNode finding : json.path("findings")) {
          String kind = finding.path("kind").asString();
          if (OF_BYTES.contains(kind)) {
            places.add(
                kind
                    + " "
                    + finding.path("file").asString()
                    + " "
                    + finding.path("byte").asString());
          }
        }
        return new Judgement(
            exitCode,
            json.path("verdict").asString(),
            json.path("events").asInt(),
            json.path("streams").asInt(),
            places);
      } catch (JacksonException e) {
        throw new IllegalStateException("no JSON, exit code " + exitCode + ": " + printed, e);
      }
    }

    /**
     * Returns this result without the counts, because verifiers may differ in how much of a damaged
     * journal they can read.
     */
    public Judgement ofBytes() {
      return new Judgement(exitCode, verdict, 0, 0, places);
    }
  }

  /** Returns whether Python is installed, and prints a notice if it is not. */
  public static boolean isPresent() {
    try {
      return run("", "--version").exitCode() == 0;
    } catch (UncheckedIOException absent) {
      System.out.println("SKIPPED: no python3 here, so nobody checks our verifier of journals");
      return false;
    }
  }

  /** Returns the Python verifier's result for a stopped node's home or an exported journal. */
  public static Judgement second(Path source, String... options) {
    List<String> arguments = new ArrayList<>(List.of(options));
    arguments.add(0, FOLDER.resolve("verify_journal.py").toString());
    arguments.add(source.toString());
    Ended ended = run("", arguments.toArray(String[]::new));
    return Judgement.of(ended.exitCode(), ended.out());
  }

  /**
   * Returns the result of {@code adn journal verify} for a stopped node's home or an exported
   * journal.
   */
  public static Judgement first(Path source, String... options) {
    List<String> arguments = new ArrayList<>(List.of("journal", "verify", "-o", "json"));
    arguments.addAll(List.of(Files.isDirectory(source) ? "--home" : "--file", source.toString()));
    arguments.addAll(List.of(options));
    Typed typed = new Typed();
    int exitCode = Main.run(typed.shell(), arguments.toArray(String[]::new));
    return Judgement.of(exitCode, typed.out());
  }

  /** Runs a Python program that imports the Python verifier, and returns its output lines. */
  static List<String> lines(String program, String input) {
    String found = "import sys; sys.path.insert(0, sys.argv[1]); import verify_journal\n";
    Ended ended = run(input, "-c", found + program, FOLDER.toString());
    if (ended.exitCode() != 0) {
      throw new IllegalStateException("exit code " + ended.exitCode() + ": " + ended.out());
    }
    return ended.out().lines().toList();
  }

  /**
   * Flips a bit in every seventh byte of an activation event, one at a time. Returns the offsets at
   * which the Python verifier misses the change.
   */
  static List<String> unprotectedBytes(String activated) {
    String program =
        """
        import functools
        for name in "verifies", "is_valid_key":
            setattr(verify_journal, name, functools.cache(getattr(verify_journal, name)))
        def verify(payload):
            event = verify_journal.decode("succession.activated.1", payload)
            verify_journal.check_activated(event)

        payload = bytes.fromhex(sys.stdin.read())
        verify(payload)
        for at in range(0, len(payload), 7):
            try:
                verify(payload[:at] + bytes([payload[at] ^ 1]) + payload[at + 1 :])
                print(at)
            except verify_journal.Malformed:
                pass
        """;
    return lines(program, activated);
  }

  private record Ended(int exitCode, String out) {}

  private static Ended run(String input, String... arguments) {
    List<String> command = new ArrayList<>(List.of("python3", "-B"));
    command.addAll(List.of(arguments));
    try {
      Path in = Files.createTempFile("verifier", ".in");
      Path out = Files.createTempFile("verifier", ".out");
      try {
        Files.writeString(in, input);
        Process process =
            new ProcessBuilder(command)
                .redirectInput(in.toFile())
                .redirectOutput(out.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        if (!process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
          process.destroyForcibly();
          throw new IllegalStateException(command + " did not end");
        }
        return new Ended(process.exitValue(), Files.readString(out));
      } finally {
        Files.delete(in);
        Files.delete(out);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted at " + command, e);
    }
  }
}
