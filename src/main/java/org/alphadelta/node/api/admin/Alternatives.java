package org.alphadelta.node.api.admin;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.Tagged;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Describes a choice of records as {@code oneOf}, with the discriminator {@code type}. */
final class Alternatives {
  private static final String TAG = "type";

  /** A record with a tag. {@code name} is that of the schema which includes the tag. */
  record Variant(Class<?> type, String tag, String name) {}

  private final Set<Variant> used = new LinkedHashSet<>();

  /** Returns the variants of a sealed interface. */
  static List<Variant> of(Class<?> family) {
    JsonSubTypes declared = family.getDeclaredAnnotation(JsonSubTypes.class);
    return declared == null
        ? taggedVariants(List.of(family.getPermittedSubclasses()))
        : Stream.of(declared.value())
            .map(sub -> new Variant(sub.value(), sub.name(), JsonSchemas.name(sub.value())))
            .toList();
  }

  /** Returns variants that are written as {@link Tagged}. Elsewhere these records have no tag. */
  static List<Variant> taggedVariants(List<Class<?>> types) {
    return Json.mapList(
        types, type -> new Variant(type, Tagged.typeOf(type), "Tagged" + JsonSchemas.name(type)));
  }

  ObjectNode oneOf(List<Variant> variants) {
    used.addAll(variants);
    ObjectNode schema = JsonNodeFactory.instance.objectNode();
    // Not in the variants: a Rust client of openapi-generator 7.27.0 removes the tag before it
    // reads them, and would then miss a required field.
    schema.putArray("required").add(TAG);
    ObjectNode mapping =
        schema.putObject("discriminator").put("propertyName", TAG).putObject("mapping");
    for (Variant variant : variants) {
      String reference = "#/" + JsonSchemas.LOCATION + "/" + variant.name();
      schema.withArrayProperty("oneOf").addObject().put("$ref", reference);
      mapping.put(variant.tag(), reference);
    }
    return schema;
  }

  /** Adds the schema of each variant to the definitions, which must have that of its record. */
  void addDefinitions(ObjectNode definitions) {
    for (Variant variant : used) {
      ObjectNode schema =
          definitions.required(JsonSchemas.name(variant.type())).deepCopy().asObject();
      ObjectNode tag = schema.withObjectProperty("properties").putObject(TAG);
      tag.put("type", "string").putArray("enum").add(variant.tag());
      definitions.set(variant.name(), schema);
    }
    // A Jackson client accepts null in an optional field only if the choice itself has this mark.
    for (JsonNode optional : definitions.findValues("anyOf")) {
      String name = optional.findPath("$ref").asString("").replaceFirst(".*/", "");
      if (definitions.path(name).has("oneOf")) {
        definitions.withObjectProperty(name).put("x-nullable", true);
      }
    }
  }
}
