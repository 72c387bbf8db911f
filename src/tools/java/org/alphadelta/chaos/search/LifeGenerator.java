package org.alphadelta.chaos.search;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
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
import org.alphadelta.chaos.scenario.Deployment;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.Operation.Kind;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioDraft;
import org.alphadelta.chaos.scenario.ScenarioReader;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.chaos.scenario.Trigger;
import org.alphadelta.core.chain.NetworkId;

/** Draws a life that correct nodes must get through: a deployment, operations, liars and faults. */
public final class LifeGenerator {
  /** With an outsider and the last joiner, this is what two cores can carry. */
  private static final int MAX_PROCESSES = 6;

  private static final String OUTSIDER = "x1";
  private static final String JOINER = "j1";
  private static final Scenario BLANK =
      ScenarioReader.read(
          "life", "life = [{ does = wait }], end.at-most = 10m", new Catalog(List.of()));

  /** These need a process or a schedule of their own, or would change an operation's outcome. */
  private static final Set<String> UNFIT =
      Set.of("twin", "costly-proposal", "false-readiness", Rule.ROTATE_AGAIN, Rule.RETIRED_KEYS);

  private static final Set<Kind> BRIEF = Set.of(Kind.BACKUP, Kind.STOP, Kind.TRANSFER);
  private static final List<UpgradeStep> STEPS =
      List.copyOf(EnumSet.range(UpgradeStep.ACTIVATED, UpgradeStep.DELTA_STARTED));

  private final Catalog catalog;
  private final Dice dice;
  private final List<String> founders;
  private final String liar;
  private final List<Operation> life = new ArrayList<>();

  /** The operations during which the liar has keys that have left. */
  private final List<Integer> thefts = new ArrayList<>();

  private LifeGenerator(Catalog catalog, long seed) {
    this.catalog = catalog;
    dice = new Dice(seed);
    founders = List.of("v1", "v2", "v3", "v4", "v5").subList(0, dice.among(List.of(3, 4, 4, 4, 5)));
    liar = founders.size() > 3 && dice.oneIn(2) ? dice.among(founders) : OUTSIDER;
  }

  /** Returns the life of a seed. It has five to eight operations, and ends with a joiner. */
  public static Scenario draw(Catalog catalog, long seed) {
    return ScenarioDraft.of(BLANK.withSeed(seed), new LifeGenerator(catalog, seed)::fill);
  }

  private void fill(ScenarioDraft d) {
    Stage stage;
    do {
      stage = deployment();
    } while (processes(stage) > MAX_PROCESSES);
    d.network = stage.committee();
    d.deployment = stage.deployment();
    List<Rule> rules = new ArrayList<>();
    for (int left = dice.between(5, 8); left > 0; left--) {
      life.add(next(stage, left));
      rules.addAll(
          BRIEF.contains(life.getLast().kind()) ? List.of() : rules(stage, life.getLast()));
      stage = stage.after(life.getLast());
      if ((departures() > 0 || !stage.stayers().isEmpty())
          && stage.network() != NetworkId.MAINNET) {
        thefts.add(life.size());
      }
    }
    d.life = life;
    if (!thefts.isEmpty()) {
      Span span = new Span(thefts.getFirst(), thefts.getLast());
      rules.add(new RuleDraft(Rule.RETIRED_KEYS).by(liar).during(span).build());
    }
    d.rules = RuleDraft.join(List.of(), rules);
  }

  private long departures() {
    return life.stream()
        .flatMap(one -> one.change().stream())
        .filter(change -> !change.kind().setsRole())
        .count();
  }

  private Stage deployment() {
    List<String> special = dice.some(2, Reductions.except(founders, liar));
    Supplier<List<String>> some = () -> special.stream().filter(any -> dice.oneIn(2)).toList();
    int governors = founders.size() - dice.between(0, 1);
    Scenario.Network network =
        BLANK
            .network()
            .withCommittee(
                founders.subList(0, governors), founders.stream().skip(governors).toList())
            .with(some.get(), new Scenario.Signers(some.get(), Scenario.Signers.NONE.distance()));
    List<String> pruned = dice.some(dice.between(0, 2), List.of(special.getFirst(), JOINER));
    NetworkId first = dice.oneIn(2) ? NetworkId.DEVNET : NetworkId.TESTNET;
    return Stage.first(network, Deployment.DEFAULT.with(first, dice.oneIn(2), some.get(), pruned));
  }

  private static int processes(Stage stage) {
    return stage.places().keySet().stream()
        .mapToInt(node -> (stage.isClustered(node) ? 2 : 1) + (stage.hasSigner(node) ? 1 : 0))
        .sum();
  }

  /** Draws until an operation fits. {@code left} includes this operation. */
  private Operation next(Stage stage, int left) {
    List<Kind> kinds = new ArrayList<>(List.of(Kind.values()));
    // Few draws of these kinds fit, so they get more of them.
    kinds.addAll(List.of(Kind.UPGRADE, Kind.UPGRADE, Kind.ROTATE, Kind.BACKUP, Kind.FAIL_OVER));
    kinds.addAll(Collections.nCopies(15, stage.stopped().isEmpty() ? Kind.RESTORE : Kind.START));
    kinds.removeIf(
        kind -> kind == Kind.WAIT || kind == Kind.ACTIVATE || (kind == Kind.PROPOSE && left < 4));
    kinds.removeIf(kind -> kind.needsSettling() || kind == Kind.SETTLE);
    boolean due = stage.proposed().isPresent() && life.getLast().kind() != Kind.PROPOSE;
    while (true) {
      Kind kind = left == 1 ? Kind.JOIN : due ? Kind.ACTIVATE : dice.among(kinds);
      Operation next =
          new Operation(kind, arguments(kind, stage, left == 1 ? JOINER : "n" + life.size()));
      if (Tolerance.survives(stage, next, Set.of(liar))
          && (left == 1 || processes(stage.after(next)) <= MAX_PROCESSES)) {
        return next;
      }
    }
  }

  private Arguments arguments(Kind kind, Stage stage, String newcomer) {
    List<String> members = stage.committee().members();
    Arguments node =
        Arguments.NONE.with(
            "node",
            new Text(kind == Kind.ADD || kind == Kind.JOIN ? newcomer : dice.among(members)));
    return switch (kind) {
      case ADD, ROLE -> node.with("role", word("governor", "public"));
      case REPLACE -> node.with("with", new Text(newcomer));
      case JOIN -> node.with("pins", pins(stage));
      case UPGRADE, PROPOSE -> {
        Arguments terms =
            Arguments.NONE
                .with("target", word(stage.network().label(), "testnet", "mainnet"))
                .with("accounts", word("inherited", "inherited", "listed"));
        yield dice.oneIn(2) ? terms : terms.with("no", new Arguments.Words(dice.some(1, members)));
      }
      case FAIL_OVER ->
          node.with("fault", word("kill", "database-cut", "database-restart", "move", "restart"));
      case ACTIVATE -> Arguments.NONE;
      default -> node;
    };
  }

  /** Two changes may retire a quorum of the newest chains, and an upgrade retires the old one. */
  private Text pins(Stage stage) {
    String oldest = thefts.isEmpty() || stage.pair() == PairName.SOURCE ? "first" : "latest";
    return departures() > 1 ? word("recent") : word(oldest, oldest, "latest", "recent");
  }

  private Text word(String... choices) {
    return new Text(dice.among(List.of(choices)));
  }

  /** Draws up to two behaviours and a fault. The mainnet build has no means to lie. */
  private List<Rule> rules(Stage stage, Operation operation) {
    List<RuleDraft> rules = new ArrayList<>();
    boolean mustSend = operation.kind().proposes() || operation.node().equals(liar);
    List<CatalogEntry> lies =
        catalog.of(Category.BEHAVIOUR).stream()
            .filter(lie -> lie.runsOn().contains(Mode.REAL) && stage.network() != NetworkId.MAINNET)
            .filter(lie -> !(mustSend && lie.name().equals("mute")))
            .filter(lie -> !UNFIT.contains(lie.name()) && !lie.name().startsWith(Rule.FLOOD_PREFIX))
            .filter(lie -> lie.needs().stream().allMatch(need -> has(need, stage, operation)))
            .toList();
    List<CatalogEntry> aimed =
        lies.stream()
            .filter(lie -> !Set.of(Need.MEMBER, Need.GOVERNOR).containsAll(lie.needs()))
            .toList();
    dice.some(dice.between(0, 2), aimed.isEmpty() || dice.oneIn(2) ? lies : aimed)
        .forEach(lie -> rules.add(new RuleDraft(lie.name()).by(liar)));
    if (dice.oneIn(2)) {
      fault(stage, operation).ifPresent(fault -> rules.add(fault.lasting(dice.millis(1000, 4000))));
    }
    return rules.stream()
        .map(one -> one.during(new Span(life.size(), life.size())).build())
        .toList();
  }

  private boolean has(Need need, Stage stage, Operation operation) {
    return switch (need) {
      case MEMBER -> stage.signing().contains(liar);
      case GOVERNOR -> stage.committee().governors().contains(liar);
      case UPGRADE -> operation.kind().proposes() || operation.kind() == Kind.ACTIVATE;
      case YES_VOTE -> operation.kind() != Kind.PROPOSE;
      case JOINER -> operation.kind() == Kind.JOIN;
      case DELTA, LIFE -> true;
      case SENTRIES -> !stage.deployment().sentries().isEmpty();
      case OLD_KEY, ROTATION -> life.contains(Operation.of(Kind.ROTATE, liar));
    };
  }

  /** A host fault spares a machine on which the operators work, and a vote with a deadline. */
  private Optional<RuleDraft> fault(Stage stage, Operation operation) {
    String spared = operation.kind() == Kind.ROTATE ? "" : operation.node();
    String node = dice.among(Reductions.except(Reductions.except(stage.signing(), liar), spared));
    if (stage.deployment().relays() && dice.oneIn(2)) {
      NetworkFault kind = dice.among(List.of(NetworkFault.values()));
      RuleDraft fault = new RuleDraft(kind);
      return Optional.of(
          kind == NetworkFault.PARTITION
              ? fault.with("sides", new Arguments.Sides(List.of(List.of(node))))
              : fault.percent(30));
    }
    Stage after = stage.after(operation);
    boolean mainnet = after.network() == NetworkId.MAINNET;
    HostFault last = mainnet ? HostFault.RESTART_STORM : HostFault.TORN_WRITE;
    List<HostFault> kinds =
        Stream.of(HostFault.values())
            .filter(kind -> kind.entry().runsOn().contains(Mode.REAL))
            .filter(
                kind ->
                    kind.compareTo(last) <= 0
                        || (kind == HostFault.SIGNER_KILL && after.committee().hasSigner(node))
                        || (kind == HostFault.DATABASE_RESTART && after.isClustered(node)))
            .toList();
    RuleDraft fault = new RuleDraft(dice.among(kinds)).on(node);
    if (after.pair() != stage.pair()) {
      Optional<UpgradeStep> step = Optional.of(mainnet ? STEPS.getFirst() : dice.among(STEPS));
      fault.at(
          new Trigger(
              OptionalLong.empty(), OptionalInt.empty(), Optional.empty(), step, Optional.empty()));
    }
    return Optional.of(fault).filter(any -> operation.kind() != Kind.PROPOSE);
  }
}
