package org.alphadelta.core.codec;

import java.util.List;
import java.util.function.Function;
import org.alphadelta.core.Bytes;

/**
 * The one definition of a type's bytes: its fields in ascending order, the constructor that takes
 * them, and the most bytes of one value. Writing and strict reading follow from it. Decoding is
 * total: the result for any bytes is a value whose canonical form they are, or a rejection. Whether
 * a decoded value's claims are true is checked elsewhere.
 *
 * <p>A codec is made with {@link #of} (fields and constructor, for the numbers of fields that some
 * type has) or with {@link #union} (a sealed family whose members have no field number in common).
 */
public abstract class Codec<T> {
  /** Cap of a value without lists: headers, votes, transfers, parameters. Bytes. */
  public static final int SMALL_BYTES = 1024;

  private final String type;
  private final int cap;

  Codec(String type, int cap) {
    this.type = type;
    this.cap = cap;
  }

  /** The noun that rejections use for this type. */
  public final String type() {
    return type;
  }

  /**
   * Most bytes of one value, unless the caller of {@link #decode(Bytes, int)} chooses another
   * limit.
   */
  public final int cap() {
    return cap;
  }

  public final Bytes encode(T value) {
    CanonicalWriter out = new CanonicalWriter();
    write(out, value);
    return out.toBytes();
  }

  /** Decodes with this type's own cap. */
  public final Decoded<T> decode(Bytes input) {
    return decode(input, cap);
  }

  /** Decodes at most {@code most} bytes, which may be less or more than this type's cap. */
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

  /** The lines of this type's message in the published schema, by ascending number. */
  public abstract List<Field.Line> lines();

  abstract void write(CanonicalWriter out, T value);

  /** Reads a value from the reader's position up to {@code end}. */
  abstract T read(CanonicalReader in, int end);

  /** Whether this type has a field {@code number}. */
  abstract boolean holds(int number);

  @Override
  public final String toString() {
    return type;
  }

  /** The same bytes for values of another type. */
  public final <R> Codec<R> as(Function<T, R> from, Function<R, T> to) {
    return new MappedCodec<>(this, from, to);
  }

  /**
   * A sealed family whose members' fields share one message and have different numbers. A family
   * with default methods defines its members' codecs itself, because a member's class is
   * initialized after its family's.
   */
  public static <T> UnionCodec.Members<T> union(String type, int cap, Class<T> sealed) {
    return new UnionCodec.Members<>(type, cap, sealed);
  }

  /** A value without fields. */
  public static <T> Codec<T> of(String type, int cap, Constructors.Of0<T> make) {
    return made(type, cap, read -> make.of(), List.of());
  }

  /** A value of 1 field. */
  public static <T, A> Codec<T> of(
      String type, int cap, Field<T, A> a, Constructors.Of1<T, A> make) {
    return made(type, cap, r -> make.of(r.of(a)), List.of(a));
  }

  /** A value of 2 fields. */
  public static <T, A, B> Codec<T> of(
      String type, int cap, Field<T, A> a, Field<T, B> b, Constructors.Of2<T, A, B> make) {
    return made(type, cap, r -> make.of(r.of(a), r.of(b)), List.of(a, b));
  }

  /** A value of 3 fields. */
  public static <T, A, B, C> Codec<T> of(
      String type,
      int cap,
      Field<T, A> a,
      Field<T, B> b,
      Field<T, C> c,
      Constructors.Of3<T, A, B, C> make) {
    return made(type, cap, r -> make.of(r.of(a), r.of(b), r.of(c)), List.of(a, b, c));
  }

  /** A value of 4 fields. */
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

  /** A value of 5 fields. */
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

  /** A value of 6 fields. */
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

  /** A value of 7 fields. */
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

  /** A value of 8 fields. */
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

  /** A value of 9 fields. */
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

  /** A value of 11 fields. */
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

  /** A value of 15 fields. */
  public static <T, A, B, C, D, E, F, G, H, I, J, K, L, M, N, O> Codec<T> of(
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
      Constructors.Of15<T, A, B, C, D, E, F, G, H, I, J, K, L, M, N, O> make) {
    return made(
        type,
        cap,
        r ->
            make.of(
                r.of(a), r.of(b), r.of(c), r.of(d), r.of(e), r.of(f), r.of(g), r.of(h), r.of(i),
                r.of(j), r.of(k), r.of(l), r.of(m), r.of(n), r.of(o)),
        List.of(a, b, c, d, e, f, g, h, i, j, k, l, m, n, o));
  }

  private static <T> Codec<T> made(
      String type, int cap, FieldsCodec.Constructor<T> constructor, List<Field<T, ?>> fields) {
    return new FieldsCodec<>(type, cap, fields, constructor);
  }
}
