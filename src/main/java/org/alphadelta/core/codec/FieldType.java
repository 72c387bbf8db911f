package org.alphadelta.core.codec;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.ToIntFunction;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.ValidatorId;

/**
 * Defines how a field's value is encoded: its protobuf type, its bytes, and its default when
 * absent. As in proto3, a zero or empty scalar is omitted.
 */
public abstract class FieldType<V> {
  public enum Schema {
    BOOL,
    UINT32,
    UINT64,
    BYTES,
    STRING,
    MESSAGE
  }

  /** A {@code uint64} limited to 63 bits, so that it fits a non-negative {@code long}. */
  public static final FieldType<Long> UINT64 = new Unsigned(Schema.UINT64, Long.MAX_VALUE);

  /** A {@code uint32} limited to 31 bits, so that it fits a non-negative {@code int}. */
  public static final FieldType<Integer> UINT32 =
      new Unsigned(Schema.UINT32, Integer.MAX_VALUE).as(Math::toIntExact, Integer::longValue);

  public static final FieldType<Boolean> BOOL =
      new Unsigned(Schema.BOOL, 1).as(n -> n == 1, b -> b ? 1L : 0L);

  public static final FieldType<Bytes> BYTES = new ByteString();
  public static final FieldType<String> TEXT = new Text();

  public static final FieldType<Hash> HASH = BYTES.as(Hash::new, Hash::bytes);
  public static final FieldType<PublicKey> PUBLIC_KEY = BYTES.as(PublicKey::new, PublicKey::bytes);
  public static final FieldType<ValidatorId> VALIDATOR_ID =
      PUBLIC_KEY.as(ValidatorId::new, ValidatorId::firstKey);
  public static final FieldType<Signature> SIGNATURE = BYTES.as(Signature::new, Signature::bytes);
  public static final FieldType<Cid> CID = HASH.as(Cid::new, Cid::digest);

  private final Schema schema;

  FieldType(Schema schema) {
    this.schema = schema;
  }

  /** Returns the field type for an enum that is encoded as a 32-bit number. */
  public static <E> FieldType<E> numbered(
      String what, LongFunction<Optional<E>> ofNumber, ToIntFunction<E> number) {
    return UINT32.as(
        found ->
            ofNumber
                .apply(found)
                .orElseThrow(() -> new IllegalArgumentException("unknown " + what + " " + found)),
        number::applyAsInt);
  }

  /**
   * Returns the field type for a nested message. It is always written, and decoding fails if it is
   * absent.
   */
  public static <V> FieldType<V> message(Codec<V> codec) {
    return new Nested<>(codec);
  }

  /**
   * Returns a field type for {@code R} that reuses this type's encoding. {@code from} converts a
   * value after decoding, and {@code to} converts it before encoding.
   */
  public final <R> FieldType<R> as(Function<V, R> from, Function<R, V> to) {
    return new Mapped<>(this, from, to);
  }

  public final Schema schema() {
    return schema;
  }

  Optional<Codec<?>> nestedCodec() {
    return Optional.empty();
  }

  final int wireType() {
    return switch (schema) {
      case BOOL, UINT32, UINT64 -> CanonicalReader.VARINT;
      case BYTES, STRING, MESSAGE -> CanonicalReader.LENGTH_DELIMITED;
    };
  }

  /** Reads a value. The reader is positioned just after the field's tag. */
  abstract V read(CanonicalReader in, String type, int field, int end);

  /** Reads one element of a repeated field. Unlike a scalar field, an element may be empty. */
  abstract V readElement(CanonicalReader in, String type, int field, int end);

  abstract void write(CanonicalWriter out, int field, V value);

  abstract void writeElement(CanonicalWriter out, int field, V value);

  /** Returns the default value of an absent field. */
  abstract V valueIfAbsent(CanonicalReader in, String type, int field);

  private static final class Unsigned extends FieldType<Long> {
    private final long greatest;

    Unsigned(Schema schema, long greatest) {
      super(schema);
      this.greatest = greatest;
    }

    @Override
    Long read(CanonicalReader in, String type, int field, int end) {
      return in.readPositiveNumber(type, field, end, greatest);
    }

    @Override
    Long readElement(CanonicalReader in, String type, int field, int end) {
      throw new UnsafeState("repeated numeric fields are not supported");
    }

    @Override
    void write(CanonicalWriter out, int field, Long value) {
      out.uint(field, value);
    }

    @Override
    void writeElement(CanonicalWriter out, int field, Long value) {
      throw new UnsafeState("repeated numeric fields are not supported");
    }

    @Override
    Long valueIfAbsent(CanonicalReader in, String type, int field) {
      return 0L;
    }
  }

  private static final class ByteString extends FieldType<Bytes> {
    ByteString() {
      super(Schema.BYTES);
    }

    @Override
    Bytes read(CanonicalReader in, String type, int field, int end) {
      return in.readBytes(readNonZeroLengthAsEndOffset(in, type, field, end));
    }

    @Override
    Bytes readElement(CanonicalReader in, String type, int field, int end) {
      return in.readBytes(in.readLengthAsEndOffset(type, end));
    }

    @Override
    void write(CanonicalWriter out, int field, Bytes value) {
      out.bytes(field, value);
    }

    @Override
    void writeElement(CanonicalWriter out, int field, Bytes value) {
      out.element(field, value);
    }

    @Override
    Bytes valueIfAbsent(CanonicalReader in, String type, int field) {
      return Bytes.EMPTY;
    }
  }

  private static final class Text extends FieldType<String> {
    Text() {
      super(Schema.STRING);
    }

    @Override
    String read(CanonicalReader in, String type, int field, int end) {
      return in.readText(type, readNonZeroLengthAsEndOffset(in, type, field, end));
    }

    @Override
    String readElement(CanonicalReader in, String type, int field, int end) {
      return in.readText(type, in.readLengthAsEndOffset(type, end));
    }

    @Override
    void write(CanonicalWriter out, int field, String value) {
      out.text(field, value);
    }

    @Override
    void writeElement(CanonicalWriter out, int field, String value) {
      out.element(field, Bytes.utf8(value));
    }

    @Override
    String valueIfAbsent(CanonicalReader in, String type, int field) {
      return "";
    }
  }

  private static final class Nested<V> extends FieldType<V> {
    private final Codec<V> codec;

    Nested(Codec<V> codec) {
      super(Schema.MESSAGE);
      this.codec = codec;
    }

    @Override
    Optional<Codec<?>> nestedCodec() {
      return Optional.of(codec);
    }

    @Override
    V read(CanonicalReader in, String type, int field, int end) {
      return codec.readNested(in, type, end);
    }

    @Override
    V readElement(CanonicalReader in, String type, int field, int end) {
      return read(in, type, field, end);
    }

    @Override
    void write(CanonicalWriter out, int field, V value) {
      out.writeNested(field, value, codec);
    }

    @Override
    void writeElement(CanonicalWriter out, int field, V value) {
      write(out, field, value);
    }

    @Override
    V valueIfAbsent(CanonicalReader in, String type, int field) {
      throw in.layoutError(
          type, in.position(), "no field " + field, codec.type() + " in field " + field);
    }
  }

  private static final class Mapped<V, R> extends FieldType<R> {
    private final FieldType<V> inner;
    private final Function<V, R> from;
    private final Function<R, V> to;

    Mapped(FieldType<V> inner, Function<V, R> from, Function<R, V> to) {
      super(inner.schema);
      this.inner = inner;
      this.from = from;
      this.to = to;
    }

    @Override
    Optional<Codec<?>> nestedCodec() {
      return inner.nestedCodec();
    }

    @Override
    R read(CanonicalReader in, String type, int field, int end) {
      return from.apply(inner.read(in, type, field, end));
    }

    @Override
    R readElement(CanonicalReader in, String type, int field, int end) {
      return from.apply(inner.readElement(in, type, field, end));
    }

    @Override
    void write(CanonicalWriter out, int field, R value) {
      inner.write(out, field, to.apply(value));
    }

    @Override
    void writeElement(CanonicalWriter out, int field, R value) {
      inner.writeElement(out, field, to.apply(value));
    }

    @Override
    R valueIfAbsent(CanonicalReader in, String type, int field) {
      return from.apply(inner.valueIfAbsent(in, type, field));
    }
  }

  /**
   * Reads the length prefix of a bytes or string field and returns the offset at which the value
   * ends. A length of zero is rejected, because the canonical encoding omits empty fields.
   */
  private static int readNonZeroLengthAsEndOffset(
      CanonicalReader in, String type, int field, int end) {
    int start = in.position();
    int stop = in.readLengthAsEndOffset(type, end);
    if (stop == in.position()) {
      throw in.layoutError(type, start, "an empty field " + field, "empty fields to be omitted");
    }
    return stop;
  }
}
