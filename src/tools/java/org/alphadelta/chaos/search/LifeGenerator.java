package org.alphadelta.chaos.search;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Arguments.Text;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.ClusterFault;
import org.alphadelta.chaos.scenario.Defaults;
import org.alphadelta.chaos.scenario.Deployment;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.Operation.Kind;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioDraft;
import org.alphadelta.chaos.scenario.ScenarioReader;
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
          Map.entry(Kind.ROTATE, 2),
          Map.entry(Kind.PAY, 2),
          Map.entry(Kind.EXCHANGE, 2),
          Map.entry(Kind.LAG, 12),
          Map.entry(Kind.SETTLE, 8),
          Map.entry(Kind.DRILL, 0),
          Map.entry(Kind.DROP_CHAINS, 4));

  private static final List<Kind> KINDS =
      Kind.builtIn().stream()
          .filter(kind -> !kind.changesRelease())
          .flatMap(kind -> Collections.nCopies(WEIGHTS.getOrDefault(kind, 1), kind).stream())
          .toList();

  /** The operations that meet an open upgrade on the chain. */
  private static final List<Kind> RIVALS =
      List.of(
          Kind.SET_PARAMETERS,
          Kind.SET_PARAMETERS,
          Kind.ADD,
          Kind.REMOVE,
          Kind.REPLACE,
          Kind.ROLE,
          Kind.ROTATE,
          Kind.LEAVE,
          Kind.PROPOSE);

  private static final List<Kind> CLOSING = List.of(Kind.START, Kind.ACTIVATE, Kind.SETTLE);

  private final Catalog catalog;
  private final Dice dice;
  private final List<String> founders;
  private final List<String> liars;
  private final boolean hasFaults;
  private final boolean hasCluster;
  private final List<Operation> life = new ArrayList<>();

  private LifeGenerator(Catalog catalog, Dice dice, boolean hasCluster) {
    this.hasCluster = hasCluster;
    this.catalog = catalog;
    this.dice = dice;
    founders =
        Defaults.names(
            0,
            dice.among(
                hasCluster
                    ? List.of(1, 2, 2, 3, 3, 4, 4, 4, 4, 5)
                    : List.of(1, 2, 3, 4, 4, 4, 4, 4, 5, 5, 6, 7)));
    liars =
        dice.oneIn(12)
            ? List.of(OUTSIDER)
            : dice.some(dice.between(0, Tolerance.of(founders.size())), founders);
    hasFaults = hasCluster || !dice.oneIn(3);
  }

  /**
   * Returns the same life for the same seed. One with a cluster is smaller, because each machine
   * costs as much as a node.
   */
  public static Scenario draw(Catalog catalog, long seed, boolean hasCluster) {
    Dice dice = new Dice(seed);
    return Stream.generate(() -> new LifeGenerator(catalog, dice, hasCluster).draw(seed))
        .flatMap(Optional::stream)
        .findFirst()
        .orElseThrow();
  }

  private Optional<Scenario> draw(long seed) {
    LifeModel first = deployment();
    LifeTolerance now = new LifeTolerance(first, Set.copyOf(liars));
    List<Rule> rules = new ArrayList<>();
    int length = dice.between(4, hasCluster ? 6 : 9);
    while (life.size() < length || isUnfinished(now.model())) {
      LifeModel model = now.model();
      Optional<Operation> next = next(now, life.size() >= length);
      if (next.isEmpty() || life.size() == MAX_OPERATIONS) {
        return Optional.empty();
      }
      life.add(next.get());
      rules.addAll(new LifeTrouble(catalog, dice, liars, life, model).draw(hasFaults));
      now = now.after(next.get());
    }
    if (4 * now.model().past.size() < 3 * life.size()
        || (hasCluster
            && rules.stream()
                .filter(rule -> rule.duration().isPresent())
                .flatMap(rule -> rule.node().stream())
                .noneMatch(first::isClustered))) {
      return Optional.empty();
    }
    Operation drill = new Operation(Kind.DRILL, Arguments.NONE);
    if (dice.oneIn(hasCluster ? 5 : 2) && now.survives(drill)) {
      life.add(drill);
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

  private static boolean isUnfinished(LifeModel model) {
    return model.proposals > 0 || model.trades || !model.hasQuorum();
  }

  /** About one operation in ten is drawn because it cannot succeed. */
  private Optional<Operation> next(LifeTolerance now, boolean closes) {
    LifeModel model = now.model();
    List<Operation> wishes =
        closes ? operations(CLOSING, model, false).limit(10).toList() : sequels(model);
    boolean fails = !closes && dice.oneIn(10);
    List<Kind> kinds =
        fails
            ? KINDS.stream().filter(kind -> kind != Kind.FOLLOW || dice.oneIn(8)).toList()
            : KINDS;
    return Stream.concat(
            wishes.stream(),
            operations(kinds, model, fails)
                .filter(one -> one.kind() == Kind.ACTIVATE || model.succeeds(one) != fails))
        .filter(now::survives)
        .filter(one -> fits(one, model))
        .findFirst();
  }

  /** Returns operations that build on the last one, and that chance would seldom put there. */
  private List<Operation> sequels(LifeModel model) {
    if (life.isEmpty() || dice.oneIn(3)) {
      return List.of();
    }
    Operation last = life.getLast();
    if (last.kind() == Kind.PROPOSE && model.isUpgrading()) {
      return operations(RIVALS, model, false).limit(2).toList();
    }
    if (model.hasSnapshot() && model.deployment.pruned().containsAll(newNames(1))) {
      return operations(List.of(Kind.JOIN), model, false).limit(2).toList();
    }
    if (hasCluster && model.proposals == 0 && dice.oneIn(4)) {
      return operations(List.of(Kind.FAIL_OVER), model, false).limit(2).toList();
    }
    if (last.kind() == Kind.LAG) {
      return List.of(Operation.of(dice.among(List.of(Kind.PAY, Kind.EXCHANGE)), last.node()));
    }
    boolean wasRejected =
        (last.kind() == Kind.UPGRADE || last.kind() == Kind.ACTIVATE)
            && (model.past.isEmpty() || !model.past.getLast().equals(last));
    return Stream.concat(
            each(2, last.arguments().list("kept")).stream()
                .map(node -> Operation.of(Kind.FOLLOW, node)),
            operations(List.of(Kind.UPGRADE), model, false)
                .limit(wasRejected ? 10 : 0)
                .filter(model::succeeds))
        .toList();
  }

  private Stream<Operation> operations(List<Kind> kinds, LifeModel model, boolean fails) {
    return Stream.generate(() -> operation(dice.among(kinds), model, fails)).limit(MAX_DRAWS);
  }

  /** Tokens are rare, because they need real processes. */
  private LifeModel deployment() {
    List<String> special = dice.some(2, honest(founders));
    boolean real = dice.oneIn(10);
    List<String> clustered =
        hasCluster ? dice.some(founders.size() < 4 && dice.oneIn(6) ? 2 : 1, special) : List.of();
    int governors = dice.oneIn(2) ? founders.size() : dice.between(1, founders.size());
    Scenario.Network network =
        BLANK
            .network()
            .withCommittee(
                founders.subList(0, governors), founders.stream().skip(governors).toList())
            .with(
                clustered,
                new Scenario.Signers(
                    founders.stream()
                        .filter(
                            node ->
                                (special.contains(node) || liars.contains(node)) && dice.oneIn(3))
                        .toList(),
                    Scenario.Signers.NONE.distance()));
    SortedMap<String, List<String>> sentries = new TreeMap<>();
    if (dice.oneIn(4)) {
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
            hasFaults && dice.oneIn(hasCluster ? 3 : 2),
            real ? each(2, special) : List.of(),
            pruned,
            hasCluster && dice.oneIn(4) ? 3 : Deployment.DEFAULT.machines(),
            archives,
            List.of(),
            new TreeMap<>(Map.of("voting-period", votingPeriod())),
            sentries,
            new TreeMap<>()));
  }

  private boolean fits(Operation operation, LifeModel model) {
    return model.after(operation).places.size() <= MAX_NODES
        && !operation.recoversReplacedKey(life);
  }

  private Operation operation(Kind kind, LifeModel model, boolean fails) {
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
          case UPGRADE, PROPOSE -> terms(model, newcomer.text(), fails);
          case FAIL_OVER ->
              subject(kind, model, fails)
                  .with(
                      "fault",
                      new Text(
                          dice.among(
                                  Stream.of(ClusterFault.values())
                                      .filter(
                                          fault ->
                                              !fault.needsRealProcesses()
                                                  && (fault != ClusterFault.PEERS_CUT
                                                      || model.deployment.relays()))
                                      .toList())
                              .label()));
          case STOP -> sometimes(2, "kill", subject(kind, model, fails));
          case WAIT ->
              model.proposed.isPresent()
                  ? none
                  : none.with("blocks", new Arguments.Amount(dice.between(10, 90)));
          case ACTIVATE, SETTLE -> none;
          case TRANSFER -> node(founders); // Only they have credits.

          case SET_PARAMETERS -> fails ? dice.among(model.outOfBounds()) : values();
          case RESTART -> disaster(model);
          default -> subject(kind, model, fails);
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
    Map<String, Long> values =
        new TreeMap<>(Map.of("new-account-fee", 20L * dice.between(0, 14) + 1 + step));
    List.of(
            Map.of("transfer-fee", (long) dice.among(List.of(1, 2, 5, 6, 10, 1_000))),
            Map.of("memo-byte-fee", (long) dice.among(List.of(0, 2, 7))),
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
  private Arguments subject(Kind kind, LifeModel model, boolean fails) {
    List<String> nodes =
        Stream.concat(
                model.places.keySet().stream(),
                Stream.concat(
                        model.places.keySet().stream()
                            .filter(node -> model.isStayer(node) || model.isClustered(node)),
                        life.stream().map(Operation::node))
                    .flatMap(node -> Stream.of(node, node)))
            .filter(node -> new LifeTolerance(model, Set.of()).applies(Operation.of(kind, node)))
            .filter(node -> fails || !model.refuses(Operation.of(kind, node)))
            .toList();
    return node(nodes.isEmpty() ? founders : nodes);
  }

  private Arguments node(List<String> choices) {
    return Arguments.NONE.with("node", new Text(dice.among(choices)));
  }

  private Arguments terms(LifeModel model, String newcomer, boolean fails) {
    List<String> members = model.committee.members();
    List<String> against =
        model.signing().stream().filter(node -> dice.oneIn(liars.contains(node) ? 2 : 4)).toList();
    List<String> yes = model.signing().stream().filter(node -> !against.contains(node)).toList();

    List<String> staying =
        model.approves(yes) || fails || dice.oneIn(8)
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
}
