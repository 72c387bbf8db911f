package org.alphadelta.chaos.operations;

import java.util.Optional;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Forecast;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Stage;

/** The operation {@code propose}. */
final class ProposeOperation extends ProposingOperation {
  /**
   * The Alpha blocks, and about the seconds, that each operation between a proposal and its
   * activation gets.
   */
  private static final long BLOCKS_PER_OPERATION = 15;

  ProposeOperation() {
    super(
        "propose",
        "Proposes an upgrade and votes on it. Alpha then slows down until 'activate'.",
        false);
  }

  @Override
  public Stage expectedAfter(Arguments given, Stage now) {
    Forecast forecast = now.forecast();
    return now.withForecast(
        forecast.withUpgrade(
            forecast.isUpgrading() ? forecast.upgrade() : Optional.of(forecastVote(given, now)),
            forecast.proposals() + 1));
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    Forecast forecast = now.forecast();
    return now.pair().next().isPresent()
        && forecast.hasTimeForAnotherVote()
        && (forecast.hasNoPendingProposal() || forecast.upgrade().isPresent())
        && forecast.proposals() < Math.min(2, now.signing().size());
  }

  /** Each proposal needs an honest proposer of its own. */
  @Override
  public boolean isSafe(Arguments given, SafetyMargin margin) {
    Stage now = margin.stage();
    return super.isSafe(given, margin)
        && now.forecast().proposals() < margin.honest(now.signing()).size();
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    long between =
        operator.run().scenario().operations().stream()
            .skip(operator.number())
            .takeWhile(later -> !later.is("activate"))
            .count();
    operator
        .governance()
        .proposeUpgradeAndVote(operator.operation(), BLOCKS_PER_OPERATION * between);
  }
}
