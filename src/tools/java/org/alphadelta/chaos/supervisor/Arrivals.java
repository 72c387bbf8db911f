package org.alphadelta.chaos.supervisor;

import com.google.common.collect.Comparators;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.alphadelta.chaos.fault.RuleSchedule;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.nodes.Nodes;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.nodes.SupervisedNode;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Trigger;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;

/**
 * Starts the joiners, and holds the chain back for nodes whose JVM is starting. In the simulator a
 * start takes no time. Here it would otherwise decide whether a node meets the rules aimed at it.
 * The same goes for the time that a signal takes.
 */
record Arrivals(RunContext run, Nodes nodes, HeightBarrier barrier, RuleSchedule schedule) {
  /** How long a node that is up again may take to sign. A fault may keep it from signing. */
  private static final long MAX_CATCH_UP_MILLIS = 10_000;

  /** How long the chain stays held for a joiner that is up, and has no block yet. */
  private static final long MAX_SEARCH_MILLIS = 40_000;

  /** Call this whenever a node or the height of a chain may have changed. */
  void startJoinersAndUpdateHolds() {
    run.scenario().faults().forEach(this::holdVotesForWaitingFault);
    for (Scenario.Joiner joiner : run.scenario().joiners()) {
      SupervisedNode node = nodes.get(joiner.name());
      if (node.isHeldDownBy(Nodes.UNBORN)
          && schedule.height(joiner.chain()) >= Math.max(1, joiner.height())) {
        run.reportProgress(joiner.name() + " joins");
        node.releaseStartHold(Nodes.UNBORN);
      }
    }
    for (SupervisedNode node : nodes.all()) {
      for (ChainName chain : ChainName.values()) {
        String reason = node.home().name() + " on " + chain;
        findHoldHeight(node, chain)
            .ifPresentOrElse(
                height -> barrier.hold(reason, new HeightBarrier.AtHeight(chain, height)),
                () -> barrier.release(reason));
      }
    }
  }

  /** Prepares for a host fault that waits for its node's vote at a height. */
  private void holdVotesForWaitingFault(Rule rule) {
    Optional<SigningStep> step =
        rule.at()
            .filter(at -> at.height().isPresent() && at.by().or(rule::node).equals(rule.node()))
            .flatMap(Trigger::signs)
            .filter(signs -> signs != SigningStep.PROPOSAL);
    if (step.isEmpty() || rule.node().isEmpty() || !schedule.isWaiting(rule)) {
      barrier.release(rule.id());
      return;
    }
    ChainName chain = rule.window().heightChain();
    Position before = new Position(RuleSchedule.earliestStartHeight(rule), 0, SigningStep.NONE);
    Position signed = Comparators.max(before, nodes.get(rule.node().get()).lastSigned(chain));
    barrier.hold(
        rule.id(), new HeightBarrier.BeforeVote(rule.node().get(), chain, step.get(), signed));
  }

  private OptionalLong findHoldHeight(SupervisedNode node, ChainName chain) {
    if (!isStartingOrCatchingUp(node) || !nodes.activeFaultsOf(node).isEmpty()) {
      return OptionalLong.empty();
    }
    long now = schedule.height(chain);
    LongStream faults =
        run.scenario().faults().stream()
            .filter(rule -> rule.node().equals(Optional.of(node.home().name())))
            .filter(rule -> rule.window().heightChain() == chain)
            .mapToLong(RuleSchedule::earliestStartHeight);
    LongStream calm =
        run.scenario().calm().filter(any -> chain == ChainName.ALPHA && !schedule.isCalm()).stream()
            .mapToLong(Scenario.Calm::height);
    LongStream lies =
        run.scenario().rules().stream()
            .filter(
                rule -> node.home().node().part() == Roster.Part.JOINER && rule.actor().isPresent())
            .filter(rule -> rule.window().heightChain() == chain)
            .mapToLong(rule -> rule.window().heights().last())
            .filter(last -> last < Long.MAX_VALUE)
            .map(last -> last + 1);
    return LongStream.concat(LongStream.concat(faults, calm), lies)
        .filter(height -> height > now)
        .map(height -> height - 2)
        .min();
  }

  private static boolean isStartingOrCatchingUp(SupervisedNode node) {
    if (node.isStarting()) {
      return node.isStartingWithinTimeLimit();
    }
    if (!node.isUp()) {
      return false;
    }
    return node.home().node().part() == Roster.Part.JOINER
        ? node.timeInStateMillis() < MAX_SEARCH_MILLIS
            && node.record().heights().values().stream().allMatch(height -> height == 0)
        : node.startCount() > 1
            && !node.hasSigned()
            && node.timeInStateMillis() < MAX_CATCH_UP_MILLIS;
  }
}
