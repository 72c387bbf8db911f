package org.alphadelta.node.api.admin;

import com.google.common.base.Preconditions;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.http.ProblemException;
import org.alphadelta.node.api.json.AccessApi.Scope;
import org.alphadelta.node.runtime.RequestDeadline;

/**
 * A route of the admin port, with the scope that a token needs for it. Only {@link AdminDoor} turns
 * it into an operation that a port can serve.
 */
sealed interface AdminRoute {
  Scope scope();

  /** Returns the route's path and description. */
  HttpOperation operation();

  /** A GET route, which changes nothing and is not journaled. */
  record Query(Scope scope, HttpOperation operation) implements AdminRoute {
    public Query {
      Preconditions.checkArgument(
          operation.method() == HttpOperation.Method.GET, "a query must use GET");
    }
  }

  /**
   * A POST route.
   *
   * @param parser changes nothing, and throws a {@link ProblemException} for a malformed request
   */
  record Change(Scope scope, HttpOperation operation, Function<Call, Parsed> parser)
      implements AdminRoute {}

  /** A command, and the action that carries it out. */
  record Parsed(AdminCommand command, Supplier<Answer> action) {}

  /** Returns a route that every valid token may read. */
  static AdminRoute readOnly(HttpOperation operation) {
    return new Query(Scope.READ, operation);
  }

  /** Returns a route whose action sees only the parsed command, so it does what was journaled. */
  static <C extends AdminCommand> AdminRoute change(
      Scope scope,
      HttpOperation operation,
      Function<Call, C> parser,
      BiFunction<C, RequestDeadline, Answer> action) {
    return new Change(
        scope,
        operation,
        call -> {
          C command = parser.apply(call);
          return new Parsed(command, () -> action.apply(command, call.deadline()));
        });
  }

  /** Describes a {@link Change}. The path continues {@code /v1/admin}. */
  static HttpOperation post(String path, String summary, HttpOperation.Body body) {
    return HttpOperation.post(
        "/v1/admin" + path,
        summary,
        body,
        call -> {
          throw new IllegalStateException("a command has bypassed AdminDoor");
        });
  }
}
