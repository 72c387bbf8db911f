package org.alphadelta.core.codec;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.codec.Codec.Line;
import org.jspecify.annotations.Nullable;

/**
 * Describes one field of type {@code T} for its {@link Codec}: the field number, the encoding and
 * the accessor.
 */
abstract class FieldCodec<T, V> {

  private final int first;
  private final int last;

  FieldCodec(int first, int last) {
    if (first < 1 || last < first) {
      throw new UnsafeState("field numbers start at 1, found " + first + " to " + last);
    }
    this.first = first;
    this.last = last;
  }

  /** Creates a required field. A zero or empty scalar is omitted from the encoding. */
  static <T, V> FieldCodec<T, V> of(
      int number, String name, FieldType<V> type, Function<T, V> get) {
    return new Single<>(number, name, type, get);
  }

  /**
   * Creates an optional field. A scalar value must not be zero or empty, because the encoding omits
   * such a value and the field would then be decoded as absent.
   */
  static <T, V> FieldCodec<T, Optional<V>> optional(
      int number, String name, FieldType<V> type, Function<T, Optional<V>> get) {
    return new Maybe<>(number, name, type, get);
  }

  /** Creates a repeated field of at most {@code most} elements. Empty elements are written too. */
  static <T, V> FieldCodec<T, List<V>> list(
      int number, String name, int most, FieldType<V> type, Function<T, List<V>> get) {
    return new Many<>(number, name, most, type, get);
  }

  /**
   * Creates a {@code oneof} field that holds exactly one subtype of a sealed type.
   *
   * @param cases the field number of each subtype
   */
  static <T, V> FieldCodec<T, V> oneOf(Family<V> cases, Function<T, V> get) {
    return new OneOf<>(cases, get);
  }

  final int firstNumber() {
    return first;
  }

  final int lastNumber() {
    return last;
  }

  abstract int wireType(int number);

  abstract boolean hasField(int number);

  abstract boolean isRepeated();

  /**
   * Reads one occurrence of this field from the input. For a repeated field, {@code before} holds
   * the elements read so far, and the result is that list plus the new element.
   */
  abstract Object read(
      CanonicalReader in, String type, int number, int end, @Nullable Object before);

  /**
   * Returns this field's value after the whole message has been read. {@code read} is the last
   * result of {@link #read}, or null if the field did not occur.
   */
  abstract V decodedValueOrDefault(CanonicalReader in, String type, @Nullable Object read);

  abstract void write(CanonicalWriter out, T value);

  abstract List<Line> schemaLines();

  private abstract static class Named<T, V, E> extends FieldCodec<T, V> {
    final int number;
    final FieldType<E> type;
    private final String name;

    Named(int number, String name, FieldType<E> type) {
      super(number, number);
      this.number = number;
      this.name = name;
      this.type = type;
    }

    @Override
    int wireType(int wanted) {
      return type.wireType();
    }

    @Override
    boolean hasField(int wanted) {
      return wanted == number;
    }

    @Override
    boolean isRepeated() {
      return false;
    }

    @Override
    List<Line> schemaLines() {
      return List.of(new Line(number, name, type.schema(), maxElements(), type.nestedCodec()));
    }

    @Override
    Object read(CanonicalReader in, String owner, int field, int end, @Nullable Object before) {
      return type.read(in, owner, field, end);
    }

    int maxElements() {
      return 0;
    }

    final String name() {
      return name;
    }
  }

  private static final class Single<T, V> extends Named<T, V, V> {
    private final Function<T, V> get;

    Single(int number, String name, FieldType<V> type, Function<T, V> get) {
      super(number, name, type);
      this.get = get;
    }

    @Override
    @SuppressWarnings("unchecked")
    V decodedValueOrDefault(CanonicalReader in, String owner, @Nullable Object read) {
      return read == null ? type.valueIfAbsent(in, owner, number) : (V) read;
    }

    @Override
    void write(CanonicalWriter out, T value) {
      type.write(out, number, get.apply(value));
    }
  }

  private static final class Maybe<T, V> extends Named<T, Optional<V>, V> {
    private final Function<T, Optional<V>> get;

    Maybe(int number, String name, FieldType<V> type, Function<T, Optional<V>> get) {
      super(number, name, type);
      this.get = get;
    }

    @Override
    @SuppressWarnings("unchecked")
    Optional<V> decodedValueOrDefault(CanonicalReader in, String owner, @Nullable Object read) {
      return Optional.ofNullable((V) read);
    }

    @Override
    void write(CanonicalWriter out, T value) {
      Optional<V> held = get.apply(value);
      if (held.isPresent()) {
        type.write(out, number, held.get());
      }
    }
  }

  private static final class Many<T, V> extends Named<T, List<V>, V> {
    private final int most;
    private final Function<T, List<V>> get;

    Many(int number, String name, int most, FieldType<V> type, Function<T, List<V>> get) {
      super(number, name, type);
      this.most = most;
      this.get = get;
    }

    @Override
    boolean isRepeated() {
      return true;
    }

    @Override
    int maxElements() {
      return most;
    }

    @Override
    @SuppressWarnings("unchecked")
    Object read(CanonicalReader in, String owner, int field, int end, @Nullable Object before) {
      List<V> elements = before == null ? new ArrayList<>() : (List<V>) before;
      if (elements.size() == most) {
        throw new CanonicalReader.Refused(DecodingRejection.tooMany(owner, name(), most));
      }
      elements.add(type.readElement(in, owner, field, end));
      return elements;
    }

    @Override
    @SuppressWarnings("unchecked")
    List<V> decodedValueOrDefault(CanonicalReader in, String owner, @Nullable Object read) {
      return read == null ? List.of() : (List<V>) read;
    }

    @Override
    void write(CanonicalWriter out, T value) {
      List<V> elements = get.apply(value);
      if (elements.size() > most) {
        throw new UnsafeState(
            "cannot encode " + elements.size() + " " + name() + ", because their limit is " + most);
      }
      elements.forEach(v -> type.writeElement(out, number, v));
    }
  }

  private static final class OneOf<T, V> extends FieldCodec<T, V> {
    private final Family<V> family;
    private final Function<T, V> get;

    OneOf(Family<V> family, Function<T, V> get) {
      super(family.firstNumber(), family.lastNumber());
      this.family = family;
      this.get = get;
    }

    @Override
    int wireType(int wanted) {
      return CanonicalReader.LENGTH_DELIMITED;
    }

    @Override
    boolean hasField(int wanted) {
      return family.hasField(wanted);
    }

    @Override
    boolean isRepeated() {
      return false;
    }

    @Override
    Object read(CanonicalReader in, String owner, int field, int end, @Nullable Object before) {
      if (before != null) {
        throw in.layoutError(
            owner, in.position(), "a second oneof alternative in field " + field, "one");
      }
      return family.codec(field).readNested(in, owner, end);
    }

    @Override
    @SuppressWarnings("unchecked")
    V decodedValueOrDefault(CanonicalReader in, String owner, @Nullable Object read) {
      if (read == null) {
        throw in.layoutError(
            owner,
            in.position(),
            "none of the oneof fields " + firstNumber() + " to " + lastNumber(),
            "one");
      }
      return (V) read;
    }

    @Override
    void write(CanonicalWriter out, T value) {
      family.write(out, get.apply(value));
    }

    @Override
    List<Line> schemaLines() {
      return family.schemaLines();
    }
  }
}
