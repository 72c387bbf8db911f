package org.alphadelta.node.api.admin;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.EventStream;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.http.WaitingRequests;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.NodeApi.LiveJson;
import org.alphadelta.node.api.json.NodeApi.ReadyJson;
import org.alphadelta.node.api.json.RequestApi.ProblemJson;
import org.alphadelta.node.api.routes.ChainRoutes;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Generates the OpenAPI 3.1 document of a port from its operations and their JSON records. */
public final class OpenApi {
  /** The operations that read an index of the blocks. */
  private static final List<String> INDEXED =
      List.of("getBlock", "getTransaction", "listTransfers", "search");

  /** The operations whose clients may wait for the outcome. */
  private static final List<String> AWAITABLE = List.of("broadcastTransaction", "broadcastBatch");

  private final boolean isAdmin;
  private final List<HttpOperation> operations;
  private @Nullable Answer cached;

  private OpenApi(
      String path,
      boolean isAdmin,
      List<HttpOperation> others,
      UnaryOperator<HttpOperation> guard) {
    this.isAdmin = isAdmin;
    this.operations = new ArrayList<>(others);
    operations.add(
        guard.apply(
            HttpOperation.get(path, "Get this OpenAPI document", call -> serveDocument())
                .withOperationId("getOpenApi")
                .withResponseMediaType(Answer.JSON)));
  }

  /**
   * Returns the route {@code /openapi.json} of the public port. The document that it serves
   * describes the routes in {@code others} and the route {@code /openapi.json} itself.
   */
  public static HttpOperation endpoint(List<HttpOperation> others) {
    return new OpenApi("/openapi.json", false, others, open -> open).operations.getLast();
  }

  static HttpOperation adminEndpoint(List<HttpOperation> others, AdminDoor door) {
    return new OpenApi(
            "/v1/admin/openapi.json",
            true,
            others,
            own -> door.toGuardedOperation(AdminRoute.readOnly(own)))
        .operations.getLast();
  }

  /**
   * Returns the OpenAPI document. It is generated on the first request, so that generating it does
   * not slow down the node's start-up.
   */
  private synchronized Answer serveDocument() {
    if (cached == null) {
      cached = Answer.ok(buildDocument());
    }
    return cached;
  }

  private ObjectNode buildDocument() {
    JsonSchemas schemas = new JsonSchemas();
    ObjectNode document = JsonNodeFactory.instance.objectNode().put("openapi", "3.1.0");
    ObjectNode info = document.putObject("info").put("version", "1");
    info.put("title", isAdmin ? "adn admin API" : "adn");
    info.put("description", "Heights, credits and sequence numbers are decimal strings.");
    info.putObject("license").put("name", "Apache-2.0").put("identifier", "Apache-2.0");
    document.putArray("servers").addObject().put("url", "/");
    ArrayNode security = document.putArray("security");
    for (HttpOperation operation : operations) {
      String method = operation.method().name().toLowerCase(Locale.ROOT);
      ObjectNode path =
          document.withObjectProperty("paths").withObjectProperty(operation.template());
      addOperation(operation, path.putObject(method), schemas);
    }
    ObjectNode components =
        document.putObject("components").set("schemas", schemas.generateDefinitions());
    if (isAdmin) {
      security.addObject().putArray("token");
      components.withObject("/securitySchemes/token").put("type", "http").put("scheme", "bearer");
    }
    return document;
  }

  private static void addOperation(HttpOperation operation, ObjectNode json, JsonSchemas schemas) {
    HttpOperation.Contract contract = operation.contract();
    json.put("operationId", contract.id()).put("summary", operation.summary());
    ArrayNode parameters = json.putArray("parameters");
    for (String name : operation.pathParams()) {
      addParameter(parameters, name, "path").put("required", true);
    }
    for (HttpOperation.Query query : operation.queries()) {
      addParameter(parameters, query.name(), "query").put("description", query.meaning());
    }
    // A generated client sends the first media type.
    List<String> types = new ArrayList<>(operation.body().contentTypes());
    types.sort(Comparator.comparing(type -> !type.equals(Answer.JSON)));
    for (String type : types) {
      ObjectNode body = json.withObjectProperty("requestBody").put("required", true);
      addContent(
          body,
          type,
          type.equals(Answer.JSON)
              ? schemas.referenceTo(contract.request().orElseThrow())
              : untypedSchema(type));
    }
    boolean isPost = operation.method() == HttpOperation.Method.POST;
    ObjectNode success = addResponse(json, isPost ? "202" : "200", isPost ? "Accepted" : "OK");
    addSuccessContent(contract, success, schemas);
    if (AWAITABLE.contains(contract.id())) {
      addWaitHeaders(parameters, success);
    }
    if (contract.responses().contains(LiveJson.class)) {
      ObjectNode hung =
          addResponse(json, "503", "A disk or an actor has not responded for a minute");
      addContent(hung, Answer.JSON, schemas.referenceTo(LiveJson.class));
      addContent(hung, Answer.PROBLEM_JSON, schemas.referenceTo(ProblemJson.class));
    }
    if (contract.responses().contains(ReadyJson.class)) {
      ObjectNode notReady = addResponse(json, "503", "The node is not ready or did not respond");
      addContent(notReady, Answer.JSON, schemas.referenceTo(ReadyJson.class));
      addContent(notReady, Answer.PROBLEM_JSON, schemas.referenceTo(ProblemJson.class));
    }
    if (INDEXED.contains(contract.id())) {
      addContent(
          addResponse(
              json,
              "503",
              "The node cannot tell, for example because of index-building or index-damaged. This never means 'not found'"),
          Answer.PROBLEM_JSON,
          schemas.referenceTo(ProblemJson.class));
    }
    addContent(
        addResponse(json, "4XX", "The request was refused"),
        Answer.PROBLEM_JSON,
        schemas.referenceTo(ProblemJson.class));
    addContent(
        addResponse(json, "5XX", "The node is unavailable or failed"),
        Answer.PROBLEM_JSON,
        schemas.referenceTo(ProblemJson.class));
  }

  private static void addWaitHeaders(ArrayNode parameters, ObjectNode success) {
    addParameter(parameters, WaitingRequests.PREFER, "header")
        .put(
            "description",
            "With wait=SECONDS, the node responds once the accepted transactions are final or dropped, but waits for at most "
                + WaitingRequests.MAX_SECONDS
                + " seconds. A result without a height is not known to be final.");
    success
        .putObject("headers")
        .putObject(WaitingRequests.APPLIED)
        .put("description", "wait=SECONDS if the node has let the request wait.")
        .putObject("schema")
        .put("type", "string");
  }

  private static void addSuccessContent(
      HttpOperation.Contract contract, ObjectNode success, JsonSchemas schemas) {
    if (contract.mediaType().filter(EventStream.MEDIA_TYPE::equals).isPresent()) {
      success.put(
          "description", "Server-sent events. x-event-data lists the schemas of their data.");
      success
          .putArray("x-event-data")
          .addAll(Json.mapList(contract.responses(), schemas::referenceTo));
      addContent(success, EventStream.MEDIA_TYPE, untypedSchema(EventStream.MEDIA_TYPE));
      return;
    }
    if (!contract.responses().isEmpty()) {
      addContent(success, Answer.JSON, schemas.oneOf(contract.responses()));
    }
    contract.mediaType().ifPresent(type -> addContent(success, type, untypedSchema(type)));
  }

  private static ObjectNode addParameter(ArrayNode parameters, String name, String location) {
    ObjectNode parameter = parameters.addObject().put("name", name).put("in", location);
    parameter.putObject("schema").put("type", "string");
    return parameter;
  }

  private static ObjectNode addResponse(ObjectNode operation, String status, String description) {
    return operation
        .withObjectProperty("responses")
        .putObject(status)
        .put("description", description);
  }

  private static void addContent(ObjectNode message, String mediaType, ObjectNode schema) {
    message.withObjectProperty("content").putObject(mediaType).set("schema", schema);
  }

  /** Returns the OpenAPI schema for a request or response body that no Java record describes. */
  private static ObjectNode untypedSchema(String mediaType) {
    ObjectNode schema = JsonNodeFactory.instance.objectNode();
    if (mediaType.equals(ChainRoutes.BINARY)) {
      schema.put("format", "binary");
    }
    return mediaType.equals(Answer.JSON)
        ? schema.put("type", "object").put("additionalProperties", true)
        : schema.put("type", "string").put("contentMediaType", mediaType);
  }
}
