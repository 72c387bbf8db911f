package org.alphadelta.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A small shell process that stops and continues nodes, which Java cannot do. It also kills all
 * nodes when its input ends. No node therefore survives the run, even if the run gets SIGKILL.
 */
final class Signals implements AutoCloseable {
  private static final String SCRIPT =
      """
      trap '' HUP INT TERM
      alive=
      while read -r what pids; do
        if [ "$what" = alive ]; then alive=$pids; else kill -s "$what" $pids; fi
      done
      [ -z "$alive" ] || kill -s KILL $alive
      """;

  private final Process shell;
  private final Writer commands;
  private final Set<Long> alive = new LinkedHashSet<>();

  Signals() {
    try {
      shell =
          new ProcessBuilder("sh", "-c", SCRIPT)
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    commands = shell.outputWriter(StandardCharsets.US_ASCII);
  }

  void started(Process process) {
    alive.add(process.pid());
    listAlive();
  }

  /** Forgets a process, because the system may give its id to another one. */
  void exited(Process process) {
    alive.remove(process.pid());
    listAlive();
  }

  /** Lets all processes outlive this one. */
  void release() {
    alive.clear();
    listAlive();
  }

  void freeze(Process process, boolean frozen) {
    send((frozen ? "STOP " : "CONT ") + process.pid());
  }

  private void listAlive() {
    send("alive " + alive.stream().map(String::valueOf).collect(Collectors.joining(" ")));
  }

  private void send(String line) {
    try {
      commands.write(line + "\n");
      commands.flush();
    } catch (IOException e) {
      throw new UncheckedIOException("the shell that signals the nodes has ended", e);
    }
  }

  @Override
  public void close() throws IOException {
    commands.close();
  }
}
