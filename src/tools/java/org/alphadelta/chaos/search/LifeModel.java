package org.alphadelta.chaos.search;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Change;
import org.alphadelta.chaos.scenario.Deployment;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.Operation.Kind;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.governance.Progression;

/**
 * What a search expects a network to look like after some operations. It only serves to choose
 * lives: no verdict depends on it. A model does not change once {@link #after} has returned it.
 */
final class LifeModel {
  /** An upgrade that awaits its activation height, with the committee that it lists. */
  record Proposal(NetworkId target, List<String> yes, Scenario.Network listed, boolean passes) {
    Proposal lapsed() {
      return new Proposal(target, yes, listed, false);
    }
  }

  private static final Set<Kind> WIPING =
      Set.of(Kind.RESTORE, Kind.LOSE_DISK, Kind.HIJACK, Kind.FOLLOW, Kind.DROP_CHAINS);

  PairName pair = PairName.SOURCE;
  NetworkId network;
  Scenario.Network committee;
  Deployment deployment;
  Optional<Proposal> proposed = Optional.empty();

  /** The proposals since the last {@code activate}, which reports even those that are decided. */
  int proposals;

  /** Whether a {@code settle} is due. */
  boolean trades;

  /** The operations that have succeeded. */
  final List<Operation> past = new ArrayList<>();

  /** The chains of each node that has been started. A cluster is one node. */
  final Map<String, PairName> places = new LinkedHashMap<>();

  /** The validators that have stayed on each pair that was left since the last restart. */
  final SortedMap<PairName, List<String>> older = new TreeMap<>();

  final Set<String> stopped = new HashSet<>();
  final Set<String> lagging = new HashSet<>();
  final Set<String> backups = new HashSet<>();

  /** The founders that have every block since the first genesis of the present network. */
  final Set<String> keepers = new HashSet<>();

  /** The nodes that follow upgrades while they are not validators. */
  private final Set<String> following = new HashSet<>();

  private LifeModel(NetworkId network, Scenario.Network committee, Deployment deployment) {
    this.network = network;
    this.committee = committee;
    this.deployment = deployment;
  }

  static LifeModel first(Scenario.Network founders, Deployment deployment) {
    LifeModel first = new LifeModel(deployment.startsAs(), founders, deployment);
    first.found();
    return first;
  }

  /** Returns the model after a scenario's first operations. */
  static LifeModel of(Scenario scenario, int operations) {
    LifeModel model = first(scenario.network(), scenario.deployment());
    for (Operation operation : scenario.life().subList(0, operations)) {
      model = model.after(operation);
    }
    return model;
  }

  /** Returns the first chains of the present network: those of the last restart, if any. */
  PairName founding() {
    return older.isEmpty() ? pair : older.firstKey();
  }

  /** Returns the chains of a node, or the newest ones if it has not been started. */
  PairName place(String node) {
    return places.getOrDefault(node, pair);
  }

  boolean isDead(String node) {
    return place(node).compareTo(founding()) < 0;
  }

  List<String> running() {
    return places.keySet().stream().filter(node -> !stopped.contains(node)).toList();
  }

  List<String> members(PairName chains) {
    return older.getOrDefault(chains, committee.members());
  }

  List<String> signing() {
    return signing(pair);
  }

  List<String> signing(PairName chains) {
    return members(chains).stream()
        .filter(node -> places.get(node) == chains && !stopped.contains(node))
        .toList();
  }

  boolean isStayer(String node) {
    return place(node) != pair && members(place(node)).contains(node);
  }

  boolean isObserver(String node) {
    return following.contains(node) && !committee.members().contains(node) && !isStayer(node);
  }

  boolean isClustered(String node) {
    return committee.clustered().contains(node);
  }

  boolean hasQuorum() {
    return Quorum.agreement(signing().size(), committee.members().size());
  }

  /** Returns whether these nodes can approve a proposal, or attest a genesis. */
  boolean approves(List<String> voters) {
    return approves(committee, voters);
  }

  private static boolean approves(Scenario.Network committee, List<String> voters) {
    return voters.stream().filter(committee.governors()::contains).count()
        >= Quorum.governanceNeeded(committee.governors().size());
  }

  /** Returns the votes that an upgrade would get. */
  Proposal votes(Operation upgrade) {
    var named = upgrade.arguments();
    List<String> yes = new ArrayList<>(signing());
    yes.removeIf(node -> named.list("no").contains(node) || named.list("absent").contains(node));
    List<String> governors = new ArrayList<>();
    List<String> others = new ArrayList<>();
    for (String node : committee.members()) {
      if (yes.contains(node) || named.list("kept").contains(node)) {
        boolean governs =
            committee.governors().contains(node) || named.list("promoted").contains(node);
        (governs ? governors : others).add(node);
      }
    }
    others.addAll(upgrade.newcomers());
    Scenario.Network listed = committee.withCommittee(governors, others);
    boolean passes =
        approves(yes)
            && approves(listed, yes)
            && Quorum.agreement(yes.size(), listed.members().size());
    return new Proposal(upgrade.target().orElse(network), yes, listed, passes);
  }

  /** Returns whether an operation is neither refused, rejected nor lapsed. */
  boolean succeeds(Operation operation) {
    return !refuses(operation)
        && switch (operation.kind()) {
          case UPGRADE -> votes(operation).passes();
          case ACTIVATE -> proposed.map(Proposal::passes).orElse(proposals > 0);
          case ROTATE, LEAVE -> !isUpgrading();
          default -> true;
        };
  }

  /** Returns whether the newest chains have probably run long enough for a snapshot. */
  boolean hasSnapshot() {
    return past.reversed().stream()
            .takeWhile(one -> !one.kind().proposes() && one.kind() != Kind.RESTART)
            .mapToLong(
                one ->
                    one.kind() == Kind.SET_PARAMETERS
                        ? 25
                        : one.change().isPresent()
                            ? 15
                            : one.arguments().number("blocks").orElse(0))
            .sum()
        >= 25;
  }

  boolean isUpgrading() {
    return proposed.filter(Proposal::passes).isPresent();
  }

  /** Returns whether an operation comes to nothing, and leaves the network as it is. */
  boolean refuses(Operation operation) {
    String node = operation.node();
    NetworkId target = operation.target().orElse(network);
    return switch (operation.kind()) {
      case UPGRADE, PROPOSE ->
          !Progression.allows(network, 0, target, target == network ? 1 : 0)
              || !canPass(votes(operation).listed().members().size(), operation.newcomers().size());
      case SET_PARAMETERS -> isOutOfBounds(operation.arguments());
      case FOLLOW -> place(node) == pair || !committee.members().contains(node);
      case ACTIVATE, WAIT -> !hasQuorum();
      default -> operation.change().filter(this::refuses).isPresent();
    };
  }

  /** A newcomer cannot vote. */
  private static boolean canPass(int listed, int newcomers) {
    return listed > 0 && Quorum.agreement(listed - newcomers, listed);
  }

  private boolean refuses(Change change) {
    List<String> governors = change.applyTo(committee).governors();
    return governors.isEmpty()
        || committee.members().contains(change.node()) == (change.kind() == Change.Kind.ADD)
        || (change.kind() == Change.Kind.ROLE && governors.size() == committee.governors().size());
  }

  private boolean isOutOfBounds(Arguments values) {
    return outOfBounds().stream().anyMatch(values::equals);
  }

  /** Returns values that no vote may set now. No drawn fee is above 1,000 credits. */
  List<Arguments> outOfBounds() {
    boolean hasVoted =
        past.stream().anyMatch(one -> one.kind() == Kind.SET_PARAMETERS || one.races());
    return Stream.of(
            Map.entry("transfer-fee", 0L),
            Map.entry("new-account-fee", 0L),
            Map.entry("transfer-fee", hasVoted ? 100_001L : 1_001L),
            Map.entry("block-interval-ms", 60_001L),
            Map.entry(
                "voting-period", deployment.parameters().getOrDefault("voting-period", 2L) - 1))
        .map(one -> Arguments.NONE.with(one.getKey(), new Arguments.Amount(one.getValue())))
        .toList();
  }

  LifeModel after(Operation operation) {
    LifeModel next = new LifeModel(network, committee, deployment);
    next.pair = pair;
    next.proposed = proposed;
    next.trades = trades;
    next.proposals = operation.kind() == Kind.ACTIVATE && hasQuorum() ? 0 : proposals;
    next.lagging.addAll(lagging);
    next.past.addAll(past);
    next.places.putAll(places);
    next.older.putAll(older);
    next.stopped.addAll(stopped);
    next.backups.addAll(backups);
    next.keepers.addAll(keepers);
    next.following.addAll(following);
    if (succeeds(operation)) {
      next.apply(operation);
    } else if (!refuses(operation)) {
      // Only an activation height rejects an upgrade, or lapses a request that waits for it.
      proposed.ifPresent(next::activate);
    }
    next.moveSentries(operation.kind() == Kind.FOLLOW);
    return next;
  }

  private void apply(Operation operation) {
    String node = operation.node();
    past.add(operation);
    trades = operation.kind().needsSettling() || (trades && operation.kind() != Kind.SETTLE);
    if (operation.change().isPresent() || operation.kind() == Kind.SET_PARAMETERS) {
      proposed = proposed.map(Proposal::lapsed);
    }
    if (WIPING.contains(operation.kind()) && pair != founding()) {
      keepers.remove(node);
    }
    switch (operation.kind()) {
      case JOIN -> {
        if (operation.arguments().flag("stays")) {
          places.put(node, operation.pins().equals("first") ? founding() : pair);
        } else {
          admit(node);
        }
      }
      case PROPOSE -> {
        proposals++;
        proposed = isUpgrading() ? proposed : Optional.of(votes(operation));
      }
      case UPGRADE -> activate(votes(operation));
      case ACTIVATE -> proposed.ifPresent(this::activate);
      case RESTART -> restart(operation.newcomers());
      case STOP -> stopped.add(node);
      case START, RESTORE, LOSE_DISK, MOVE -> stopped.remove(node);
      case FOLLOW -> move(node);
      case LAG -> lagging.add(node);
      case SETTLE -> lagging.clear();
      case BACKUP -> backups.add(node);
      default -> operation.change().ifPresent(this::change);
    }
  }

  private void admit(String node) {
    places.put(node, pair);
    following.add(node);
  }

  private void change(Change change) {
    change.newcomer().ifPresent(this::admit);
    committee = change.applyTo(committee);
  }

  private void activate(Proposal upgrade) {
    proposed = Optional.empty();
    if (!upgrade.passes()) {

      return;
    }
    List<String> observers =
        places.keySet().stream()
            .filter(node -> isObserver(node) && place(node) == pair)
            .filter(any -> upgrade.target() != NetworkId.MAINNET)
            .toList();
    older.put(
        pair, committee.members().stream().filter(node -> !upgrade.yes().contains(node)).toList());
    pair = pair.next().orElse(pair);
    network = upgrade.target();
    committee = upgrade.listed();
    Iterables.concat(upgrade.yes(), observers).forEach(this::move);
  }

  /** A handover ends a cluster, whose backups then fit no home. */
  private void move(String node) {
    places.put(node, pair);
    if (network == NetworkId.MAINNET && isClustered(node)) {
      committee =
          committee.with(Reductions.except(committee.clustered(), node), committee.signers());
      backups.remove(node);
    }
  }

  /** Sentries get new homes if their validator follows late, or once it has handed over. */
  private void moveSentries(boolean late) {
    for (var guarded : deployment.sentries().entrySet()) {
      PairName place = place(guarded.getKey());
      boolean handover = network == NetworkId.MAINNET && place == pair;
      if (!handover || !stopped.contains(guarded.getKey())) {
        for (String sentry : guarded.getValue()) {
          if (places.put(sentry, place) != place && (late || handover)) {
            backups.remove(sentry);
          }
        }
      }
    }
  }

  private void restart(List<String> founders) {
    stopped.addAll(places.keySet());
    Stream.of(older.keySet(), backups, keepers, following).forEach(Set::clear);
    pair = pair.next().orElse(pair);
    proposed = Optional.empty();
    committee = committee.withCommittee(founders, List.of());
    deployment = deployment.withoutSentries();
    found();
  }

  private void found() {
    committee.members().forEach(this::admit);
    keepers.addAll(committee.members());
    moveSentries(false);
  }
}
