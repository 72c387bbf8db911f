package org.alphadelta.core.codec;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.UnsafeState;

/**
 * Defines the canonical binary encoding of a type: its fields, its constructor and its maximum
 * size.
 *
 * <p>Decoding never throws. It returns a value if the input is exactly that value's canonical
 * encoding, and a rejection otherwise. It does not verify signatures or hashes.
 *
 * <p>A record with {@link Field} numbers needs no code: {@link #forType} derives its codec. A type
 * that is decoded by name keeps that codec in a constant {@code CODEC}. So does a type with another
 * encoding: a sealed type uses {@link #oneOf} or {@link #union}, and a type whose components are
 * not its fields describes them in a private record and converts with {@link #as}.
 */
public abstract class Codec<T> {
  /** The size limit in bytes for values without lists, such as headers, votes and transfers. */
  public static final int SMALL_BYTES = 1024;

  /**
   * One field declaration of the published protobuf schema. {@code most} is the maximum length of a
   * repeated field, and 0 for other fields.
   */
  public record Line(
      int number, String name, FieldType.Schema schema, int most, Optional<Codec<?>> message) {}

  private final String type;
  private final int cap;

  Codec(String type, int cap) {
    this.type = type;
    this.cap = cap;
  }

  /** Returns the name of this type, as it appears in rejections. */
  public final String type() {
    return type;
  }

  /** Returns the default size limit of an encoded value, in bytes. */
  public final int maxBytes() {
    return cap;
  }

  /**
   * Encodes a value so that {@link #decode} accepts it.
   *
   * @throws UnsafeState if the value, a nested message or a list exceeds its limit. That is a bug
   *     in the code that built it: a decoded value always fits.
   */
  public final Bytes encode(T value) {
    CanonicalWriter out = new CanonicalWriter();
    write(out, value);
    Bytes encoded = out.toBytes();
    requireFits(encoded.length());
    return encoded;
  }

  final void requireFits(int length) {
    if (length > cap) {
      throw new UnsafeState(
          "cannot encode a " + type + " of " + length + " bytes, because its limit is " + cap);
    }
  }

  /** Reads a length and then a nested message, to which this type's size limit applies too. */
  final T readNested(CanonicalReader in, String owner, int outerEnd) {
    int end = in.readLengthAsEndOffset(owner, outerEnd);
    if (end - in.position() > cap) {
      throw new CanonicalReader.Refused(DecodingRejection.tooLarge(type, end - in.position(), cap));
    }
    return read(in, end);
  }

  /** Decodes the input, applying this type's default size limit. */
  public final Decoded<T> decode(Bytes input) {
    return decode(input, cap);
  }

  /** Decodes the input, applying a size limit of {@code most} bytes instead of the default. */
  public final Decoded<T> decode(Bytes input, int most) {
    if (input.length() > most) {
      return new Decoded.Malformed<>(DecodingRejection.tooLarge(type, input.length(), most));
    }
    CanonicalReader in = new CanonicalReader(input);
    try {
      return new Decoded.Ok<>(read(in, in.length()));
    } catch (CanonicalReader.Refused e) {
      return new Decoded.Malformed<>(e.rejection());
    } catch (IllegalArgumentException | ArithmeticException e) {
      // The constructor refused the decoded fields.
      return new Decoded.Malformed<>(
          DecodingRejection.impossible(type, String.valueOf(e.getMessage())));
    }
  }

  /**
   * Returns this type's fields as the published protobuf schema declares them, by ascending number.
   */
  public abstract List<Line> schemaLines();

  abstract void write(CanonicalWriter out, T value);

  /** Reads a value from the reader's position up to {@code end}. */
  abstract T read(CanonicalReader in, int end);

  /** Returns whether this type has a field with this number. */
  abstract boolean hasField(int number);

  @Override
  public final String toString() {
    return type;
  }

  /**
   * Returns a codec for type {@code R} that reuses this codec's encoding. {@code from} converts a
   * value after decoding, and {@code to} converts it before encoding.
   */
  public final <R> Codec<R> as(Function<T, R> from, Function<R, T> to) {
    return new MappedCodec<>(this, from, to);
  }

  /**
   * Returns a codec with the same encoding, for a type whose values keep their bytes. Decoding
   * accepts only the canonical encoding, so a decoded value never needs to be encoded.
   *
   * @param keep receives each decoded value and its bytes. The bytes are a copy, so they do not
   *     keep the rest of the input in memory.
   * @param kept returns a value's bytes. If the value has none yet, it encodes the value with this
   *     codec, not with the returned one.
   */
  public final Codec<T> withCachedEncoding(BiConsumer<T, Bytes> keep, Function<T, Bytes> kept) {
    return new KeepingCodec<>(this, keep, kept);
  }

  /**
   * Returns the codec of a sealed type. All subtypes share one protobuf message, in which each
   * subtype uses its own field numbers.
   */
  public static <T> Codec<T> union(String type, int cap, Class<T> sealed) {
    return new UnionCodec<>(type, cap, sealed);
  }

  /** Returns the type's constant {@code CODEC}, or else the codec derived from the record. */
  @SuppressWarnings("unchecked")
  public static <T> Codec<T> forType(Class<T> type) {
    return (Codec<T>) Declarations.codec(type);
  }

  /** Derives a record's codec from its {@link Field} numbers and its {@link Encoded} limit. */
  public static <T extends Record> RecordCodec<T> of(Class<T> record) {
    return of(record, Declarations.name(record), Declarations.maxBytes(record));
  }

  /**
   * Derives the codec of a record that holds the fields of another type.
   *
   * @param type as {@link Encoded#name}
   * @param cap as {@link Encoded#maxBytes}
   */
  public static <T extends Record> RecordCodec<T> of(Class<T> record, String type, int cap) {
    return new RecordCodec<>(record, type, cap, Map.of(), Map.of());
  }

  /** Returns the codec of a message that consists of one {@code oneof}. */
  public static <T> Codec<T> oneOf(String type, int cap, Family<T> family) {
    return ofField(type, cap, FieldCodec.oneOf(family, Function.identity()));
  }

  /** Returns the codec of a message whose only field holds a value of this codec. */
  public final Codec<T> wrapInMessage(String outerType, int outerCap, int number, String name) {
    return ofField(
        outerType,
        outerCap,
        FieldCodec.of(number, name, FieldType.message(this), Function.identity()));
  }

  @SuppressWarnings("unchecked")
  private static <T> Codec<T> ofField(String type, int cap, FieldCodec<T, T> only) {
    return new FieldsCodec<>(type, cap, List.of(only), values -> (T) values[0]);
  }
}
