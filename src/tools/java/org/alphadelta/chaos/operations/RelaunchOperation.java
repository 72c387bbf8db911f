package org.alphadelta.chaos.operations;

import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Dice;
import org.alphadelta.chaos.scenario.Drawable;
import org.alphadelta.chaos.scenario.Drawing;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Request;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.Quorum;

/** The operation {@code restart}. {@link RelaunchSteps} has its steps. */
final class RelaunchOperation extends OperationType implements Operation, Drawable {
  RelaunchOperation() {
    super(
        "restart",
        "Kills validators under load, and lets the others found a new network from the last certified blocks. Payments are repeated there. The scenario goes on without the old nodes.",
        Parameter.required("lost", Parameter.Type.NODES, "The validators whose keys are lost."),
        Parameter.required(
            "founders",
            Parameter.Type.WORDS,
            "The new nodes of the first honest survivors. All of them govern."),
        Parameter.optional(
            "behind", Parameter.Type.NODE, "A survivor that is killed a little earlier."));
  }

  @Override
  public Optional<Request> request(Arguments given) {
    return Optional.of(terms(given));
  }

  @Override
  public Stage expectedAfter(Arguments given, Stage now) {
    return now.afterRestart(terms(given).founders());
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    return now.forecast().hasNoPendingProposal()
        && now.pair().next().isPresent()
        && now.forecast().lagging().isEmpty()
        && !Quorum.isConsensusQuorum(
            now.survivors(terms(given)).size(), now.committee().members().size());
  }

  @Override
  public boolean isSafe(Arguments given, SafetyMargin margin) {
    return margin.honest(margin.stage().survivors(terms(given))).size()
        >= terms(given).founders().size();
  }

  @Override
  public Arguments draw(Drawing drawing) {
    Dice dice = drawing.dice();
    Stage now = drawing.now();
    List<String> lost = dice.properSubset(now.committee().members());
    List<String> survivors =
        drawing.honest(now.signing()).stream().filter(node -> !lost.contains(node)).toList();
    int founders = Math.max(1, Math.min(survivors.size(), Drawing.MAX_NODES - now.places().size()));
    Arguments drawn =
        Arguments.NONE
            .with("lost", new Arguments.Words(lost))
            .with("founders", new Arguments.Words(drawing.newNames(founders)));
    return survivors.isEmpty() || dice.oneIn(2)
        ? drawn
        : drawn.with("behind", new Arguments.Text(dice.among(survivors)));
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    operator.trading().finishBeforeRelaunch();
    new RelaunchSteps(operator).perform(terms(given), given.text("behind"));
  }

  private static Request.Restart terms(Arguments given) {
    return new Request.Restart(given.list("lost"), given.list("founders"));
  }
}
