package org.alphadelta.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.alphadelta.api.http.Operation;
import org.alphadelta.api.json.Json;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OpenApiTest {
  /** Also writes the documents that {@code .ci/openapi} checks. */
  @ParameterizedTest
  @ValueSource(strings = {"public", "admin"})
  void describesEveryOperation(String name) throws IOException {
    ApiSchemas port = name.equals("admin") ? ApiSchemas.ADMIN : ApiSchemas.PUBLIC;
    Path directory = Files.createDirectories(Path.of("target/openapi"));
    Files.writeString(directory.resolve(name + ".json"), port.document.toPrettyString());

    assertThat(port.document.findValuesAsText("operationId"))
        .hasSameSizeAs(port.operations)
        .doesNotHaveDuplicates()
        .doesNotContain("");
    for (Operation operation : port.operations) {
      JsonNode described = port.described(operation);
      assertThat(described.path("summary").asText()).isEqualTo(operation.summary());
      assertThat(described.path("parameters").size())
          .isEqualTo(operation.pathParams().size() + operation.queries().size());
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
