package org.alphadelta.chaos.check;

/** A property with a fixed name and description. */
public abstract class NamedProperty implements Property {
  /** A property whose violations count even if entries of the history are missing. */
  public abstract static class GapTolerant extends NamedProperty {
    public GapTolerant(String name, String description) {
      super(name, description);
    }

    @Override
    public final boolean toleratesGaps() {
      return true;
    }
  }

  private final Kind kind;
  private final String name;
  private final String description;

  /** Creates a safety property. */
  public NamedProperty(String name, String description) {
    this(Kind.SAFETY, name, description);
  }

  public NamedProperty(Kind kind, String name, String description) {
    this.kind = kind;
    this.name = name;
    this.description = description;
  }

  @Override
  public final Kind kind() {
    return kind;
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
