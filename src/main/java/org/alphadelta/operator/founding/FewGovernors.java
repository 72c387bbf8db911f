package org.alphadelta.operator.founding;

import java.util.Optional;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.Quorum;

/** Replacing a key takes 67 % of the governors, and the owner of a lost key cannot vote. */
public final class FewGovernors {
  private FewGovernors() {}

  /** Returns the note for the founders of a network, or empty if it has enough governors. */
  public static Optional<String> findWarning(int governors) {
    return Quorum.isGovernanceQuorum(governors - 1, governors)
        ? Optional.empty()
        : Optional.of(
            "note: with "
                + Quantities.formatCount(governors, "governor")
                + ", a governor's lost key cannot be replaced. That takes at least 4 governors;"
                + " see docs/tasks/change-validators.md.");
  }
}
