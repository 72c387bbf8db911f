package org.alphadelta.chaos.operations;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Defaults;
import org.alphadelta.chaos.scenario.Deployment;
import org.alphadelta.chaos.scenario.Dice;
import org.alphadelta.chaos.scenario.Drawable;
import org.alphadelta.chaos.scenario.Drawing;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.OperationOutcome;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Request;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.chain.ChainParameters;

/** The operation {@code set-parameters}. */
final class SetParametersOperation extends OperationType implements Operation, Drawable {
  /**
   * The notice of a genesis covers all validators of its scenario, of which three may never start.
   */
  private static final long LONGEST_NOTICE = Defaults.FREEZE + Drawing.MAX_NODES + 3;

  SetParametersOperation() {
    super(
        "set-parameters",
        "Votes in new chain parameters, and waits until both chains have them. All other values stay.",
        listValues());
  }

  private static Parameter[] listValues() {
    return Stream.concat(
            Stream.of(
                    "transfer-fee",
                    "memo-byte-fee",
                    "new-account-fee",
                    "block-interval-ms",
                    "min-block-interval-ms",
                    "max-block-bytes")
                .map(
                    name ->
                        Parameter.optional(
                            name,
                            Parameter.Type.NUMBER,
                            "As --" + name + " of 'adn proposal set-parameters'.")),
            Deployment.PARAMETERS.stream()
                .map(
                    name ->
                        Parameter.optional(
                            name, Parameter.Type.NUMBER, "The new " + name + ", in blocks.")))
        .toArray(Parameter[]::new);
  }

  @Override
  public Optional<Request> request(Arguments given) {
    return Optional.of(new Request.NewParameters());
  }

  @Override
  public Optional<String> findMistake(Arguments given, Stage first, List<OperationCall> earlier) {
    return unless(!given.values().isEmpty(), "Name a new value, as in 'transfer-fee = 5'.");
  }

  @Override
  public OperationOutcome expectedOutcome(Arguments given, Stage now) {
    return outOfBounds(now).contains(given) ? OperationOutcome.REFUSED : OperationOutcome.DONE;
  }

  @Override
  public Stage expectedAfter(Arguments given, Stage now) {
    return now.withForecast(now.forecast().withLapsedUpgrade());
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    return now.forecast().hasTimeForAnotherVote();
  }

  @Override
  public boolean isSafe(Arguments given, SafetyMargin margin) {
    return margin.canApprove();
  }

  @Override
  public Arguments draw(Drawing drawing) {
    return drawing.fails() ? drawing.dice().among(outOfBounds(drawing.now())) : drawValues(drawing);
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    List<Object> options = new ArrayList<>();
    for (String name : given.values().keySet()) {
      String unit = Deployment.PARAMETERS.contains(name) ? "blocks" : "";
      options.addAll(List.of("--" + name, given.number(name).orElseThrow() + unit));
    }
    operator.governance().setParameters(options);
  }

  /** Returns values that no vote may set now. No drawn fee is above 1,000 credits. */
  private static List<Arguments> outOfBounds(Stage now) {
    boolean hasVoted =
        now.forecast().past().stream()
            .anyMatch(
                one -> one.hasRequest(Request.NewParameters.class) || one.racesParameterVote());
    return Stream.of(
            Map.entry("transfer-fee", 0L),
            Map.entry("new-account-fee", 0L),
            Map.entry("transfer-fee", hasVoted ? 100_001L : 1_001L),
            Map.entry("block-interval-ms", 60_001L),
            Map.entry(
                "voting-period",
                now.deployment().parameters().getOrDefault("voting-period", 2L) - 1))
        .map(one -> Arguments.NONE.with(one.getKey(), new Arguments.Amount(one.getValue())))
        .toList();
  }

  /** No vote may shorten the periods of a test network, so these grow with the scenario. */
  private static Arguments drawValues(Drawing drawing) {
    Dice dice = drawing.dice();
    long step = drawing.operations().size();
    Map<String, Long> values =
        new TreeMap<>(Map.of("new-account-fee", 20L * dice.between(0, 14) + 1 + step));
    List.of(
            Map.of("transfer-fee", (long) dice.among(List.of(1, 2, 5, 6, 10, 1_000))),
            Map.of("memo-byte-fee", (long) dice.among(List.of(0, 2, 7))),
            Map.of("max-block-bytes", (long) ChainParameters.MIN_BLOCK_BYTES * dice.between(1, 8)),
            Map.of("voting-period", drawing.votingPeriod() + step, "notice", LONGEST_NOTICE + step))
        .stream()
        .filter(any -> dice.oneIn(2))
        .forEach(values::putAll);
    if (dice.oneIn(3)
        && drawing.operations().stream()
            .allMatch(one -> one.arguments().number("block-interval-ms").isEmpty())) {
      long interval = dice.among(List.of(2_000L, 4_000L, 10_000L));
      values.putAll(Map.of("block-interval-ms", interval, "min-block-interval-ms", interval / 10));
    }
    return new Arguments(new TreeMap<>(Maps.transformValues(values, Arguments.Amount::new)));
  }
}
