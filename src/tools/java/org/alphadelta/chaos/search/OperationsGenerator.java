package org.alphadelta.chaos.search;

import static org.alphadelta.chaos.scenario.OperationList.named;

import com.google.common.collect.ImmutableList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.Defaults;
import org.alphadelta.chaos.scenario.Deployment;
import org.alphadelta.chaos.scenario.Dice;
import org.alphadelta.chaos.scenario.Drawable;
import org.alphadelta.chaos.scenario.Drawing;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.OperationList;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioDraft;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.chaos.scenario.file.ScenarioReader;
import org.alphadelta.chaos.workload.HotAccounts;
import org.alphadelta.core.chain.NetworkId;

/**
 * Draws a scenario that correct nodes must get through: a deployment, operations, Byzantine nodes
 * and faults.
 */
public final class OperationsGenerator {

  private static final int MAX_OPERATIONS = 14;

  /** A scenario is drawn anew when so many operations in a row do not fit. */
  private static final int MAX_DRAWS = 300;

  /** The calls of the workload in a second. A hot account sends several transfers for each. */
  private static final List<Integer> RATES = List.of(3, 3, 3, 8, 20);

  private static final String OUTSIDER = "x1";
  private static final Scenario BLANK =
      ScenarioReader.read(
          "scenario",
          "operations = [{ does = wait }], load.transfers-per-second = 3, end.at-most = 30m",
          new Catalog(List.of()));

  /** Each operation, as often as its weight says. */
  private static final List<OperationType> TYPES =
      OperationList.builtIn().stream()
          .flatMap(one -> Collections.nCopies(one.weight(), one.type()).stream())
          .toList();

  /** The operations that meet an open upgrade on the chain. */
  private static final List<OperationType> RIVALS =
      named(
          "set-parameters",
          "set-parameters",
          "add",
          "remove",
          "replace",
          "role",
          "rotate",
          "leave",
          "propose");

  /** A restore needs an earlier backup. */
  private static final List<OperationType> DISK_LOSSES =
      named("backup", "lose-disk", "restore", "restore", "restore");

  private static final List<OperationType> OF_HANDOVER =
      named(
          "backup",
          "backup",
          "propose",
          "propose",
          "upgrade",
          "upgrade",
          "upgrade",
          "lose-disk",
          "restore",
          "restore",
          "restore");

  private static final List<OperationType> CLOSING = named("start", "activate", "settle");

  private enum Kind {
    ANY(List.of(1, 2, 3, 4, 4, 4, 4, 4, 5, 5, 6, 7), 4, 9),
    CLUSTERED(List.of(2, 2, 3, 3, 3, 3, 4, 4, 4), 2, 5),
    /** Only a committee of up to three always needs a lost vote for the closing block. */
    HANDOVER(List.of(2, 2, 3, 3, 4, 4), 3, 3);

    private final ImmutableList<Integer> committeeSizes;
    private final int minLength;
    private final int maxLength;

    Kind(List<Integer> committeeSizes, int minLength, int maxLength) {
      this.committeeSizes = ImmutableList.copyOf(committeeSizes);
      this.minLength = minLength;
      this.maxLength = maxLength;
    }
  }

  private final Kind kind;
  private final Catalog catalog;
  private final Dice dice;
  private final List<String> founders;
  private final List<String> byzantine;
  private final boolean hasFaults;
  private final boolean hasCluster;
  private final boolean beginsWithOrders;

  /** Whether validators are stopped for as long as the others are still a quorum. */
  private final boolean seeksBareQuorum;

  private final List<OperationCall> operations = new ArrayList<>();

  private OperationsGenerator(Catalog catalog, Dice dice, Kind kind) {
    this.kind = kind;
    this.hasCluster = kind == Kind.CLUSTERED;
    this.catalog = catalog;
    this.dice = dice;
    founders = Defaults.validatorNames(0, dice.among(kind.committeeSizes));
    byzantine =
        dice.oneIn(12)
            ? List.of(OUTSIDER)
            : dice.sample(dice.between(0, Tolerance.maxFaulty(founders.size())), founders);
    hasFaults = hasCluster || !dice.oneIn(3);
    beginsWithOrders = kind != Kind.HANDOVER && dice.oneIn(hasCluster ? 2 : 4);
    seeksBareQuorum = kind == Kind.ANY && byzantine.isEmpty() && dice.oneIn(3);
  }

  /**
   * Returns the same scenario for the same seed. One with a cluster is smaller, because each
   * machine costs as much as a node.
   */
  public static Scenario draw(Catalog catalog, long seed, boolean hasCluster) {
    return drawAll(catalog, seed, hasCluster ? Kind.CLUSTERED : Kind.ANY).findFirst().orElseThrow();
  }

  /**
   * Returns a short scenario for the simulator in which a validator loses its disk or is restored,
   * after it has voted Yes for mainnet.
   */
  public static Scenario drawAroundHandover(Catalog catalog, long seed) {
    return drawAll(catalog, seed, Kind.HANDOVER)
        .filter(one -> one.deployment().chooseMode() == Mode.SIM)
        .filter(
            one ->
                IntStream.range(0, one.operations().size())
                    .anyMatch(
                        i ->
                            losesVoterOfMainnet(
                                one.operations().get(i), one.expectedStageAfter(i))))
        .findFirst()
        .orElseThrow();
  }

  private static boolean losesVoterOfMainnet(OperationCall operation, Stage before) {
    String node = operation.node();
    return operation.is("lose-disk", "restore")
        && (before.forecast().awaitsHandoverOf(node)
            || (before.network() == NetworkId.MAINNET && before.signing().contains(node)));
  }

  private static Stream<Scenario> drawAll(Catalog catalog, long seed, Kind kind) {
    Dice dice = new Dice(seed);
    return Stream.generate(() -> new OperationsGenerator(catalog, dice, kind).draw(seed))
        .flatMap(Optional::stream);
  }

  private Optional<Scenario> draw(long seed) {
    Stage first = drawFirstStage(seed % 2 == 0 ? Deployment.FEW_STATES : List.of());
    SafetyMargin now = new SafetyMargin(first, Set.copyOf(byzantine));
    List<Rule> rules = new ArrayList<>();
    int length = dice.between(kind.minLength, kind.maxLength);
    while (operations.size() < length || isUnfinished(now.stage())) {
      Stage model = now.stage();
      Optional<OperationCall> next = drawNextOperation(now, operations.size() >= length);
      if (next.isEmpty() || operations.size() == MAX_OPERATIONS) {
        return Optional.empty();
      }
      operations.add(next.get());
      rules.addAll(
          new OperationFaults(catalog, dice, byzantine, operations, model).draw(hasFaults));
      now = now.after(next.get());
    }
    if (4 * now.stage().forecast().past().size() < 3 * operations.size()
        || (hasCluster
            && rules.stream()
                .flatMap(rule -> rule.node().stream())
                .noneMatch(first::isClustered))) {
      return Optional.empty();
    }
    OperationCall drill = OperationCall.of("drill", Arguments.NONE);
    if (kind != Kind.HANDOVER
        && dice.oneIn(kind == Kind.ANY ? 2 : 5)
        && OperationTolerance.canSurvive(now, drill)) {
      operations.add(drill);
    }
    List<String> pruned =
        first.deployment().pruned().stream().filter(now.stage().places()::containsKey).toList();
    return Optional.of(
        ScenarioDraft.of(
            BLANK.withSeed(seed),
            d -> {
              d.network = first.committee();
              d.deployment =
                  first
                      .deployment()
                      .with(
                          first.network(),
                          first.deployment().relays(),
                          first.deployment().tokens(),
                          pruned);
              // Transfers drive Alpha, which must not outrun the blocks that pruned nodes keep.
              if (pruned.isEmpty()) {
                d.transfersPerSecond = dice.among(RATES);
                d.workload = dice.oneIn(3) ? HotAccounts.NAME : d.workload;
              }
              d.operations = operations;
              d.rules = RuleDraft.mergeWithFreshIds(List.of(), rules);
            }));
  }

  private static boolean isUnfinished(Stage model) {
    return model.forecast().proposals() > 0 || model.forecast().trades() || !model.hasQuorum();
  }

  /** About one operation in ten is drawn because it cannot succeed. */
  private Optional<OperationCall> drawNextOperation(SafetyMargin now, boolean closes) {
    Stage model = now.stage();
    List<OperationCall> wishes =
        closes
            ? drawOperations(CLOSING, model, false).limit(10).toList()
            : drawLikelySuccessors(model);
    boolean fails = !closes && dice.oneIn(10);
    List<OperationType> types = kind == Kind.HANDOVER ? OF_HANDOVER : TYPES;
    List<OperationType> kinds =
        fails
            ? types.stream()
                .filter(type -> !named("follow").contains(type) || dice.oneIn(8))
                .toList()
            : types;
    return Stream.concat(
            wishes.stream(),
            drawOperations(kinds, model, fails)
                .filter(one -> one.is("activate") || one.willSucceed(model) != fails))
        .filter(one -> OperationTolerance.canSurvive(now, one))
        .filter(one -> one.expectedAfter(model).places().size() <= Drawing.MAX_NODES)
        .findFirst();
  }

  /** Returns operations that build on the last one, and that chance would seldom put there. */
  private List<OperationCall> drawLikelySuccessors(Stage model) {
    if (operations.isEmpty() && beginsWithOrders) {
      return List.of(drawOrders(model));
    }
    if (seeksBareQuorum && model.countSpareValidators() > 0) {
      return dice.shuffled(model.signing()).stream()
          .map(node -> OperationCall.of("stop", node))
          .toList();
    }
    if (operations.isEmpty()) {
      return List.of();
    }
    if (dice.oneIn(3)) {
      return List.of();
    }
    OperationCall last = operations.getLast();
    if (kind == Kind.HANDOVER && isAroundHandover(model, last)) {
      return drawOperations(DISK_LOSSES, model, false).limit(6).toList();
    }
    if (last.is("propose") && model.forecast().isUpgrading()) {
      return drawOperations(RIVALS, model, false).limit(2).toList();
    }
    if (model.forecast().hasSnapshot()
        && model.deployment().pruned().containsAll(Drawing.newNames(operations, 1))) {
      return drawOperations(named("join"), model, false).limit(2).toList();
    }
    if (last.arguments().flag("admin")) {
      return dice.oneIn(hasCluster ? 2 : 4)
          ? drawOperations(named("fail-over", "wait"), model, false).limit(4).toList()
          : drawOperations(named("upgrade", "upgrade", "propose"), model, false)
              .filter(one -> carriesOrders(one, model))
              .limit(4)
              .toList();
    }
    List<String> clustered = model.committee().clustered();
    if (!clustered.isEmpty()
        && model.forecast().proposals() == 0
        && !model.forecast().trades()
        && dice.oneIn(5)) {
      return List.of(drawOrders(model));
    }
    if (hasCluster && model.forecast().proposals() == 0 && dice.oneIn(4)) {
      return drawOperations(named("fail-over", "lose-etcd"), model, false).limit(2).toList();
    }
    if (last.is("lag")) {
      return List.of(OperationCall.of(dice.among(List.of("pay", "exchange")), last.node()));
    }
    boolean wasRejected =
        last.is("upgrade", "activate")
            && (model.forecast().past().isEmpty()
                || !model.forecast().past().getLast().equals(last));
    return Stream.concat(
            dice.chooseEach(2, last.arguments().list("kept")).stream()
                .map(node -> OperationCall.of("follow", node)),
            drawOperations(named("upgrade"), model, false)
                .limit(wasRejected ? 10 : 0)
                .filter(one -> one.willSucceed(model)))
        .toList();
  }

  /** Prefers a cluster, whose machines compete for sequence numbers. */
  private OperationCall drawOrders(Stage model) {
    List<String> payers =
        hasCluster
            ? model.committee().clustered()
            : founders.stream().filter(node -> !byzantine.contains(node)).toList();
    return OperationCall.of(
        "pay", Arguments.ofNode(dice.among(payers)).with("admin", new Arguments.Flag(true)));
  }

  private static boolean carriesOrders(OperationCall operation, Stage model) {
    return operation.upgrade().orElseThrow().inherits()
        && operation.target().orElse(model.network()) == model.network()
        && operation.willSucceed(model);
  }

  private static boolean isAroundHandover(Stage model, OperationCall last) {
    return model.signing().stream().anyMatch(model.forecast()::awaitsHandoverOf)
        || (model.network() == NetworkId.MAINNET
            && (last.upgrade().isPresent() || last.is("activate")));
  }

  private Stream<OperationCall> drawOperations(
      List<OperationType> kinds, Stage model, boolean fails) {

    return Stream.generate(() -> dice.among(kinds))
        .map(type -> drawCall(type, model, fails))
        .limit(MAX_DRAWS);
  }

  private OperationCall drawCall(OperationType type, Stage model, boolean fails) {
    Drawing drawing =
        new Drawing(type, dice, model, operations, founders, byzantine, votingPeriod(), fails);
    return new OperationCall(type, ((Drawable) type).draw(drawing));
  }

  /** Tokens are rare, because they need real processes. */
  private Stage drawFirstStage(List<String> settings) {
    List<String> special =
        dice.sample(2, founders.stream().filter(node -> !byzantine.contains(node)).toList());
    boolean real = dice.oneIn(10) && !hasCluster;
    List<String> clustered = hasCluster ? dice.sample(dice.oneIn(4) ? 2 : 1, special) : List.of();
    // Half of the scenarios with clusters use etcd, mostly with built-in signers.
    boolean usesEtcd = hasCluster && dice.oneIn(2);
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
                                clustered.contains(node)
                                    ? !usesEtcd
                                    : (special.contains(node) || byzantine.contains(node))
                                        && dice.oneIn(3))
                        .toList(),
                    usesEtcd && dice.oneIn(3) ? clustered : List.of(),
                    Scenario.Signers.NONE.distance()));
    SortedMap<String, List<String>> sentries = new TreeMap<>();
    if (dice.oneIn(4)) {
      sentries.put(dice.among(special), List.of("s1", "s2").subList(0, dice.between(1, 2)));
    }
    List<String> pruned =
        dice.oneIn(4) ? dice.chooseEach(2, List.of(special.getFirst(), "n1", "n2")) : List.of();
    // One archive must have all blocks and a public address.
    int archives = 1 + pruned.size() + sentries.size();
    return Stage.first(
        network,
        new Deployment(
            dice.among(List.of(NetworkId.DEVNET, NetworkId.TESTNET, NetworkId.TESTNET)),
            hasFaults && dice.oneIn(2),
            Deployment.DEFAULT.linkDelay(),
            real ? dice.chooseEach(2, special) : List.of(),
            pruned,
            hasCluster && dice.oneIn(usesEtcd ? 2 : 4) ? 3 : Deployment.DEFAULT.machines(),
            archives,
            settings,
            new TreeMap<>(Map.of("voting-period", votingPeriod())),
            sentries,
            new TreeMap<>()));
  }

  /** A fault may lose a vote, which its operator then sends again. */
  private long votingPeriod() {
    return (hasFaults ? 30 : 12) + 3L * founders.size();
  }
}
