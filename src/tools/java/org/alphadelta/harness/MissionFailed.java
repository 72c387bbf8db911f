package org.alphadelta.harness;

/**
 * Thrown when a scenario cannot continue because a command failed, a node exited or the chains
 * stalled.
 */
public final class MissionFailed extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String step;

  public MissionFailed(String step, String line) {
    super(line);
    this.step = step;
  }

  /** Returns the name of the step that failed. */
  public String step() {
    return step;
  }
}
