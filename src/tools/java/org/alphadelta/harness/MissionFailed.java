package org.alphadelta.harness;

/**
 * Thrown when a scenario cannot continue because a command failed, a node exited or the chains
 * stalled.
 */
public sealed class MissionFailed extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** A line of shell has failed, which is no fault of adn. */
  public static final class InShell extends MissionFailed {
    private static final long serialVersionUID = 1;

    InShell(String line) {
      super(line);
    }
  }

  public MissionFailed(String line) {
    super(line);
  }
}
