package org.alphadelta.node.api.http;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.node.api.json.AccessApi.Scope;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.cluster.machine.AdminRequest;
import org.alphadelta.node.cluster.machine.HolderPort;
import org.alphadelta.node.runtime.RequestDeadline;

/** Both ends of an HTTP request that a standby passes to the machine that holds the seat. */
public final class Forwarding {
  private Forwarding() {}

  /** Returns the holder's answer to a call that this machine's port has admitted. */
  public static Answer forwardToHolder(HolderPort holder, Call call) {
    AdminRequest request =
        new AdminRequest(
            call.method().equals("HEAD") ? "GET" : call.method(),
            call.segments(),
            Json.mapList(
                call.query().entrySet(),
                one -> new AdminRequest.QueryParameter(one.getKey(), one.getValue())),
            call.contentType(),
            call.body(),
            call.caller().map(Call.Caller::name).orElse(""),
            call.caller().map(Call.Caller::machine).orElse(""));
    return switch (holder.forward(request, revocableDeadline(call))) {
      case HolderPort.AdminResponse response ->
          Answer.of(Status.of(response.status()), response.contentType(), response.body());
      case HolderPort.Unanswered why -> toProblem(why).toAnswer();
    };
  }

  /**
   * Returns the call's deadline, which also passes when its token is revoked. The holder knows no
   * tokens, and a request may wait seconds for a holder.
   */
  private static RequestDeadline revocableDeadline(Call call) {
    BooleanSupplier isValid = call.caller().orElseThrow().isValid();
    MonotonicClock clock = call.deadline().clock();
    return new RequestDeadline(
        () -> isValid.getAsBoolean() ? clock.nanos() : Long.MAX_VALUE, call.deadline().atMillis());
  }

  private static Problem toProblem(HolderPort.Unanswered why) {
    return switch (why) {
      case NO_HOLDER ->
          Problem.of(
              Status.UNAVAILABLE,
              "no-holder",
              "Cannot reach a machine that holds the seat, so nothing was signed. Run 'adn cluster status', and try again.");
      case OUTCOME_UNKNOWN ->
          Problem.outcomeUnknown("The machine that holds the seat has not answered.");
    };
  }

  /**
   * Answers a standby's request from {@code routes}. The standby has checked the token and its
   * scope. Blocks.
   */
  public static HolderPort.AdminResponse serveForwarded(
      RouteTable routes, AdminRequest request, RequestDeadline deadline) {
    Map<String, String> query = new TreeMap<>();
    request.query().forEach(one -> query.put(one.name(), one.value()));
    Answer answer =
        runMatchingRoute(
            routes,
            new Call(
                request.method(),
                request.segments(),
                Map.of(),
                query,
                request.contentType(),
                request.body(),
                Optional.empty(),
                false,
                Optional.of(
                    new Call.Caller(request.caller(), request.machine(), Scope.NAMED, () -> true)),
                deadline,
                Turn.UNLIMITED));
    return new HolderPort.AdminResponse(
        answer.status().code(), answer.contentType(), answer.body());
  }

  private static Answer runMatchingRoute(RouteTable routes, Call call) {
    if (!(routes.find(call.method(), call.segments()) instanceof RouteTable.Found.Route route)) {
      return RouteTable.notFound(call);
    }
    int maxBytes = route.operation().body().maxBytes();
    // Like a port, this ignores a body where the route takes none.
    return maxBytes > 0 && call.body().length() > maxBytes
        ? Problem.bodyTooLarge(maxBytes).toAnswer()
        : routes.runHandler(route.operation(), call.withPathParams(route.parameters()));
  }
}
