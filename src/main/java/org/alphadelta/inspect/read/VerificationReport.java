package org.alphadelta.inspect.read;

import java.util.Comparator;
import java.util.List;

/** The result of verifying a journal: the numbers of streams and events, and the problems found. */
public record VerificationReport(long streams, long events, List<Finding> findings) {
  /**
   * The overall result of verifying a journal. The constants are in ascending order of severity.
   */
  public enum Verdict {
    OK(0, "ok"),
    UNKNOWN(4, "unknown"),
    WRONG(3, "wrong");

    private final int exitCode;
    private final String label;

    Verdict(int exitCode, String label) {
      this.exitCode = exitCode;
      this.label = label;
    }

    public int exitCode() {
      return exitCode;
    }

    public String label() {
      return label;
    }
  }

  public VerificationReport {
    findings = List.copyOf(findings);
  }

  public Verdict verdict() {
    return findings.stream()
        .map(finding -> finding.kind().verdict())
        .max(Comparator.naturalOrder())
        .orElse(Verdict.OK);
  }
}
