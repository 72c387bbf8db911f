package org.alphadelta.protocol.consensus.signing;

import org.alphadelta.core.Labeled;

/** Why a validator never signs on a chain again. No height ends this, and no command lifts it. */
public enum DisabledReason implements Labeled {
  /** Nobody knows how far the validator had signed here when it was recovered on later chains. */
  RECOVERED_LATER("it was recovered on later chains"),
  /** The validator has ended all signing for the restart of its network. */
  STOPPED("'adn signer stop' has ended its signing");

  private final String reason;

  DisabledReason(String reason) {
    this.reason = reason;
  }

  /** Returns a clause that follows "because", about a validator. */
  public String reason() {
    return reason;
  }

  @Override
  public String toString() {
    return label();
  }
}
