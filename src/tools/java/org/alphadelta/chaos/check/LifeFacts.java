package org.alphadelta.chaos.check;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.ObservedLife;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.ClusterFault;
import org.alphadelta.chaos.scenario.Deployment;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Request;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.chain.ChainKind;

/** How far a life has come, and what would excuse it for going no further. */
final class LifeFacts {
  /** After a fault, the operators need this long to notice a lost vote and to cast the rest. */
  private static final long RECOVERY_MILLIS = 40_000;

  private final RunFacts run;
  private final Scenario scenario;
  private final List<Result.OperationResult> ended = new ArrayList<>();
  private final Set<String> rulesOn = new HashSet<>();
  private final ObservedLife observed;

  /** The stage at the start of each operation that has begun. */
  private final List<Stage> starts = new ArrayList<>();

  private final Set<PairName> restarts = EnumSet.noneOf(PairName.class);
  private long startHeight;
  private long faultEndedMillis = Long.MIN_VALUE;
  private int begun;
  private long sinceMillis;
  private long lagMillis;

  LifeFacts(RunFacts run, Scenario scenario) {
    this.run = run;
    this.scenario = scenario;
    this.observed = new ObservedLife(scenario);
  }

  /** Returns what the network looks like now. */
  Stage stage() {
    return observed.stage();
  }

  /** Returns what the network looked like when the present operation began. */
  Stage before() {
    return starts.isEmpty() ? stage() : starts.getLast();
  }

  /** Returns the fault of a {@code fail-over} that is under way on a cluster. */
  Optional<ClusterFault> failOver(String node) {
    return scenario.life().stream()
        .limit(begun)
        .skip(ended.size())
        .filter(one -> one.node().equals(node))
        .findFirst()
        .flatMap(Operation::fault);
  }

  /** Returns the Alpha chain on which the present operation began. */
  ObservedChain alpha() {
    return run.chain(ChainName.of(before().pair(), ChainKind.ALPHA));
  }

  /** Returns the first height of {@link #alpha} within the present operation. */
  long startHeight() {
    return startHeight;
  }

  void advance(FinalBlock block) {
    observed.advance(block.chain(), block.copy().block());
  }

  void follow(Event event) {
    Stage earlier = stage();
    observed.follow(event);
    if (stage().pair() != earlier.pair()) {
      restarts.add(stage().pair());
    }
    if (event instanceof Event.OperationStarted) {
      starts.add(earlier);
      startHeight =
          run.has(ChainName.of(earlier.pair(), ChainKind.ALPHA)) ? alpha().height() + 1 : 1;
    }
    if (event instanceof Event.OperationStarted || event instanceof Event.CalmStarted) {
      begun = Math.min(begun + 1, scenario.life().size());
      sinceMillis = run.millis();
      lagMillis = 0;
    } else if (event instanceof Event.OperationEnded e && ended.size() < scenario.life().size()) {
      ended.add(result(ended.size() + 1, e.outcome().label(), e.reason()));
    } else if (event instanceof Event.RuleStarted e) {
      rulesOn.add(e.rule());
    } else if (event instanceof Event.RuleEnded e) {
      faultEndedMillis = faultsOn().findAny().isPresent() ? run.millis() : faultEndedMillis;
      rulesOn.remove(e.rule());
    } else if (event instanceof Event.Overloaded e) {
      lagMillis += e.lagMillis();
    }
  }

  private Result.OperationResult result(int number, String outcome, String reason) {
    long millis = number > begun ? 0 : run.millis() - sinceMillis;
    return new Result.OperationResult(
        number, scenario.life().get(number - 1).describe(), millis, outcome, reason);
  }

  List<Result.OperationResult> results() {
    List<Result.OperationResult> all = new ArrayList<>(ended);
    while (all.size() < scenario.life().size()) {
      all.add(result(all.size() + 1, all.size() < begun ? "unfinished" : "not begun", ""));
    }
    return all;
  }

  /**
   * Returns the chains on which a machine belongs, as far as their upgrades have been activated.
   */
  PairName place(String machine) {
    return stage().places().getOrDefault(scenario.nodeOf(machine), PairName.SOURCE);
  }

  /** Returns whether a restart has created these chains. */
  boolean isRestart(PairName pair) {
    return restarts.contains(pair);
  }

  /** Returns whether the restart that has created a pair has left a machine behind. */
  boolean isOlderThan(PairName pair, String machine) {
    return isRestart(pair) && place(machine).compareTo(pair) < 0;
  }

  /** Returns an excuse for a joiner whose pins are older than the keys of a lying quorum. */
  Optional<String> deception(String node) {
    return IntStream.range(0, starts.size())
        .boxed()
        .filter(
            i ->
                scenario
                    .life()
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

  boolean isFaulty(String node) {
    return !run.isHonest(node) || run.isDamaged(node);
  }

  /** Returns whether more than two thirds of these validators run and are not faulty. */
  boolean canDecide(PairName pair, Stage stage) {
    return 3 * stage.signing(pair).stream().filter(node -> !isFaulty(node)).count()
        > 2L * stage.members(pair).size();
  }

  /** Returns whether a machine is sound, and is on chains that can decide. */
  boolean mustWork(String machine) {
    return !isFaulty(machine) && canDecide(place(machine), stage());
  }

  /**
   * Returns whether an upgrade has left this height to too many liars, so that nothing is promised
   * for it.
   */
  boolean isAbandoned(ChainName name, long height) {
    return scenario.isLife()
        && run.has(name)
        && run.chain(name).split().orElse(Long.MAX_VALUE) < height
        && !run.isSound(run.chain(name).committee(height));
  }

  /** Returns whether a fault or an overload may have kept a vote from the block of its deadline. */
  boolean wasDisturbedAt(long deadline) {
    return faultsOn().findAny().isPresent()
        || hindrance().isPresent()
        || faultEndedMillis
            >= alpha().firstStoredMillis(deadline).orElse(run.millis()) - RECOVERY_MILLIS;
  }

  private Optional<String> closedSentries() {
    Stage now = stage();
    return now.deployment().sentries().entrySet().stream()
        .filter(
            one ->
                !now.stopped().contains(one.getKey()) && now.stopped().containsAll(one.getValue()))
        .findFirst()
        .map(one -> "the life had stopped all sentries of " + one.getKey());
  }

  /** Returns an excuse for a node whose next block no running peer has to keep. */
  Optional<String> pruning(String node) {
    List<String> pruned = scenario.deployment().pruned();
    List<String> peers =
        stage().running().stream()
            .filter(one -> !one.equals(node) && !isFaulty(one) && place(one) == place(node))
            .toList();
    return run.chains().stream()
        .filter(
            chain ->
                chain.name().pair() == place(node) && !peers.isEmpty() && pruned.containsAll(peers))
        // An empty pruned node starts from a snapshot.
        .filter(chain -> chain.stored(node) > 0 || !pruned.contains(node))
        .filter(chain -> chain.stored(node) + Deployment.KEPT_BLOCKS < chain.height())
        .findFirst()
        .map(any -> "all its peers are in 'network.pruned', and " + node + " was too far behind");
  }

  private Stream<Rule> faultsOn() {
    return scenario.faults().stream().filter(rule -> rulesOn.contains(rule.id()));
  }

  /**
   * Returns what has hindered the present operation or the calm period. Liars are no excuse, and
   * neither is a fault after which the node starts again at once.
   */
  Optional<String> hindrance() {
    return faultsOn()
        .filter(
            rule ->
                Labeled.of(HostFault.class, rule.does()).filter(HostFault::isMomentary).isEmpty())
        .findFirst()
        .map(rule -> "the fault " + rule.id() + " was still on")
        .or(this::closedSentries)
        .or(
            () ->
                Optional.of("the machine was overloaded")
                    .filter(any -> 2 * lagMillis > run.millis() - sinceMillis));
  }
}
