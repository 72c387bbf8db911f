package org.alphadelta.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.alphadelta.harness.simulator.SimulatedProcess;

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
        case $what in alive) alive=$pids ;; exit) exit ;; *) kill -s "$what" $pids ;; esac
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

  /** Guards a process until it exits. The system may then give its id to another one. */
  synchronized void killWhenRunnerDies(Process process) {
    alive.add(process.pid());
    sendAlivePids();
    var unused = process.onExit().thenRun(() -> forget(process));
  }

  private synchronized void forget(Process process) {
    if (alive.remove(process.pid())) {
      sendAlivePids();
    }
  }

  synchronized void freeze(Process process, boolean frozen) {
    if (process instanceof SimulatedProcess simulated) {
      simulated.pause(frozen);
    } else if (process.isAlive() && alive.contains(process.pid())) {
      send((frozen ? "STOP " : "CONT ") + process.pid());
    }
  }

  private void sendAlivePids() {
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

  /** Ends the shell, and lets all remaining processes live. */
  @Override
  public synchronized void close() {
    alive.clear();
    if (shell.isAlive()) {
      send("exit");
      Processes.awaitExit(shell, Processes.PATIENCE);
    }
  }
}
