package org.alphadelta.chaos.search;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.HostFault.Trait;
import org.alphadelta.chaos.fault.NetworkFault;
import org.alphadelta.chaos.flood.FloodKind;
import org.alphadelta.chaos.history.MessageKind;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Arguments.Text;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.CatalogEntry.Category;
import org.alphadelta.chaos.scenario.CatalogEntry.Need;
import org.alphadelta.chaos.scenario.Change;
import org.alphadelta.chaos.scenario.Dice;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.Request;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.chaos.scenario.Trigger;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.runtime.UpgradeStep;

/**
 * Draws the lies and faults that meet the last operation of a scenario.
 *
 * @param model the network before that operation
 */
record OperationFaults(
    Catalog catalog,
    Dice dice,
    List<String> byzantine,
    List<OperationCall> operations,
    Stage model) {
  /** These need a process or a schedule of their own, or would change an operation's outcome. */
  private static final Set<String> UNFIT =
      Set.of("twin", "costly-proposal", "false-readiness", "rival-transfers", Rule.ROTATE_AGAIN);

  private static final List<UpgradeStep> SWAP =
      List.copyOf(EnumSet.range(UpgradeStep.PREFLIGHTED, UpgradeStep.COMPLETED));
  private static final List<UpgradeStep> HANDOVER =
      List.of(
          UpgradeStep.PREFLIGHTED,
          UpgradeStep.ACTIVATED,
          UpgradeStep.ALPHA_GENESIS_VERIFIED,
          UpgradeStep.HANDED_OVER);

  private static final int CRASHED_STEPS = 3;
  private static final int SYNCS_OF_STEP = 5;

  /** A fault that is listed twice is drawn twice as often. */
  private static final List<HostFault> OF_MACHINES =
      List.of(
          HostFault.KILL,
          HostFault.KILL,
          HostFault.PAUSE,
          HostFault.WIPE,
          HostFault.WIPE,
          HostFault.SLOW_FSYNC,
          HostFault.HUNG_DISK,
          HostFault.CLOCK_JUMP,
          HostFault.SIGNER_CUT,
          HostFault.MACHINES_CUT,
          HostFault.SUSPEND,
          HostFault.KILL_AT_SYNC,
          HostFault.POWER_LOSS_AT_SYNC,
          HostFault.POWER_LOSS,
          HostFault.HOST_KILL,
          HostFault.HOST_KILL,
          HostFault.HOST_PAUSE,
          HostFault.HOST_PAUSE,
          HostFault.ETCD_SLOW_DISK,
          HostFault.ETCD_HUNG_DISK,
          HostFault.SIGNER_KILL,
          HostFault.SIGNER_POWER_LOSS_AT_SYNC);

  private static final List<HostFault> OF_ETCD =
      List.of(
          HostFault.ETCD_KILL,
          HostFault.ETCD_SLOW,
          HostFault.ETCD_LOST_ANSWERS,
          HostFault.ETCD_LATE_WRITES);

  /** The commands with which an operation writes to its node's disk, and can meet a power cut. */
  private static final Map<String, List<String>> WRITING_COMMANDS =
      Map.of(
          "backup", List.of("backup create"),
          "drop-chains", List.of("block drop"),
          "follow", List.of("upgrade follow"),
          "lose-disk", List.of("init", "signer recover"),
          "lose-signer", List.of("signer recover"),
          "move", List.of("backup ticket", "backup create", "backup restore"),
          "restore", List.of("backup restore", "signer recover"),
          "rotate", List.of("validator rotate", "signer add-key"));

  List<Rule> draw(boolean hasFaults) {
    OperationCall operation = operations.getLast();
    List<RuleDraft> rules = new ArrayList<>();
    if (operation.willBeRefusedOrStall(model)) {
      return List.of();
    }
    List<String> commands = WRITING_COMMANDS.getOrDefault(operation.name(), List.of());
    if (hasFaults
        && !commands.isEmpty()
        && !byzantine.contains(operation.node())
        && isSupportedByRunMode(HostFault.COMMAND_POWER_LOSS)
        && dice.oneIn(2)) {
      rules.add(
          new RuleDraft(HostFault.COMMAND_POWER_LOSS)
              .onNode(operation.node())
              .with("command", new Text(dice.among(commands)))
              .with("sync", new Arguments.Amount(dice.between(1, dice.oneIn(2) ? 8 : 60))));
    }
    // These three are over before a rule could fire.
    if (!operation.is("backup", "stop", "transfer")) {
      for (String actor : byzantine.stream().filter(one -> !model.isDead(one)).toList()) {
        drawLies(actor, operation)
            .forEach(lie -> rules.add(new RuleDraft(lie.name()).byActor(actor)));
        drawConnectionSlotFlood(actor, operation).ifPresent(rules::add);
      }
      if (hasFaults) {
        drawFaults(operation).forEach(fault -> rules.add(fault.lasting(dice.millis(1000, 4000))));

        model.running().stream()
            .filter(node -> model.isClustered(node) && !takesMachineAway(operation, node))
            .forEach(
                node -> {
                  rules.add(drawMachineFault(node, operation));
                  if (model.usesEtcd(node) && dice.oneIn(2)) {
                    rules.add(drawEtcdFault(node, operation));
                  }
                });
      }
    }
    return rules.stream()
        .map(one -> one.during(new Span(operations.size(), operations.size())).build())
        .toList();
  }

  private List<CatalogEntry> drawLies(String actor, OperationCall operation) {
    boolean mustSend = operation.upgrade().isPresent() || operation.node().equals(actor);
    // A retired quorum may deceive an observer that has no recent pin.
    boolean steals =
        operations.stream().anyMatch(one -> one.change().isPresent() || one.upgrade().isPresent())
            && model.deployment().sentries().isEmpty()
            && operations.stream()
                .noneMatch(
                    one ->
                        one.request(Request.Join.class)
                            .filter(
                                join -> !(one.equals(operation) && join.pins().equals("recent")))
                            .isPresent());
    List<CatalogEntry> lies =
        catalog.of(Category.BEHAVIOUR).stream()
            .filter(lie -> lie.runsOn().containsAll(CatalogEntry.ON_NODES))
            .filter(
                lie ->
                    !(mustSend && lie.name().equals("mute"))
                        && (steals || !lie.name().equals(Rule.RETIRED_KEYS)))
            .filter(lie -> !UNFIT.contains(lie.name()))
            .filter(lie -> lie.needs().stream().allMatch(need -> meetsNeed(actor, need, operation)))
            .toList();
    List<CatalogEntry> aimed =
        lies.stream()
            .filter(lie -> !Set.of(Need.MEMBER, Need.GOVERNOR).containsAll(lie.needs()))
            .toList();
    return Stream.concat(
            dice.sample(dice.between(0, 1), aimed).stream(),
            dice.sample(dice.between(0, 3), lies).stream())
        .distinct()
        .toList();
  }

  /** It has one victim, because each of its 64 connections costs two TLS handshakes. */
  private Optional<RuleDraft> drawConnectionSlotFlood(String actor, OperationCall operation) {
    List<String> victims =
        model.running().stream()
            .filter(
                node ->
                    !byzantine.contains(node) && !model.deployment().sentries().containsKey(node))
            .filter(node -> model.pairOf(node) == model.pairOf(actor))
            .toList();
    if (victims.isEmpty() || !meetsNeed(actor, Need.MEMBER, operation) || !dice.oneIn(12)) {
      return Optional.empty();
    }
    return Optional.of(
        new RuleDraft(Rule.FLOOD)
            .with(Rule.KIND, new Text(FloodKind.SLOT_GRAB.label()))
            .byActor(actor)
            .with("to", List.of(dice.among(victims))));
  }

  private boolean meetsNeed(String actor, Need need, OperationCall operation) {
    return switch (need) {
      case MEMBER -> model.signing(model.pairOf(actor)).contains(actor);
      case GOVERNOR -> model.committee().governors().contains(actor);
      case UPGRADE -> operation.upgrade().isPresent() || operation.is("activate");
      case YES_VOTE -> operation.expectedAfter(model).pairOf(actor) != model.pairOf(actor);
      case JOINER -> operation.hasRequest(Request.Join.class);
      case OPERATIONS -> true;
      case CLUSTER -> false;
      case SENTRIES -> !model.deployment().sentries().isEmpty();
      case OLD_KEY, ROTATION ->
          operation.expectedAfter(model).forecast().hasChanged(Change.Kind.ROTATE, actor);
    };
  }

  private List<RuleDraft> drawFaults(OperationCall operation) {
    Stage after = operation.expectedAfter(model);
    boolean upgrades = after.older().size() > model.older().size();
    List<String> nodes =
        model.running().stream()
            .filter(node -> !byzantine.contains(node))
            .filter(
                node ->
                    operation
                            .change()
                            .filter(change -> change.kind() == Change.Kind.ROTATE)
                            .isPresent()
                        || !node.equals(operation.node()))
            .toList();
    if (nodes.isEmpty() || (!upgrades && dice.oneIn(2))) {
      return List.of();
    }
    List<String> signed = nodes.stream().filter(after.committee()::hasSigner).toList();
    String node = dice.among(signed.isEmpty() || dice.oneIn(2) ? nodes : signed);
    if (upgrades
        && after.signing().contains(node)
        && isSupportedByRunMode(HostFault.KILL_AT_SYNC)
        && dice.oneIn(3)) {
      return drawCrashesInsideSteps(node, operation, after);
    }
    List<RuleDraft> faults =
        operation.upgrade().filter(one -> !one.awaitsDecision()).isPresent()
                || dice.oneIn(upgrades ? 2 : 8)
            ? drawQuorumOutage(nodes.stream().filter(after.signing()::contains).toList())
            : List.of(
                model.deployment().relays() && !dice.oneIn(3)
                    ? drawNetworkFault(node)
                    : drawHostFault(node, after));
    if (upgrades && after.signing().contains(node)) {
      UpgradeStep step = drawUpgradeStep(operation, after);
      faults.forEach(fault -> fault.at(Trigger.atStep(step).by(Optional.of(node))));
    }
    return faults;
  }

  /**
   * The first syncs after a step are those of the next one, which has not written its event yet.
   */
  private List<RuleDraft> drawCrashesInsideSteps(
      String node, OperationCall operation, Stage after) {
    return Stream.generate(() -> drawUpgradeStep(operation, after))
        .limit(CRASHED_STEPS)
        .distinct()
        .map(
            step ->
                new RuleDraft(dice.oneIn(2) ? HostFault.KILL_AT_SYNC : HostFault.POWER_LOSS_AT_SYNC)
                    .onNode(node)
                    .with("sync", new Arguments.Amount(dice.between(1, SYNCS_OF_STEP)))
                    .at(Trigger.atStep(step).by(Optional.of(node))))
        .toList();
  }

  private UpgradeStep drawUpgradeStep(OperationCall operation, Stage after) {
    List<UpgradeStep> steps = after.network() == NetworkId.MAINNET ? HANDOVER : SWAP;
    // The preflight comes with the vote.
    return dice.among(steps.subList(operation.upgrade().isPresent() ? 0 : 1, steps.size()));
  }

  private static boolean takesMachineAway(OperationCall operation, String node) {
    return operation.hasRequest(Request.Restart.class)
        || (operation.node().equals(node)
            && operation.is(
                "drop-chains", "fail-over", "hijack", "lose-disk", "lose-etcd", "move", "restore"));
  }

  /** Draws a fault of one machine of a cluster. It may miss a whole upgrade. */
  private RuleDraft drawMachineFault(String node, OperationCall operation) {
    Stage after = operation.expectedAfter(model);
    List<String> machines = model.deployment().machinesOf(node, model.committee());
    String machine = dice.among(machines);
    boolean moves = after.older().size() > model.older().size() && after.signing().contains(node);
    if (moves && dice.oneIn(4)) {
      return new RuleDraft(model.usesEtcd(node) ? HostFault.HOST_KILL : HostFault.KILL)
          .onNode(machine);
    }
    RuleDraft fault =
        model.deployment().relays() && dice.oneIn(2)
            ? drawLinkFault(machine)
            : drawFaultOfHost(node, machine);
    fault.lasting(dice.millis(1000, 9000));
    return moves && !dice.oneIn(3)
        ? fault.at(Trigger.atStep(drawUpgradeStep(operation, after)).by(Optional.of(machine)))
        : fault;
  }

  /** It is as short as the fault of a whole validator, because it silences all machines. */
  private RuleDraft drawEtcdFault(String node, OperationCall operation) {
    Stage after = operation.expectedAfter(model);
    RuleDraft fault =
        new RuleDraft(dice.among(OF_ETCD)).onNode(node).lasting(dice.millis(1000, 4000));
    return after.older().size() > model.older().size()
            && after.signing().contains(node)
            && dice.oneIn(2)
        ? fault.at(
            Trigger.atStep(drawUpgradeStep(operation, after))
                .by(
                    Optional.of(
                        dice.among(model.deployment().machinesOf(node, model.committee())))))
        : fault;
  }

  private RuleDraft drawLinkFault(String machine) {
    if (dice.oneIn(4)) {
      // This machine wants to prevote nil, while its siblings ask to prevote the block.
      return new RuleDraft(NetworkFault.DROP)
          .ofKinds(MessageKind.PROPOSAL)
          .with("to", List.of(machine));
    }
    if (dice.oneIn(3)) {
      return new RuleDraft(NetworkFault.DELAY)
          .with(dice.oneIn(2) ? "from" : "to", List.of(machine))
          .with("by", dice.millis(200, 3000));
    }
    if (dice.oneIn(2)) {
      return new RuleDraft(HostFault.PEERS_CUT).onNode(machine);
    }
    List<String> others =
        model.running().stream()
            .flatMap(node -> model.deployment().machinesOf(node, model.committee()).stream())
            .filter(other -> !other.equals(machine))
            .toList();
    return new RuleDraft(NetworkFault.PARTITION)
        .with("sides", new Arguments.Sides(List.of(List.of(machine), dice.properSubset(others))));
  }

  /** The forecast counts on the old blocks of a first machine, so only operations take its disk. */
  private RuleDraft drawFaultOfHost(String node, String machine) {
    boolean mayWipe =
        !machine.equals(node)
            && new SafetyMargin(model, Set.copyOf(byzantine)).canRecoverFromDiskLoss(node);
    HostFault kind =
        dice.among(
            OF_MACHINES.stream()
                .filter(one -> mayWipe || one != HostFault.WIPE)
                .filter(one -> !one.has(Trait.ETCD) || model.usesEtcd(node))
                // The only member would silence all machines for too long.
                .filter(one -> !one.has(Trait.TRACES) || model.deployment().machines() > 2)
                .filter(one -> !one.has(Trait.NEEDS_SIGNER) || model.hasSigner(node))
                .filter(one -> !one.has(Trait.ON_SIGNER) || model.hasRedundantSigners(node))
                .toList());
    RuleDraft fault = new RuleDraft(kind).onNode(machine);
    return switch (kind) {
      case CLOCK_JUMP ->
          fault.with("by", Duration.ofSeconds(dice.among(List.of(-3600, -20, 20, 3600))));
      case KILL_AT_SYNC, POWER_LOSS_AT_SYNC, SIGNER_POWER_LOSS_AT_SYNC ->
          fault.with("sync", new Arguments.Amount(dice.between(1, 60)));
      default -> fault;
    };
  }

  /** Takes a third of the committee or more away, so that the chains lose their quorum. */
  private List<RuleDraft> drawQuorumOutage(List<String> validators) {
    List<String> lost =
        dice.sample(Tolerance.maxFaulty(model.committee().members().size()) + 1, validators);
    if (model.deployment().relays() && !lost.isEmpty() && dice.oneIn(2)) {
      return List.of(partition(lost));
    }
    HostFault kind =
        dice.among(
            Stream.of(
                    HostFault.KILL,
                    HostFault.PAUSE,
                    HostFault.SUSPEND,
                    HostFault.POWER_LOSS,
                    HostFault.TOTAL_POWER_LOSS)
                .filter(this::isSupportedByRunMode)
                .toList());
    return kind == HostFault.TOTAL_POWER_LOSS
        ? List.of(new RuleDraft(kind))
        : lost.stream().map(node -> new RuleDraft(kind).onNode(node)).toList();
  }

  private RuleDraft drawNetworkFault(String node) {
    NetworkFault kind = dice.among(List.of(NetworkFault.values()));
    return kind == NetworkFault.PARTITION
        ? partition(List.of(node))
        : new RuleDraft(kind).withChancePercent(30);
  }

  private static RuleDraft partition(List<String> side) {
    return new RuleDraft(NetworkFault.PARTITION).with("sides", new Arguments.Sides(List.of(side)));
  }

  private RuleDraft drawHostFault(String node, Stage after) {
    boolean cutsPower = isSupportedByRunMode(HostFault.POWER_LOSS) && dice.oneIn(3);
    HostFault drawn =
        dice.among(
            Stream.of(HostFault.values())
                .filter(
                    kind ->
                        isSupportedByRunMode(kind)
                            && !kind.has(Trait.DRAWN_APART)
                            && !kind.has(Trait.DAMAGES_DISK) // that would make the node faulty
                            && kind.has(Trait.CUTS_POWER) == cutsPower)
                .filter(kind -> !kind.has(Trait.NEEDS_SIGNER) || after.committee().hasSigner(node))
                .filter(kind -> !kind.has(Trait.CLUSTER))
                .toList());
    RuleDraft fault = new RuleDraft(drawn).onNode(node);
    if (drawn == HostFault.HUNG_DISK) {
      return fault.withFlag("every-access");
    }
    return drawn.has(Trait.AT_SYNC)
        ? fault.with("sync", new Arguments.Amount(dice.between(1, 30)))
        : fault;
  }

  private boolean isSupportedByRunMode(HostFault fault) {
    return fault.runsOn(model.deployment().chooseMode());
  }
}
