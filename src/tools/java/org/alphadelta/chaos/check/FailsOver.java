package org.alphadelta.chaos.check;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ClusterFault;
import org.alphadelta.core.condition.ConditionCode;

/**
 * Times how long a cluster leaves its seat vacant, or with a machine that a fault keeps from
 * working.
 */
final class FailsOver extends NamedProperty {
  /** The guide promises 3 s. A standby may first have to start, or to replace a dead connection. */
  private static final long PATIENCE_MILLIS = 20_000;

  /** The guide promises 8 s, and 23 s if only an actor shows the hang. */
  private static final long HUNG_PATIENCE_MILLIS = 30_000;

  /** A minute, less the watchdog's sampling. */
  private static final long DEAD_MILLIS = 58_000;

  /** A node keeps its verdict for a few seconds after a hang. */
  private static final long RECOVERY_MILLIS = 6_000;

  private static final Set<HostFault> DISABLING =
      Set.of(HostFault.PAUSE, HostFault.DATABASE_CUT, HostFault.HUNG_DISK);
  private static final Set<HostFault> HARMLESS =
      Set.of(
          HostFault.CLOCK_JUMP,
          HostFault.DATABASE_CLOCK_JUMP,
          HostFault.MACHINES_CUT,
          HostFault.SEAT_MOVE);

  /**
   * These operations only stop and start processes, which the history shows. The others have waits
   * of their own.
   */
  private static final Set<ClusterFault> VISIBLE =
      Set.of(ClusterFault.KILL, ClusterFault.RESTART, ClusterFault.MOVE);

  private record Strike(String rule, HostFault fault, String machine) {}

  private final Set<String> rulesOn = new HashSet<>();

  /** The faults that are on, with the times at which they first acted. */
  private final Map<Strike, Long> strikes = new LinkedHashMap<>();

  /** The conditions of each running machine that has reported any status. */
  private final Map<String, List<String>> running = new HashMap<>();

  private final Set<String> down = new HashSet<>();
  private final Map<String, Long> owedSinceMillis = new HashMap<>();
  private final Map<String, Long> deadUntilMillis = new HashMap<>();

  FailsOver() {
    super(
        "fails-over",
        "If the holder of a simulated cluster is down, frozen or cut off from the database, a sound standby has the seat within 20 s, and within 30 s if the holder's disk hangs. /livez fails only after a hang of a minute.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (event instanceof Event.RuleStarted e) {
      rulesOn.add(e.rule());
    } else if (event instanceof Event.RuleFired e
        && e.subject().isEmpty()
        && rulesOn.contains(e.rule())) {
      run.scenario().faults().stream()
          .filter(rule -> rule.id().equals(e.rule()))
          .flatMap(rule -> HostFault.of(rule).stream())
          .filter(
              fault -> !HARMLESS.contains(fault) && !fault.isMomentary() && !fault.needsSigner())
          .forEach(
              fault -> strikes.putIfAbsent(new Strike(e.rule(), fault, e.node()), run.millis()));
    } else if (event instanceof Event.RuleEnded e) {
      noteHangs(run);
      rulesOn.remove(e.rule());
      // A server that was down gave no readings, and a hang has another limit.
      strikes.keySet().stream()
          .filter(
              one ->
                  one.rule().equals(e.rule())
                      && (one.fault().strikesServer() || one.fault() == HostFault.HUNG_DISK))
          .forEach(one -> owedSinceMillis.remove(run.scenario().nodeOf(one.machine())));
      strikes.keySet().removeIf(one -> one.rule().equals(e.rule()));
    } else if (event instanceof Event.NodeStarted e) {
      down.remove(e.node());
    } else if (event instanceof Event.NodeStopped e) {
      down.add(e.node());
      running.remove(e.node());
    } else if (event instanceof Event.HealthReported e) {
      running.put(e.node(), e.conditions());
    } else if (event instanceof Event.SeatRead e) {
      judge(e, run, findings);
    } else if (event instanceof Event.LivenessFailed(String node, String detail)) {
      noteHangs(run);
      if (run.millis() > deadUntilMillis.getOrDefault(node, -1L)) {
        findings.violation(
            node + " failed /livez without a long hang: " + FindingPhrases.clause(detail) + ".",
            node);
      }
    }
  }

  private void noteHangs(RunFacts run) {
    strikes.forEach(
        (strike, since) -> {
          if (Set.of(HostFault.HUNG_DISK, HostFault.SLOW_FSYNC).contains(strike.fault())
              && run.millis() - since >= DEAD_MILLIS) {
            deadUntilMillis.put(strike.machine(), run.millis() + RECOVERY_MILLIS);
          }
        });
  }

  private void judge(Event.SeatRead read, RunFacts run, PropertyFindings findings) {
    findings.checked();
    String node = read.node();
    List<String> machines = run.scenario().deployment().machinesOf(node, run.scenario().network());
    List<String> sound = machines.stream().filter(one -> isSound(one, run)).toList();
    boolean works =
        !read.paused()
            && read.holder()
                .filter(one -> !down.contains(one) && faults(one).noneMatch(DISABLING::contains))
                .isPresent();
    if (works
        || sound.isEmpty()
        || (read.paused() && !sound.equals(machines))
        || !run.life().failOver(node).stream().allMatch(VISIBLE::contains)) {
      owedSinceMillis.remove(node);
      return;
    }
    long millis = run.millis() - owedSinceMillis.computeIfAbsent(node, first -> run.millis());
    boolean hangs = machines.stream().flatMap(this::faults).anyMatch(HostFault.HUNG_DISK::equals);
    if (millis > (hangs ? HUNG_PATIENCE_MILLIS : PATIENCE_MILLIS)) {
      findings.violation(
          "%s had no working holder for %s, although %s could have taken the seat."
              .formatted(node, FindingPhrases.seconds(millis), FindingPhrases.list(sound)),
          node);
      owedSinceMillis.remove(node);
    }
  }

  private Stream<HostFault> faults(String machine) {
    return strikes.keySet().stream()
        .filter(one -> one.machine().equals(machine))
        .map(Strike::fault);
  }

  /**
   * A new home needs its first blocks, and a machine without its key or signer need not take over.
   */
  private boolean isSound(String machine, RunFacts run) {
    List<String> conditions = running.get(machine);
    return conditions != null
        && !conditions.contains(ConditionCode.CANNOT_TAKE_OVER.label())
        && faults(machine).allMatch(HostFault::strikesServer)
        && run.chains().stream().anyMatch(chain -> chain.stored(machine) > 0);
  }
}
