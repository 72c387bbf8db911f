package org.alphadelta.chaos.search;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.actor.UpgradeStep;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.NetworkFault;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Arguments.Text;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.CatalogEntry.Category;
import org.alphadelta.chaos.scenario.CatalogEntry.Need;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.Operation.Kind;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.chaos.scenario.Trigger;
import org.alphadelta.core.chain.NetworkId;

/**
 * Draws the lies and faults that meet the last operation of a life.
 *
 * @param model the network before that operation
 */
record LifeTrouble(
    Catalog catalog, Dice dice, List<String> liars, List<Operation> life, LifeModel model) {
  /** These need a process or a schedule of their own, or would change an operation's outcome. */
  private static final Set<String> UNFIT =
      Set.of("twin", "costly-proposal", "false-readiness", Rule.ROTATE_AGAIN);

  /** These operations are over before a rule could fire. */
  private static final Set<Kind> BRIEF = Set.of(Kind.BACKUP, Kind.STOP, Kind.TRANSFER);

  private static final List<UpgradeStep> SWAP =
      List.copyOf(EnumSet.range(UpgradeStep.PREFLIGHTED, UpgradeStep.COMPLETED));
  private static final List<UpgradeStep> HANDOVER =
      List.of(
          UpgradeStep.PREFLIGHTED,
          UpgradeStep.ACTIVATED,
          UpgradeStep.ALPHA_GENESIS_VERIFIED,
          UpgradeStep.HANDED_OVER);

  /** The commands with which operations write to their node's disk. */
  private static final Map<Kind, List<String>> COMMANDS =
      Map.of(
          Kind.BACKUP, List.of("backup create"),
          Kind.RESTORE, List.of("backup restore", "signer recover"),
          Kind.MOVE, List.of("backup ticket", "backup create", "backup restore"),
          Kind.LOSE_DISK, List.of("init", "signer recover"),
          Kind.LOSE_SIGNER, List.of("signer recover"),
          Kind.ROTATE, List.of("validator rotate", "signer add-key"),
          Kind.FOLLOW, List.of("upgrade follow"),
          Kind.DROP_CHAINS, List.of("block drop"));

  /** The first two would make a node faulty, and the others are drawn by themselves. */
  private static final Set<HostFault> APART =
      Set.of(
          HostFault.FLIPPED_BIT,
          HostFault.RESTORED_DISK,
          HostFault.COMMAND_POWER_LOSS,
          HostFault.TOTAL_POWER_LOSS);

  List<Rule> draw(boolean hasFaults) {
    Operation operation = life.getLast();
    List<RuleDraft> rules = new ArrayList<>();
    if (model.refuses(operation)) {
      return List.of();
    }
    if (hasFaults
        && COMMANDS.containsKey(operation.kind())
        && !liars.contains(operation.node())
        && canStrike(HostFault.COMMAND_POWER_LOSS)
        && dice.oneIn(2)) {
      rules.add(
          new RuleDraft(HostFault.COMMAND_POWER_LOSS)
              .on(operation.node())
              .with("command", new Text(dice.among(COMMANDS.get(operation.kind()))))
              .with("sync", new Arguments.Amount(dice.between(1, dice.oneIn(2) ? 8 : 60))));
    }
    if (!BRIEF.contains(operation.kind())) {
      for (String liar : liars.stream().filter(one -> !model.isDead(one)).toList()) {
        lies(liar, operation).forEach(lie -> rules.add(new RuleDraft(lie.name()).by(liar)));
      }
      if (hasFaults) {
        faults(operation).forEach(fault -> rules.add(fault.lasting(dice.millis(1000, 4000))));
      }
    }
    return rules.stream()
        .map(one -> one.during(new Span(life.size(), life.size())).build())
        .toList();
  }

  private List<CatalogEntry> lies(String liar, Operation operation) {
    boolean mustSend = operation.kind().proposes() || operation.node().equals(liar);
    // A retired quorum may deceive an observer that has no recent pin.
    boolean steals =
        life.stream().anyMatch(one -> one.change().isPresent() || one.kind().proposes())
            && model.deployment.sentries().isEmpty()
            && life.stream()
                .noneMatch(
                    one ->
                        one.kind() == Kind.JOIN
                            && !(one.equals(operation) && one.pins().equals("recent")));
    List<CatalogEntry> lies =
        catalog.of(Category.BEHAVIOUR).stream()
            .filter(lie -> lie.runsOn().containsAll(CatalogEntry.ON_NODES))
            .filter(
                lie ->
                    !(mustSend && lie.name().equals("mute"))
                        && (steals || !lie.name().equals(Rule.RETIRED_KEYS)))
            .filter(lie -> !UNFIT.contains(lie.name()) && !lie.name().startsWith(Rule.FLOOD_PREFIX))
            .filter(lie -> lie.needs().stream().allMatch(need -> has(liar, need, operation)))
            .toList();
    List<CatalogEntry> aimed =
        lies.stream()
            .filter(lie -> !Set.of(Need.MEMBER, Need.GOVERNOR).containsAll(lie.needs()))
            .toList();
    return Stream.concat(
            dice.some(dice.between(0, 1), aimed).stream(),
            dice.some(dice.between(0, 3), lies).stream())
        .distinct()
        .toList();
  }

  private boolean has(String liar, Need need, Operation operation) {
    return switch (need) {
      case MEMBER -> model.signing(model.place(liar)).contains(liar);
      case GOVERNOR -> model.committee.governors().contains(liar);
      case UPGRADE -> operation.kind().proposes() || operation.kind() == Kind.ACTIVATE;
      case YES_VOTE -> model.after(operation).place(liar) != model.place(liar);
      case JOINER -> operation.kind() == Kind.JOIN;
      case LIFE -> true;
      case SENTRIES -> !model.deployment.sentries().isEmpty();
      case OLD_KEY, ROTATION ->
          model.after(operation).past.contains(Operation.of(Kind.ROTATE, liar));
    };
  }

  private List<RuleDraft> faults(Operation operation) {
    LifeModel after = model.after(operation);
    boolean upgrades = after.older.size() > model.older.size();
    List<String> nodes =
        model.running().stream()
            .filter(node -> !liars.contains(node))
            .filter(node -> operation.kind() == Kind.ROTATE || !node.equals(operation.node()))
            .toList();
    if (nodes.isEmpty() || (!upgrades && dice.oneIn(2))) {
      return List.of();
    }
    List<String> signed = nodes.stream().filter(after.committee::hasSigner).toList();
    String node = dice.among(signed.isEmpty() || dice.oneIn(2) ? nodes : signed);
    List<RuleDraft> faults =
        operation.kind() == Kind.PROPOSE || dice.oneIn(upgrades ? 2 : 8)
            ? outage(nodes.stream().filter(after.signing()::contains).toList())
            : List.of(
                model.deployment.relays() && !dice.oneIn(3)
                    ? networkFault(node)
                    : hostFault(node, after));
    if (upgrades && after.signing().contains(node)) {
      List<UpgradeStep> steps = after.network == NetworkId.MAINNET ? HANDOVER : SWAP;
      // The preflight comes with the vote.
      UpgradeStep step =
          dice.among(steps.subList(operation.kind().proposes() ? 0 : 1, steps.size()));
      faults.forEach(fault -> fault.at(Trigger.atStep(step).by(Optional.of(node))));
    }
    return faults;
  }

  /** Takes a third of the committee or more away, so that the chains lose their quorum. */
  private List<RuleDraft> outage(List<String> validators) {
    List<String> lost = dice.some(Tolerance.of(model.committee.members().size()) + 1, validators);
    if (model.deployment.relays() && !lost.isEmpty() && dice.oneIn(2)) {
      return List.of(partition(lost));
    }
    HostFault kind =
        dice.among(
            Stream.of(
                    HostFault.KILL,
                    HostFault.PAUSE,
                    HostFault.POWER_LOSS,
                    HostFault.TOTAL_POWER_LOSS)
                .filter(this::canStrike)
                .toList());
    return kind == HostFault.TOTAL_POWER_LOSS
        ? List.of(new RuleDraft(kind))
        : lost.stream().map(node -> new RuleDraft(kind).on(node)).toList();
  }

  private RuleDraft networkFault(String node) {
    NetworkFault kind = dice.among(List.of(NetworkFault.values()));
    return kind == NetworkFault.PARTITION
        ? partition(List.of(node))
        : new RuleDraft(kind).percent(30);
  }

  private static RuleDraft partition(List<String> side) {
    return new RuleDraft(NetworkFault.PARTITION).with("sides", new Arguments.Sides(List.of(side)));
  }

  private RuleDraft hostFault(String node, LifeModel after) {
    boolean cutsPower = canStrike(HostFault.POWER_LOSS) && dice.oneIn(3);
    HostFault drawn =
        dice.among(
            Stream.of(HostFault.values())
                .filter(
                    kind ->
                        canStrike(kind) && !APART.contains(kind) && kind.cutsPower() == cutsPower)
                .filter(kind -> !kind.needsSigner() || after.committee.hasSigner(node))
                .filter(kind -> !kind.needsCluster() || after.isClustered(node))
                .toList());
    RuleDraft fault = new RuleDraft(drawn).on(node);
    return drawn.countsSyncs()
        ? fault.with("sync", new Arguments.Amount(dice.between(1, 30)))
        : fault;
  }

  /** Clusters and tokens need real processes. */
  private boolean canStrike(HostFault fault) {
    boolean isReal = !model.committee.clustered().isEmpty() || !model.deployment.tokens().isEmpty();
    return fault.entry().runsOn().contains(isReal ? Mode.REAL : Mode.SIM);
  }
}
