package org.alphadelta.node.health;

import java.time.Instant;
import java.util.stream.Stream;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.core.condition.Expiry;
import org.alphadelta.core.log.Upkeep;
import org.alphadelta.core.log.UpkeepTask;

/** The conditions for what {@link Upkeep} has collected. */
final class UpkeepRules {
  private UpkeepRules() {}

  static Stream<Condition> evaluate(HealthSnapshot facts) {
    long now = facts.nowMillis();
    return Stream.concat(
        facts.machine().failures().stream().map(failure -> toCondition(failure, now)),
        facts.machine().expiries().stream().flatMap(expiry -> detectNearExpiry(expiry, now)));
  }

  private static Condition toCondition(Upkeep.Failure failure, long now) {
    UpkeepTask task = failure.task();
    return task == UpkeepTask.SNAPSHOT
        ? Condition.of(
            ConditionCode.SNAPSHOT_FAILED,
            Condition.NODE,
            now,
            task.trouble() + ": " + failure.reason())
        : Condition.of(
            ConditionCode.TASK_FAILED,
            task.label(),
            now,
            task.trouble() + " (task " + task.label() + "): " + failure.reason());
  }

  private static Stream<Condition> detectNearExpiry(Expiry expiry, long now) {
    return expiry
        .describeIfNear(Instant.ofEpochMilli(now))
        .map(text -> Condition.of(ConditionCode.EXPIRY_NEAR, expiry.credential(), now, text))
        .stream();
  }
}
