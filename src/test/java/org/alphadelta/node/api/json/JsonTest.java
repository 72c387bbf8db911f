package org.alphadelta.node.api.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

class JsonTest {
  record Sample(
      long lastHeight,
      @Json.Numeric Optional<Long> round,
      ChainKind chain,
      List<Bytes> parts,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> note) {}

  record Primitives(int count, boolean remoteSigner, long height) {}

  private static final String TEXT =
      """
      {"last_height":"9007199254740993","round":null,"chain":"delta","parts":["01"]}""";

  @Test
  void writesWhatItReadAndIgnoresUnknownKeys() {
    Sample sample = Json.read(Json.parse(TEXT).put("added_later", 1), Sample.class);

    assertThat(sample.lastHeight()).isEqualTo((1L << 53) + 1);
    assertThat(Json.write(sample).utf8()).isEqualTo(TEXT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"count", "remote_signer", "height"})
  void aMissingNumberOrBooleanHasNoDefault(String field) {
    ObjectNode json = Json.toTree(new Primitives(1, true, 2)).asObject().without(field);

    assertThatThrownBy(() -> Json.read(json, Primitives.class))
        .isInstanceOfSatisfying(
            Json.MalformedException.class, e -> assertThat(e.field()).isEqualTo(field));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      {"last_height":null}   | last_height
      {"last_height":1.5}    | last_height
      {"last_height":" 1"}   | last_height
      {"last_height":["1"]}  | last_height
      {"chain":0}            | chain
      {"chain":" alpha"}     | chain
      {"parts":null}         | parts
      {"parts":[null]}       | parts
      {"parts":["01",12]}    | parts.1
      """)
  void namesTheInvalidField(String change, String field) {
    ObjectNode json = Json.parse(TEXT).setAll(Json.parse(change));

    assertThatThrownBy(() -> Json.read(json, Sample.class))
        .isInstanceOfSatisfying(
            Json.MalformedException.class, e -> assertThat(e.field()).startsWith(field));
  }
}
