package org.alphadelta.chaos.operations;

import java.util.List;
import java.util.function.Supplier;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Change;
import org.alphadelta.chaos.scenario.Drawing;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.Hash;

/** The operation {@code replace}. */
final class ReplaceOperation extends CommitteeOperation {
  ReplaceOperation() {
    super(
        "replace",
        "Gives a validator's place to a new node.",
        Parameter.node(),
        Parameter.required("with", Parameter.Type.WORD, "The name of the new node."),
        RACES);
  }

  @Override
  Change change(Arguments given) {
    return new Change(Change.Kind.REPLACE, given.node(), given.text("with"), role(given));
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    return super.applies(given, now) && now.isMember(given.node());
  }

  @Override
  public boolean isSafe(Arguments given, SafetyMargin margin) {
    return super.isSafe(given, margin) && margin.hasPeerServingAllBlocks("", margin.stage().pair());
  }

  @Override
  Arguments drawChange(Drawing drawing) {
    return drawing
        .chooseNode(drawing.now().committee().members())
        .with("with", new Arguments.Text(drawing.newNames(1).getFirst()));
  }

  @Override
  Supplier<Hash> prepareCommand(Operator operator, Change change) {
    List<Object> words =
        List.of(
            "replace-key",
            addressOf(operator, change),
            writeApplication(operator, change.successor().orElseThrow(), List.of()));
    return () -> operator.governance().proposeAndVote(change, words);
  }
}
