package org.alphadelta.harness;

/** The scenario cannot go on: a command was refused, a node ended, or nothing moves any more. */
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
