package org.alphadelta.chaos.check;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.ObservedStage;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Deployment;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Request;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.chain.ChainKind;

/** How far the operations have come, and which nodes can work. */
public final class OperationFacts {
  private final RunFacts run;
  private final Scenario scenario;
  private final List<Result.OperationResult> ended = new ArrayList<>();

  private final ObservedStage observed;

  /** The stage at the start of each operation that has begun. */
  private final List<Stage> starts = new ArrayList<>();

  private final Set<PairName> restarts = EnumSet.noneOf(PairName.class);
  private long startHeight;

  private int begun;
  private long sinceMillis;

  OperationFacts(RunFacts run, Scenario scenario) {
    this.run = run;
    this.scenario = scenario;
    this.observed = new ObservedStage(scenario);
  }

  /** Returns what the network looks like now. */
  public Stage stage() {
    return observed.stage();
  }

  /** Returns what the network looked like when the present operation began. */
  public Stage stageBeforeOperation() {
    return starts.isEmpty() ? stage() : starts.getLast();
  }

  /** Returns the Alpha chain on which the present operation began. */
  public ObservedChain alphaAtOperationStart() {
    return run.chain(ChainName.of(stageBeforeOperation().pair(), ChainKind.ALPHA));
  }

  /** Returns the first height of {@link #alphaAtOperationStart} within the present operation. */
  public long operationStartHeight() {
    return startHeight;
  }

  void onBlock(FinalBlock block) {
    observed.onBlock(block.chain(), block.copy().block());
  }

  void onEvent(Event event) {
    Stage earlier = stage();
    observed.onEvent(event);
    if (stage().pair() != earlier.pair()) {
      restarts.add(stage().pair());
    }
    switch (event) {
      case Event.OperationStarted e -> {
        starts.add(earlier);
        startHeight =
            run.has(ChainName.of(earlier.pair(), ChainKind.ALPHA))
                ? alphaAtOperationStart().height() + 1
                : 1;
        recordOperationOrCalmStart();
      }
      case Event.CalmStarted e -> recordOperationOrCalmStart();
      case Event.OperationEnded e when ended.size() < scenario.operations().size() ->
          ended.add(operationResult(ended.size() + 1, e.outcome().label(), e.reason()));
      default -> {}
    }
  }

  private void recordOperationOrCalmStart() {
    begun = Math.min(begun + 1, scenario.operations().size());
    sinceMillis = run.millis();
  }

  private Result.OperationResult operationResult(int number, String outcome, String reason) {
    long millis = number > begun ? 0 : run.millis() - sinceMillis;
    return new Result.OperationResult(
        number, scenario.operations().get(number - 1).describe(), millis, outcome, reason);
  }

  public List<Result.OperationResult> operationResults() {
    List<Result.OperationResult> all = new ArrayList<>(ended);
    while (all.size() < scenario.operations().size()) {
      all.add(operationResult(all.size() + 1, all.size() < begun ? "unfinished" : "not begun", ""));
    }
    return all;
  }

  /**
   * Returns the chains on which a machine belongs, as far as their upgrades have been activated.
   */
  public PairName pairOf(String machine) {
    return stage().places().getOrDefault(scenario.nodeOf(machine), PairName.SOURCE);
  }

  /** Returns whether a restart has created these chains. */
  public boolean isRelaunch(PairName pair) {
    return restarts.contains(pair);
  }

  /** Returns whether the restart that has created a pair has left a machine behind. */
  public boolean isLeftBehindByRelaunch(PairName pair, String machine) {
    return isRelaunch(pair) && pairOf(machine).compareTo(pair) < 0;
  }

  /** Returns an excuse for a joiner whose pins are older than the keys of a lying quorum. */
  public Optional<String> findStalePinExcuse(String node) {
    return IntStream.range(0, starts.size())
        .boxed()
        .filter(
            i ->
                scenario
                    .operations()
                    .get(i)
                    .request(Request.Join.class)
                    .filter(
                        join ->
                            join.node().equals(node)
                                && trustsRetiredQuorum(join.pins(), starts.get(i).pair()))
                    .isPresent())
        .findFirst()
        .map(any -> "a retired quorum lied, and " + node + " had no recent pin");
  }

  private boolean trustsRetiredQuorum(String pins, PairName latest) {
    return !pins.equals("recent")
        && scenario.rules().stream().anyMatch(rule -> rule.does().equals(Rule.RETIRED_KEYS))
        && run.chains().stream()
            .filter(chain -> pins.equals("first") || chain.name().pair() == latest)
            .anyMatch(ObservedChain::hasRetiredQuorum);
  }

  public boolean isFaulty(String node) {
    return !run.isHonest(node) || run.hadDiskDamage(node);
  }

  /** Returns whether more than two thirds of these validators run and are not faulty. */
  public boolean hasRunningHonestQuorum(PairName pair, Stage stage) {
    return 3 * stage.signing(pair).stream().filter(node -> !isFaulty(node)).count()
        > 2L * stage.members(pair).size();
  }

  /**
   * Returns whether an upgrade has left this height to too many Byzantine nodes, so that nothing is
   * promised for it.
   */
  public boolean lacksHonestQuorumAfterUpgrade(ChainName name, long height) {
    return scenario.hasOperations()
        && run.has(name)
        && run.chain(name).upgradeSplitHeight().orElse(Long.MAX_VALUE) < height
        && !run.isWithinFaultTolerance(run.chain(name).committee(height));
  }

  /** Returns whether the faults had not ended a whole patience before the block of a deadline. */
  public boolean hadFaultsNearHeight(long deadline) {
    long dueMillis = alphaAtOperationStart().firstStoredMillis(deadline).orElse(run.millis());
    return run.faults().wasOnSince(dueMillis - Liveness.PATIENCE.toMillis())
        || findStoppedSentriesExcuse().isPresent();
  }

  Optional<String> findStoppedSentriesExcuse() {
    Stage now = stage();
    return now.deployment().sentries().entrySet().stream()
        .filter(
            one ->
                !now.stopped().contains(one.getKey()) && now.stopped().containsAll(one.getValue()))
        .findFirst()
        .map(one -> "the scenario had stopped all sentries of " + one.getKey());
  }

  /** Returns an excuse for a node whose next block no running peer has to keep. */
  Optional<String> findPruningExcuse(String node) {
    List<String> pruned = scenario.deployment().pruned();
    List<String> peers =
        stage().running().stream()
            .filter(one -> !one.equals(node) && !isFaulty(one) && pairOf(one) == pairOf(node))
            .toList();
    return run.chains().stream()
        .filter(
            chain ->
                chain.name().pair() == pairOf(node)
                    && !peers.isEmpty()
                    && pruned.containsAll(peers))
        // An empty pruned node starts from a snapshot.
        .filter(chain -> chain.stored(node) > 0 || !pruned.contains(node))
        .filter(chain -> chain.stored(node) + Deployment.KEPT_BLOCKS < chain.height())
        .findFirst()
        .map(any -> "all its peers are in 'network.pruned', and " + node + " was too far behind");
  }

  /** Returns an excuse for a joiner whose given peers cannot serve it. Nobody else dials it. */
  Optional<String> findIsolationExcuse(String node) {
    Predicate<String> serves =
        peer ->
            !peer.equals(node)
                && !isFaulty(peer)
                && stage().running().contains(scenario.nodeOf(peer));
    return scenario.operations().stream()
        .flatMap(one -> one.request(Request.Join.class).stream())
        .filter(join -> join.node().equals(node))
        .map(Request.Join::peers)
        .filter(peers -> !peers.isEmpty() && peers.stream().noneMatch(serves))
        .findFirst()
        .map(any -> "all the peers that " + node + " was given were faulty or stopped");
  }
}
