package org.alphadelta.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.json.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class OpenApiTest {
  /** In a generated Java class, a field with such a name hides a package or a method. */
  private static final List<String> RESERVED_KEYS =
      List.of("java", "javax", "jakarta", "org", "com", "class");

  /** Types of the clients' languages and of their generated support code. */
  private static final List<String> RESERVED_TYPES =
      List.of(
          "Number Pair Object String List Map Set File Date Optional Option Result Error Field Configuration ApiClient ApiResponse"
              .split(" "));

  /** The cheap part of {@code .ci/campaign once breadth:clients}. */
  @ParameterizedTest
  @ValueSource(strings = {"/openapi.json", "/v1/admin/openapi.json"})
  void usesOnlyFormsThatGiveWorkingClients(String path) {
    JsonNode document = ApiSchemas.of(path).document;

    assertThat(document.at("/components/schemas").propertyStream().map(Map.Entry::getKey))
        .doesNotContainAnyElementsOf(RESERVED_TYPES)
        .allMatch(name -> name.matches("[A-Z][A-Za-z]+"), "is not numbered after a clash");
    assertThat(document.findValues("x-enum-varnames").stream().flatMap(JsonNode::valueStream))
        .doesNotHaveDuplicates()
        .noneMatch(constant -> document.at("/components/schemas").has(constant.asString()));
    checkForms(document, document);
  }

  private static void checkForms(JsonNode document, JsonNode schema) {
    if (schema.path("type").toString().matches("\\[?\"integer\".*")) {
      assertThat(schema.path("format").asString()).as("%s", schema).isIn("int32", "int64");
    }
    if (schema.has("const") || schema.has("enum")) {
      assertThat(schema.path("type").asString()).as("%s", schema).isEqualTo("string");
    }
    if (schema.has("anyOf")) {
      assertThat(schema.path("anyOf")).hasSize(2).contains(Json.parse("{\"type\":\"null\"}"));
    }
    for (JsonNode choice : schema.path("oneOf")) {
      JsonNode variant = document.at(choice.path("$ref").asString().substring(1));
      String tag = variant.at("/properties/type/enum/0").asString();
      assertThat(schema.at("/discriminator/mapping").path(tag)).isEqualTo(choice.path("$ref"));
      assertThat(variant.path("required")).noneMatch(key -> key.asString().equals("type"));
    }
    assertThat(schema.has("type") && schema.has("pattern")).as("%s", schema).isFalse();
    assertThat(RESERVED_KEYS).noneMatch(schema.path("properties")::has);
    schema.forEach(part -> checkForms(document, part));
  }

  @Test
  void aBlocksTimeHas64Bits() {
    JsonNode header = ApiSchemas.PUBLIC.document.at("/components/schemas/Header/properties");

    assertThat(header.at("/time_millis/format").asString()).isEqualTo("int64");
  }

  /** Also writes the documents that {@code .ci/openapi} checks. */
  @ParameterizedTest
  @ValueSource(strings = {"public", "admin"})
  void describesEveryOperation(String name) throws IOException {
    ApiSchemas port = name.equals("admin") ? ApiSchemas.ADMIN : ApiSchemas.PUBLIC;
    Path directory = Files.createDirectories(Path.of("target/openapi"));
    Files.writeString(directory.resolve(name + ".json"), port.document.toPrettyString());

    assertThat(port.document.findValuesAsString("operationId"))
        .hasSameSizeAs(port.operations)
        .doesNotHaveDuplicates()
        .doesNotContain("");
    for (HttpOperation operation : port.operations) {
      JsonNode described = port.described(operation);
      assertThat(described.path("summary").asString()).isEqualTo(operation.summary());
      int prefer = operation.contract().id().startsWith("broadcast") ? 1 : 0;
      assertThat(described.path("parameters").size())
          .isEqualTo(operation.pathParams().size() + operation.queries().size() + prefer);
      assertThat(described.path("responses")).allMatch(response -> response.has("content"));
    }
  }

  @ParameterizedTest(name = "{0} {1}: {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Account  | {"balance":"1","next_sequence":"0"}         | true
          Account  | {"balance":1,"next_sequence":"0"}           | false
          Account  | {"balance":null,"next_sequence":"0"}        | false
          Account  | {"balance":"1"}                             | false
          Account  | {"balance":"1","next_sequence":"0","x":1}   | false
          Accepted | {"id":"12"}                                 | false
          Missing  | {"validator":"ax1q","silent_seconds":1}     | true
          Missing  | {"validator":"ax1q","silent_seconds":null}  | true
          Missing  | {"validator":"ax1q","silent_seconds":"1"}   | false
          Missing  | {"validator":"ax1q"}                        | false
          Ready    | {"ready":true}                              | true
          Ready    | {"ready":true,"conditions":null}            | false
          Ready    | {"ready":true,"conditions":[null]}          | false
          """)
  void schemasFixKeysTypesAndNulls(String name, String json, boolean isValid) {
    JsonNode schema = Json.parse("{}").put("$ref", "#/components/schemas/" + name);

    assertThat(ApiSchemas.PUBLIC.violations(schema, json).isEmpty()).isEqualTo(isValid);
  }
}
