package org.alphadelta.core.codec;

import java.util.Optional;

/** An enum constant that is encoded as a number. */
public interface Numbered {
  /** Returns the position of the constant, as {@link Enum#ordinal} does. */
  int ordinal();

  /**
   * Returns the number that encodes this constant: its position in the enum, counting from 1. Add
   * new constants at the end, so that existing numbers do not change.
   */
  default int number() {
    return ordinal() + 1;
  }

  private static <E extends Numbered> Optional<E> findByNumber(E[] members, long number) {
    for (E member : members) {
      if (member.number() == number) {
        return Optional.of(member);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the field type that encodes the constants of an enum.
   *
   * @param what the name of the enum, as it appears in rejections
   */
  static <E extends Enum<E> & Numbered> FieldType<E> type(String what, Class<E> family) {
    E[] members = family.getEnumConstants(); // Each call copies the array, so call it once.
    return FieldType.numbered(what, number -> findByNumber(members, number), Numbered::number);
  }
}
