package org.alphadelta.chaos.check;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.chain.ChainKind;

/** How far a life has come, and what would excuse it for going no further. */
final class LifeFacts {
  private final RunFacts run;
  private final Scenario scenario;
  private final List<Result.OperationResult> ended = new ArrayList<>();
  private final Set<String> rulesOn = new HashSet<>();
  private int begun;
  private long sinceMillis;
  private long lagMillis;

  LifeFacts(RunFacts run, Scenario scenario) {
    this.run = run;
    this.scenario = scenario;
  }

  void follow(Event event) {
    if (event instanceof Event.OperationStarted || event instanceof Event.CalmStarted) {
      begun = Math.min(begun + 1, scenario.life().size());
      sinceMillis = run.millis();
      lagMillis = 0;
    } else if (event instanceof Event.OperationEnded e && ended.size() < scenario.life().size()) {
      ended.add(result(ended.size() + 1, e.failure().isEmpty() ? "done" : "failed"));
    } else if (event instanceof Event.RuleStarted e) {
      rulesOn.add(e.rule());
    } else if (event instanceof Event.RuleEnded e) {
      rulesOn.remove(e.rule());
    } else if (event instanceof Event.Overloaded e) {
      lagMillis += e.lagMillis();
    }
  }

  private Result.OperationResult result(int number, String outcome) {
    long millis = number > begun ? 0 : run.millis() - sinceMillis;
    return new Result.OperationResult(
        number, scenario.life().get(number - 1).describe(), millis, outcome);
  }

  List<Result.OperationResult> results() {
    List<Result.OperationResult> all = new ArrayList<>(ended);
    while (all.size() < scenario.life().size()) {
      all.add(result(all.size() + 1, all.size() < begun ? "unfinished" : "not begun"));
    }
    return all;
  }

  /**
   * Returns the chains on which a machine belongs, as far as their upgrades have been activated.
   */
  PairName place(String machine) {
    // A late follower belongs on the old chains until its operator has got it across.
    boolean crossing =
        begun > 0
            && scenario.life().get(begun - 1).kind() == Operation.Kind.FOLLOW
            && (ended.size() < begun || ended.getLast().outcome().equals("failed"));
    PairName place =
        scenario
            .stageAfter(crossing ? begun - 1 : begun)
            .places()
            .getOrDefault(scenario.nodeOf(machine), PairName.SOURCE);
    return place
        .previous()
        .filter(old -> !isRestart(place))
        .filter(old -> run.chain(ChainName.of(old, ChainKind.ALPHA)).split().isEmpty())
        .orElse(place);
  }

  /** Returns whether a restart that has begun creates these chains. */
  boolean isRestart(PairName pair) {
    return pair != PairName.SOURCE
        && IntStream.rangeClosed(1, begun)
            .anyMatch(
                n ->
                    scenario.life().get(n - 1).kind() == Operation.Kind.RESTART
                        && scenario.stageAfter(n).pair() == pair);
  }

  /** Returns whether the restart that has created a pair has left a machine behind. */
  boolean isOlderThan(PairName pair, String machine) {
    return isRestart(pair) && place(machine).compareTo(pair) < 0;
  }

  /** Returns an excuse for a joiner whose pins are older than the keys of a lying quorum. */
  Optional<String> deception(String node) {
    return IntStream.range(0, begun)
        .boxed()
        .filter(
            i ->
                scenario.life().get(i).kind() == Operation.Kind.JOIN
                    && scenario.life().get(i).node().equals(node))
        .filter(
            i -> trustsRetiredQuorum(scenario.life().get(i).pins(), scenario.stageAfter(i).pair()))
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

  /** Returns whether a machine is sound, and ends the life on chains that can decide. */
  boolean mustWork(String machine) {
    return !isFaulty(machine)
        && canDecide(place(machine), scenario.stageAfter(scenario.life().size()));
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

  /** Returns what has hindered the present operation or the calm period. Liars are no excuse. */
  Optional<String> hindrance() {
    return scenario.faults().stream()
        .map(Rule::id)
        .filter(rulesOn::contains)
        .findFirst()
        .map(id -> "the fault " + id + " was still on")
        .or(
            () ->
                Optional.of("the machine was overloaded")
                    .filter(any -> 2 * lagMillis > run.millis() - sinceMillis));
  }
}
