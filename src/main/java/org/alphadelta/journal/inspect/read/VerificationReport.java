package org.alphadelta.journal.inspect.read;

import java.util.Comparator;
import java.util.List;
import org.alphadelta.core.Labeled;

/** The result of verifying a journal: the numbers of streams and events, and the problems found. */
public record VerificationReport(long streams, long events, List<Finding> findings) {
  /**
   * The overall result of verifying a journal. The constants are in ascending order of severity.
   */
  public enum Verdict implements Labeled {
    OK(0),
    UNKNOWN(4),
    WRONG(3);

    private final int exitCode;

    Verdict(int exitCode) {
      this.exitCode = exitCode;
    }

    public int exitCode() {
      return exitCode;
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
