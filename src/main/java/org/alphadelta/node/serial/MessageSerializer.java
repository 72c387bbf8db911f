package org.alphadelta.node.serial;

import akka.serialization.SerializerWithStringManifest;
import java.io.NotSerializableException;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.node.cluster.MachineMessage;

/** Serializes each {@link MachineMessage} as protobuf. */
public final class MessageSerializer extends SerializerWithStringManifest {
  /** The Akka serializer id, which must be unique in the actor system. */
  private static final int IDENTIFIER = 7302;

  private static final String MANIFEST = "machine.3";

  @Override
  public int identifier() {
    return IDENTIFIER;
  }

  @Override
  public String manifest(Object message) {
    return MANIFEST;
  }

  @Override
  public byte[] toBinary(Object message) {
    return ((MachineMessage) message).canonical().toArray();
  }

  /** After a {@link NotSerializableException}, Akka drops the message and keeps the connection. */
  @Override
  public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
    return Codec.forType(MachineMessage.class)
        .decode(Bytes.of(bytes))
        .toOptional()
        .filter(any -> manifest.equals(MANIFEST))
        .orElseThrow(
            () -> new NotSerializableException("unknown or malformed message " + manifest));
  }
}
