package org.alphadelta.node.health;

import java.util.Optional;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Field;

/**
 * What a machine tells its siblings about itself. None of its text is ever shown.
 *
 * @param state the label of a {@link MachineState}, so that a later release can add states
 * @param pair the chains that it runs
 * @param height the height of its Alpha
 */
public record MachineReport(
    @Field(1) String state, @Field(2) Optional<GenesisPairId> pair, @Field(3) long height) {
  static final MachineReport UNKNOWN =
      new MachineReport(MachineState.UNKNOWN.label(), Optional.empty(), 0);

  /** Returns the report of the machine that has these facts. */
  public static MachineReport of(HealthSnapshot facts, Optional<GenesisPairId> pair) {
    return new MachineReport(MachineState.of(facts).label(), pair, facts.upgrades().height());
  }

  MachineState knownState() {
    return Labeled.of(MachineState.class, state).orElse(MachineState.UNKNOWN);
  }
}
