package org.alphadelta.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Runs short operating system commands, which must succeed. */
public final class SystemCommand {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private SystemCommand() {}

  /** Returns the words as a line for a POSIX shell. */
  public static boolean isRoot() {
    return "root".equals(System.getProperty("user.name"));
  }

  /** Runs a command to completion, even if the thread is interrupted, and returns its output. */
  public static String run(List<String> command) {
    try {
      Path out = Files.createTempFile("command", ".out");
      try {
        Process process =
            new ProcessBuilder(command)
                .directory(Path.of("/").toFile())
                .redirectErrorStream(true)
                .redirectOutput(out.toFile())
                .start();
        boolean ended = Processes.awaitExit(process, PATIENCE);
        String said = Files.readString(out);
        if (!ended || process.exitValue() != 0) {
          process.destroyForcibly();
          throw new IllegalStateException(command + " failed: " + said);
        }
        return said.strip();
      } finally {
        Files.delete(out);
      }
    } catch (IOException e) {
      throw new IllegalStateException("cannot run " + command, e);
    }
  }
}
