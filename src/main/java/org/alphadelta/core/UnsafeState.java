package org.alphadelta.core;

/**
 * One of adn's own invariants is broken, or its stored data is in an unknown state. The node stops,
 * and must not be restarted until the operator has found the cause.
 */
public class UnsafeState extends IllegalStateException implements Stopping {

  private static final long serialVersionUID = 1;

  public UnsafeState(String message) {
    super(message);
  }

  public UnsafeState(String message, Throwable cause) {
    super(message, cause);
  }

  @Override
  public PublicText kind() {
    return PublicText.of("its state is not safe to use");
  }

  @Override
  public final int exitCode() {
    return ExitCode.SAFETY_STOP;
  }
}
