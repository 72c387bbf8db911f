package org.alphadelta.harness;

/**
 * Thrown when a scenario cannot continue because a command failed, a node exited or the chains
 * stalled.
 */
public final class MissionFailed extends RuntimeException {
  private static final long serialVersionUID = 1;

  public MissionFailed(String line) {
    super(line);
  }
}
