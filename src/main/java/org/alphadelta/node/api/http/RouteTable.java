package org.alphadelta.node.api.http;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.journal.JournalDamage;
import org.alphadelta.protocol.ledger.IndexUnavailable;
import org.alphadelta.storage.disk.StoreClosed;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * The routes of one HTTP port. It finds the first operation that matches a request, and turns
 * failures into problem details.
 */
public final class RouteTable {

  /** A request that waits longer for the node fails with the code {@code node-silent}. */
  private static final long ANSWER_SECONDS = 10;

  private final List<HttpOperation> operations;
  private final List<List<String>> templates;

  public RouteTable(List<HttpOperation> operations) {
    this.operations = List.copyOf(operations);
    this.templates = operations.stream().map(HttpOperation::templateSegments).toList();
  }

  /** The result of looking up a request's path in the route table. */
  sealed interface Found {
    record Route(HttpOperation operation, Map<String, String> parameters) implements Found {}

    record WrongMethod(String allowed) implements Found {}

    record NotFound() implements Found {}
  }

  Found find(String method, List<String> segments) {
    TreeSet<String> allowed = new TreeSet<>();
    for (int i = 0; i < operations.size(); i++) {
      HttpOperation operation = operations.get(i);
      Optional<Map<String, String>> parameters = HttpOperation.match(templates.get(i), segments);
      if (parameters.isPresent() && operation.method().name().equals(method)) {
        return new Found.Route(operation, parameters.get());
      }
      parameters.ifPresent(p -> allowed.add(operation.method().name()));
    }
    if (allowed.contains("GET")) {
      allowed.add("HEAD");
    }
    return allowed.isEmpty()
        ? new Found.NotFound()
        : new Found.WrongMethod(allowed.stream().collect(Collectors.joining(", ")));
  }

  static Answer wrongMethod(String method, String allowed) {
    return Problem.of(Status.METHOD_NOT_ALLOWED, "wrong-method", method, allowed)
        .toAnswer()
        .withHeader("Allow", allowed);
  }

  static Answer notFound(Call call) {
    return Problem.of(
            Status.NOT_FOUND,
            "no-such-route",
            Call.truncate("/" + String.join("/", call.segments())),
            "a route that this port serves")
        .withHint("GET /openapi.json lists the public routes")
        .toAnswer();
  }

  /** Runs an operation. A failure becomes an error response. */
  Answer runHandler(HttpOperation operation, Call call) {
    try {
      return findUnknownQuery(operation, call)
          .map(problem -> operation.handler().onMalformed(call, problem))
          .orElseGet(() -> operation.handler().handle(call));
    } catch (RuntimeException e) {
      return toErrorResponse(call, e);
    }
  }

  /** Waits for the node on a handler's thread. */
  public static <T> T await(CompletionStage<T> reply) {
    try {
      return reply.toCompletableFuture().orTimeout(ANSWER_SECONDS, TimeUnit.SECONDS).get();
    } catch (ExecutionException e) {
      throw new CompletionException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw Problem.of(Status.UNAVAILABLE, "busy", "The connection was closed.").toException();
    }
  }

  private static Optional<Problem> findUnknownQuery(HttpOperation operation, Call call) {
    List<String> known = operation.queries().stream().map(HttpOperation.Query::name).toList();
    for (String name : new TreeSet<>(call.query().keySet())) {
      if (!known.contains(name) && !known.contains(HttpOperation.Query.ANY)) {
        String expected = known.isEmpty() ? "no query parameters" : String.join(", ", known);
        return Optional.of(
            Problem.of(Status.BAD_REQUEST, "unknown-query", Call.truncate(name), expected));
      }
    }
    return Optional.empty();
  }

  /** Returns the failure that {@link #await} has wrapped, or else {@code failure} itself. */
  public static Throwable unwrapCause(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }

  /** Logs why a request has failed inside the node. */
  public static void logFailure(Call call, Throwable cause) {
    String request = call.method() + " /" + String.join("/", call.segments());
    if (cause instanceof TimeoutException) {
      // The node is busy or stopping. A stack trace would suggest a bug.
      LogCode.HTTP_REQUEST_FAILED.log("the request {} has timed out", request);
    } else {
      LogCode.HTTP_REQUEST_FAILED.log("the request {} has failed", request, cause);
    }
  }

  private Answer toErrorResponse(Call call, Throwable failure) {
    Throwable cause = unwrapCause(failure);
    if (cause instanceof ProblemException problem) {
      return problem.problem().toAnswer();
    }
    if (cause instanceof StoreDamage) {
      // The store has reported the damage, and the node is stopping.
      return Problem.of(
              Status.UNEXPECTED,
              "store-damaged",
              "The node's copy of this data is damaged. Ask another node.")
          .toAnswer();
    }
    if (cause instanceof IndexUnavailable unknown) {
      return Problem.of(
              Status.UNAVAILABLE,
              unknown.isBuilding() ? "index-building" : "index-damaged",
              unknown.detail())
          .withHint(
              unknown.isBuilding() ? "Try again later, or ask another node." : "Ask another node.")
          .toAnswer();
    }
    if (cause instanceof StoreClosed) {
      return Problem.of(
              Status.UNAVAILABLE,
              "node-silent",
              "The chain has just stopped on this node. Try again in a few seconds.")
          .toAnswer();
    }
    logFailure(call, cause);
    if (cause instanceof TimeoutException) {
      return Problem.of(
              Status.UNAVAILABLE,
              "node-silent",
              "The node did not respond in time. Try again in a few seconds.")
          .toAnswer();
    }
    if (cause instanceof JournalDamage damage) {
      return Problem.of(Status.UNEXPECTED, JournalDamage.CODE, damage.kind().toString())
          .withHint("Stop the node and run 'adn journal verify'.")
          .toAnswer();
    }
    return Problem.of(
            Status.UNEXPECTED,
            "unexpected",
            "The node failed to handle the request. See its log for the cause.")
        .toAnswer();
  }
}
