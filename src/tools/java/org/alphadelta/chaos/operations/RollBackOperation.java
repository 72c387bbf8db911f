package org.alphadelta.chaos.operations;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Stage;

/**
 * The operation {@code roll-back}. {@link NewBinary} has the steps that it shares with {@code
 * update}.
 */
final class RollBackOperation extends OperationType implements Operation {
  RollBackOperation() {
    super(
        "roll-back",
        "Returns a node and its signer to the release that they ran before.",
        Set.of(Mode.REAL),
        Parameter.node(),
        NewBinary.ONLY,
        NewBinary.KILL,
        Parameter.optional(
            "refused",
            Parameter.Type.FLAG,
            "That release must refuse each home with exit code 11 and one line, and change nothing. The newer one then goes on."));
  }

  @Override
  public Optional<String> findMistake(Arguments given, Stage first, List<OperationCall> earlier) {
    return NewBinary.findUnknownHost(given, first)
        .or(
            () ->
                unless(
                    earlier.stream()
                        .anyMatch(one -> one.is("update") && one.node().equals(given.node())),
                    given.node() + " has no earlier release. Put an 'update' before this."));
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    new NewBinary(operator, given, Optional.empty()).perform();
  }
}
