package org.alphadelta.api.routes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.CaseFormat;
import com.google.common.collect.ImmutableMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.api.http.Answer;
import org.alphadelta.api.http.Call;
import org.alphadelta.api.http.HttpOperation;
import org.alphadelta.api.http.Status;
import org.alphadelta.api.json.Json;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.AdminEvent;
import org.alphadelta.journal.AdminEvent.AdminOutcome;
import org.alphadelta.journal.AdminEvent.AdminRequested;
import org.alphadelta.log.LogLevels;

/**
 * Decides what the journal, which is public, may say about an admin request. Only listed arguments
 * of a listed form get in, so a new route or field reveals nothing.
 */
final class PublicRequest {
  private static final String FLAG = "true";

  private static final Map<String, String> ALWAYS =
      ImmutableMap.of(
          "ballot",
          "yes|no|abstain",
          "kind",
          "add|remove|replace|role|parameters",
          "chain",
          "alpha|delta",
          "name",
          AdminTokens.NAME,
          "level",
          String.join("|", LogLevels.LEVELS),
          "force",
          FLAG,
          "read_only",
          FLAG,
          "skip_closing",
          FLAG);

  /** By then the node has checked these values, and sends a transfer to its peers anyway. */
  private static final Map<String, String> IF_ACCEPTED =
      ImmutableMap.of("amount", "[0-9]{1,19}", "to", "\\w{1,100}", "logger", "[\\w.$-]{1,100}");

  /** The problems that a caller may get although its request was carried out. */
  private static final Set<String> UNDECIDED =
      Set.of("node-silent", "outcome-unknown", "id-unknown", "busy");

  private final ObjectNode arguments;
  private final AdminRequested event;

  PublicRequest(HttpOperation route, Call call, Call.Caller caller) {
    arguments = parsed(route.contract().request().isPresent() ? call.body() : Bytes.EMPTY);
    arguments.retain(
        route
            .contract()
            .request()
            .map(type -> Json.keys(type.asSubclass(Record.class)))
            .orElse(List.of()));
    call.path().forEach(arguments::put);
    call.text("skip_closing")
        .ifPresent(value -> arguments.put("skip_closing", value.isEmpty() ? FLAG : value));
    event =
        new AdminRequested(
            caller.name(),
            caller.machine(),
            CaseFormat.LOWER_CAMEL.to(CaseFormat.LOWER_HYPHEN, route.contract().id()),
            detail(false),
            hash(arguments, "proposal", "change"));
  }

  AdminRequested event() {
    return event;
  }

  AdminOutcome outcome(Answer answer, long skipped) {
    JsonNode body = parsed(answer.body());
    boolean isAccepted = answer.status().code() < Status.BAD_REQUEST.code();
    String code = body.path("code").asText(AdminEvent.UNKNOWN);
    String failure =
        answer.status() == Status.UNEXPECTED || UNDECIDED.contains(code)
            ? AdminEvent.UNKNOWN
            : code;
    return new AdminOutcome(
        event.caller(),
        event.machine(),
        event.operation(),
        detail(isAccepted),
        event.proposal().or(() -> hash(body, "change_id")),
        isAccepted ? AdminEvent.ACCEPTED : failure,
        hash(body, "id", "transaction"),
        skipped);
  }

  private String detail(boolean isAccepted) {
    return Stream.concat(
            ALWAYS.entrySet().stream(), IF_ACCEPTED.entrySet().stream().filter(any -> isAccepted))
        .filter(form -> arguments.path(form.getKey()).asText().matches(form.getValue()))
        .map(form -> form.getKey() + " " + arguments.path(form.getKey()).asText())
        .collect(Collectors.joining(", "));
  }

  private static Optional<Hash> hash(JsonNode json, String... keys) {
    return Stream.of(keys)
        .map(key -> json.path(key).asText().toLowerCase(Locale.ROOT))
        .filter(text -> text.matches("[0-9a-f]{64}"))
        .findFirst()
        .map(Hash::ofHex);
  }

  private static ObjectNode parsed(Bytes body) {
    try {
      return Json.parse(body.utf8());
    } catch (Json.MalformedException e) {
      return JsonNodeFactory.instance.objectNode();
    }
  }
}
