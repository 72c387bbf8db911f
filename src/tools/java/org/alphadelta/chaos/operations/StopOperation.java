package org.alphadelta.chaos.operations;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Drawing;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Stage;

/** The operation {@code stop}. */
final class StopOperation implements Operation {

  @Override
  public String name() {
    return "stop";
  }

  @Override
  public String description() {
    return "Stops all machines of a node in good order.";
  }

  @Override
  public List<Parameter> parameters() {
    return List.of(
        Parameter.node(), Parameter.optional("kill", Parameter.Type.FLAG, "Kills them instead."));
  }

  @Override
  public Set<Trait> traits() {
    return Set.of(Trait.LOCAL, Trait.BRIEF, Trait.KEEPS_LAG);
  }

  @Override
  public Optional<String> findObstacle(Arguments given, Stage now) {
    return now.describeIfStopped(given.node());
  }

  @Override
  public Stage begin(Arguments given, Stage now) {
    return now.afterStop(given.node());
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    return now.runs(given.node());
  }

  @Override
  public boolean isSafe(Arguments given, SafetyMargin margin) {
    return margin.isHonest(given.node()) || margin.stage().remains(given.node());
  }

  @Override
  public Arguments draw(Drawing drawing) {
    return drawing.maybeSet(2, "kill", drawing.chooseSubject(this));
  }

  @Override
  public boolean isCompletedBy(Arguments given, OperationCall later) {
    return later.type() instanceof StartOperation && later.node().equals(given.node());
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    OperatorDriver driver = operator.driver();
    driver
        .machines(given.node())
        .reversed()
        .forEach(given.flag("kill") ? driver::kill : driver::stop);
  }
}
