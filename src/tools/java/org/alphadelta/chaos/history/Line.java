package org.alphadelta.chaos.history;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.Sha256;

/**
 * One JSON object of the history file, or an object inside it. The methods that read a field throw
 * {@link IllegalArgumentException} if the field is missing or has another type.
 */
record Line(ObjectNode json) {
  private static final String CHECK = "check";
  private static final int CHECK_BYTES = 8;

  /** Larger numbers are written as strings, because jq and JavaScript would round them. */
  private static final long LARGEST_NUMBER = 1L << 53;

  private static final ObjectMapper JSON =
      new ObjectMapper(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE).build())
                  .build())
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  static Line empty() {
    return new Line(JSON.createObjectNode());
  }

  static Optional<Line> parse(String text) {
    try {
      return JSON.readTree(text) instanceof ObjectNode object
          ? Optional.of(new Line(object))
          : Optional.empty();
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  /** Adds the digest of all fields, and returns the text of the line. */
  String sealed() {
    json.put(CHECK, digest());
    try {
      return JSON.writeValueAsString(json);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(e);
    }
  }

  boolean isSealed() {
    return json.path(CHECK).asText().equals(digest());
  }

  boolean looksLikeAnEntry() {
    return json.has(CHECK) || json.has("event");
  }

  private String digest() {
    ObjectNode fields = JSON.createObjectNode().setAll(json);
    fields.remove(CHECK);
    StringBuilder text = new StringBuilder();
    normalize(fields, text);
    return Sha256.plain(Bytes.utf8(text.toString())).bytes().slice(0, CHECK_BYTES).hex();
  }

  /** Writes a value in a form that depends neither on the order of fields nor on escapes. */
  private static void normalize(JsonNode value, StringBuilder to) {
    if (value.isObject()) {
      List<Map.Entry<String, JsonNode>> fields = new ArrayList<>(value.properties());
      fields.sort(Map.Entry.comparingByKey());
      to.append('{');
      fields.forEach(field -> normalize(field.getValue(), to.append(field.getKey()).append('=')));
      to.append('}');
    } else if (value.isArray()) {
      to.append('[');
      value.forEach(element -> normalize(element, to));
      to.append(']');
    } else if (value.isTextual()) {
      to.append(value.textValue().length()).append(':').append(value.textValue());
    } else {
      to.append(value.asText()).append(';');
    }
  }

  Line put(String field, String text) {
    json.put(field, text);
    return this;
  }

  Line put(String field, long number) {
    if (-LARGEST_NUMBER < number && number < LARGEST_NUMBER) {
      json.put(field, number);
    } else {
      json.put(field, Long.toString(number));
    }
    return this;
  }

  Line put(String field, boolean flag) {
    json.put(field, flag);
    return this;
  }

  Line put(String field, Labeled constant) {
    return put(field, constant.label());
  }

  Line put(String field, Hash hash) {
    return put(field, hash.hex());
  }

  Line put(String field, List<String> texts) {
    texts.forEach(json.putArray(field)::add);
    return this;
  }

  /** Adds an empty object as a field, and returns that object. */
  Line putObject(String field) {
    return new Line(json.putObject(field));
  }

  /** Appends an empty object to an array, and returns that object. */
  Line addObject(String field) {
    return new Line(json.withArrayProperty(field).addObject());
  }

  boolean has(String field) {
    return json.hasNonNull(field);
  }

  /** Reads a field that may be missing, with one of the other methods. */
  <T> Optional<T> optional(String field, Function<String, T> reader) {
    return has(field) ? Optional.of(reader.apply(field)) : Optional.empty();
  }

  OptionalLong optionalNumber(String field) {
    return has(field) ? OptionalLong.of(number(field)) : OptionalLong.empty();
  }

  String text(String field) {
    return require(field, json.path(field).isTextual()).textValue();
  }

  long number(String field) {
    JsonNode value = json.path(field);
    return value.isTextual()
        ? Long.parseLong(value.textValue())
        : require(field, value.isIntegralNumber() && value.canConvertToLong()).longValue();
  }

  int smallNumber(String field) {
    return Math.toIntExact(number(field));
  }

  boolean flag(String field) {
    return require(field, json.path(field).isBoolean()).booleanValue();
  }

  Hash hash(String field) {
    return Hash.ofHex(text(field));
  }

  <E extends Enum<E> & Labeled> E constant(String field, Class<E> family) {
    return Labeled.of(family, text(field)).orElseThrow(() -> wrong(field));
  }

  Line object(String field) {
    return new Line((ObjectNode) require(field, json.path(field).isObject()));
  }

  /** Returns the objects of an array, or none if the field is missing. */
  List<Line> objects(String field) {
    List<Line> objects = new ArrayList<>();
    for (JsonNode element : json.path(field)) {
      if (!(element instanceof ObjectNode object)) {
        throw wrong(field);
      }
      objects.add(new Line(object));
    }
    return objects;
  }

  private JsonNode require(String field, boolean fits) {
    if (!fits) {
      throw wrong(field);
    }
    return json.path(field);
  }

  static IllegalArgumentException wrong(String field) {
    return new IllegalArgumentException("its field '" + field + "' is missing or malformed");
  }
}
