package org.alphadelta.node.api.admin;

import com.google.common.base.CaseFormat;
import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.AdminEvent;
import org.alphadelta.journal.AdminEvent.AdminOutcome;
import org.alphadelta.journal.AdminEvent.AdminRequested;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.http.ProblemException;
import org.alphadelta.node.api.http.Refusals;
import org.alphadelta.node.api.http.RouteTable;
import org.alphadelta.node.api.http.Status;
import org.alphadelta.node.api.json.AccessApi.Scope;
import org.alphadelta.node.api.json.RequestApi.AcceptedJson;
import org.alphadelta.node.api.json.RequestApi.ProblemJson;
import org.alphadelta.node.api.json.RequestApi.RecordedVoteJson;
import org.alphadelta.node.api.json.ValidatorApi.SubmittedChangeJson;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.RequestDeadline;

/**
 * The only way from an admin request to its effect. Thread-safe. Every request that changes
 * something takes these steps, also if it repeats an earlier one:
 *
 * <ol>
 *   <li>Check the token's scope, and its allowance in {@link TokenUsage}. A request outside the
 *       scope is journaled without arguments, also a query. One beyond the allowance is only
 *       counted.
 *   <li>Parse it into an {@link AdminCommand}. A malformed request is journaled without arguments.
 *   <li>Journal it, and wait until that is durable.
 *   <li>Check the token again, and the deadline, because the journal may have taken long.
 *   <li>Carry it out, and journal the outcome. A crash can lose only the outcome.
 * </ol>
 *
 * <p>Revocations and log levels do not wait in step 3, because an operator needs them when the
 * journal is stuck.
 */
final class AdminDoor {
  /** How long an answer waits for a write that cannot change it. */
  private static final Duration OUTCOME_TIMEOUT = Duration.ofSeconds(1);

  /** The refusals that a caller may get although its request was carried out. */
  private static final Set<String> UNDECIDED =
      Set.of(Problem.OUTCOME_UNKNOWN, AdminTokens.NOT_STORED);

  private final Function<List<AdminEvent>, CompletionStage<Boolean>> journal;
  private final TokenUsage usage;

  /** Takes a function that writes events, and tells whether they are durable. */
  AdminDoor(Function<List<AdminEvent>, CompletionStage<Boolean>> journal, TokenUsage usage) {
    this.journal = journal;
    this.usage = usage;
  }

  /** Returns the operation that serves a route. Its summary names the scope. */
  HttpOperation toGuardedOperation(AdminRoute route) {
    return route
        .operation()
        .withSummary(route.operation().summary() + " (scope " + route.scope() + ")")
        .withHandler(
            new HttpOperation.Handler() {
              @Override
              public Answer handle(Call call) {
                return refuseUnlessAdmitted(route, call)
                    .orElseGet(() -> runQueryOrCommand(route, call));
              }

              @Override
              public Answer onMalformed(Call call, Problem problem) {
                return refuseUnlessAdmitted(route, call)
                    .orElseGet(() -> refuseMalformed(route, call, problem));
              }
            });
  }

  private Optional<Answer> refuseUnlessAdmitted(AdminRoute route, Call call) {
    if (call.caller().filter(caller -> caller.isValid().getAsBoolean()).isEmpty()) {
      return Optional.of(AdminTokens.unauthorized());
    }
    Call.Caller caller = call.caller().get();
    if (!caller.scopes().contains(route.scope())) {
      Problem forbidden = AdminTokens.outOfScope(caller, route.scope());
      return Optional.of(
          usage.countOutOfScope(caller.name())
              ? journalRefusal(requestEvent(route, call, "", Optional.empty()), forbidden)
              : forbidden.toAnswer());
    }
    String operation = route.operation().contract().id();
    boolean isAdmitted =
        route instanceof AdminRoute.Query
            || usage.tryAdmit(caller.name(), operation, route.scope() == Scope.PAY);
    return isAdmitted ? Optional.empty() : Optional.of(allowanceExhausted(caller));
  }

  private static Answer allowanceExhausted(Call.Caller caller) {
    String detail =
        "The token "
            + caller.name()
            + " has sent too many of these requests, so nothing was done. Try again in a minute, or use another token.";
    return Problem.of(Status.TOO_MANY_REQUESTS, "overloaded", detail, "").toAnswer();
  }

  private Answer runQueryOrCommand(AdminRoute route, Call call) {
    return switch (route) {
      case AdminRoute.Query query -> query.operation().handler().handle(call);
      case AdminRoute.Change change -> {
        AdminRoute.Parsed parsed;
        try {
          parsed = change.parser().apply(call);
        } catch (ProblemException malformed) {
          yield refuseMalformed(route, call, malformed.problem());
        }
        yield journalAndExecute(route, call, parsed);
      }
    };
  }

  private Answer refuseMalformed(AdminRoute route, Call call, Problem problem) {
    return route instanceof AdminRoute.Change
        ? journalRefusal(requestEvent(route, call, "", Optional.empty()), problem)
        : problem.toAnswer();
  }

  private Answer journalRefusal(AdminRequested request, Problem problem) {
    Answer answer = problem.toAnswer();
    tryJournalDurably(List.of(request, buildOutcomeEvent(request, answer)), OUTCOME_TIMEOUT);
    return answer;
  }

  private Answer journalAndExecute(AdminRoute route, Call call, AdminRoute.Parsed parsed) {
    AdminCommand command = parsed.command();
    AdminRequested request = requestEvent(route, call, command.detail(), command.proposal());
    if (call.deadline().hasPassed()) {
      return journalRefusal(request, deadlineProblem());
    }
    boolean actsFirst =
        command instanceof AdminCommand.RevokeToken || command instanceof AdminCommand.SetLogLevel;
    boolean isDurable =
        tryJournalDurably(
            List.of(request), actsFirst ? Duration.ZERO : call.deadline().remaining());
    Answer answer = isDurable || actsFirst ? execute(call, parsed) : journalUnavailable();
    tryJournalDurably(List.of(buildOutcomeEvent(request, answer)), OUTCOME_TIMEOUT);
    return answer;
  }

  private static Answer execute(Call call, AdminRoute.Parsed parsed) {
    if (!call.caller().orElseThrow().isValid().getAsBoolean()) {
      return AdminTokens.unauthorized();
    }
    try {
      requireTimeLeft(call.deadline());
      Answer answer = parsed.action().get();
      return answer.status() == Status.GATEWAY_TIMEOUT ? outcomeUnknown(parsed.command()) : answer;
    } catch (RuntimeException failure) {
      Throwable cause = RouteTable.unwrapCause(failure);
      // Only the node's verdict is a refusal. An interrupted wait for that verdict is not.
      if (cause instanceof ProblemException refused && !Thread.currentThread().isInterrupted()) {
        return refused.problem().toAnswer();
      }
      RouteTable.logFailure(call, cause);
      return outcomeUnknown(parsed.command());
    }
  }

  /** Refuses a request whose deadline has passed. Call it again after a wait, before signing. */
  static void requireTimeLeft(RequestDeadline deadline) {
    if (deadline.hasPassed()) {
      throw deadlineProblem().toException();
    }
  }

  private static Problem deadlineProblem() {
    CommandResult.Refused late = new CommandResult.Refused(RequestDeadline.PASSED);
    return Problem.of(Refusals.status(late.code()), late);
  }

  private static AdminRequested requestEvent(
      AdminRoute route, Call call, String detail, Optional<Hash> proposal) {
    Call.Caller caller = call.caller().orElseThrow();
    String operation =
        CaseFormat.LOWER_CAMEL.to(CaseFormat.LOWER_HYPHEN, route.operation().contract().id());
    return new AdminRequested(caller.name(), caller.machine(), operation, detail, proposal);
  }

  private AdminOutcome buildOutcomeEvent(AdminRequested request, Answer answer) {
    Object verdict = answer.verdict().orElse(null);
    String failure =
        verdict instanceof ProblemJson problem && !UNDECIDED.contains(problem.code())
            ? problem.code()
            : AdminEvent.UNKNOWN;
    return new AdminOutcome(
        request.caller(),
        request.machine(),
        request.operation(),
        request.detail(),
        request
            .proposal()
            .or(
                () ->
                    verdict instanceof SubmittedChangeJson change
                        ? Optional.of(change.changeId())
                        : Optional.empty()),
        answer.status().code() < Status.BAD_REQUEST.code() ? AdminEvent.ACCEPTED : failure,
        answer.verdict().flatMap(AdminDoor::findAcceptedId),
        usage.takeUnjournaled(request.caller()));
  }

  private static Optional<Hash> findAcceptedId(Object verdict) {
    return switch (verdict) {
      case AcceptedJson accepted -> Optional.of(accepted.id());
      case RecordedVoteJson vote -> vote.id();
      case SubmittedChangeJson change -> change.transaction();
      default -> Optional.empty();
    };
  }

  /** Returns whether the events are durable within the timeout. They may still become so later. */
  private boolean tryJournalDurably(List<AdminEvent> events, Duration timeout) {
    try {
      return Boolean.TRUE.equals(
          Uninterruptibles.getUninterruptibly(
              journal.apply(events).toCompletableFuture(), timeout));
    } catch (ExecutionException | TimeoutException unconfirmed) {
      return false;
    }
  }

  private static Answer journalUnavailable() {
    String detail =
        "The request cannot be journaled, so nothing was done. See 'adn status', and try again.";
    return Problem.of(Status.UNAVAILABLE, "journal-unavailable", detail, "").toAnswer();
  }

  private static Answer outcomeUnknown(AdminCommand command) {
    return Problem.outcomeUnknown(command.adviceIfUnknown()).toAnswer();
  }
}
