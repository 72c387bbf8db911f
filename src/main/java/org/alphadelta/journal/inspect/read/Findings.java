package org.alphadelta.journal.inspect.read;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.alphadelta.journal.EventId;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * Collects the problems found while verifying a journal, in order and without duplicates. It keeps
 * a limited number of each kind, because a forged journal can have a problem in every event.
 */
public final class Findings {
  static final int MAX_OF_A_KIND = 200;

  private final List<Finding> all = new ArrayList<>();
  private final Map<Finding.Kind, Integer> counts = new EnumMap<>(Finding.Kind.class);

  public void add(Finding finding) {
    if (counts.getOrDefault(finding.kind(), 0) < MAX_OF_A_KIND && !all.contains(finding)) {
      counts.merge(finding.kind(), 1, Integer::sum);
      all.add(finding);
    }
  }

  public List<Finding> all() {
    return List.copyOf(all);
  }

  public void addWrong(EventId event, String what) {
    add(Finding.of(Finding.Kind.WRONG, event, what));
  }

  /** Reports an event that cannot be checked, although a sound journal would allow that. */
  public void addUnknown(EventId event, String what) {
    add(Finding.of(Finding.Kind.UNKNOWN, event, what));
  }

  /** Reports an event that even a sound home need not be able to confirm. */
  public void addUnchecked(EventId event, String what) {
    add(Finding.of(Finding.Kind.UNCHECKED, event, what));
  }

  public void addDamage(StoreDamage damage) {
    add(Finding.of(damage));
  }
}
