package org.alphadelta.chaos.check.node;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.HostFault.Trait;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;

/** Reports the stops of honest nodes that no fault explains. */
public final class NoCrash extends NamedProperty {
  /** A machine that cannot change its role for so long stops (docs/runbooks/resources.md). */
  private static final long FATAL_HANG_MILLIS = 60_000;

  /**
   * A machine that has decided to stop can do so only once its disk is back, and takes this long.
   */
  private static final long SHUTDOWN_MILLIS = 20_000;

  /** The exit code after SIGKILL, with which a torn write ends the process. */
  private static final int KILLED = 137;

  private record Hang(String machine, long sinceMillis) {
    boolean isFatalAt(long millis) {
      return millis - sinceMillis >= FATAL_HANG_MILLIS;
    }
  }

  /** The hung disks that hold calls back, by the ids of their rules. */
  private final Map<String, Hang> hangs = new HashMap<>();

  /** The machines whose present process has outlasted a fatal hang, with the time of its end. */
  private final Map<String, Long> fatalHangEnds = new HashMap<>();

  /** The machines whose disk has refused a call of their present process. */
  private final Set<String> refused = new HashSet<>();

  public NoCrash() {
    super(
        "no-crash",
        "No honest node stops, unless a fault has killed it, has made its disk fail (exit code 10, 12 or 13), or has made its disk hang for a minute (exit code 1). A node that stays on chains that an upgrade has left to Byzantine nodes may make a safety stop.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    switch (event) {
      case Event.NodeStarted(String node) when run.isHonest(node) -> {
        findings.checked();
        refused.remove(node);
        fatalHangEnds.remove(node);
      }
      case Event.RuleFired e -> recordDiskFault(e, run);
      case Event.RuleEnded e -> {
        Hang hang = hangs.remove(e.rule());
        if (hang != null && hang.isFatalAt(run.millis())) {
          fatalHangEnds.put(hang.machine(), run.millis());
        }
      }
      case Event.NodeStopped(String node, Event.StopCause cause, String detail)
          when run.isHonest(node)
              && !run.hadDiskDamage(node)
              && isUnexplainedStop(node, cause, detail, run) ->
          findings.violation(
              node + " crashed: " + FindingPhrases.withoutFinalPeriod(detail) + ".", node);
      default -> {}
    }
  }

  private void recordDiskFault(Event.RuleFired fired, RunFacts run) {
    for (Rule rule : run.scenario().faults()) {
      if (!rule.id().equals(fired.rule())) {
        continue;
      }
      if (HostFault.has(rule, Trait.BREAKS_DISK)) {
        refused.add(fired.node());
      } else if (rule.does().equals(HostFault.HUNG_DISK.label())) {
        hangs.put(rule.id(), new Hang(fired.node(), run.millis()));
      }
    }
  }

  /** In the engine simulator, the injected error itself ends a node, so the cause is certain. */
  private boolean isUnexplainedStop(
      String node, Event.StopCause cause, String detail, RunFacts run) {
    return switch (cause) {
      case PLANNED, KILLED, POWER_LOSS -> false;
      case DISK_FAULT ->
          !run.isEngineOnly()
              && !(hasBrokenDisk(node, run) && isExitOfBrokenDisk(detail))
              && !isExitOfHungDisk(node, detail, run);
      case CRASHED -> !isPermittedSafetyStop(node, detail, run);
    };
  }

  /** A real process may exit before it has reported the refused call. */
  private boolean hasBrokenDisk(String node, RunFacts run) {
    return refused.contains(node)
        || run.scenario().faults().stream()
            .anyMatch(
                rule ->
                    HostFault.has(rule, Trait.BREAKS_DISK)
                        && run.faults().listActive().contains(rule.id())
                        && rule.node().equals(Optional.of(node)));
  }

  private static boolean isExitOfBrokenDisk(String detail) {
    return IntStream.of(ExitCode.SAFETY_STOP, ExitCode.NO_ROOM, ExitCode.NOT_READY, KILLED)
        .anyMatch(code -> hasExitCode(detail, code));
  }

  private boolean isExitOfHungDisk(String node, String detail, RunFacts run) {
    Long endMillis = fatalHangEnds.get(node);
    return hasExitCode(detail, ExitCode.FAILURE)
        && (hangs.values().stream()
                .anyMatch(hang -> hang.machine().equals(node) && hang.isFatalAt(run.millis()))
            || (endMillis != null && run.millis() - endMillis <= SHUTDOWN_MILLIS));
  }

  private static boolean hasExitCode(String detail, int exitCode) {
    return detail.startsWith("exit code " + exitCode + ":");
  }

  private static boolean isPermittedSafetyStop(String node, String detail, RunFacts run) {
    return hasExitCode(detail, ExitCode.SAFETY_STOP)
        && run.operations()
            .lacksHonestQuorumAfterUpgrade(
                ChainName.of(run.operations().pairOf(node), ChainKind.ALPHA), Long.MAX_VALUE);
  }
}
