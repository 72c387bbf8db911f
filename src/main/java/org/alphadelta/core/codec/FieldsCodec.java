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
      if (field.firstNumber() <= last) {
        throw new UnsafeState(
            type + ": field " + field.firstNumber() + " must be declared before field " + last);
      }
      last = field.lastNumber();
    }
    this.fields = (FieldCodec<T, ?>[]) fields.toArray(new FieldCodec<?, ?>[0]);
    this.constructor = constructor;
  }

  @Override
  public List<Line> schemaLines() {
    return Arrays.stream(fields).flatMap(f -> f.schemaLines().stream()).toList();
  }

  @Override
  boolean hasField(int number) {
    for (FieldCodec<T, ?> field : fields) {
      if (field.hasField(number)) {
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
    while (in.position() < end) {
      int start = in.position();
      long tag = in.readVarint(type(), end);
      long number = tag >>> 3;
      while (index < fields.length && fields[index].lastNumber() < number) {
        index++;
      }
      if (number < last || index == fields.length || !fields[index].hasField((int) number)) {
        throw misplacedFieldError(in, start, number, last);
      }
      FieldCodec<T, ?> field = fields[index];
      if ((tag & 7) != field.wireType((int) number)) {
        throw in.layoutError(
            type(),
            start,
            "field " + number + " with wire type " + (tag & 7),
            "wire type " + field.wireType((int) number));
      }
      if (number == last && !field.isRepeated()) {
        throw misplacedFieldError(in, start, number, last);
      }
      last = (int) number;
      read[index] = field.read(in, type(), last, end, read[index]);
    }
    for (int i = 0; i < read.length; i++) {
      read[i] = fields[i].decodedValueOrDefault(in, type(), read[i]);
    }
    return constructor.apply(read);
  }

  private CanonicalReader.Refused misplacedFieldError(
      CanonicalReader in, int start, long number, int last) {
    return number >= 1 && number <= last && hasField((int) number)
        ? in.layoutError(
            type(), start, "field " + number + " after field " + last, "ascending fields")
        : in.layoutError(type(), start, "unknown field " + number, "a field of " + type());
  }
}
