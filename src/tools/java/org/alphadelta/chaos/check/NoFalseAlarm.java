package org.alphadelta.chaos.check;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.core.condition.Severity;

/** Follows the critical conditions of the honest nodes through the calm period of a life. */
public final class NoFalseAlarm extends NamedProperty {
  /** How long a working node may keep a critical condition. */
  public static final Duration PATIENCE = Duration.ofSeconds(40);

  /** For each node, its critical conditions with the times of their first reports. */
  private final Map<String, Map<String, Long>> sinceMillis = new HashMap<>();

  NoFalseAlarm() {
    super(
        "no-false-alarm",
        "Once the operations and faults of a life are over, no honest node keeps a critical condition for 40 s while its chains have an honest quorum. Evidence against a liar may stay.");
  }

  /** Returns whether a condition with this code must end when the faults have ended. */
  public static boolean mustClear(String code, Scenario scenario) {
    return Labeled.of(ConditionCode.class, code)
        .filter(one -> one.severity() == Severity.CRITICAL)
        .filter(one -> one != ConditionCode.EVIDENCE_FOUND || scenario.byzantine().isEmpty())
        .isPresent();
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (event instanceof Event.HealthReported(String node, List<String> conditions, var blamed)
        && run.scenario().isLife()
        && run.calmSinceMillis().isPresent()
        && run.life().mustWork(node)) {
      findings.checked();
      Map<String, Long> since = sinceMillis.computeIfAbsent(node, first -> new HashMap<>());
      since.keySet().retainAll(conditions);
      for (String code : conditions) {
        if (mustClear(code, run.scenario())
            && run.millis() - since.computeIfAbsent(code, first -> run.millis())
                >= PATIENCE.toMillis()) {
          findings.violationUnless(
              run.life().deception(node).or(run.life()::hindrance),
              node
                  + " kept the critical condition "
                  + code
                  + " for "
                  + FindingPhrases.seconds(PATIENCE.toMillis())
                  + " of the calm period",
              node);
        }
      }
    }
  }
}
