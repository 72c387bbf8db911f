package org.alphadelta.wire;

import org.alphadelta.core.Labeled;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;

/** The set of messages that a listener allows on a connection. */
public enum Scope implements Numbered, Labeled {
  /** All messages. Granted for a running chain. */
  FULL(1, Phase.FULL),
  /** Only blocks, certificates and genesis data. Granted for an archived chain. */
  READ_ONLY(2, Phase.READ_ONLY),
  /**
   * Only attestations, genesis data, parameter files and certificates. Granted to a node that does
   * not know its genesis yet.
   */
  BOOTSTRAP(3, Phase.BOOTSTRAP);

  /** Encodes this enum as a field of a {@code Codec}. */
  public static final FieldType<Scope> TYPE = Numbered.type("scope", Scope.class);

  private final int number;
  private final Phase phase;

  Scope(int number, Phase phase) {
    this.number = number;
    this.phase = phase;
  }

  @Override
  public int number() {
    return number;
  }

  /** Returns the phase that both sides enter when this scope is granted. */
  public Phase phase() {
    return phase;
  }

  @Override
  public String toString() {
    return label();
  }
}
