package org.alphadelta.chaos.operations;

import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Change;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.core.Hash;

/** The operation {@code leave}. */
final class LeaveOperation extends CommitteeOperation {
  LeaveOperation() {
    super("leave", "Lets a validator leave the committee by itself.", Parameter.node(), RACES);
  }

  @Override
  Change change(Arguments given) {
    return new Change(Change.Kind.LEAVE, given.node(), Optional.empty(), role(given));
  }

  @Override
  public boolean isSafe(Arguments given, SafetyMargin margin) {
    return super.isSafe(given, margin) && margin.isHonest(given.node());
  }

  @Override
  Supplier<Hash> prepareCommand(Operator operator, Change change) {
    GovernanceOperations governance = operator.governance();
    return () ->
        governance.submitChange(
            change.node(),
            governance.isFinalQuorumRefusal(change),
            () -> governance.typeWithTimeout(change.node(), "validator leave --yes"));
  }
}
