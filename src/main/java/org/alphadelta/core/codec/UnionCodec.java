package org.alphadelta.core.codec;

import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.codec.Codec.Line;

/** The codec of a sealed type whose subtypes use different field numbers. */
final class UnionCodec<T> extends Codec<T> {

  private final List<Codec<? extends T>> codecs = new ArrayList<>();

  UnionCodec(String type, int cap, Class<T> sealed) {
    super(type, cap);
    Family.concreteSubtypes(sealed)
        .forEach(member -> codecs.add(forType(member.asSubclass(sealed))));
  }

  @Override
  public List<Line> schemaLines() {
    List<Line> lines = codecs.stream().flatMap(c -> c.schemaLines().stream()).toList();
    // The build checks this for every codec. Checking it earlier would inspect unused records.
    if (lines.stream().map(Line::number).distinct().count() != lines.size()) {
      throw new UnsafeState("two subtypes of " + type() + " share a field number");
    }
    return lines;
  }

  @Override
  boolean hasField(int number) {
    return codecs.stream().anyMatch(c -> c.hasField(number));
  }

  @Override
  @SuppressWarnings("unchecked")
  void write(CanonicalWriter out, T value) {
    forType((Class<T>) value.getClass()).write(out, value);
  }

  @Override
  T read(CanonicalReader in, int end) {
    int start = in.position();
    int number = end == start ? 0 : in.peekField(type(), end);
    for (Codec<? extends T> codec : codecs) {
      if (codec.hasField(number)) {
        return codec.read(in, end);
      }
    }
    throw in.layoutError(type(), start, "field " + number, "a field of " + type());
  }
}
