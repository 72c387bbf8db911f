package org.alphadelta.cluster;

/** This machine no longer holds the seat, or cannot know whether it does: it signs nothing. */
public final class SeatLost extends RuntimeException {
  private static final long serialVersionUID = 1;

  public SeatLost(String reason) {
    super("the seat is lost: " + reason);
  }
}
