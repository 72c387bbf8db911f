package org.alphadelta.chaos.history;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.google.common.base.CaseFormat;
import com.google.common.collect.ImmutableBiMap;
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
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.EnumNamingStrategies;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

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
          .addModule(createValueModule())
          .registerSubtypes(Claim.class.getPermittedSubclasses())
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .enumNamingStrategy(EnumNamingStrategies.KEBAB_CASE)
          .changeDefaultVisibility(seen -> seen.withIsGetterVisibility(Visibility.NONE))
          .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
          .disable(EnumFeature.READ_ENUMS_USING_TO_STRING, EnumFeature.WRITE_ENUMS_USING_TO_STRING)
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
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
    } catch (JacksonException e) {
      return Optional.empty();
    }
  }

  static Event toEvent(ObjectNode line) {
    Class<?> type = EVENTS.get(line.path(EVENT).asString(""));
    if (type == null) {
      throw new IllegalArgumentException("it names no known event");
    }
    try {
      return (Event) MAPPER.treeToValue(line, type);
    } catch (JacksonException e) {
      throw new IllegalArgumentException("a field is missing or malformed", e);
    }
  }

  private static SimpleModule createValueModule() {
    SimpleModule module = new SimpleModule();
    registerType(module, Hash.class, Hash::hex, json -> Hash.ofHex(json.asString("")));
    registerType(
        module, PublicKey.class, PublicKey::hex, json -> PublicKey.ofHex(json.asString("")));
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
    FrameKind frame = FrameKind.valueOf(json.path("frame").asString(""));
    return new Transmission(
        json.path("from").asString(""),
        json.path("to").asString(""),
        Labeled.of(PairName.class, json.path("pair").asString("")).orElseThrow(),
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
        new ValueSerializer<T>() {
          @Override
          public void serialize(T value, JsonGenerator out, SerializationContext context) {
            context.writeValue(out, write.apply(value));
          }
        });
    module.addDeserializer(
        type,
        new ValueDeserializer<T>() {
          @Override
          public T deserialize(JsonParser in, DeserializationContext context) {
            return read.apply(context.readTree(in));
          }
        });
  }

  private static ObjectNode withBytes(ObjectNode json, Bytes bytes) {
    return json.put(BYTES, Base64.getEncoder().encodeToString(bytes.toArray()));
  }

  private static Bytes decodeBytes(JsonNode json) {
    return Bytes.of(Base64.getDecoder().decode(json.path(BYTES).asString("")));
  }

  private static ObjectNode newObject() {
    return JsonNodeFactory.instance.objectNode();
  }
}
