package org.alphadelta.serial;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.serialization.SerializerWithStringManifest;
import java.io.NotSerializableException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Serializes the messages between the machines of a clustered validator. It is never used for
 * stored data or for peer messages.
 */
public final class MessageSerializer extends SerializerWithStringManifest {
  /** The Akka serializer id, which must be unique in the actor system. */
  public static final int IDENTIFIER = 7302;

  private static final List<MessageCodec<?, ?>> CODECS =
      Stream.concat(MachineMessages.ALL.stream(), CommandResultMessages.ALL.stream()).toList();

  private final ExtendedActorSystem system;

  MessageSerializer(ExtendedActorSystem system) {

    this.system = system;
  }

  @Override
  public int identifier() {
    return IDENTIFIER;
  }

  @Override
  public String manifest(Object message) {
    return codec(message).manifest();
  }

  @Override
  public byte[] toBinary(Object message) {
    return codec(message).encode(message, refs());
  }

  @Override
  public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
    MessageCodec<?, ?> codec =
        CODECS.stream()
            .filter(known -> known.manifest().equals(manifest))
            .findFirst()
            .orElseThrow(() -> new NotSerializableException("no codec for message " + manifest));
    try {
      return codec.decode(bytes, refs());
    } catch (IllegalArgumentException e) {
      throw new NotSerializableException(manifest + ": " + e.getMessage());
    }
  }

  private MessageCodec<?, ?> codec(Object message) {
    return CODECS.stream()
        .filter(known -> known.type().isInstance(message))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalStateException("no codec for message " + message.getClass().getName()));
  }

  /**
   * Returns a new converter of actor references. It cannot be created in the constructor, because
   * Akka creates this serializer before the typed actor system exists.
   */
  private ActorRefs refs() {
    return new ActorRefs(Adapter.toTyped(system));
  }
}
