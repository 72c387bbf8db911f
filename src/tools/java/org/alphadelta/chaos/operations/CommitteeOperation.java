package org.alphadelta.chaos.operations;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Change;
import org.alphadelta.chaos.scenario.Drawable;
import org.alphadelta.chaos.scenario.Drawing;
import org.alphadelta.chaos.scenario.Forecast;
import org.alphadelta.chaos.scenario.OperationOutcome;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Request;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.Role;

/**
 * What the operations that change the committee have in common (docs/tasks/change-validators.md).
 */
abstract class CommitteeOperation extends OperationType implements Operation, Drawable {
  static final Parameter ROLE =
      Parameter.optional("role", Parameter.Type.WORD, "Its role. The default is governor.")
          .oneOf(Stream.of(Role.values()).map(Role::label).toList());

  static final Parameter RACES =
      Parameter.optional(
          "races",
          Parameter.Type.FLAG,
          "First wins a vote on another fee, whose notice period the change then meets. A change that lapses is proposed again.");

  /** The number of the operation is added, so that the fee differs from the one in force. */
  private static final long RIVAL_FEE = 20;

  CommitteeOperation(String name, String description, Parameter... parameters) {
    super(name, description, parameters);
  }

  abstract Change change(Arguments given);

  /** Returns how to put the change on chain with all its votes. The result is the change's id. */
  abstract Supplier<Hash> prepareCommand(Operator operator, Change change);

  /** Draws all settings but {@code races}. */
  Arguments drawChange(Drawing drawing) {
    return drawing.chooseSubject();
  }

  static Role role(Arguments given) {
    return given.text("role").flatMap(word -> Labeled.of(Role.class, word)).orElse(Role.GOVERNOR);
  }

  @Override
  public Optional<Request> request(Arguments given) {
    return Optional.of(new Request.CommitteeChange(change(given), given.flag("races")));
  }

  @Override
  public Optional<String> findObstacle(Arguments given, Stage now) {
    return change(given).kind().isRequest()
        ? now.describeIfStopped(given.node())
        : Optional.empty();
  }

  @Override
  public Stage begin(Arguments given, Stage now) {
    return change(given).newcomer().map(now::afterArrival).orElse(now);
  }

  @Override
  public OperationOutcome expectedOutcome(Arguments given, Stage now) {
    Change change = change(given);
    if (change.applyTo(now.committee()).governors().isEmpty()
        || now.isMember(change.node()) == (change.kind() == Change.Kind.ADD)) {
      return OperationOutcome.REFUSED;
    }
    return waitsForUpgrade(change, now) ? OperationOutcome.LAPSED : OperationOutcome.DONE;
  }

  @Override
  public Stage expectedAfter(Arguments given, Stage now) {
    if (waitsForUpgrade(change(given), now)) {
      return now.afterActivationHeight();
    }
    Scenario.Network next = change(given).applyTo(now.committee());
    return now.afterChange(next.governors(), next.validators())
        .withForecast(now.forecast().withLapsedUpgrade());
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    String node = given.node();
    Change.Kind kind = change(given).kind();
    Forecast forecast = now.forecast();
    boolean hasKey =
        kind == Change.Kind.ADD
            || now.isMember(node)
            || forecast.hasChanged(Change.Kind.REMOVE, node)
            || forecast.hasChanged(Change.Kind.LEAVE, node);
    return forecast.hasTimeForAnotherVote()
        && hasKey
        && (!kind.isRequest() || (now.runs(node) && now.pairOf(node) == now.pair()))
        && (!given.flag("races")
            || (forecast.hasNoPendingProposal()
                && expectedOutcome(given, now) != OperationOutcome.REFUSED));
  }

  @Override
  public boolean isSafe(Arguments given, SafetyMargin margin) {
    return (change(given).kind().isRequest() && !given.flag("races")) || margin.canApprove();
  }

  @Override
  public Arguments draw(Drawing drawing) {
    return drawing.maybeSet(5, "races", drawChange(drawing));
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    Change change = change(given);
    change.newcomer().ifPresent(node -> startNewcomer(operator, node));
    operator
        .governance()
        .changeCommittee(
            change,
            () -> prepareCommand(operator, change),
            given.flag("races")
                ? OptionalLong.of(RIVAL_FEE + operator.number())
                : OptionalLong.empty());
  }

  /** A validator's own request waits for an upgrade that is under way, and then lapses. */
  private static boolean waitsForUpgrade(Change change, Stage now) {
    return change.kind().isRequest() && now.forecast().isUpgrading();
  }

  private static void startNewcomer(Operator operator, String node) {
    PairName place = operator.stage().pairOf(node);
    operator.maintenance(node).startNew(place, operator.run().homes().pinFile(place));
    if (!operator.run().homes().startsWithRun(node)) {
      operator.driver().awaitNewBlocksOn(List.of(node));
    }
  }

  /** Lets a newcomer write its application, and returns the file. */
  static Path writeApplication(Operator operator, String node, List<String> options) {
    Path file = operator.home(node).siblingPath("application.json");
    operator
        .driver()
        .retryUntilSuccess(
            "the application of " + node,
            () -> operator.driver().type(node, "validator apply --out %s %s", file, options));
    return file;
  }

  static Address addressOf(Operator operator, Change change) {
    return operator.driver().addressOf(change.node(), operator.stage().network());
  }
}
