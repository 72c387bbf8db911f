package org.alphadelta.core.codec;

import java.util.Optional;

/** A member of a closed family that a number stands for in bytes. */
public interface Numbered {
  /** The place in the source, which an enum has. */
  int ordinal();

  /** From 1, in the order of the source. A test lists the numbers: a new member comes last. */
  default int number() {
    return ordinal() + 1;
  }

  /** The member with this number. */
  static <E extends Enum<E> & Numbered> Optional<E> of(Class<E> family, long number) {
    return among(family.getEnumConstants(), number);
  }

  private static <E extends Numbered> Optional<E> among(E[] members, long number) {
    for (E member : members) {
      if (member.number() == number) {
        return Optional.of(member);
      }
    }
    return Optional.empty();
  }

  /**
   * The members of a family as a field of a value.
   *
   * @param what the noun of a member, for rejections
   */
  static <E extends Enum<E> & Numbered> FieldType<E> type(String what, Class<E> family) {
    E[] members = family.getEnumConstants(); // a copy at each call
    return FieldType.numbered(what, number -> among(members, number), Numbered::number);
  }
}
