package org.alphadelta.core.codec;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.alphadelta.core.Bytes;

/**
 * Defines the canonical binary encoding of a type: its fields, its constructor and its maximum
 * size.
 *
 * <p>Decoding never throws. It returns a value if the input is exactly that value's canonical
 * encoding, and a rejection otherwise. It does not verify signatures or hashes.
 *
 * <p>Create a codec with {@link #of} for a record, or with {@link #union} for a sealed type whose
 * subtypes use different field numbers.
 */
public abstract class Codec<T> {
  /** The size limit in bytes for values without lists, such as headers, votes and transfers. */
  public static final int SMALL_BYTES = 1024;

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
  public final int cap() {
    return cap;
  }

  public final Bytes encode(T value) {
    CanonicalWriter out = new CanonicalWriter();
    write(out, value);
    return out.toBytes();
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
  public abstract List<Field.Line> lines();

  abstract void write(CanonicalWriter out, T value);

  /** Reads a value from the reader's position up to {@code end}. */
  abstract T read(CanonicalReader in, int end);

  /** Returns whether this type has a field with this number. */
  abstract boolean holds(int number);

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
  public final Codec<T> keeping(BiConsumer<T, Bytes> keep, Function<T, Bytes> kept) {
    return new KeepingCodec<>(this, keep, kept);
  }

  /**
   * Returns a builder for the codec of a sealed type. All subtypes share one protobuf message, in
   * which each subtype uses its own field numbers.
   *
   * <p>If the sealed interface has default methods, create the subtypes' codecs in the interface
   * itself. Java initializes such an interface first, so codec constants in the subtypes could
   * still be null.
   */
  public static <T> UnionCodec.Members<T> union(String type, int cap, Class<T> sealed) {
    return new UnionCodec.Members<>(type, cap, sealed);
  }

  /** Creates a codec for a type without fields. */
  public static <T> Codec<T> of(String type, int cap, Constructors.Of0<T> make) {
    return made(type, cap, read -> make.of(), List.of());
  }

  /** Creates a codec for a type with 1 field. */
  public static <T, A> Codec<T> of(
      String type, int cap, Field<T, A> a, Constructors.Of1<T, A> make) {
    return made(type, cap, r -> make.of(r.of(a)), List.of(a));
  }

  /** Creates a codec for a type with 2 fields. */
  public static <T, A, B> Codec<T> of(
      String type, int cap, Field<T, A> a, Field<T, B> b, Constructors.Of2<T, A, B> make) {
    return made(type, cap, r -> make.of(r.of(a), r.of(b)), List.of(a, b));
  }

  /** Creates a codec for a type with 3 fields. */
  public static <T, A, B, C> Codec<T> of(
      String type,
      int cap,
      Field<T, A> a,
      Field<T, B> b,
      Field<T, C> c,
      Constructors.Of3<T, A, B, C> make) {
    return made(type, cap, r -> make.of(r.of(a), r.of(b), r.of(c)), List.of(a, b, c));
  }

  /** Creates a codec for a type with 4 fields. */
  public static <T, A, B, C, D> Codec<T> of(
      String type,
      int cap,
      Field<T, A> a,
      Field<T, B> b,
      Field<T, C> c,
      Field<T, D> d,
      Constructors.Of4<T, A, B, C, D> make) {
    return made(type, cap, r -> make.of(r.of(a), r.of(b), r.of(c), r.of(d)), List.of(a, b, c, d));
  }

  /** Creates a codec for a type with 5 fields. */
  public static <T, A, B, C, D, E> Codec<T> of(
      String type,
      int cap,
      Field<T, A> a,
      Field<T, B> b,
      Field<T, C> c,
      Field<T, D> d,
      Field<T, E> e,
      Constructors.Of5<T, A, B, C, D, E> make) {
    return made(
        type,
        cap,
        r -> make.of(r.of(a), r.of(b), r.of(c), r.of(d), r.of(e)),
        List.of(a, b, c, d, e));
  }

  /** Creates a codec for a type with 6 fields. */
  public static <T, A, B, C, D, E, F> Codec<T> of(
      String type,
      int cap,
      Field<T, A> a,
      Field<T, B> b,
      Field<T, C> c,
      Field<T, D> d,
      Field<T, E> e,
      Field<T, F> f,
      Constructors.Of6<T, A, B, C, D, E, F> make) {
    return made(
        type,
        cap,
        r -> make.of(r.of(a), r.of(b), r.of(c), r.of(d), r.of(e), r.of(f)),
        List.of(a, b, c, d, e, f));
  }

  /** Creates a codec for a type with 7 fields. */
  public static <T, A, B, C, D, E, F, G> Codec<T> of(
      String type,
      int cap,
      Field<T, A> a,
      Field<T, B> b,
      Field<T, C> c,
      Field<T, D> d,
      Field<T, E> e,
      Field<T, F> f,
      Field<T, G> g,
      Constructors.Of7<T, A, B, C, D, E, F, G> make) {
    return made(
        type,
        cap,
        r -> make.of(r.of(a), r.of(b), r.of(c), r.of(d), r.of(e), r.of(f), r.of(g)),
        List.of(a, b, c, d, e, f, g));
  }

  /** Creates a codec for a type with 8 fields. */
  public static <T, A, B, C, D, E, F, G, H> Codec<T> of(
      String type,
      int cap,
      Field<T, A> a,
      Field<T, B> b,
      Field<T, C> c,
      Field<T, D> d,
      Field<T, E> e,
      Field<T, F> f,
      Field<T, G> g,
      Field<T, H> h,
      Constructors.Of8<T, A, B, C, D, E, F, G, H> make) {
    return made(
        type,
        cap,
        r -> make.of(r.of(a), r.of(b), r.of(c), r.of(d), r.of(e), r.of(f), r.of(g), r.of(h)),
        List.of(a, b, c, d, e, f, g, h));
  }

  /** Creates a codec for a type with 9 fields. */
  public static <T, A, B, C, D, E, F, G, H, I> Codec<T> of(
      String type,
      int cap,
      Field<T, A> a,
      Field<T, B> b,
      Field<T, C> c,
      Field<T, D> d,
      Field<T, E> e,
      Field<T, F> f,
      Field<T, G> g,
      Field<T, H> h,
      Field<T, I> i,
      Constructors.Of9<T, A, B, C, D, E, F, G, H, I> make) {
    return made(
        type,
        cap,
        r ->
            make.of(
                r.of(a), r.of(b), r.of(c), r.of(d), r.of(e), r.of(f), r.of(g), r.of(h), r.of(i)),
        List.of(a, b, c, d, e, f, g, h, i));
  }

  /** Creates a codec for a type with 10 fields. */
  public static <T, A, B, C, D, E, F, G, H, I, J> Codec<T> of(
      String type,
      int cap,
      Field<T, A> a,
      Field<T, B> b,
      Field<T, C> c,
      Field<T, D> d,
      Field<T, E> e,
      Field<T, F> f,
      Field<T, G> g,
      Field<T, H> h,
      Field<T, I> i,
      Field<T, J> j,
      Constructors.Of10<T, A, B, C, D, E, F, G, H, I, J> make) {
    return made(
        type,
        cap,
        r ->
            make.of(
                r.of(a), r.of(b), r.of(c), r.of(d), r.of(e), r.of(f), r.of(g), r.of(h), r.of(i),
                r.of(j)),
        List.of(a, b, c, d, e, f, g, h, i, j));
  }

  /** Creates a codec for a type with 11 fields. */
  public static <T, A, B, C, D, E, F, G, H, I, J, K> Codec<T> of(
      String type,
      int cap,
      Field<T, A> a,
      Field<T, B> b,
      Field<T, C> c,
      Field<T, D> d,
      Field<T, E> e,
      Field<T, F> f,
      Field<T, G> g,
      Field<T, H> h,
      Field<T, I> i,
      Field<T, J> j,
      Field<T, K> k,
      Constructors.Of11<T, A, B, C, D, E, F, G, H, I, J, K> make) {
    return made(
        type,
        cap,
        r ->
            make.of(
                r.of(a), r.of(b), r.of(c), r.of(d), r.of(e), r.of(f), r.of(g), r.of(h), r.of(i),
                r.of(j), r.of(k)),
        List.of(a, b, c, d, e, f, g, h, i, j, k));
  }

  /** Creates a codec for a type with 12 fields. */
  public static <T, A, B, C, D, E, F, G, H, I, J, K, L> Codec<T> of(
      String type,
      int cap,
      Field<T, A> a,
      Field<T, B> b,
      Field<T, C> c,
      Field<T, D> d,
      Field<T, E> e,
      Field<T, F> f,
      Field<T, G> g,
      Field<T, H> h,
      Field<T, I> i,
      Field<T, J> j,
      Field<T, K> k,
      Field<T, L> l,
      Constructors.Of12<T, A, B, C, D, E, F, G, H, I, J, K, L> make) {
    return made(
        type,
        cap,
        r ->
            make.of(
                r.of(a), r.of(b), r.of(c), r.of(d), r.of(e), r.of(f), r.of(g), r.of(h), r.of(i),
                r.of(j), r.of(k), r.of(l)),
        List.of(a, b, c, d, e, f, g, h, i, j, k, l));
  }

  /** Creates a codec for a type with 13 fields. */
  public static <T, A, B, C, D, E, F, G, H, I, J, K, L, M> Codec<T> of(
      String type,
      int cap,
      Field<T, A> a,
      Field<T, B> b,
      Field<T, C> c,
      Field<T, D> d,
      Field<T, E> e,
      Field<T, F> f,
      Field<T, G> g,
      Field<T, H> h,
      Field<T, I> i,
      Field<T, J> j,
      Field<T, K> k,
      Field<T, L> l,
      Field<T, M> m,
      Constructors.Of13<T, A, B, C, D, E, F, G, H, I, J, K, L, M> make) {
    return made(
        type,
        cap,
        r ->
            make.of(
                r.of(a), r.of(b), r.of(c), r.of(d), r.of(e), r.of(f), r.of(g), r.of(h), r.of(i),
                r.of(j), r.of(k), r.of(l), r.of(m)),
        List.of(a, b, c, d, e, f, g, h, i, j, k, l, m));
  }

  /** Creates a codec for a type with 15 fields. */
  public static <T, A, B, C, D, E, F, G, H, I, J, K, L, M, N, O, P> Codec<T> of(
      String type,
      int cap,
      Field<T, A> a,
      Field<T, B> b,
      Field<T, C> c,
      Field<T, D> d,
      Field<T, E> e,
      Field<T, F> f,
      Field<T, G> g,
      Field<T, H> h,
      Field<T, I> i,
      Field<T, J> j,
      Field<T, K> k,
      Field<T, L> l,
      Field<T, M> m,
      Field<T, N> n,
      Field<T, O> o,
      Field<T, P> p,
      Constructors.Of16<T, A, B, C, D, E, F, G, H, I, J, K, L, M, N, O, P> make) {
    return made(
        type,
        cap,
        r ->
            make.of(
                r.of(a), r.of(b), r.of(c), r.of(d), r.of(e), r.of(f), r.of(g), r.of(h), r.of(i),
                r.of(j), r.of(k), r.of(l), r.of(m), r.of(n), r.of(o), r.of(p)),
        List.of(a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p));
  }

  private static <T> Codec<T> made(
      String type, int cap, FieldsCodec.Constructor<T> constructor, List<Field<T, ?>> fields) {
    return new FieldsCodec<>(type, cap, fields, constructor);
  }
}
