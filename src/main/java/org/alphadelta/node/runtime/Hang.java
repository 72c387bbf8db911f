package org.alphadelta.node.runtime;

import org.alphadelta.core.condition.Condition;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.core.condition.PastCondition;
import org.alphadelta.storage.disk.Underway;

/**
 * A disk or an actor of this node that does not respond.
 *
 * @param part names it in public, so without the home's path
 */
public record Hang(Underway.Kind kind, String part, int seconds, Level level) {

  public enum Level {
    /** Long enough to explain a stall, but no fault yet. */
    SLOW,
    /** The node reports a condition. */
    STUCK,
    /** The process should be restarted. */
    DEAD
  }

  public boolean isStuck() {
    return level != Level.SLOW;
  }

  public boolean needsRestart() {
    return level == Level.DEAD;
  }

  private ConditionCode classifySlowness() {
    return switch (kind) {
      case DISK -> ConditionCode.DISK_SLOW;
      case ACTOR, LONG_WORK -> ConditionCode.ACTOR_SLOW;
    };
  }

  public String sentence() {
    return part + " does not respond";
  }

  PastCondition toPastCondition(long nowMillis) {
    long millis = 1_000L * seconds;
    ConditionCode code = classifySlowness();
    return new PastCondition(
        Condition.of(
            code, Condition.NODE, nowMillis - millis, part + " responded slowly or not at all"),
        millis,
        nowMillis);
  }
}
