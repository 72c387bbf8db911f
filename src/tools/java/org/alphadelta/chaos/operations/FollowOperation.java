package org.alphadelta.chaos.operations;

import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Drawable;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.OperationOutcome;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Request;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Stage;

/**
 * The operation {@code follow}. It follows
 * docs/runbooks/blocked-upgrade.md#the-node-was-left-behind.
 */
final class FollowOperation extends OperationType implements Operation, Drawable {
  FollowOperation() {
    super(
        "follow",
        "Takes a node that an upgrade has left behind to the newest chains, with 'adn upgrade follow'.",
        Parameter.node());
  }

  @Override
  public Optional<Request> request(Arguments given) {
    return Optional.of(new Request.Follow());
  }

  @Override
  public Optional<String> findMistake(Arguments given, Stage first, List<OperationCall> earlier) {
    return unless(
        !first.deployment().allSentries().contains(given.node()),
        "A sentry goes with its validator. Let that one follow.");
  }

  @Override
  public OperationOutcome expectedOutcome(Arguments given, Stage now) {
    return now.pairOf(given.node()) == now.pair() || !now.isMember(given.node())
        ? OperationOutcome.REFUSED
        : OperationOutcome.DONE;
  }

  @Override
  public Stage expectedAfter(Arguments given, Stage now) {
    return now.afterLossOfOldBlocks(given.node()).afterFollowing(given.node(), now.pair());
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    String node = given.node();
    return now.runs(node)
        && (now.remains(node)
            || (now.isMember(node)
                && (now.forecast().hasNoPendingProposal() || now.pairOf(node) != now.pair())));
  }

  @Override
  public boolean isSafe(Arguments given, SafetyMargin margin) {
    return margin.isHonest(given.node())
        && margin.hasPeerServingAllBlocks(given.node(), margin.stage().pair());
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    String node = given.node();
    Stage now = operator.stage();
    OperatorDriver driver = operator.driver();
    Maintenance maintenance = operator.maintenance(node);
    if (now.pairOf(node) == now.pair()) {
      driver.retryUntilSuccess(
          node + " to follow",
          () ->
              driver.typeOrThrowIfFinallyRefused(
                  node, any -> true, () -> maintenance.typeFollow(driver.stage())));
    } else {
      maintenance.recoverSigningIfDisabledOnTarget(now.pairOf(node), now.pair(), false);
      maintenance.followUpgrade();
    }
  }
}
