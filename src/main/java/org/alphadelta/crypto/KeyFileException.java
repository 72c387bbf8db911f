package org.alphadelta.crypto;

/**
 * Thrown when a key file or passphrase file cannot be used. The message is one line for the
 * operator.
 */
public final class KeyFileException extends Exception {
  private static final long serialVersionUID = 1;

  private final transient KeyFileProblem problem;

  public KeyFileException(KeyFileProblem problem) {
    super(problem.sentence());
    this.problem = problem;
  }

  public KeyFileProblem problem() {
    return problem;
  }
}
