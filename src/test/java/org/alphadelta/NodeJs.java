package org.alphadelta;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.stream.Stream;

/** Runs a script with Node.js. The calling test is skipped where Node.js is not installed. */
public final class NodeJs {
  /** A script's exit code, and what it wrote to stdout and stderr. */
  public record Result(int exit, String output) {}

  private NodeJs() {}

  /** Runs {@code node} with these arguments until it ends. */
  public static Result run(List<String> arguments) {
    Process process = start(Stream.concat(Stream.of("node"), arguments.stream()).toList());
    try (InputStream out = process.getInputStream()) {
      String output = new String(out.readAllBytes(), UTF_8).strip();
      return new Result(process.waitFor(), output);
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException("node " + arguments, e);
    } finally {
      process.destroyForcibly();
    }
  }

  /** Starts a command whose first word is {@code node}. The caller must end the process. */
  public static Process start(List<String> command) {
    try {
      return new ProcessBuilder(command).redirectErrorStream(true).start();
    } catch (IOException e) {
      return abort("no Node.js");
    }
  }
}
