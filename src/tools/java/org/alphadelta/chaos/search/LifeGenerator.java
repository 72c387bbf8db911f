package org.alphadelta.chaos.search;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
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
import org.alphadelta.chaos.scenario.Defaults;
import org.alphadelta.chaos.scenario.Deployment;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.Operation.Kind;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioDraft;
import org.alphadelta.chaos.scenario.ScenarioReader;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.chaos.scenario.Trigger;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.NetworkId;

/** Draws a life that correct nodes must get through: a deployment, operations, liars and faults. */
public final class LifeGenerator {
  private static final int MAX_NODES = 9;
  private static final int MAX_OPERATIONS = 14;

  /** The notice of a genesis covers all validators of its life, of which three may never start. */
  private static final long LONGEST_NOTICE = Defaults.FREEZE + MAX_NODES + 3;

  /** A life is drawn anew when so many operations in a row do not fit. */
  private static final int MAX_DRAWS = 300;

  private static final String OUTSIDER = "x1";
  private static final Scenario BLANK =
      ScenarioReader.read(
          "life",
          "life = [{ does = wait }], load.transfers-per-second = 3, end.at-most = 30m",
          new Catalog(List.of()));

  /** These need a process or a schedule of their own, or would change an operation's outcome. */
  private static final Set<String> UNFIT =
      Set.of("twin", "costly-proposal", "false-readiness", Rule.ROTATE_AGAIN);

  /** These operations are over before a rule could fire. */
  private static final Set<Kind> BRIEF = Set.of(Kind.BACKUP, Kind.STOP, Kind.TRANSFER);

  /** The weight of an operation is 1 unless it makes others possible, or few of its draws fit. */
  private static final Map<Kind, Integer> WEIGHTS =
      Map.ofEntries(
          Map.entry(Kind.UPGRADE, 8),
          Map.entry(Kind.PROPOSE, 6),
          Map.entry(Kind.ACTIVATE, 12),
          Map.entry(Kind.STOP, 6),
          Map.entry(Kind.START, 4),
          Map.entry(Kind.FOLLOW, 12),
          Map.entry(Kind.BACKUP, 3),
          Map.entry(Kind.RESTORE, 4),
          Map.entry(Kind.LOSE_DISK, 3),
          Map.entry(Kind.JOIN, 3),
          Map.entry(Kind.SET_PARAMETERS, 3),
          Map.entry(Kind.RESTART, 2),
          Map.entry(Kind.DROP_CHAINS, 4));

  private static final List<Kind> KINDS =
      Kind.builtIn().stream()
          .filter(kind -> !kind.needsSettling() && kind != Kind.SETTLE)
          .flatMap(kind -> Collections.nCopies(WEIGHTS.getOrDefault(kind, 1), kind).stream())
          .toList();
  private static final List<UpgradeStep> STEPS =
      List.copyOf(EnumSet.range(UpgradeStep.ACTIVATED, UpgradeStep.DELTA_STARTED));

  private final Catalog catalog;
  private final Dice dice;
  private final List<String> founders;
  private final List<String> liars;
  private final boolean hasFaults;
  private final List<Operation> life = new ArrayList<>();

  private LifeGenerator(Catalog catalog, Dice dice) {
    this.catalog = catalog;
    this.dice = dice;
    founders = Defaults.names(0, dice.among(List.of(1, 2, 3, 4, 4, 4, 4, 4, 5, 5, 6, 7)));
    liars =
        dice.oneIn(12)
            ? List.of(OUTSIDER)
            : dice.some(dice.between(0, Tolerance.of(founders.size())), founders);
    hasFaults = dice.oneIn(2);
  }

  /** Returns the same life for the same seed. */
  public static Scenario draw(Catalog catalog, long seed) {
    Dice dice = new Dice(seed);
    return Stream.generate(() -> new LifeGenerator(catalog, dice).draw(seed))
        .flatMap(Optional::stream)
        .findFirst()
        .orElseThrow();
  }

  private Optional<Scenario> draw(long seed) {
    LifeModel first = deployment();
    LifeTolerance now = new LifeTolerance(first, Set.copyOf(liars));
    List<Rule> rules = new ArrayList<>();
    int length = dice.between(4, 9);
    while (life.size() < length || now.model().proposed.isPresent() || !now.model().hasQuorum()) {
      LifeModel model = now.model();
      Optional<Operation> next =
          Stream.generate(() -> operation(dice.among(KINDS), model))
              .limit(MAX_DRAWS)
              .filter(now::survives)
              .filter(one -> fits(one, model))
              .findFirst();
      if (next.isEmpty() || life.size() == MAX_OPERATIONS) {
        return Optional.empty();
      }
      life.add(next.get());
      rules.addAll(BRIEF.contains(next.get().kind()) ? List.of() : rules(model, next.get()));
      now = now.after(next.get());
    }
    List<String> pruned =
        first.deployment.pruned().stream().filter(now.model().places::containsKey).toList();
    return Optional.of(
        ScenarioDraft.of(
            BLANK.withSeed(seed),
            d -> {
              d.network = first.committee;
              d.deployment =
                  first.deployment.with(
                      first.network, first.deployment.relays(), first.deployment.tokens(), pruned);
              d.life = life;
              d.rules = RuleDraft.join(List.of(), rules);
            }));
  }

  /** Clusters and tokens are rare, because they need real processes. */
  private LifeModel deployment() {
    List<String> special = dice.some(2, honest(founders));
    boolean real = dice.oneIn(10);
    List<String> clustered = real ? each(2, special) : List.of();
    int governors = dice.oneIn(2) ? founders.size() : dice.between(1, founders.size());
    Scenario.Network network =
        BLANK
            .network()
            .withCommittee(
                founders.subList(0, governors), founders.stream().skip(governors).toList())
            .with(
                clustered,
                new Scenario.Signers(each(3, special), Scenario.Signers.NONE.distance()));
    SortedMap<String, List<String>> sentries = new TreeMap<>();
    if (clustered.isEmpty() && dice.oneIn(4)) {
      sentries.put(dice.among(special), List.of("s1", "s2").subList(0, dice.between(1, 2)));
    }
    List<String> pruned =
        dice.oneIn(4) ? each(2, List.of(special.getFirst(), "n1", "n2")) : List.of();
    // One archive must have all blocks and a public address.
    int archives = 1 + pruned.size() + sentries.size();
    return LifeModel.first(
        network,
        new Deployment(
            dice.among(List.of(NetworkId.DEVNET, NetworkId.TESTNET, NetworkId.TESTNET)),
            hasFaults && sentries.isEmpty() && dice.oneIn(3),
            real ? each(2, special) : List.of(),
            pruned,
            Deployment.DEFAULT.machines(),
            archives,
            List.of(),
            new TreeMap<>(Map.of("voting-period", votingPeriod())),
            sentries));
  }

  private boolean fits(Operation operation, LifeModel model) {
    return model.after(operation).places.size() <= MAX_NODES
        && !operation.recoversReplacedKey(life);
  }

  private Operation operation(Kind kind, LifeModel model) {
    Text newcomer = new Text(newNames(1).getFirst());
    Arguments none = Arguments.NONE;
    Arguments drawn =
        switch (kind) {
          case ADD -> none.with("node", newcomer).with("role", word("governor", "public"));
          case ROLE -> node(model.committee.members()).with("role", word("governor", "public"));
          case REPLACE -> node(model.committee.members()).with("with", newcomer);
          case JOIN ->
              sometimes(
                  6,
                  "stays",
                  none.with(
                          "node",
                          model.committee.members().stream()
                              .filter(node -> !model.places.containsKey(node))
                              .findFirst()
                              .map(Text::new)
                              .orElse(newcomer))
                      .with("pins", word("first", "first", "latest", "recent")));
          case UPGRADE, PROPOSE -> terms(model, newcomer.text());
          case FAIL_OVER ->
              subject(kind, model)
                  .with(
                      "fault", word("kill", "database-cut", "database-restart", "move", "restart"));
          case STOP -> sometimes(2, "kill", subject(kind, model));
          case WAIT ->
              model.proposed.isPresent()
                  ? none
                  : none.with("blocks", new Arguments.Amount(dice.between(10, 90)));
          case ACTIVATE -> none;
          case TRANSFER -> node(founders); // Only they have credits.

          case SET_PARAMETERS -> values();
          case RESTART -> disaster(model);
          default -> subject(kind, model);
        };
    boolean mayRace = new Operation(kind, drawn).change().isPresent();
    return new Operation(kind, mayRace ? sometimes(5, "races", drawn) : drawn);
  }

  private List<String> newNames(int count) {
    long taken =
        life.stream()
            .flatMap(one -> Stream.concat(Stream.of(one.node()), one.newcomers().stream()))
            .filter(name -> name.startsWith("n"))
            .distinct()
            .count();
    return LongStream.rangeClosed(taken + 1, taken + count).mapToObj(n -> "n" + n).toList();
  }

  /** No vote may shorten the periods of a test network, so these grow with the life. */
  private Arguments values() {
    long step = life.size();
    Map<String, Long> values = new TreeMap<>(Map.of("memo-byte-fee", 2 + step));
    List.of(
            Map.of("transfer-fee", (long) dice.between(1, 10)),
            Map.of("new-account-fee", (long) dice.between(1, 300)),
            Map.of("max-block-bytes", (long) ChainParameters.MIN_BLOCK_BYTES * dice.between(1, 8)),
            Map.of("voting-period", votingPeriod() + step, "notice", LONGEST_NOTICE + step))
        .stream()
        .filter(any -> dice.oneIn(2))
        .forEach(values::putAll);
    if (dice.oneIn(3)
        && life.stream().allMatch(one -> one.arguments().number("block-interval-ms").isEmpty())) {
      long interval = dice.among(List.of(2_000L, 4_000L, 10_000L));
      values.putAll(Map.of("block-interval-ms", interval, "min-block-interval-ms", interval / 10));
    }
    return new Arguments(new TreeMap<>(Maps.transformValues(values, Arguments.Amount::new)));
  }

  private Arguments disaster(LifeModel model) {
    List<String> lost = dice.part(model.committee.members());
    List<String> survivors =
        honest(model.signing()).stream().filter(node -> !lost.contains(node)).toList();
    Arguments drawn =
        Arguments.NONE
            .with("lost", new Arguments.Words(lost))
            .with(
                "founders",
                new Arguments.Words(
                    newNames(
                        Math.max(1, Math.min(survivors.size(), MAX_NODES - model.places.size())))));
    return survivors.isEmpty() || dice.oneIn(2)
        ? drawn
        : drawn.with("behind", new Text(dice.among(survivors)));
  }

  /** A fault may lose a vote, which its operator then sends again. */
  private long votingPeriod() {
    return (hasFaults ? 30 : 12) + 3L * founders.size();
  }

  /** Prefers the nodes that have been through something, so that operations pile up on one node. */
  private Arguments subject(Kind kind, LifeModel model) {
    List<String> nodes =
        Stream.concat(
                model.places.keySet().stream(),
                Stream.concat(
                        model.places.keySet().stream().filter(model::isStayer),
                        life.stream().map(Operation::node))
                    .flatMap(node -> Stream.of(node, node)))
            .filter(node -> new LifeTolerance(model, Set.of()).applies(Operation.of(kind, node)))
            .toList();
    return node(nodes.isEmpty() ? founders : nodes);
  }

  private Arguments node(List<String> choices) {
    return Arguments.NONE.with("node", new Text(dice.among(choices)));
  }

  private Arguments terms(LifeModel model, String newcomer) {
    List<String> members = model.committee.members();
    List<String> against =
        model.signing().stream().filter(node -> dice.oneIn(liars.contains(node) ? 2 : 4)).toList();
    List<String> yes = model.signing().stream().filter(node -> !against.contains(node)).toList();
    // A rejected upgrade is a life's last one, so it is rare.
    List<String> staying =
        model.approves(yes) || dice.oneIn(8)
            ? against
            : dice.some(model.committee.governors().size() > 3 ? 1 : 0, against);
    Map<String, List<String>> lists =
        Map.of(
            dice.oneIn(2) ? "no" : "absent",
            staying,
            "kept",
            members.stream()
                .filter(
                    node ->
                        (staying.contains(node) || !model.signing().contains(node))
                            && !dice.oneIn(3))
                .toList(),
            "promoted",
            each(4, honest(model.committee.validators())),
            "newcomers",
            each(8, List.of(newcomer)));
    Arguments named =
        new Arguments(
            new TreeMap<>(
                Maps.transformValues(
                    Maps.filterValues(lists, nodes -> !nodes.isEmpty()), Arguments.Words::new)));
    return named
        .with("target", word(model.network.label(), model.network.label(), "testnet", "mainnet"))
        .with("accounts", word("inherited", "inherited", "listed"));
  }

  private Arguments sometimes(int oneIn, String flag, Arguments arguments) {
    return dice.oneIn(oneIn) ? arguments.with(flag, new Arguments.Flag(true)) : arguments;
  }

  private List<String> each(int oneIn, List<String> nodes) {
    return nodes.stream().filter(any -> dice.oneIn(oneIn)).toList();
  }

  private List<String> honest(List<String> nodes) {
    return nodes.stream().filter(node -> !liars.contains(node)).toList();
  }

  private Text word(String... choices) {
    return new Text(dice.among(List.of(choices)));
  }

  private List<Rule> rules(LifeModel model, Operation operation) {
    List<RuleDraft> rules = new ArrayList<>();
    for (String liar : liars.stream().filter(one -> !model.isDead(one)).toList()) {
      lies(liar, model, operation).forEach(lie -> rules.add(new RuleDraft(lie.name()).by(liar)));
    }
    if (hasFaults && dice.oneIn(2)) {
      fault(model, operation).ifPresent(fault -> rules.add(fault.lasting(dice.millis(1000, 4000))));
    }
    return rules.stream()
        .map(one -> one.during(new Span(life.size(), life.size())).build())
        .toList();
  }

  private List<CatalogEntry> lies(String liar, LifeModel model, Operation operation) {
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
            .filter(lie -> lie.needs().stream().allMatch(need -> has(liar, need, model, operation)))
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

  private boolean has(String liar, Need need, LifeModel model, Operation operation) {
    return switch (need) {
      case MEMBER -> model.signing(model.place(liar)).contains(liar);
      case GOVERNOR -> model.committee.governors().contains(liar);
      case UPGRADE -> operation.kind().proposes() || operation.kind() == Kind.ACTIVATE;
      case YES_VOTE -> model.after(operation).place(liar) != model.place(liar);
      case JOINER -> operation.kind() == Kind.JOIN;
      case LIFE -> true;
      case SENTRIES -> !model.deployment.sentries().isEmpty();
      case OLD_KEY, ROTATION -> life.contains(Operation.of(Kind.ROTATE, liar));
    };
  }

  private Optional<RuleDraft> fault(LifeModel model, Operation operation) {
    List<String> nodes =
        Reductions.except(
            honest(model.running()), operation.kind() == Kind.ROTATE ? "" : operation.node());
    if (nodes.isEmpty()) {
      return Optional.empty();
    }
    String node = dice.among(nodes);
    if (model.deployment.relays() && !dice.oneIn(3)) {
      NetworkFault kind = dice.among(List.of(NetworkFault.values()));
      RuleDraft fault = new RuleDraft(kind);
      return Optional.of(
          kind == NetworkFault.PARTITION
              ? fault.with("sides", new Arguments.Sides(List.of(List.of(node))))
              : fault.percent(30));
    }
    LifeModel after = model.after(operation);
    List<HostFault> kinds =
        Stream.of(HostFault.values())
            .filter(kind -> kind.entry().runsOn().contains(Mode.SIM))
            .filter(kind -> kind != HostFault.FLIPPED_BIT && kind != HostFault.RESTORED_DISK)
            .filter(
                kind ->
                    (!kind.needsSigner() || after.committee.hasSigner(node))
                        && (!kind.needsCluster() || after.isClustered(node)))
            .toList();
    HostFault drawn = dice.among(kinds);
    RuleDraft fault = new RuleDraft(drawn).on(node);
    if (drawn.countsSyncs()) {
      fault.with("sync", new Arguments.Amount(dice.between(1, 30)));
    }
    if (after.pair != model.pair && after.signing().contains(node)) {
      boolean isHandover = after.network == NetworkId.MAINNET;
      fault.at(Trigger.atStep(isHandover ? STEPS.getFirst() : dice.among(STEPS)));
    }
    return Optional.of(fault).filter(any -> operation.kind() != Kind.PROPOSE);
  }
}
