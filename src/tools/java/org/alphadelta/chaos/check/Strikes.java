package org.alphadelta.chaos.check;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ClusterFault;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;

/**
 * Which part of which machine has suffered when, from faults, operations and stops. A strike may
 * have done no harm, and an operation strikes from its start to its end. Times are those of the
 * history, and ranges include both ends.
 */
final class Strikes {
  /** The end of a strike that is still on. */
  static final long ON = Long.MAX_VALUE;

  enum Part {
    /** No process runs, from a stop until the next start. */
    PROCESS,
    /** The process is frozen. */
    PAUSE,
    DISK,
    CLOCK,
    SIGNER,
    DATABASE,
    /** The links between the machines of a cluster. */
    MACHINES,
    /** The links to peers. A fault of a message strikes its sender and its receiver. */
    NETWORK,
    /** An operator moves the seat. */
    SEAT,
    /** Files or rows are lost, replaced or rolled back, or the signing state is recovered. */
    STATE,
    /** The machine runs a Byzantine behaviour. */
    LIE
  }

  /** {@code source} is the id of a rule, the description of an operation, or "down". */
  record Strike(String machine, Part part, String source, long fromMillis, long untilMillis) {}

  private record Key(String machine, Part part, String source) {}

  private static final String DOWN = "down";
  private static final String LAG = "lag";

  private final Scenario scenario;
  private final Map<String, Rule> rules = new HashMap<>();
  private final Set<String> rulesOn = new HashSet<>();
  private final Map<Key, Long> open = new LinkedHashMap<>();
  private final Set<Strike> ended = new LinkedHashSet<>();
  private long millis;

  Strikes(Scenario scenario) {
    this.scenario = scenario;
    scenario.rules().forEach(rule -> rules.put(rule.id(), rule));
  }

  /** Returns the strikes of these parts, on any machine, that overlap a range. */
  Stream<Strike> between(long fromMillis, long untilMillis, Part... parts) {
    List<Part> wanted = List.of(parts);
    return Stream.concat(ended.stream(), open.keySet().stream().map(key -> strike(key, ON)))
        .filter(one -> one.fromMillis() <= untilMillis && one.untilMillis() >= fromMillis)
        .filter(one -> wanted.contains(one.part()));
  }

  boolean onMachine(String machine, long fromMillis, long untilMillis, Part... parts) {
    return between(fromMillis, untilMillis, parts).anyMatch(one -> one.machine().equals(machine));
  }

  /** Like {@link #onMachine}, for any machine of the same cluster. */
  boolean onValidator(String machine, long fromMillis, long untilMillis, Part... parts) {
    return machinesBeside(machine).stream()
        .anyMatch(one -> onMachine(one, fromMillis, untilMillis, parts));
  }

  /** Returns all machines of a machine's cluster, or only itself. */
  List<String> machinesBeside(String machine) {
    return scenario.deployment().machinesOf(scenario.nodeOf(machine), scenario.network());
  }

  void follow(Entry entry) {
    millis = entry.millis();
    switch (entry.event()) {
      case Event.RuleStarted e -> rulesOn.add(e.rule());
      case Event.RuleFired e ->
          Optional.ofNullable(rules.get(e.rule())).ifPresent(rule -> fired(rule, e));
      case Event.RuleEnded e -> {
        rulesOn.remove(e.rule());
        end(key -> key.source().equals(e.rule()));
      }
      case Event.NodeStopped e -> begin(List.of(e.node()), List.of(Part.PROCESS), DOWN);
      case Event.NodeStarted e -> end(new Key(e.node(), Part.PROCESS, DOWN)::equals);
      case Event.OperationStarted e -> operation(e.number()).ifPresent(this::started);
      case Event.OperationEnded e ->
          operation(e.number()).ifPresent(one -> end(key -> key.source().equals(one.describe())));
      case Event.CalmStarted e -> end(key -> key.source().equals(LAG));
      default -> {}
    }
  }

  private Optional<Operation> operation(int number) {
    return scenario.life().stream().skip(Math.max(0, number - 1)).findFirst();
  }

  private void fired(Rule rule, Event.RuleFired fired) {
    Optional<HostFault> fault = HostFault.of(rule);
    if (fault.isPresent()) {
      boolean isShared =
          fault.get().strikesServer()
              || fault.get().needsSigner()
              || fault.get() == HostFault.DATABASE_CLOCK_JUMP;
      begin(
          isShared ? machinesBeside(fired.node()) : List.of(fired.node()),
          parts(fault.get(), fired.node()),
          rule.id());
    } else if (rule.actor().isPresent()) {
      begin(List.of(fired.node()), List.of(Part.LIE), rule.id());
    } else {
      fired
          .subject()
          .ifPresent(
              sent -> begin(List.of(sent.from(), sent.to()), List.of(Part.NETWORK), rule.id()));
    }
    if (!rulesOn.contains(rule.id()) || fault.filter(HostFault::isMomentary).isPresent()) {
      end(key -> key.source().equals(rule.id()));
    }
  }

  private void started(Operation operation) {
    String source = operation.name().equals("lag") ? LAG : operation.describe();
    if (operation.name().equals("settle") || operation.name().equals("restart")) {
      end(key -> key.source().equals(LAG));
    }
    List<String> nodes =
        !operation.isBuiltIn()
                || operation.name().equals("drill")
                || operation.name().equals("restart")
            ? scenario.validators()
            : List.of(operation.arguments().text("fails-over").orElse(operation.node()));
    nodes.stream()
        .filter(node -> !node.isEmpty())
        .forEach(node -> begin(machinesBeside(node), parts(operation, node), source));
  }

  /** A fault that only ends a process has no part, because the stop itself is in the history. */
  private List<Part> parts(HostFault fault, String machine) {
    return switch (fault) {
      case KILL, KILL_AT_SYNC, RESTART_STORM, POWER_LOSS, POWER_LOSS_AT_SYNC, STANDBY_POWER_LOSS ->
          List.of();
      case TOTAL_POWER_LOSS, COMMAND_POWER_LOSS -> present(machine, Part.SIGNER);
      case PAUSE -> List.of(Part.PAUSE);
      case CLOCK_JUMP -> List.of(Part.CLOCK);
      case FULL_DISK, IO_ERROR, FAILED_FSYNC, SLOW_FSYNC, TORN_WRITE, FAIL_AT_SYNC, HUNG_DISK ->
          List.of(Part.DISK);
      case FLIPPED_BIT, RESTORED_DISK, LOST_DISK -> List.of(Part.DISK, Part.STATE);
      case DATABASE_RESTART,
          DATABASE_KILL,
          DATABASE_WRITE_ERROR,
          DATABASE_CLOCK_JUMP,
          DATABASE_CUT ->
          List.of(Part.DATABASE);
      case DATABASE_ROLLBACK, DATABASE_RESTORE -> List.of(Part.DATABASE, Part.STATE);
      case MACHINES_CUT -> List.of(Part.MACHINES);
      case PEERS_CUT -> List.of(Part.NETWORK);
      case SEAT_MOVE -> List.of(Part.SEAT);
      case SIGNER_KILL, SIGNER_POWER_LOSS, SIGNER_POWER_LOSS_AT_SYNC, SIGNER_CUT ->
          List.of(Part.SIGNER);
    };
  }

  private List<Part> parts(Operation operation, String node) {
    return switch (operation.isBuiltIn() ? operation.name() : "custom") {
      case "fail-over" -> parts(operation.fault().orElseThrow());
      case "restore", "lose-disk", "hijack", "move", "activate", "follow" ->
          present(node, Part.STATE, Part.SIGNER, Part.SEAT);
      case "lose-signer", "restart" -> present(node, Part.STATE, Part.SIGNER);
      case "rotate", "drill" -> present(node, Part.SIGNER);
      case "update", "roll-back" -> present(node, Part.SIGNER, Part.SEAT);
      case "lag" -> List.of(Part.NETWORK);
      case "custom" -> present(node, EnumSet.range(Part.PAUSE, Part.STATE).toArray(Part[]::new));
      default -> List.of();
    };
  }

  private static List<Part> parts(ClusterFault fault) {
    return switch (fault) {
      case KILL, RESTART -> List.of();
      case PAUSE, SECOND_START -> List.of(Part.PAUSE);
      case PEERS_CUT -> List.of(Part.NETWORK);
      case MACHINES_CUT -> List.of(Part.MACHINES);
      case DATABASE_CUT, DATABASE_RESTART, STANDBY_LOST, POOLER -> List.of(Part.DATABASE);
      case DATABASE_RESTORE, DISK_SNAPSHOT, FAILOVER, HOLDER_AND_PRIMARY, TWO_PRIMARIES ->
          List.of(Part.DATABASE, Part.STATE);
      case CLOCK -> List.of(Part.CLOCK, Part.SEAT);
      case FULL_DISK -> List.of(Part.DISK, Part.SEAT);
      case MOVE -> List.of(Part.SEAT);
    };
  }

  /** Leaves out the parts that a machine does not have. */
  private List<Part> present(String machine, Part... parts) {
    return Stream.of(parts)
        .filter(
            part ->
                switch (part) {
                  case SIGNER -> scenario.firstStage().hasSigner(scenario.nodeOf(machine));
                  case SEAT, DATABASE, MACHINES -> scenario.isInCluster(machine);
                  default -> true;
                })
        .toList();
  }

  private void begin(List<String> machines, List<Part> parts, String source) {
    machines.forEach(
        machine -> parts.forEach(part -> open.putIfAbsent(new Key(machine, part, source), millis)));
  }

  private void end(Predicate<Key> which) {
    open.keySet().stream().filter(which).forEach(key -> ended.add(strike(key, millis)));
    open.keySet().removeIf(which);
  }

  private Strike strike(Key key, long untilMillis) {
    return new Strike(
        key.machine(), key.part(), key.source(), open.getOrDefault(key, millis), untilMillis);
  }
}
