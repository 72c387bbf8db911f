package org.alphadelta.node.root;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.condition.Condition;

/**
 * A condition has started or ended, or is now about other validators.
 *
 * @param condition its newest state, which for an end is the last one before it
 * @param timeMillis when the node saw the change, in milliseconds since 1970
 */
public record ConditionChange(Kind kind, Condition condition, long timeMillis) {
  public enum Kind implements Labeled {
    STARTED,
    CHANGED,
    ENDED
  }

  /** Returns what has happened between two lists of active conditions, the ends first. */
  static List<ConditionChange> between(
      List<Condition> before, List<Condition> after, long nowMillis) {
    List<ConditionChange> changes = new ArrayList<>();
    before.stream()
        .filter(old -> find(old, after).isEmpty())
        .forEach(old -> changes.add(new ConditionChange(Kind.ENDED, old, nowMillis)));
    for (Condition now : after) {
      Optional<Condition> old = find(now, before);
      if (old.isEmpty()) {
        changes.add(new ConditionChange(Kind.STARTED, now, nowMillis));
      } else if (!Set.copyOf(old.get().validators()).equals(Set.copyOf(now.validators()))) {
        changes.add(new ConditionChange(Kind.CHANGED, now, nowMillis));
      }
    }
    return changes;
  }

  private static Optional<Condition> find(Condition wanted, List<Condition> all) {
    return all.stream()
        .filter(one -> one.code() == wanted.code() && one.subject().equals(wanted.subject()))
        .findAny();
  }
}
