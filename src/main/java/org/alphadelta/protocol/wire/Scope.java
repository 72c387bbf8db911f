package org.alphadelta.protocol.wire;

import org.alphadelta.core.Labeled;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;

/**
 * The set of messages that a connection may carry. The listening node chooses it during the
 * handshake.
 */
public enum Scope implements Numbered, Labeled {
  /** The connection may carry all messages. Granted if the listener runs the requested chains. */
  FULL(Phase.FULL),
  /**
   * The connection may carry only blocks, certificates and genesis data. Granted if the listener
   * has left the requested chains through an upgrade and only serves their history.
   */
  READ_ONLY(Phase.READ_ONLY),
  /**
   * The connection may carry only the data that a node needs to obtain and verify a genesis.
   * Granted to a dialer that does not know its genesis yet.
   */
  BOOTSTRAP(Phase.BOOTSTRAP);

  /** Encodes this enum as a field of a {@code Codec}. */
  public static final FieldType<Scope> TYPE = Numbered.type("scope", Scope.class);

  private final Phase phase;

  Scope(Phase phase) {

    this.phase = phase;
  }

  /**
   * Returns the connection phase that both nodes enter after a handshake that grants this scope.
   * The phase determines which frames they accept.
   */
  public Phase phase() {
    return phase;
  }

  @Override
  public String toString() {
    return label();
  }
}
