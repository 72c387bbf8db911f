package org.alphadelta.core.codec;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.alphadelta.core.UnsafeState;

/**
 * Maps each subtype of a sealed type to a field number, a schema name and a codec, like a protobuf
 * {@code oneof}. A missing subtype is a bug and throws when the table is built.
 */
public final class Family<V> {
  private record Case<V>(
      int number, String name, Class<? extends V> type, Codec<? extends V> codec) {
    void write(CanonicalWriter out, V value) {
      writeAs(out, value, codec);
    }

    private <W extends V> void writeAs(CanonicalWriter out, V value, Codec<W> known) {
      @SuppressWarnings("unchecked")
      W member = (W) type.cast(value);
      out.writeNested(number, member, known);
    }
  }

  private final Class<V> sealed;
  private final List<Case<V>> cases;
  private final TreeMap<Integer, Case<V>> byNumber = new TreeMap<>();

  private Family(Class<V> sealed, List<Case<V>> cases) {
    this.sealed = sealed;
    this.cases = List.copyOf(cases);
    cases.forEach(c -> byNumber.put(c.number, c));
  }

  /**
   * Returns a builder in which each subtype of a sealed type is assigned a field number and a
   * codec.
   */
  public static <V> Builder<V> of(Class<V> sealed) {
    return new Builder<>(sealed);
  }

  /**
   * Collects the subtypes of a sealed type for a {@link Family}. Add them by ascending field
   * number.
   */
  public static final class Builder<V> {
    private final Class<V> sealed;
    private final List<Case<V>> cases = new ArrayList<>();

    private Builder(Class<V> sealed) {
      this.sealed = sealed;
    }

    /** Adds a subtype under its own name and with its own codec. */
    public <W extends V> Builder<V> with(int number, Class<W> type) {
      return with(
          number,
          Declarations.splitCamelCase(type.getSimpleName(), '_'),
          type,
          Codec.forType(type));
    }

    public <W extends V> Builder<V> with(int number, String name, Class<W> type, Codec<W> codec) {
      if (!cases.isEmpty() && number <= cases.getLast().number) {
        throw new UnsafeState("field numbers must ascend, found " + number + " of " + sealed);
      }
      cases.add(new Case<>(number, name, type, codec));
      return this;
    }

    /**
     * Builds the mapping from the added subtypes to their field numbers and codecs.
     *
     * @throws UnsafeState if a subtype of the sealed type was not added
     */
    public Family<V> build() {
      Set<Class<?>> missing = concreteSubtypes(sealed);
      cases.forEach(c -> missing.remove(c.type));
      if (!missing.isEmpty() || cases.isEmpty()) {
        throw new UnsafeState("no field number is assigned to " + missing + " of " + sealed);
      }
      return new Family<>(sealed, cases);
    }
  }

  /** Returns all concrete subtypes of a sealed type. */
  static Set<Class<?>> concreteSubtypes(Class<?> sealed) {
    Class<?>[] permitted = sealed.getPermittedSubclasses();
    if (permitted == null) {
      return new LinkedHashSet<>(List.of(sealed));
    }
    Set<Class<?>> members = new LinkedHashSet<>();
    Arrays.stream(permitted).forEach(p -> members.addAll(concreteSubtypes(p)));
    return members;
  }

  int firstNumber() {
    return cases.getFirst().number;
  }

  int lastNumber() {
    return cases.getLast().number;
  }

  boolean hasField(int number) {
    return byNumber.containsKey(number);
  }

  Codec<? extends V> codec(int number) {
    Case<V> found = byNumber.get(number);
    if (found == null) {
      throw new UnsafeState("there is no field number " + number + " in " + sealed);
    }
    return found.codec;
  }

  void write(CanonicalWriter out, V value) {
    for (Case<V> c : cases) {
      if (c.type == value.getClass()) {
        c.write(out, value);
        return;
      }
    }
    throw new UnsafeState("no field number is assigned to " + value.getClass() + " of " + sealed);
  }

  List<Codec.Line> schemaLines() {
    return cases.stream()
        .map(
            c ->
                new Codec.Line(c.number, c.name, FieldType.Schema.MESSAGE, 0, Optional.of(c.codec)))
        .toList();
  }
}
