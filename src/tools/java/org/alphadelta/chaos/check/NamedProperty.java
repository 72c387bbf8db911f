package org.alphadelta.chaos.check;

/** A property with a fixed name and description. */
abstract class NamedProperty implements Property {
  private final String name;
  private final String description;

  NamedProperty(String name, String description) {
    this.name = name;
    this.description = description;
  }

  @Override
  public final String name() {
    return name;
  }

  @Override
  public final String description() {
    return description;
  }
}
