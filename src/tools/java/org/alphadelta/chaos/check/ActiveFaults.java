package org.alphadelta.chaos.check;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;

/**
 * Which faults are on, and when they have ended. No property reads the start or the end of a rule
 * for this purpose, so that all agree, and none must know the kinds of faults.
 *
 * <p>A fault is on from the start of its rule to the end. One that strikes only once, such as a
 * kill at a sync, is over as soon as it has struck. A Byzantine behaviour is no fault, because the
 * honest nodes must work in spite of it.
 */
public final class ActiveFaults {
  private final Scenario scenario;
  private final Map<String, Rule> rules = new HashMap<>();
  private final Set<String> faultsOn = new TreeSet<>();
  private final Set<String> behavioursOn = new TreeSet<>();
  private final Set<String> struck = new HashSet<>();
  private long lastMillis = Long.MIN_VALUE;
  private long overloadMillis = Long.MIN_VALUE;
  private long disturbedMillis;
  private boolean isCalm;

  ActiveFaults(Scenario scenario) {
    this.scenario = scenario;
    scenario.rules().forEach(rule -> rules.put(rule.id(), rule));
  }

  void onEvent(Event event, long millis) {
    switch (event) {
      case Event.RuleStarted e when isBehaviour(e.rule()) -> behavioursOn.add(e.rule());
      case Event.RuleStarted e when !isMomentary(e.rule()) -> faultsOn.add(e.rule());
      case Event.RuleFired e when !isBehaviour(e.rule()) -> {
        struck.add(e.rule());
        recordLastFaultTime(millis);
      }
      case Event.RuleEnded e when isBehaviour(e.rule()) -> {
        behavioursOn.remove(e.rule());
        disturbedMillis = millis;
      }
      case Event.RuleEnded e -> {
        faultsOn.remove(e.rule());
        recordLastFaultTime(millis);
      }
      case Event.Overloaded e -> {
        overloadMillis = millis;
        recordLastFaultTime(millis);
      }
      case Event.CalmStarted e -> {
        isCalm = true;
        disturbedMillis = millis;
      }
      case Event.NodeStarted e -> disturbedMillis = millis;
      default -> {}
    }
  }

  private void recordLastFaultTime(long millis) {
    lastMillis = millis;
    disturbedMillis = millis;
  }

  private boolean isBehaviour(String id) {
    return rules.containsKey(id) && rules.get(id).actor().isPresent();
  }

  private boolean isMomentary(String id) {
    return Optional.ofNullable(rules.get(id))
        .flatMap(HostFault::of)
        .filter(HostFault::isMomentary)
        .isPresent();
  }

  /** Returns the ids of the faults that are on. */
  public List<String> listActive() {
    return List.copyOf(faultsOn);
  }

  /**
   * Returns the ids of the faults that are on, and before the calm period those of the behaviours
   * too.
   */
  public List<String> listActiveFaultsAndBehaviours() {
    return Stream.concat(faultsOn.stream(), behavioursOn.stream().filter(any -> !isCalm)).toList();
  }

  /**
   * Returns when the faults ended, on the history's clock, or empty if they have not. The
   * operations of a scenario and Byzantine behaviours put this moment off until the calm period
   * begins. So does the start of a node, and an overload of the machine.
   */
  public OptionalLong faultFreeSinceMillis() {
    boolean haveEnded =
        faultsOn.isEmpty() && (isCalm || (!scenario.hasOperations() && behavioursOn.isEmpty()));
    return haveEnded ? OptionalLong.of(disturbedMillis) : OptionalLong.empty();
  }

  /** Returns whether a fault is on that aims at this machine, or at another part of its node. */
  boolean isOnAt(String machine) {
    return faultsOn.stream()
        .flatMap(id -> findVictim(id).stream())
        .anyMatch(victim -> scenario.nodeOf(victim).equals(scenario.nodeOf(machine)));
  }

  /** Returns whether a fault is on that aims at no single machine, as those of the network do. */
  boolean isOnAtNetwork() {
    return faultsOn.stream().anyMatch(id -> findVictim(id).isEmpty());
  }

  private Optional<String> findVictim(String id) {
    return Optional.ofNullable(rules.get(id)).flatMap(Rule::node);
  }

  /** Returns whether a fault was on, or the machine was overloaded, at this time or later. */
  boolean wasOnSince(long millis) {
    return !faultsOn.isEmpty() || lastMillis >= millis;
  }

  boolean wasOverloadedSince(long millis) {
    return overloadMillis > millis;
  }

  /** Returns whether a fault that aims at this machine has ever acted. */
  public boolean hasFaultHitMachine(String machine) {
    return scenario.faults().stream()
        .anyMatch(
            fault -> struck.contains(fault.id()) && fault.node().equals(Optional.of(machine)));
  }
}
