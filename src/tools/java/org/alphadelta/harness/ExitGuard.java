package org.alphadelta.harness;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;

/**
 * Runs a shell script when this process ends, even by SIGKILL. A shell waits for the end of its
 * input. It is an orphan with a session of its own, so it also survives a signal to the whole
 * process group or to all descendants.
 */
final class ExitGuard {
  /** The JVM closes the input of a process that has ended, so {@code cat} stays for the orphan. */
  private static final String DETACH =
      "trap '' HUP INT TERM; exec 3<&0; (setsid sh -c \"$0\" <&3 &) | cat";

  private final Process shell;

  ExitGuard(String script) {
    try {
      shell =
          new ProcessBuilder(
                  "sh", "-c", DETACH, "read -r cancelled || { " + script + "; } >/dev/null 2>&1")
              .directory(new File("/"))
              .redirectErrorStream(true)
              .redirectOutput(Redirect.DISCARD)
              .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Ends the shell without running the script. Further calls do nothing. */
  void cancel() {
    try (OutputStream input = shell.getOutputStream()) {
      input.write('\n');
    } catch (IOException alreadyCancelled) {
      return;
    }
    Processes.awaitExit(shell, Processes.PATIENCE);
  }
}
