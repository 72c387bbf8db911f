package org.alphadelta.chaos.operations;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Change;
import org.alphadelta.chaos.scenario.Drawing;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Request;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.Hash;
import org.alphadelta.harness.HomeSetup;

/** The operation {@code add}. */
final class AddOperation extends CommitteeOperation {
  AddOperation() {
    super(
        "add",
        "Starts a new node, which applies and is voted into the committee.",
        Parameter.required("node", Parameter.Type.WORD, "The name of the new node."),
        ROLE,
        Parameter.optional(
            "early",
            Parameter.Type.FLAG,
            "Starts the node with the founders. No upgrade may come before."),
        RACES);
  }

  @Override
  Change change(Arguments given) {
    return new Change(Change.Kind.ADD, given.node(), Optional.empty(), role(given));
  }

  @Override
  public Optional<String> findMistake(Arguments given, Stage first, List<OperationCall> earlier) {
    return unless(
        !given.flag("early")
            || earlier.stream()
                .noneMatch(
                    one -> one.upgrade().isPresent() || one.hasRequest(Request.Restart.class)),
        "A node that starts with the founders would miss the upgrade. Remove 'early'.");
  }

  @Override
  public boolean isSafe(Arguments given, SafetyMargin margin) {
    return super.isSafe(given, margin) && margin.hasPeerServingAllBlocks("", margin.stage().pair());
  }

  @Override
  Arguments drawChange(Drawing drawing) {
    return Arguments.ofNode(drawing.newNames(1).getFirst())
        .with("role", drawing.chooseWord("governor", "public"));
  }

  @Override
  Supplier<Hash> prepareCommand(Operator operator, Change change) {
    Path application =
        writeApplication(operator, change.node(), HomeSetup.nameOptions(change.node()));
    List<Object> words = List.of("add-validator", application, "--role", change.role().label());
    return () -> operator.governance().proposeAndVote(change, words);
  }
}
