package org.alphadelta.chaos.check;

/** Something that must hold in a run. */
public interface Property {
  /** Returns the name under which the result lists this property. */
  String name();

  /** Returns one sentence that says what must hold. */
  String description();
}
