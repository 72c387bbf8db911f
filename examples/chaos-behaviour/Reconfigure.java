import java.util.List;
import org.alphadelta.chaos.operations.Operation;
import org.alphadelta.chaos.operations.Operator;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Parameter;

/** Restarts a node with another setting. reconfigure.conf uses it. */
public final class Reconfigure implements Operation {
  @Override
  public List<Parameter> parameters() {
    return List.of(
        Parameter.node(),
        Parameter.required("setting", Parameter.Type.WORD, "A line for its configuration."));
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    String node = given.node();
    String setting = given.text("setting").orElseThrow();
    operator.whileStopped(
        node,
        () -> {
          operator.terminal().configure(operator.node(node).home(), List.of(setting));
          operator.insist(node, "config"); // fails on a setting that the node would refuse
        });
  }
}
