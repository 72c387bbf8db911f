package org.alphadelta.core.codec;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.codec.Codec.Line;
import org.jspecify.annotations.Nullable;

/**
 * The codec of a record whose components have {@link Field} numbers. It is immutable and
 * thread-safe.
 *
 * <p>The record is inspected when the codec is first used, so a process pays only for the types
 * that it reads or writes. That use throws an {@link UnsafeState} if the record is declared
 * wrongly.
 */
public final class RecordCodec<T extends Record> extends Codec<T> {
  private final Class<T> record;
  private final Map<Integer, FieldType<?>> encodings;
  private final Map<Integer, Object> omitted;

  /** Threads that race to derive this store equivalent immutable values. */
  private @Nullable FieldsCodec<T> derived;

  RecordCodec(
      Class<T> record,
      String type,
      int cap,
      Map<Integer, FieldType<?>> encodings,
      Map<Integer, Object> omitted) {
    super(type, cap);
    this.record = record;
    this.encodings = encodings;
    this.omitted = omitted;
  }

  /** Returns a codec in which {@code encoding} encodes the whole component with this number. */
  public RecordCodec<T> with(int number, FieldType<?> encoding) {
    return new RecordCodec<>(
        record, type(), maxBytes(), withEntry(encodings, number, encoding), omitted);
  }

  /**
   * Returns the codec of a format that lacks a field. It rejects that field as unknown, and decoded
   * records have {@code value} in its place.
   */
  public RecordCodec<T> without(int number, Object value) {
    return new RecordCodec<>(
        record, type(), maxBytes(), encodings, withEntry(omitted, number, value));
  }

  private static <V> Map<Integer, V> withEntry(Map<Integer, V> before, int number, V value) {
    Map<Integer, V> after = new TreeMap<>(before);
    after.put(number, value);
    return after;
  }

  @Override
  public List<Line> schemaLines() {
    return fields().schemaLines();
  }

  @Override
  boolean hasField(int number) {
    return fields().hasField(number);
  }

  @Override
  void write(CanonicalWriter out, T value) {
    fields().write(out, value);
  }

  @Override
  T read(CanonicalReader in, int end) {
    return fields().read(in, end);
  }

  private FieldsCodec<T> fields() {
    FieldsCodec<T> known = derived;
    if (known == null) {
      known = deriveFieldsCodec();
      derived = known;
    }
    return known;
  }

  private FieldsCodec<T> deriveFieldsCodec() {
    List<FieldCodec<T, ?>> fields = new ArrayList<>();
    List<Integer> numbers = new ArrayList<>();
    Map<Integer, Object> fixed = new TreeMap<>();
    for (RecordComponent component : record.getRecordComponents()) {
      NumberedComponent field = new NumberedComponent(component);
      int number = field.number();
      if (omitted.containsKey(number)) {
        fixed.put(numbers.size(), omitted.get(number));
      } else {
        fields.add(
            encodings.containsKey(number) ? field.codecWith(encodings.get(number)) : field.codec());
      }
      numbers.add(number);
    }
    if (!numbers.containsAll(encodings.keySet()) || !numbers.containsAll(omitted.keySet())) {
      throw new UnsafeState(record.getName() + " has only the fields " + numbers);
    }
    return new FieldsCodec<>(type(), maxBytes(), fields, RecordCall.constructor(record, fixed));
  }
}
