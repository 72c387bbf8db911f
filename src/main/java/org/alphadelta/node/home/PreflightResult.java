package org.alphadelta.node.home;

import java.util.List;

/** The checks of whether a machine can carry out a proposed upgrade. */
public record PreflightResult(List<Check> checks) {
  public enum Answer {
    OK("ok"),
    /** Does not stand in the way, but the operator should know it. */
    NOTE("note"),
    NOT_YET("not yet"),
    FAILS("fails");

    private final String label;

    Answer(String label) {
      this.label = label;
    }

    public String label() {
      return label;
    }
  }

  public record Check(String name, Answer answer, String detail) {}

  public PreflightResult {
    checks = List.copyOf(checks);
  }

  public List<Check> checksThat(Answer answer) {
    return checks.stream().filter(check -> check.answer() == answer).toList();
  }
}
