package org.alphadelta.chaos.operations;

import java.time.Duration;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Drawable;
import org.alphadelta.chaos.scenario.Drawing;
import org.alphadelta.chaos.scenario.OperationOutcome;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Waiting;

/** The operation {@code wait}. */
final class WaitOperation extends OperationType implements Operation, Drawable {
  private static final long BLOCKS = 10;
  private static final Duration POLL = Duration.ofSeconds(1);

  WaitOperation() {
    super(
        "wait",
        "Lets the chains run.",
        Parameter.optional(
            "blocks", Parameter.Type.NUMBER, "The number of Alpha blocks. The default is 10."),
        Parameter.optional(
            "until", Parameter.Type.DURATION, "Then waits until the run has lasted this long."),
        Parameter.optional(
            "before-activation",
            Parameter.Type.NUMBER,
            "First runs at full speed until this many blocks before the activation height."));
  }

  @Override
  public OperationOutcome expectedOutcome(Arguments given, Stage now) {
    return now.hasQuorum() ? OperationOutcome.DONE : OperationOutcome.STALLED;
  }

  @Override
  public Arguments draw(Drawing drawing) {
    return drawing.now().forecast().upgrade().isPresent()
        ? Arguments.NONE
        : Arguments.NONE.with("blocks", new Arguments.Amount(drawing.dice().between(10, 90)));
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    OperatorDriver driver = operator.driver();
    given.number("before-activation").ifPresent(operator.governance()::approachActivation);
    ChainName alpha = ChainName.of(driver.stage().pair(), ChainKind.ALPHA);
    driver.awaitHeight(
        alpha, driver.chains().height(alpha) + given.number("blocks").orElse(BLOCKS));
    Duration until = given.duration("until").orElse(Duration.ZERO);
    Waiting.until(until, POLL, () -> operator.run().loop().nowMillis() >= until.toMillis());
  }
}
