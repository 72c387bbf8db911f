package org.alphadelta.chaos.check.verdict;

import java.util.Locale;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;

/** Something that a scenario can expect to happen at least once, under {@code expect.sometimes}. */
class Situation extends NamedProperty {
  private boolean reached;

  Situation(String name, String description) {
    super(Kind.EXPECTATION, name, description);
  }

  final void markReachedIf(boolean now, PropertyFindings findings) {
    if (now) {
      reached = true;
      findings.checked();
    }
  }

  @Override
  public final void atEnd(RunFacts run, PropertyFindings findings) {
    if (!reached) {
      String what =
          description().substring(0, 1).toLowerCase(Locale.ROOT) + description().substring(1);
      findings.unknown("The run never reached the situation " + name() + ", in which " + what);
    }
  }
}
