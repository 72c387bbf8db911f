package org.alphadelta.node.api.json;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.google.common.primitives.Primitives;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.Rationale;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.ClassIntrospector;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.ser.std.ToStringSerializerBase;

/**
 * Reads and writes the records of this package.
 *
 * <ul>
 *   <li>Keys are the component names in snake case, in the order of declaration.
 *   <li>A {@code long} is a decimal string, because JavaScript rounds numbers above 2^53. {@link
 *       Numeric} marks the exceptions.
 *   <li>Hashes, keys and bytes are hexadecimal strings. Addresses are Bech32m. Enums are labels.
 *   <li>An empty {@code Optional} is {@code null}. With {@code JsonInclude} its key is left out.
 *   <li>Reading ignores unknown keys. Every component that is not an {@code Optional} is required.
 * </ul>
 */
public final class Json {
  private static final int MAX_DEPTH = 16;

  /** Bounds the memory of {@link #parseAll}. A full block has about 350,000 tokens. */
  private static final int MAX_SAVED_TOKENS = 1_000_000;

  private static final ObjectMapper MAPPER = createMapper();
  private static final Map<Class<?>, String> FORMS =
      Map.of(
          Hash.class,
          "64 hexadecimal digits",
          DisplayName.class,
          "a name of up to 24 lower-case letters, digits and hyphens that is not reserved",
          Rationale.class,
          "a title of 1 to 80 bytes and a reason of up to 500, each one line of visible text",
          Bytes.class,
          "hexadecimal digits",
          List.class,
          "a list of valid items",
          boolean.class,
          "true or false",
          long.class,
          "a whole number");

  /** Marks a {@code long} that is written as a JSON number instead of a string. */
  @Retention(RetentionPolicy.RUNTIME)
  @JacksonAnnotationsInside
  @JsonFormat(shape = JsonFormat.Shape.NUMBER)
  public @interface Numeric {}

  /**
   * Thrown if the input is not JSON or does not match the expected record type. The message never
   * quotes the input.
   */
  public static final class MalformedException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;
    private final String field;

    private MalformedException(String field) {
      super(
          field.isEmpty()
              ? "the body is not a JSON object"
              : "the JSON field '" + field + "' is missing or invalid");
      this.field = field;
    }

    /** Returns the dotted path of the invalid field, or "" if the input as a whole is invalid. */
    public String field() {
      return field;
    }
  }

  private Json() {}

  /** Returns the value as compact JSON in UTF-8. */
  public static Bytes write(Object value) {
    return Bytes.of(MAPPER.writeValueAsBytes(value));
  }

  /** Returns the value as a JSON tree, for callers that add keys or print it themselves. */
  public static JsonNode toTree(Object value) {
    return MAPPER.valueToTree(value);
  }

  /**
   * Parses a JSON object without binding it to a record.
   *
   * @throws MalformedException if the text is not exactly one JSON object
   */
  public static ObjectNode parse(String text) {
    try {
      if (MAPPER.readTree(text) instanceof ObjectNode object) {
        return object;
      }
    } catch (JacksonException e) {
      throw new MalformedException("");
    }
    throw new MalformedException("");
  }

  /**
   * Parses a series of JSON objects from an untrusted source, such as saved responses.
   *
   * @throws MalformedException if there are more than {@code most} objects, or anything else, or if
   *     an object repeats a key
   */
  public static List<JsonNode> parseAll(Bytes content, int most) {
    List<JsonNode> objects = new ArrayList<>();
    JsonFactory strict =
        JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .streamReadConstraints(
                StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_DEPTH)
                    .maxTokenCount(MAX_SAVED_TOKENS)
                    .build())
            .build();
    JsonMapper mapper =
        JsonMapper.builder(strict).disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();
    try (JsonParser in = mapper.createParser(content.toArray())) {
      while (in.nextToken() != null) {
        if (!in.hasToken(JsonToken.START_OBJECT) || objects.size() == most) {
          throw new MalformedException("");
        }
        objects.add(mapper.readTree(in));
      }
    } catch (JacksonException e) {
      throw new MalformedException("");
    }
    return objects;
  }

  /**
   * Parses a JSON object into a record.
   *
   * @throws MalformedException if the text is not JSON, or a field is missing or invalid
   */
  public static <T> T read(String text, Class<T> type) {
    return read(parse(text), type);
  }

  /** Converts a parsed object into a record; fails like {@link #read(String, Class)}. */
  public static <T> T read(JsonNode json, Class<T> type) {
    return bind(json, MAPPER.constructType(type));
  }

  /** Parses an entry of the chain state whose value has the given type, such as an account. */
  public static <T extends StateApi.StateValueJson> StateApi.StateEntryJson<T> readEntry(
      String text, Class<T> value) {
    return bind(
        parse(text),
        MAPPER.getTypeFactory().constructParametricType(StateApi.StateEntryJson.class, value));
  }

  @SuppressWarnings("TypeParameterUnusedInFormals") // Both callers derive the type from T.
  private static <T> T bind(JsonNode json, JavaType type) {
    try {
      return MAPPER.treeToValue(json, type);
    } catch (JacksonException e) {
      throw new MalformedException(
          e.getPath().stream()
              .map(step -> Objects.toString(step.getPropertyName(), "" + step.getIndex()))
              .collect(Collectors.joining(".")));
    }
  }

  /** Returns the keys that a record without unwrapped components can have. */
  public static List<String> keys(Class<? extends Record> type) {
    JavaType record = MAPPER.constructType(type);
    ClassIntrospector classes = MAPPER.serializationConfig().classIntrospectorInstance();
    return classes
        .introspectForSerialization(record, classes.introspectClassAnnotations(record))
        .findProperties()
        .stream()
        .map(BeanPropertyDefinition::getName)
        .toList();
  }

  /** Describes the JSON form of a record's field, for error messages. */
  public static String describeExpectedFormat(RecordComponent field) {
    return describeExpectedFormat(
        field.getType() == Optional.class
            ? Primitives.unwrap(
                MAPPER.constructType(field.getGenericType()).containedType(0).getRawClass())
            : field.getType());
  }

  /** Describes the JSON form of a scalar type, for error messages. */
  public static String describeExpectedFormat(Class<?> type) {
    if (type.isEnum()) {
      return Stream.of(type.getEnumConstants())
          .map(Object::toString)
          .collect(Collectors.joining(", ", "one of ", ""));
    }
    return FORMS.getOrDefault(type, "a string");
  }

  private static ObjectMapper createMapper() {
    SimpleModule values = new SimpleModule();
    registerAsString(values, Hash.class, Hash::hex, Hash::ofHex);
    registerAsString(values, PublicKey.class, PublicKey::hex, PublicKey::ofHex);
    registerAsString(
        values, ValidatorId.class, ValidatorId::hex, hex -> new ValidatorId(PublicKey.ofHex(hex)));
    registerAsString(values, Bytes.class, Bytes::hex, Bytes::ofHex);
    registerAsString(values, Address.class, Address::toString, Json::parseAddress);
    registerAsString(values, DisplayName.class, DisplayName::text, DisplayName::new);
    // Jackson would also accept these request fields with white space around them.
    values.addDeserializer(
        Ballot.class, stringDeserializer(s -> Ballot.ofLabel(s).orElseThrow(), false));
    values.addDeserializer(
        ChainKind.class, stringDeserializer(s -> ChainKind.ofLabel(s).orElseThrow(), false));
    values.addDeserializer(long.class, stringDeserializer(Digits::toLong, true));
    values.addDeserializer(Long.class, stringDeserializer(Digits::toLong, true));
    JsonFormat.Value string = JsonFormat.Value.forShape(JsonFormat.Shape.STRING);
    StreamReadConstraints limits =
        StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build();
    return JsonMapper.builder(JsonFactory.builder().streamReadConstraints(limits).build())
        .addModule(values)
        .annotationIntrospector(new RequiredPrimitives())
        .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
        .withConfigOverride(long.class, type -> type.setFormat(string))
        .withConfigOverride(Long.class, type -> type.setFormat(string))
        .withConfigOverride(
            List.class, type -> type.setNullHandling(JsonSetter.Value.forContentNulls(Nulls.FAIL)))
        .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
        .enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
        .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
        .enable(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY)
        .build();
  }

  /** Jackson refuses a null for a primitive, but would read a missing one as 0 or false. */
  private static final class RequiredPrimitives extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1L;

    @Override
    public Boolean hasRequiredMarker(MapperConfig<?> config, AnnotatedMember member) {
      return member.getRawType().isPrimitive();
    }
  }

  private static <T> void registerAsString(
      SimpleModule module, Class<T> type, Function<T, String> print, Function<String, T> parse) {
    module.addDeserializer(type, stringDeserializer(parse, false));
    module.addSerializer(
        type,
        new ToStringSerializerBase(type) {
          @Override
          public String valueToString(Object value) {
            return print.apply(type.cast(value));
          }
        });
  }

  private static <T> ValueDeserializer<T> stringDeserializer(
      Function<String, T> parse, boolean allowsNumber) {
    return new ValueDeserializer<>() {
      @Override
      public T deserialize(JsonParser in, DeserializationContext context) {
        if (!allowsNumber && !in.hasToken(JsonToken.VALUE_STRING)) {
          throw DatabindException.from(in, "not a string");
        }
        return parse.apply(in.getString());
      }
    };
  }

  private static Address parseAddress(String text) {
    return Stream.of(NetworkId.values())
        .filter(network -> text.startsWith(network.addressPrefix() + "1"))
        .map(network -> Address.parse(network, text))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("not an address of any network"));
  }

  /** Maps each element of a collection; a shorthand for building the lists of a record. */
  public static <T, R> List<R> mapList(Collection<T> values, Function<T, R> mapper) {
    return values.stream().map(mapper).toList();
  }

  /** Returns the value of a field that is either {@code true} or left out. */
  public static Optional<Boolean> trueOrAbsent(boolean isSet) {
    return isSet ? Optional.of(true) : Optional.empty();
  }
}
