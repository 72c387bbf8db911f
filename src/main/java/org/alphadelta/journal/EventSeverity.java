package org.alphadelta.journal;

import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.core.condition.Severity;
import org.alphadelta.protocol.governance.governor.GovernorEvent;

/** Rates events on the scale of the conditions. A severity is not stored, so it may change. */
final class EventSeverity {
  private EventSeverity() {}

  /** Rates an event for display. The end of a trouble is good news. */
  static Severity of(String kind, Canonical event) {
    boolean isRecovery = event instanceof NodeEvent.ConditionEnded || kind.equals("resumed");
    return isRecovery ? Severity.INFO : ofTrouble(kind, event);
  }

  /** Rates the trouble that an event begins, continues or ends. */
  static Severity ofTrouble(String kind, Canonical event) {
    return switch (event) {
      case NodeEvent.OfCondition e ->
          Labeled.of(ConditionCode.class, e.code())
              .map(ConditionCode::severity)
              .orElse(Severity.WARNING);
      case NodeEvent.NodeStopped e ->
          e.exitCode() == ExitCode.DONE || e.exitCode() == ExitCode.OTHER_BUILD
              ? Severity.INFO
              : Severity.CRITICAL;
      case NodeEvent.NodeStarted e ->
          warningIf(
              !e.recovered().isEmpty() || e.lastEnd().startsWith(NodeEvent.NodeStarted.UNKNOWN));
      case NodeEvent.JournalBegan e -> warningIf(!e.before().isEmpty());
      case GovernorEvent.GenesisRebuilt e -> warningIf(!e.matches());
      case AdminEvent.AdminOutcome e -> warningIf(!e.isAccepted());
      default -> of(kind);
    };
  }

  private static Severity of(String kind) {
    return switch (kind) {
      case "found", "attested-twice", "blocked", "resumed" -> Severity.CRITICAL;
      case "heights-missed",
          "validator-absent",
          "restored",
          "anchor-accepted",
          "recovered",
          "seat-lost",
          "seat-taken",
          "sign-state-raised",
          "cache-quarantined",
          "request-abandoned",
          "ballot-abandoned",
          "vote-abandoned",
          "yes-dismissed" ->
          Severity.WARNING;
      default -> Severity.INFO;
    };
  }

  private static Severity warningIf(boolean isUnusual) {
    return isUnusual ? Severity.WARNING : Severity.INFO;
  }
}
