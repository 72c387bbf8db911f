package org.alphadelta.chaos.operations;

import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Drawable;
import org.alphadelta.chaos.scenario.Drawing;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Stage;

/** What {@code lose-disk} and {@code restore} have in common: a node loses its home. */
abstract class DiskLossOperation extends OperationType implements Operation, Drawable {
  static final Parameter AT_ACTIVATION =
      Parameter.optional(
          "at-activation",
          Parameter.Type.FLAG,
          "First runs Alpha until the proposed upgrade to mainnet activates. The node then dies at once, usually before it has voted on the old Delta's closing block.");

  DiskLossOperation(String name, String description, Parameter... parameters) {
    super(name, description, parameters);
  }

  @Override
  public Stage begin(Arguments given, Stage now) {
    return now.afterStart(given.node());
  }

  @Override
  public Stage expectedAfter(Arguments given, Stage now) {
    Stage atLoss = isAtActivation(given) ? now.afterActivationHeight() : now;
    return atLoss.afterLossOfOldBlocks(given.node());
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    return Maintenance.canWorkOnHome(given.node(), now)
        && (!isAtActivation(given) || canDieAtHandover(given.node(), now));
  }

  @Override
  public boolean isSafe(Arguments given, SafetyMargin margin) {
    String node = given.node();
    var handedOver = new SafetyMargin(margin.stage().afterActivationHeight(), margin.faulty());
    return margin.canRecoverFromDiskLoss(node)
        && !margin.isReplaced(node)
        && (!isAtActivation(given) || handedOver.canRecoverFromDiskLoss(node));
  }

  @Override
  public Arguments draw(Drawing drawing) {
    Arguments subject = drawing.chooseSubject();
    return canDieAtHandover(subject.node(), drawing.now()) && !drawing.dice().oneIn(3)
        ? subject.with(AT_ACTIVATION.name(), new Arguments.Flag(true))
        : subject;
  }

  private static boolean isAtActivation(Arguments given) {
    return given.flag(AT_ACTIVATION.name());
  }

  /** The operators replace a private validator's sentries only between two operations. */
  private static boolean canDieAtHandover(String node, Stage now) {
    return now.forecast().awaitsHandoverOf(node)
        && now.runs(node)
        && !now.deployment().sentries().containsKey(node);
  }

  /** Does what {@link #AT_ACTIVATION} describes, if the scenario asks for it. */
  static void dieAtActivationIfAsked(Operator operator, Arguments given) {
    if (isAtActivation(given)) {
      operator.governance().killAtActivation(operator.home(given.node()));
    }
  }
}
