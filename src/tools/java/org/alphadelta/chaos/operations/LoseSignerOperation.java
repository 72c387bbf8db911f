package org.alphadelta.chaos.operations;

import static org.alphadelta.chaos.scenario.OperationType.unless;

import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Stage;

/** The operation {@code lose-signer}. */
final class LoseSignerOperation implements Operation {

  @Override
  public String name() {
    return "lose-signer";
  }

  @Override
  public String description() {
    return "Destroys the disk of a validator's signer, and recovers it from its saved keys.";
  }

  @Override
  public List<Parameter> parameters() {
    return List.of(Parameter.node());
  }

  @Override
  public Optional<String> findMistake(Arguments given, Stage first, List<OperationCall> earlier) {
    return unless(
        first.hasSigner(given.node()),
        given.node() + " has no signer. Add it to 'network.remote-signers'.");
  }

  @Override
  public Optional<String> findObstacle(Arguments given, Stage now) {
    return now.describeIfStopped(given.node());
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    return now.runs(given.node()) && now.hasSigner(given.node());
  }

  @Override
  public boolean isSafe(Arguments given, SafetyMargin margin) {
    return margin.canRecoverFromDiskLoss(given.node()) && !margin.isReplaced(given.node());
  }

  @Override
  public List<String> writingCommands() {
    return List.of("signer recover");
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    operator.maintenance(given.node()).rebuildSignerAfterDiskLoss();
  }
}
