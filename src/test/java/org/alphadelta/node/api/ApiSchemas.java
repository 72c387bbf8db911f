package org.alphadelta.node.api;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.alphadelta.core.Bytes;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.node.api.admin.AccessRoutes;
import org.alphadelta.node.api.admin.AdminRoutes;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.json.AccessApi.Scope;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.protocol.ledger.pool.Source;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Validates responses against the OpenAPI document of one port. Unknown keys are errors too. */
public final class ApiSchemas {
  private static final FakeNode NODE = new FakeNode();
  static final ApiSchemas PUBLIC =
      new ApiSchemas(RestServer.endpoints(NODE, NodeEvents.codecs(), List.of()));
  static final ApiSchemas ADMIN =
      new ApiSchemas(new AdminRoutes(NODE, AccessRoutes.forDocumentation()).endpoints());

  final List<HttpOperation> operations;
  final ObjectNode document;
  private final Map<JsonNode, Schema> compiled = new ConcurrentHashMap<>();

  private ApiSchemas(List<HttpOperation> operations) {
    this.operations = operations;
    Call call =
        new Call(
            "GET", List.of(), Map.of(), Map.of(), "", Bytes.EMPTY, Optional.empty(), Source.LOCAL);
    Call.Caller reader = new Call.Caller("reader", "", Set.of(Scope.READ), () -> true);
    Bytes body =
        operations
            .getLast()
            .handler()
            .handle(call.withCaller(reader, RequestDeadline.NEVER))
            .body();
    this.document = Json.parse(body.utf8());
  }

  /** Returns the OpenAPI documents of both ports. */
  public static List<JsonNode> documents() {
    return List.of(PUBLIC.document, ADMIN.document);
  }

  static ApiSchemas of(String path) {
    return path.startsWith("/v1/admin/") ? ADMIN : PUBLIC;
  }

  Optional<HttpOperation> operation(String method, String path) {
    List<String> segments = List.of(path.substring(1).split("/"));
    return operations.stream()
        .filter(operation -> operation.method().name().equals(method))
        .filter(
            operation -> HttpOperation.match(operation.templateSegments(), segments).isPresent())
        .findFirst();
  }

  JsonNode described(HttpOperation operation) {
    String method = operation.method().name().toLowerCase(Locale.ROOT);
    return document.path("paths").path(operation.template()).path(method);
  }

  /** Returns how {@code body} violates the schema for the response's route, status and type. */
  static List<String> violations(HttpResponse<?> response, String body) {
    String path = response.uri().getPath();
    ApiSchemas port = of(path);
    Optional<HttpOperation> operation = port.operation(response.request().method(), path);
    if (operation.isEmpty() || response.statusCode() == 304) {
      return List.of();
    }
    String type = response.headers().firstValue("Content-Type").orElse("").split(";", 2)[0];
    JsonNode all = port.described(operation.get()).path("responses");
    String status = Integer.toString(response.statusCode());
    JsonNode content = all.path(all.has(status) ? status : status.charAt(0) + "XX").path("content");
    if (!content.has(type)) {
      return List.of("the OpenAPI document has no " + type + " response with status " + status);
    }
    return type.endsWith("json")
        ? port.violations(content.path(type).path("schema"), body)
        : List.of();
  }

  List<String> violations(JsonNode schema, String body) {
    return compiled.computeIfAbsent(schema, this::compile).validate(Json.parse(body)).stream()
        .map(Object::toString)
        .toList();
  }

  private Schema compile(JsonNode schema) {
    ObjectNode root = schema.deepCopy().asObject();
    root.set("components", document.path("components").deepCopy());
    forbidUnknownKeys(root);
    return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12).getSchema(root);
  }

  /** A part of an {@code allOf} stays open, because the other parts add keys to it. */
  private static void forbidUnknownKeys(JsonNode schema) {
    schema.properties().stream()
        .filter(entry -> entry.getKey().equals("allOf"))
        .forEach(
            entry -> entry.getValue().forEach(part -> ((ObjectNode) part).put("$comment", "open")));
    schema.forEach(ApiSchemas::forbidUnknownKeys);
    if (schema.has("$ref") && !schema.has("$comment")) {
      ((ObjectNode) schema).put("unevaluatedProperties", false);
    }
  }
}
