package org.alphadelta.chaos.operations;

import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Drawable;
import org.alphadelta.chaos.scenario.Drawing;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Stage;

/** The operation {@code stop}. */
final class StopOperation extends OperationType implements Operation, Drawable {
  StopOperation() {
    super(
        "stop",
        "Stops all machines of a node in good order.",
        Parameter.node(),
        Parameter.optional("kill", Parameter.Type.FLAG, "Kills them instead."));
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
    return drawing.maybeSet(2, "kill", drawing.chooseSubject());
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
