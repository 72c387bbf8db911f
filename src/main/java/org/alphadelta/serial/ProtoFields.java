package org.alphadelta.serial;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Codec;

/**
 * Converts domain values to protobuf fields and back. An invalid field causes an {@link
 * IllegalArgumentException}.
 */
public final class ProtoFields {
  private ProtoFields() {}

  public static ByteString of(Hash hash) {
    return of(hash.bytes());
  }

  static ByteString of(Bytes bytes) {
    return UnsafeByteOperations.unsafeWrap(bytes.toArray());
  }

  public static Hash hash(ByteString field) {
    return new Hash(bytes(field));
  }

  /** Decodes a protobuf field that holds a value in adn's canonical encoding. */
  public static <T> T value(Codec<T> codec, ByteString field) {
    return codec.decode(bytes(field)).orThrow();
  }

  private static Bytes bytes(ByteString field) {
    return Bytes.of(field.toByteArray());
  }
}
