package org.alphadelta.harness;

import org.alphadelta.testnet.Check;

/** The scenario cannot go on: a command was refused, a node ended, or nothing moves any more. */
public final class MissionFailed extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String step;

  public MissionFailed(String step, String line) {
    super(line);
    this.step = step;
  }

  /** The failed check that this exception counts as. */
  public Check asCheck() {
    return new Check(step, false, String.valueOf(getMessage()));
  }
}
