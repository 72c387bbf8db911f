package org.alphadelta.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Drives production classes with the actions of a specification. */
interface SpecReplay {
  /** Carries out an action, which is a value of the variable {@code last}. */
  void take(TlaValue action) throws Exception;

  /** Reads the code's state, in the shape of the specification's {@code Observation.state}. */
  Map<String, Object> state() throws Exception;

  /**
   * Replays traces and compares the states after every step.
   *
   * @param begin creates the code's side from the first state of a trace
   * @return the names of the actions that were taken
   */
  static Set<String> all(List<TlaValue> states, Function<TlaValue, SpecReplay> begin) {
    Set<String> taken = new TreeSet<>();
    List<Object> trace = new ArrayList<>();
    SpecReplay code = null;
    for (TlaValue seen : states) {
      TlaValue action = seen.get("last");
      taken.add(action.text("action"));
      try {
        if (action.text("action").equals("Init")) {
          trace.clear();
          code = begin.apply(seen);
        } else {
          trace.add(action.raw());
          code.take(action);
        }
        assertThat(seen.get("state").differences("state", code.state())).isEmpty();
      } catch (Exception | AssertionError failure) {
        throw new AssertionError(failure.getMessage() + "\nafter the steps " + trace, failure);
      }
    }
    return taken;
  }

  /** Returns the specification's goals that are true in none of these states. */
  static List<String> missedGoals(List<TlaValue> states) {
    return states.getFirst().get("goals").names().stream()
        .filter(goal -> states.stream().noneMatch(seen -> seen.get("goals").is(goal)))
        .toList();
  }
}
