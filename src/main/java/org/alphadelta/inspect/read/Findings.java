package org.alphadelta.inspect.read;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Findings in the order in which they were made, each once, and of each kind the first ones alone:
 * a journal of another build, or a forged one, may have one for every event.
 */
public final class Findings {
  static final int MOST_OF_A_KIND = 200;

  private final List<Finding> all = new ArrayList<>();
  private final Map<Finding.Kind, Integer> counts = new EnumMap<>(Finding.Kind.class);

  public void add(Finding finding) {
    if (counts.getOrDefault(finding.kind(), 0) < MOST_OF_A_KIND && !all.contains(finding)) {
      counts.merge(finding.kind(), 1, Integer::sum);
      all.add(finding);
    }
  }

  public List<Finding> all() {
    return List.copyOf(all);
  }
}
