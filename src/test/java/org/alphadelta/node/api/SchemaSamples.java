package org.alphadelta.node.api;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.node.api.json.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Makes values for the schemas of an OpenAPI document. They have what one healthy node does not
 * show: every variant and constant, the largest numbers, and each field present, null or absent.
 */
record SchemaSamples(JsonNode document) {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  List<JsonNode> of(JsonNode schema) {
    if (schema.has("$ref")) {
      return of(document.at(schema.path("$ref").asString().substring(1)));
    }
    if (schema.has("enum")) {
      return schema.path("enum").valueStream().toList();
    }
    JsonNode choices = schema.path(schema.has("oneOf") ? "oneOf" : "anyOf");
    if (choices.isArray()) {
      return choices.valueStream().flatMap(choice -> of(choice).stream()).toList();
    }
    JsonNode types = schema.path("type");
    return (types.isArray() ? types.valueStream() : Stream.of(types))
        .flatMap(type -> of(type.asString(), schema).stream())
        .toList();
  }

  private List<JsonNode> of(String type, JsonNode schema) {
    return switch (type) {
      case "null" -> List.of(NODES.nullNode());
      case "boolean" -> List.of(NODES.booleanNode(true), NODES.booleanNode(false));
      case "integer" ->
          List.of(
              NODES.numberNode(0),
              NODES.numberNode(
                  schema.path("format").asString().equals("int32")
                      ? Integer.MAX_VALUE
                      : Long.MAX_VALUE));
      // The first text matches the patterns of hashes, bytes and addresses.
      case "string" ->
          List.of(
              NODES.stringNode(
                  schema.path("then").has("pattern") ? "a1".repeat(32) : "M\u00fcller"));
      case "array" ->
          List.of(NODES.arrayNode(), NODES.arrayNode().addAll(of(schema.path("items"))));
      case "object" -> objects(schema);
      default -> List.of(Json.parse("{\"any\":[\"value\"]}"));
    };
  }

  /**
   * The first object has only its tag and the required keys. The others go through each key's
   * values.
   */
  private List<JsonNode> objects(JsonNode schema) {
    List<JsonNode> objects = new ArrayList<>();
    int count = 1;
    for (int i = 0; i < count; i++) {
      ObjectNode object = NODES.objectNode();
      for (var property : schema.path("properties").properties()) {
        List<JsonNode> values = of(property.getValue());
        count = Math.max(count, values.size());
        object.set(property.getKey(), values.get(i % values.size()));
      }
      objects.add(object);
    }
    ObjectNode least = objects.getFirst().deepCopy().asObject();
    Stream<String> required = schema.path("required").valueStream().map(JsonNode::asString);
    objects.addFirst(least.retain(Stream.concat(required, Stream.of("type")).toList()));
    return objects.stream().distinct().toList();
  }
}
