package org.alphadelta.chaos.operations;

import com.google.common.base.CaseFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.alphadelta.chaos.nodes.NotDone;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Extensions;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.harness.MissionFailed;

/** Lets scenarios name a user's {@link Operation}, and keeps its mistakes from blaming a node. */
public final class UserOperation extends OperationType implements Operation {
  private final Operation code;

  private UserOperation(Operation code) {
    super(
        CaseFormat.UPPER_CAMEL.to(CaseFormat.LOWER_HYPHEN, code.getClass().getSimpleName()),
        Objects.requireNonNull(code.description(), "description() returned null"),
        code.parameters().toArray(Parameter[]::new));
    this.code = code;
  }

  /**
   * @throws org.alphadelta.core.OperatorError if the class fails to describe itself
   */
  public static OperationType of(Operation code) {
    try {
      return new UserOperation(code);
    } catch (RuntimeException | LinkageError e) {
      throw Extensions.failure("operation", code.getClass(), "while it described itself", e);
    }
  }

  /** It may be meant for a stopped node. */
  @Override
  public Optional<String> findObstacle(Arguments given, Stage now) {
    return Optional.empty();
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    try {
      code.perform(operator, given);
    } catch (MissionFailed | NotDone | CancellationException known) {
      throw known;
    } catch (Exception | AssertionError | LinkageError | StackOverflowError e) {
      throw NotDone.mistake(
          Extensions.failure("operation", code.getClass(), "in perform()", e).lines().getFirst());
    }
  }
}
