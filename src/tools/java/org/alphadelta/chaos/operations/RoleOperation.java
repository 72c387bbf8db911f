package org.alphadelta.chaos.operations;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Change;
import org.alphadelta.chaos.scenario.Drawing;
import org.alphadelta.chaos.scenario.OperationOutcome;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Role;

/** The operation {@code role}. */
final class RoleOperation extends CommitteeOperation {
  RoleOperation() {
    super("role", "Gives a validator another role.", Parameter.node(), ROLE, RACES);
  }

  @Override
  Change change(Arguments given) {
    return new Change(Change.Kind.ROLE, given.node(), Optional.empty(), role(given));
  }

  @Override
  public OperationOutcome expectedOutcome(Arguments given, Stage now) {
    return now.committee().governors().contains(given.node()) == (role(given) == Role.GOVERNOR)
        ? OperationOutcome.REFUSED
        : super.expectedOutcome(given, now);
  }

  @Override
  public boolean isSafe(Arguments given, SafetyMargin margin) {
    return super.isSafe(given, margin) && margin.isHonest(given.node());
  }

  @Override
  Arguments drawChange(Drawing drawing) {
    return drawing
        .chooseNode(drawing.now().committee().members())
        .with("role", drawing.chooseWord("governor", "public"));
  }

  @Override
  Supplier<Hash> prepareCommand(Operator operator, Change change) {
    List<Object> words = List.of("set-role", addressOf(operator, change), change.role().label());
    return () -> operator.governance().proposeAndVote(change, words);
  }
}
