package org.alphadelta.chaos.twins;

import java.util.ArrayList;
import java.util.List;

/**
 * One scenario of the Twins test. For each of three rounds, it names the proposer and splits five
 * nodes into two groups that cannot reach each other. Node 4 uses the same validator key as node 0.
 *
 * <p>Each split is stored as a bit set of nodes. Node 4's bit is always zero, so that no split is
 * counted twice. With 16 splits and 4 proposers per round, there are 262,144 scenarios.
 */
record TwinSchedule(List<Integer> leaders, List<Integer> sides) {
  static final int ROUNDS = 3;
  static final int VALIDATORS = 4;
  static final int NODES = VALIDATORS + 1;
  static final int SPLITS = 1 << (NODES - 1);
  static final int CHOICES = SPLITS * VALIDATORS;
  static final int ALL = CHOICES * CHOICES * CHOICES;

  static TwinSchedule of(int number) {
    List<Integer> leaders = new ArrayList<>();
    List<Integer> sides = new ArrayList<>();
    int rest = number;
    for (int i = 0; i < ROUNDS; i++) {
      int choice = rest % CHOICES;
      rest /= CHOICES;
      leaders.add(choice % VALIDATORS);
      sides.add(choice / VALIDATORS);
    }
    return new TwinSchedule(List.copyOf(leaders), List.copyOf(sides));
  }

  boolean connected(int round, int one, int other) {
    return (sides.get(round) >> one & 1) == (sides.get(round) >> other & 1);
  }

  int leader(int round) {
    return round < ROUNDS ? leaders.get(round) : round % VALIDATORS;
  }
}
