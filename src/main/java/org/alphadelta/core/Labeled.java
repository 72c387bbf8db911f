package org.alphadelta.core;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * An enum constant with a stable label, which appears in files, HTTP routes and commands. Renaming
 * a constant changes the public interface.
 */
public interface Labeled {
  String name();

  /** Returns the stable label: the name in lower case, with hyphens. */
  default String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  static <E extends Enum<E> & Labeled> Optional<E> of(Class<E> family, String label) {
    return Arrays.stream(family.getEnumConstants())
        .filter(e -> e.label().equals(label))
        .findFirst();
  }
}
