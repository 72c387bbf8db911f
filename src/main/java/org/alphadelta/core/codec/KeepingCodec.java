package org.alphadelta.core.codec;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.alphadelta.core.Bytes;

/** The codec of a type whose values keep their encoding; see {@link Codec#withCachedEncoding}. */
final class KeepingCodec<T> extends Codec<T> {
  private final Codec<T> inner;
  private final BiConsumer<T, Bytes> keep;
  private final Function<T, Bytes> kept;

  KeepingCodec(Codec<T> inner, BiConsumer<T, Bytes> keep, Function<T, Bytes> kept) {
    super(inner.type(), inner.maxBytes());
    this.inner = inner;
    this.keep = keep;
    this.kept = kept;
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
  void write(CanonicalWriter out, T value) {
    out.append(kept.apply(value));
  }

  @Override
  T read(CanonicalReader in, int end) {
    int start = in.position();
    T value = inner.read(in, end);
    keep.accept(value, in.bytesSince(start));
    return value;
  }
}
