package org.alphadelta.chaos.operations;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Release;
import org.alphadelta.chaos.scenario.Stage;

/**
 * The operation {@code update}. {@link NewBinary} has the steps that it shares with {@code
 * roll-back}.
 */
public final class UpdateOperation extends OperationType implements Operation {
  UpdateOperation() {
    super(
        "update",
        "Installs another release on a node, machine by machine, and then on its signer.",
        Set.of(Mode.REAL),
        Parameter.node(),
        Parameter.optional(
            "to",
            Parameter.Type.WORD,
            "One of 'network.releases'. The default is 'this', which runs the scenario."),
        NewBinary.ONLY,
        NewBinary.KILL);
  }

  @Override
  public Optional<String> findMistake(Arguments given, Stage first, List<OperationCall> earlier) {
    return NewBinary.findUnknownHost(given, first).or(() -> findReleaseMistake(given, first));
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    new NewBinary(operator, given, Optional.of(release(given))).perform();
  }

  /** Returns the release that is to be installed. */
  public static String release(Arguments given) {
    return given.text("to").orElse(Release.THIS);
  }

  private static Optional<String> findReleaseMistake(Arguments given, Stage first) {

    String to = release(given);
    Set<String> releases = first.deployment().releases().keySet();
    return to.equals(Release.THIS)
        ? unless(!releases.isEmpty(), "An update needs another release. Add 'network.releases'.")
        : unless(releases.contains(to), "Add the release '" + to + "' to 'network.releases'.");
  }
}
