package org.alphadelta.chaos.history;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.EnumNamingStrategies;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.google.common.base.CaseFormat;
import com.google.common.collect.ImmutableBiMap;
import java.io.IOException;
import java.util.Base64;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.Envelope;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * The JSON of events and results. Keys are the names of the record components in snake case, and
 * {@code event} names the class. A signed value is an object with its bytes in {@code base64}. Its
 * other keys are only for people.
 */
public final class HistoryJson {
  static final String EVENT = "event";
  static final String BYTES = "base64";

  private static final ImmutableBiMap<String, Class<?>> EVENTS =
      Stream.of(Event.class.getPermittedSubclasses())
          .collect(
              ImmutableBiMap.toImmutableBiMap(
                  type -> CaseFormat.UPPER_CAMEL.to(CaseFormat.LOWER_HYPHEN, type.getSimpleName()),
                  type -> type));

  private static final ObjectMapper MAPPER =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE).build())
                  .build())
          .addModules(createValueModule(), new Jdk8Module())
          .registerSubtypes(Claim.class.getPermittedSubclasses())
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .enumNamingStrategy(EnumNamingStrategies.KEBAB_CASE)
          .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(
              DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES,
              DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
              DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private HistoryJson() {}

  /** Returns an event as one line, for passing it between processes. */
  public static String encode(Event event) {
    return objectWithEventName(event).setAll(toJson(event)).toString();
  }

  /**
   * Reads the output of {@link #encode}.
   *
   * @throws IllegalArgumentException if the text is malformed
   */
  public static Event decode(String text) {
    return toEvent(parse(text).orElseThrow(() -> new IllegalArgumentException("not JSON")));
  }

  /** Returns the components of an event or a result. */
  public static ObjectNode toJson(Object value) {
    return MAPPER.valueToTree(value);
  }

  /** Returns an object that has only the name of an event. */
  static ObjectNode objectWithEventName(Event event) {
    return newObject().put(EVENT, EVENTS.inverse().get(event.getClass()));
  }

  /** Returns a JSON object, whose strings may have any length, or empty for any other text. */
  public static Optional<ObjectNode> parse(String text) {
    try {
      return MAPPER.readTree(text) instanceof ObjectNode line
          ? Optional.of(line)
          : Optional.empty();
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  static Event toEvent(ObjectNode line) {
    Class<?> type = EVENTS.get(line.path(EVENT).asText());
    if (type == null) {
      throw new IllegalArgumentException("it names no known event");
    }
    try {
      return (Event) MAPPER.treeToValue(line, type);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("a field is missing or malformed", e);
    }
  }

  private static SimpleModule createValueModule() {
    SimpleModule module = new SimpleModule();
    registerType(module, Hash.class, Hash::hex, json -> Hash.ofHex(json.asText()));
    registerType(module, PublicKey.class, PublicKey::hex, json -> PublicKey.ofHex(json.asText()));
    registerType(
        module,
        Transmission.class,
        HistoryJson::encodeTransmission,
        HistoryJson::decodeTransmission);
    registerCodec(
        module,
        Block.class,
        Block.CODEC,
        (block, json) ->
            json.put("height", block.height())
                .put("hash", block.hash().hex())
                .put("transactions", block.transactions().size()));
    registerCodec(
        module,
        CommitCertificate.class,
        CommitCertificate.CODEC,
        (commit, json) -> json.put("round", commit.round()));
    registerCodec(
        module,
        Evidence.class,
        Evidence.CODEC,
        (evidence, json) -> json.put("height", evidence.height()).put("round", evidence.round()));
    registerCodec(
        module,
        GenesisPair.class,
        GenesisPair.CODEC,
        (pair, json) -> json.put("id", pair.id().toString()));
    registerCodec(
        module,
        OwnMessage.class,
        OwnMessage.CODEC,
        (signed, json) -> json.put("position", signed.position().toString()));
    registerCodec(
        module,
        SignedTransaction.class,
        SignedTransaction.CODEC,
        (signed, json) -> json.put("id", signed.id().hex()));
    return module;
  }

  private static ObjectNode encodeTransmission(Transmission sent) {
    ObjectNode json =
        newObject()
            .put("from", sent.from())
            .put("to", sent.to())
            .put("pair", sent.pair().label())
            .put("kind", sent.kind().label());
    sent.chain().ifPresent(chain -> json.put("chain", chain.label()));
    sent.consensus().ifPresent(message -> json.put("height", message.height()));
    sent.round().ifPresent(round -> json.put("round", round));
    if (sent.consensus().orElse(null) instanceof ConsensusMessage.VoteMessage m) {
      json.put("value", m.vote().vote().value().map(Hash::brief).orElse("nil"));
    }
    json.put("frame", sent.message().frameKind().name());
    return withBytes(json, new Envelope(sent.message()).canonical());
  }

  private static Transmission decodeTransmission(JsonNode json) {
    FrameKind frame = FrameKind.valueOf(json.path("frame").asText());
    return new Transmission(
        json.path("from").asText(),
        json.path("to").asText(),
        Labeled.of(PairName.class, json.path("pair").asText()).orElseThrow(),
        (PeerMessage) Envelope.decode(frame, decodeBytes(json)).orThrow());
  }

  private static <T> void registerCodec(
      SimpleModule module, Class<T> type, Codec<T> codec, BiConsumer<T, ObjectNode> summary) {
    registerType(
        module,
        type,
        value -> {
          ObjectNode json = newObject();
          summary.accept(value, json);
          return withBytes(json, codec.encode(value));
        },
        json -> codec.decode(decodeBytes(json)).orThrow());
  }

  private static <T> void registerType(
      SimpleModule module, Class<T> type, Function<T, Object> write, Function<JsonNode, T> read) {
    module.addSerializer(
        type,
        new JsonSerializer<T>() {
          @Override
          public void serialize(T value, JsonGenerator out, SerializerProvider provider)
              throws IOException {
            provider.defaultSerializeValue(write.apply(value), out);
          }
        });
    module.addDeserializer(
        type,
        new JsonDeserializer<T>() {
          @Override
          public T deserialize(JsonParser in, DeserializationContext context) throws IOException {
            return read.apply(context.readTree(in));
          }
        });
  }

  private static ObjectNode withBytes(ObjectNode json, Bytes bytes) {
    return json.put(BYTES, Base64.getEncoder().encodeToString(bytes.toArray()));
  }

  private static Bytes decodeBytes(JsonNode json) {
    return Bytes.of(Base64.getDecoder().decode(json.path(BYTES).asText()));
  }

  private static ObjectNode newObject() {
    return JsonNodeFactory.instance.objectNode();
  }
}
