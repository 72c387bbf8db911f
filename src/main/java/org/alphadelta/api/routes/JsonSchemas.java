package org.alphadelta.api.routes;

import com.fasterxml.classmate.ResolvedType;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.victools.jsonschema.generator.CustomDefinition;
import com.github.victools.jsonschema.generator.FieldScope;
import com.github.victools.jsonschema.generator.Option;
import com.github.victools.jsonschema.generator.OptionPreset;
import com.github.victools.jsonschema.generator.SchemaBuilder;
import com.github.victools.jsonschema.generator.SchemaGenerationContext;
import com.github.victools.jsonschema.generator.SchemaGenerator;
import com.github.victools.jsonschema.generator.SchemaGeneratorConfigBuilder;
import com.github.victools.jsonschema.generator.SchemaVersion;
import com.github.victools.jsonschema.module.jackson.JacksonModule;
import com.github.victools.jsonschema.module.jackson.JacksonOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.StateApi.StateValueJson;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.governance.Ballot;
import org.jspecify.annotations.Nullable;

/**
 * Derives JSON schemas from the API's Java record types, following the mapping rules of {@link
 * Json}.
 */
final class JsonSchemas {
  private static final Map<Class<?>, String> PATTERNS =
      Map.of(
          Hash.class,
          "^[0-9a-f]{64}$",
          PublicKey.class,
          "^[0-9a-f]{64}$",
          Bytes.class,
          "^[0-9a-f]*$",
          Address.class,
          "^[a-z]+1[0-9a-z]+$");

  private final SchemaBuilder builder;

  JsonSchemas() {
    var config =
        new SchemaGeneratorConfigBuilder(SchemaVersion.DRAFT_2020_12, OptionPreset.PLAIN_JSON)
            .with(new JacksonModule(JacksonOption.INLINE_TRANSFORMED_SUBTYPES))
            .with(Option.DEFINITIONS_FOR_ALL_OBJECTS, Option.FLATTENED_ENUMS_FROM_TOSTRING)
            .with(Option.INLINE_NULLABLE_SCHEMAS)
            .without(Option.FLATTENED_OPTIONALS);
    config
        .forTypesInGeneral()
        .withPropertySorter((first, second) -> 0)
        .withDefinitionNamingStrategy((key, context) -> name(key.getType().getErasedType()))
        .withCustomDefinitionProvider(JsonSchemas::definition);
    config
        .forFields()
        .withPropertyNameOverrideResolver(
            field -> PropertyNamingStrategies.SnakeCaseStrategy.INSTANCE.translate(field.getName()))
        .withTargetTypeOverridesResolver(JsonSchemas::writtenType)
        .withRequiredCheck(field -> !mayBeAbsent(field))
        .withNullableCheck(
            field -> field.getRawMember().getType() == Optional.class && !mayBeAbsent(field));
    builder = new SchemaGenerator(config.build()).buildMultipleSchemaDefinitions();
  }

  /**
   * Returns a JSON Schema reference for a record type. The schema itself is generated later, by
   * {@link #definitions}.
   */
  ObjectNode of(Class<?> type) {
    return builder.createSchemaReference(type);
  }

  ObjectNode anyOf(List<Class<?>> types) {
    if (types.size() == 1) {
      return of(types.getFirst());
    }
    ObjectNode schema = JsonNodeFactory.instance.objectNode();
    schema.putArray("anyOf").addAll(Json.list(types, this::of));
    return schema;
  }

  /**
   * Returns the schemas of all record types that were passed to {@link #of}. Call this method once,
   * after the last call of {@link #of}.
   */
  ObjectNode definitions() {
    return builder.collectDefinitions("components/schemas");
  }

  /**
   * Returns a type's schema name, which is its class name without the suffix "Json". The enum
   * {@code Ballot} gets a different name, because it would clash with {@code BallotJson}.
   */
  private static String name(Class<?> type) {
    return type == Ballot.class ? "BallotChoice" : type.getSimpleName().replace("Json", "");
  }

  private static boolean mayBeAbsent(FieldScope field) {
    return field.getAnnotation(JsonInclude.class) != null;
  }

  /**
   * Returns the type that a field has in JSON. An {@code Optional} is unwrapped, and a {@code long}
   * becomes a string unless it is marked as {@link Json.Numeric}.
   */
  private static @Nullable List<ResolvedType> writtenType(FieldScope field) {
    ResolvedType type = field.getType();
    if (type.isInstanceOf(Optional.class)) {
      type = field.getTypeParameterFor(Optional.class, 0);
    }
    boolean isLong = type.isInstanceOf(long.class) || type.isInstanceOf(Long.class);
    if (isLong && field.getAnnotation(Json.Numeric.class) == null) {
      type = field.getContext().resolve(String.class);
    }
    return type.equals(field.getType()) ? null : List.of(type);
  }

  private static @Nullable CustomDefinition definition(
      ResolvedType type, SchemaGenerationContext context) {
    ObjectNode schema = JsonNodeFactory.instance.objectNode();
    if (type.getErasedType() == StateValueJson.class) {
      for (Class<?> value : StateValueJson.class.getPermittedSubclasses()) {
        schema
            .withArrayProperty("anyOf")
            .add(context.createDefinitionReference(context.getTypeContext().resolve(value)));
      }
      return new CustomDefinition(schema);
    }
    String pattern = PATTERNS.get(type.getErasedType());
    return pattern == null
        ? null
        : new CustomDefinition(schema.put("type", "string").put("pattern", pattern));
  }
}
