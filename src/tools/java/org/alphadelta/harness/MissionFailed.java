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

  /** An adn command has ended with an exit code other than 0. */
  public static final class InCommand extends MissionFailed {
    private static final long serialVersionUID = 1;

    private final int exitCode;

    InCommand(String line, int exitCode) {
      super(line);
      this.exitCode = exitCode;
    }

    public int exitCode() {
      return exitCode;
    }
  }

  public MissionFailed(String line) {
    super(line);
  }
}
