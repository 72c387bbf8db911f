package org.alphadelta.core.codec;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The codec of a sealed type whose subtypes use different field numbers. */
public final class UnionCodec<T> extends Codec<T> {
  private final List<Class<?>> types;
  private final List<Codec<? extends T>> codecs;

  UnionCodec(String type, int cap, List<Class<?>> types, List<Codec<? extends T>> codecs) {
    super(type, cap);
    this.types = List.copyOf(types);
    this.codecs = List.copyOf(codecs);
  }

  @Override
  public List<Line> lines() {
    List<Line> lines = codecs.stream().flatMap(c -> c.lines().stream()).toList();
    // The build checks this for every codec. Checking it earlier would inspect unused records.
    if (lines.stream().map(Line::number).distinct().count() != lines.size()) {
      throw new IllegalStateException("two subtypes of " + type() + " share a field number");
    }
    return lines;
  }

  @Override
  boolean holds(int number) {
    return codecs.stream().anyMatch(c -> c.holds(number));
  }

  @Override
  @SuppressWarnings("unchecked")
  void write(CanonicalWriter out, T value) {
    int index = types.indexOf(value.getClass());
    ((Codec<T>) codecs.get(index)).write(out, value);
  }

  @Override
  T read(CanonicalReader in, int end) {
    int start = in.at();
    int number = end == start ? 0 : in.peekField(type(), end);
    for (Codec<? extends T> codec : codecs) {
      if (codec.holds(number)) {
        return codec.read(in, end);
      }
    }
    throw in.refused(type(), start, "field " + number, "a field of " + type());
  }

  /** Collects the subtypes for {@link Codec#union}. */
  public static final class Members<T> {
    private final String type;
    private final int cap;
    private final Class<T> sealed;
    private final List<Class<?>> types = new ArrayList<>();
    private final List<Codec<? extends T>> codecs = new ArrayList<>();

    Members(String type, int cap, Class<T> sealed) {
      this.type = type;
      this.cap = cap;
      this.sealed = sealed;
    }

    public <W extends T> Members<T> with(Class<W> member, Codec<W> codec) {
      types.add(member);
      codecs.add(
          Objects.requireNonNull(
              codec, "codec is not initialized yet; check for a class initialization cycle"));
      return this;
    }

    /**
     * Builds the codec.
     *
     * @throws IllegalStateException if a subtype is missing
     */
    public Codec<T> complete() {
      if (!types.containsAll(Family.members(sealed))) {
        throw new IllegalStateException(
            "the union has codecs only for "
                + types
                + " of "
                + sealed
                + "; add the missing subtypes");
      }

      return new UnionCodec<>(type, cap, types, codecs);
    }
  }
}
