package org.alphadelta.consensus.signing;

/** Signing cannot safely continue. The engine catches this and stops. */
public final class SafetyViolation extends Exception {
  private static final long serialVersionUID = 1;

  public SafetyViolation(String reason) {
    super(reason);
  }

  public String reason() {
    return String.valueOf(getMessage());
  }
}
