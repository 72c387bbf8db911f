package org.alphadelta.cluster;

/**
 * Thrown when this machine has lost the seat (the right to sign) or cannot tell whether it still
 * holds it. The machine must stop signing.
 */
public final class SeatLost extends RuntimeException {
  private static final long serialVersionUID = 1;

  public SeatLost(String reason) {
    super("the seat is lost: " + reason);
  }
}
