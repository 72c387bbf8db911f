package org.alphadelta.chaos.operations;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Change;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.core.Hash;

/** The operation {@code leave}. */
final class LeaveOperation extends CommitteeOperation {

  @Override
  public String name() {
    return "leave";
  }

  @Override
  public String description() {
    return "Lets a validator leave the committee by itself.";
  }

  @Override
  public List<Parameter> parameters() {
    return List.of(Parameter.node(), RACES);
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
