package org.alphadelta.testnet;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.alphadelta.chaos.check.Liveness;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.OperationOutcome;
import org.alphadelta.cli.Shell;
import org.alphadelta.core.ExitCode;

/** Prints the progress of a run to stderr, and collects its inspections and exits. Thread-safe. */
final class RunLog {
  static final String JOURNALS = "journals.verified";

  private final Shell shell;
  private final long startNanos = System.nanoTime();
  private final List<Summary.Check> checks = new CopyOnWriteArrayList<>();
  private final List<Event.NodeStopped> exits = new CopyOnWriteArrayList<>();
  private final Map<String, Boolean> journals = new ConcurrentSkipListMap<>();
  private final Set<String> killedUnderOverload = ConcurrentHashMap.newKeySet();

  private volatile long excusedUntilMillis;
  private volatile String step = "genesis";

  RunLog(Shell shell) {
    this.shell = shell;
  }

  double elapsedSeconds() {
    return (System.nanoTime() - startNanos) / 1e9;
  }

  void printIntroduction(String what, String where) {
    List.of(what, where, "").forEach(shell::printNote);
  }

  /** Tells a step. If the step does not end, a check of this name records that. */
  void beginStep(String name, String sentence) {
    step = name;
    printTimed(sentence + ".");
  }

  void printTimed(String line) {
    shell.printNote(String.format(Locale.ROOT, "[%6.1f s] %s", elapsedSeconds(), line));
  }

  void printNote(String line) {
    shell.printNote("             " + line);
  }

  void recordCheck(String name, Verdict verdict, String detail) {
    Summary.Check check = new Summary.Check(name, verdict, detail);
    checks.add(check);
    printNote(check.line());
  }

  void onEvent(Entry entry) {
    if (entry.event() instanceof Event.Inspected seen) {
      recordCheck(seen.check(), seen.ok() ? Verdict.VALID : Verdict.INVALID, seen.detail());
    } else if (entry.event() instanceof Event.FilesVerified verified
        && verified.command().equals(Event.FilesVerified.JOURNAL)) {
      journals.merge(verified.node(), verified.exitCode() == ExitCode.DONE, Boolean::logicalAnd);
    } else if (entry.event() instanceof Event.OperationEnded ended) {
      if (ended.outcome() != OperationOutcome.DONE) {
        // Only the checker can say whether a node is to blame, or an overloaded machine.
        recordCheck(step, Verdict.UNKNOWN, ended.reason());
      }
    } else if (entry.event() instanceof Event.Overloaded) {
      excusedUntilMillis = entry.millis() + Liveness.PATIENCE.toMillis();
    } else if (entry.event() instanceof Event.NodeStopped exit) {
      exits.add(exit);
      if (entry.millis() < excusedUntilMillis && exit.detail().startsWith("exit code 137")) {
        killedUnderOverload.add(exit.node());
      }
      if (exit.cause() == Event.StopCause.CRASHED) {
        recordCheck(
            "processes",
            Verdict.INVALID,
            exit.node() + " stopped unexpectedly with " + exit.detail());
      }
    }
  }

  List<Summary.Check> checks() {
    return List.copyOf(checks);
  }

  List<Event.NodeStopped> exits(String node) {
    return exits.stream().filter(exit -> exit.node().equals(node)).toList();
  }

  /** Returns whether a node was killed because it stopped too slowly on an overloaded machine. */
  boolean wasKilledUnderOverload(String node) {
    return killedUnderOverload.contains(node);
  }

  boolean hasStoppedGracefully(String node) {
    Event.NodeStopped last = exits(node).getLast();
    return last.cause() == Event.StopCause.PLANNED && last.detail().matches("exit code (0|143)");
  }

  /** Returns for each machine whether the runner could verify its journal. */
  Map<String, Boolean> journalVerdictsByNode() {
    return journals;
  }
}
