package org.alphadelta.core.codec;

import java.util.List;
import java.util.function.Function;

/**
 * A codec for type {@code R} that converts each value to type {@code T} and reuses the codec of
 * {@code T}.
 */
final class MappedCodec<T, R> extends Codec<R> {
  private final Codec<T> inner;
  private final Function<T, R> from;
  private final Function<R, T> to;

  MappedCodec(Codec<T> inner, Function<T, R> from, Function<R, T> to) {
    super(inner.type(), inner.maxBytes());
    this.inner = inner;
    this.from = from;
    this.to = to;
  }

  @Override
  public List<Line> schemaLines() {
    return inner.schemaLines();
  }

  @Override
  boolean hasField(int number) {
    return inner.hasField(number);
  }

  @Override
  void write(CanonicalWriter out, R value) {
    inner.write(out, to.apply(value));
  }

  @Override
  R read(CanonicalReader in, int end) {
    return from.apply(inner.read(in, end));
  }
}
