package org.alphadelta.node.api.admin;

import com.fasterxml.classmate.ResolvedType;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.github.victools.jsonschema.generator.CustomDefinition;
import com.github.victools.jsonschema.generator.FieldScope;
import com.github.victools.jsonschema.generator.Option;
import com.github.victools.jsonschema.generator.OptionPreset;
import com.github.victools.jsonschema.generator.SchemaBuilder;
import com.github.victools.jsonschema.generator.SchemaGenerationContext;
import com.github.victools.jsonschema.generator.SchemaGenerator;
import com.github.victools.jsonschema.generator.SchemaGeneratorConfigBuilder;
import com.github.victools.jsonschema.generator.SchemaVersion;
import com.github.victools.jsonschema.module.jackson.JacksonOption;
import com.github.victools.jsonschema.module.jackson.JacksonSchemaModule;
import com.google.common.base.CaseFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.node.api.json.Json;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Derives JSON schemas from the API's Java record types, following the mapping rules of {@link
 * Json}. It keeps to the forms from which openapi-generator makes working clients.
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
          DisplayName.class,
          DisplayName.PATTERN,
          Address.class,
          "^[a-z]+1[0-9a-z]+$");

  static final String LOCATION = "components/schemas";

  /** Classes whose plain names would clash with another schema, or with a client's own class. */
  private static final Map<String, String> RENAMED =
      Map.of(
          "Ballot",
          "BallotChoice",
          "BlockId",
          "Anchor",
          "TransactionStatus",
          "TransactionStage",
          "NumberJson",
          "ConditionNumber",
          "PairJson",
          "ChainPair");

  private final Alternatives alternatives = new Alternatives();
  private final SchemaBuilder builder;

  JsonSchemas() {
    var config =
        new SchemaGeneratorConfigBuilder(SchemaVersion.DRAFT_2020_12, OptionPreset.PLAIN_JSON)
            .with(
                new JacksonSchemaModule(
                    JacksonOption.SKIP_SUBTYPE_LOOKUP, JacksonOption.IGNORE_TYPE_INFO_TRANSFORM))
            .with(Option.DEFINITIONS_FOR_ALL_OBJECTS, Option.FLATTENED_ENUMS_FROM_TOSTRING)
            .with(
                Option.INLINE_NULLABLE_SCHEMAS,
                Option.EXTRA_OPEN_API_FORMAT_VALUES,
                Option.ENUM_KEYWORD_FOR_SINGLE_VALUES)
            .without(Option.FLATTENED_OPTIONALS);
    config
        .forTypesInGeneral()
        .withPropertySorter((first, second) -> 0)
        .withDefinitionNamingStrategy((key, context) -> name(key.getType().getErasedType()))
        .withCustomDefinitionProvider(this::customDefinition);
    config
        .forFields()
        .withPropertyNameOverrideResolver(
            field -> PropertyNamingStrategies.SNAKE_CASE.nameForField(null, null, field.getName()))
        .withTargetTypeOverridesResolver(JsonSchemas::writtenType)
        .withRequiredCheck(field -> !mayBeAbsent(field) && !isOptionalInRequest(field))
        .withNullableCheck(
            field -> field.getRawMember().getType() == Optional.class && !mayBeAbsent(field));
    builder = new SchemaGenerator(config.build()).buildMultipleSchemaDefinitions();
  }

  /**
   * Returns a JSON Schema reference for a record type. The schema itself is generated later, by
   * {@link #generateDefinitions}.
   */
  ObjectNode referenceTo(Class<?> type) {
    return builder.createSchemaReference(type);
  }

  /** Returns the schema of a response. Several types must be written as {@code Tagged}. */
  ObjectNode oneOf(List<Class<?>> types) {
    List<ObjectNode> references = Json.mapList(types, this::referenceTo);
    return types.size() == 1
        ? references.getFirst()
        : alternatives.oneOf(Alternatives.taggedVariants(types));
  }

  /**
   * Returns the schemas of all record types that were passed to {@link #referenceTo}. Call this
   * method once, after the last call of {@link #referenceTo}.
   */
  ObjectNode generateDefinitions() {
    ObjectNode definitions = builder.collectDefinitions(LOCATION);
    alternatives.addDefinitions(definitions);
    definitions.forEachEntry((name, schema) -> addEnumConstantNames(name, (ObjectNode) schema));
    return definitions;
  }

  /** Puts an enum's name before its constants, because those of all enums share a scope in Go. */
  private static void addEnumConstantNames(String name, ObjectNode schema) {
    for (JsonNode label : schema.path("enum")) {
      String constant = CaseFormat.LOWER_HYPHEN.to(CaseFormat.UPPER_CAMEL, label.asString(""));
      schema.withArrayProperty("x-enum-varnames").add(name + constant);
    }
  }

  /** Returns a type's schema name, which is usually its class name without the suffix "Json". */
  static String name(Class<?> type) {
    return RENAMED.getOrDefault(type.getSimpleName(), type.getSimpleName().replace("Json", ""));
  }

  private static boolean isOptionalInRequest(FieldScope field) {
    return field.getRawMember().getType() == Optional.class
        && name(field.getRawMember().getDeclaringClass()).endsWith("Request");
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

  private @Nullable CustomDefinition customDefinition(
      ResolvedType type, SchemaGenerationContext context) {
    ObjectNode schema = JsonNodeFactory.instance.objectNode();
    if (type.isInterface() && type.getErasedType().isSealed()) {
      List<Alternatives.Variant> variants = Alternatives.of(type.getErasedType());
      variants.forEach(
          variant ->
              context.createDefinitionReference(context.getTypeContext().resolve(variant.type())));
      return new CustomDefinition(alternatives.oneOf(variants));
    }
    String pattern = PATTERNS.get(type.getErasedType());
    if (pattern == null) {
      return null;
    }
    // Validators apply a conditional pattern, and generators ignore it. With a plain one, a Go
    // client refuses every oneOf that contains an optional field of this type.
    schema.put("type", "string").putObject("if").put("type", "string");
    schema.putObject("then").put("pattern", pattern);
    return new CustomDefinition(schema);
  }
}
