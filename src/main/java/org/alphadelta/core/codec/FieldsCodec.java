package org.alphadelta.core.codec;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.codec.Codec.Line;

/**
 * The codec of a message: it reads the fields in ascending order and passes them to the
 * constructor.
 */
final class FieldsCodec<T> extends Codec<T> {
  private final FieldCodec<T, ?>[] fields;
  private final Function<Object[], T> constructor;

  @SuppressWarnings("unchecked")
  FieldsCodec(
      String type, int cap, List<FieldCodec<T, ?>> fields, Function<Object[], T> constructor) {
    super(type, cap);
    int last = 0;
    for (FieldCodec<T, ?> field : fields) {
      if (field.first() <= last) {
        throw new UnsafeState(
            type + ": field " + field.first() + " must be declared before field " + last);
      }
      last = field.last();
    }
    this.fields = (FieldCodec<T, ?>[]) fields.toArray(new FieldCodec<?, ?>[0]);
    this.constructor = constructor;
  }

  @Override
  public List<Line> lines() {
    return Arrays.stream(fields).flatMap(f -> f.lines().stream()).toList();
  }

  @Override
  boolean holds(int number) {
    for (FieldCodec<T, ?> field : fields) {
      if (field.holds(number)) {
        return true;
      }
    }
    return false;
  }

  @Override
  void write(CanonicalWriter out, T value) {
    for (FieldCodec<T, ?> field : fields) {
      field.write(out, value);
    }
  }

  @Override
  T read(CanonicalReader in, int end) {
    Object[] read = new Object[fields.length];
    int index = 0;
    int last = 0;
    while (in.at() < end) {
      int start = in.at();
      long tag = in.varint(type(), end);
      long number = tag >>> 3;
      while (index < fields.length && fields[index].last() < number) {
        index++;
      }
      if (number < last || index == fields.length || !fields[index].holds((int) number)) {
        throw misplaced(in, start, number, last);
      }
      FieldCodec<T, ?> field = fields[index];
      if ((tag & 7) != field.wireType((int) number)) {
        throw in.refused(
            type(),
            start,
            "field " + number + " with wire type " + (tag & 7),
            "wire type " + field.wireType((int) number));
      }
      if (number == last && !field.isRepeated()) {
        throw misplaced(in, start, number, last);
      }
      last = (int) number;
      read[index] = field.read(in, type(), last, end, read[index]);
    }
    for (int i = 0; i < read.length; i++) {
      read[i] = fields[i].finished(in, type(), read[i]);
    }
    return constructor.apply(read);
  }

  private CanonicalReader.Refused misplaced(CanonicalReader in, int start, long number, int last) {
    return number >= 1 && number <= last && holds((int) number)
        ? in.refused(type(), start, "field " + number + " after field " + last, "ascending fields")
        : in.refused(type(), start, "unknown field " + number, "a field of " + type());
  }
}
