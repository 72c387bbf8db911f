package org.alphadelta.node.api.http;

/**
 * Aborts the handling of a request with a {@link Problem} for the client. It has no stack trace,
 * because it does not indicate a bug.
 */
public final class ProblemException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient Problem problem;

  ProblemException(Problem problem) {
    super(problem.code() + ": " + problem.detail(), null, false, false);
    this.problem = problem;
  }

  public Problem problem() {
    return problem;
  }
}
