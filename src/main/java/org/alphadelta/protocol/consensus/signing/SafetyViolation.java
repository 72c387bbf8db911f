package org.alphadelta.protocol.consensus.signing;

/** Signals that signing cannot safely continue. The engine catches it and stops. */
public final class SafetyViolation extends Exception {
  private static final long serialVersionUID = 1;

  public SafetyViolation(String reason) {
    super(reason);
  }

  public String reason() {
    return String.valueOf(getMessage());
  }
}
