package org.alphadelta.serial;

import static com.google.common.base.Preconditions.checkArgument;

import akka.actor.ActorPathExtractor;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.javadsl.Adapter;
import akka.serialization.SerializerWithStringManifest;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.google.common.collect.ImmutableBiMap;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.actor.CommandResult;
import org.alphadelta.actor.machine.MachineAgent;
import org.alphadelta.actor.machine.SeatCoordinator;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.ledger.BlockLimits;
import org.alphadelta.ledger.Draft;

/**
 * Serializes the messages between the machines of a clustered validator, as the JSON of their
 * records. They are never stored, signed or sent to other validators.
 *
 * <p>The machines are restarted one by one, so two versions must interoperate for a while. A reader
 * therefore skips unknown fields. Make a new component {@code Optional}, and give any other change
 * a new manifest.
 */
public final class MessageSerializer extends SerializerWithStringManifest {
  /** The Akka serializer id, which must be unique in the actor system. */
  private static final int IDENTIFIER = 7302;

  private static final ImmutableBiMap<String, Class<?>> MANIFESTS =
      ImmutableBiMap.of(
          "machine.report.2", SeatCoordinator.Report.class,
          "machine.roster.2", MachineAgent.Roster.class,
          "machine.vote.2", MachineAgent.CastVote.class,
          "machine.submit.2", MachineAgent.Submit.class,
          "machine.retry.2", MachineAgent.RetryUpgrade.class,
          "verdict.accepted.2", CommandResult.Accepted.class,
          "verdict.refused.2", CommandResult.Refused.class);

  private static final Codec<Draft> DRAFT = draft();

  private final ExtendedActorSystem system;
  private final JsonMapper json;

  MessageSerializer(ExtendedActorSystem system) {
    this.system = system;
    SimpleModule values = new SimpleModule();
    asText(values, Hash.class, Hash::hex, Hash::ofHex);
    asText(
        values,
        Draft.class,
        draft -> DRAFT.encode(draft).hex(),
        hex -> DRAFT.decode(Bytes.of(HexFormat.of().parseHex(hex))).orThrow());
    asText(values, ActorRef.class, this::name, this::resolve);
    this.json =
        JsonMapper.builder()
            .addModules(values, new Jdk8Module())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .build();
  }

  @Override
  public int identifier() {
    return IDENTIFIER;
  }

  @Override
  public String manifest(Object message) {
    String manifest = MANIFESTS.inverse().get(message.getClass());
    if (manifest == null) {
      throw new IllegalStateException("no manifest for " + message.getClass().getName());
    }
    return manifest;
  }

  @Override
  public byte[] toBinary(Object message) {
    try {
      return json.writeValueAsBytes(message);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
    Class<?> type = MANIFESTS.get(manifest);
    if (type == null) {
      throw new NotSerializableException("unknown manifest " + manifest);
    }
    try {
      return json.readValue(bytes, type);
    } catch (IOException e) {
      throw new NotSerializableException(manifest + ": " + e.getMessage());
    }
  }

  private String name(ActorRef<?> actor) {
    return resolver().toSerializationFormat(actor);
  }

  private ActorRef<?> resolve(String name) {
    checkArgument(ActorPathExtractor.unapply(name).isDefined(), "'%s' is no actor path", name);
    return resolver().resolveActorRef(name);
  }

  /** Akka creates this serializer before the typed actor system exists. */
  private ActorRefResolver resolver() {
    return ActorRefResolver.get(Adapter.toTyped(system));
  }

  private static <T> void asText(
      SimpleModule module, Class<T> type, Function<T, String> write, Function<String, T> read) {
    module.addSerializer(
        type,
        new JsonSerializer<T>() {
          @Override
          public void serialize(T value, JsonGenerator out, SerializerProvider provider)
              throws IOException {
            out.writeString(write.apply(value));
          }
        });
    module.addDeserializer(
        type,
        new JsonDeserializer<T>() {
          @Override
          public T deserialize(JsonParser in, DeserializationContext context) throws IOException {
            return read.apply(in.getText());
          }
        });
  }

  /** Returns the codec of a draft. Its sequence number is text, because 0 differs from none. */
  private static Codec<Draft> draft() {
    FieldType<Optional<Long>> sequence =
        FieldType.TEXT.as(
            text -> text.isEmpty() ? Optional.empty() : Optional.of(Digits.toLong(text)),
            number -> number.map(Object::toString).orElse(""));
    return Codec.of(Draft.class, "payload", BlockLimits.MAX_TRANSACTION_BYTES).with(3, sequence);
  }
}
