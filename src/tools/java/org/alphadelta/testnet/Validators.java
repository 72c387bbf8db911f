package org.alphadelta.testnet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.Role;
import org.alphadelta.governance.Ballot;

/**
 * The validators of a scenario: the first committee, and a joiner of the second.
 *
 * <p>One public validator votes Yes and becomes a governor. The first committee has as many other
 * governors as the Yes votes of governors can outvote, so that one Yes less changes the result.
 */
record Validators(List<Validator> all, boolean approved) {
  /** The new committee has one member more than Yes voters, who must have a quorum without it. */
  static final int LEAST_LEAVERS = 3;

  Validators {
    all = List.copyOf(all);
  }

  /** A committee of {@code members}, of which {@code staying} vote No. */
  static Validators of(int members, int staying) {
    return of(members, members - staying - 1, governors(members, members - staying - 1), true);
  }

  /** The same committee with one Yes of a governor less than approval needs. */
  static Validators oneShort(int members, int staying) {
    int governors = governors(members, members - staying - 1);
    return of(members, needed(governors) - 1, governors, false);
  }

  /** The same, with an observer of the old chains in place of the joiner. */
  Validators withObserver() {
    List<Validator> changed = new ArrayList<>(founders());
    changed.add(
        new Validator(joiner().label(), Optional.empty(), Optional.empty(), Optional.empty()));
    return new Validators(changed, approved);
  }

  /** The most governors, beside a public validator, whose 67 % rule {@code yes} of them satisfy. */
  private static int governors(int members, int yes) {
    int governors = yes;
    while (governors + 1 < members && needed(governors + 1) <= yes) {
      governors++;
    }
    return governors;
  }

  private static int needed(int governors) {
    return (int) Quorum.governanceNeeded(governors);
  }

  private static Validators of(int members, int yes, int governors, boolean approved) {
    List<Validator> all = new ArrayList<>();
    for (int i = 1; i <= members; i++) {
      boolean leaves = i <= yes || i == governors + 1;
      all.add(
          new Validator(
              "v" + i,
              Optional.of(leaves ? Ballot.YES : Ballot.NO),
              Optional.of(i <= governors ? Role.GOVERNOR : Role.PUBLIC),
              leaves ? Optional.of(Role.GOVERNOR) : Optional.empty()));
    }
    all.add(
        new Validator(
            "v" + (members + 1), Optional.empty(), Optional.empty(), Optional.of(Role.PUBLIC)));
    return new Validators(all, approved);
  }

  /** The committee of the first genesis pair. */
  List<Validator> founders() {
    return all.subList(0, all.size() - 1);
  }

  /** The validator that is given only the pinned governors and one address. */
  Validator joiner() {
    return all.get(all.size() - 1);
  }

  /** The validator that proposes, and the only one that is given the parameter files. */
  Validator proposer() {
    return all.get(0);
  }

  List<Validator> voting(Ballot ballot) {
    return founders().stream().filter(v -> v.votes(ballot)).toList();
  }

  /** Validators that leave with the upgrade. */
  List<Validator> leavers() {
    return approved ? voting(Ballot.YES) : List.of();
  }

  /** Validators that keep the old chains; empty when all leave. */
  List<Validator> stayers() {
    return approved ? voting(Ballot.NO) : founders();
  }

  /** Members of the first (0) or the proposed (1) committee with this role. */
  List<Validator> with(int pair, Role role) {
    return all.stream().filter(v -> v.role(pair).equals(Optional.of(role))).toList();
  }

  /** The least Yes votes of governors that approve, by the 67 % rule. */
  int needed() {
    return needed(with(0, Role.GOVERNOR).size());
  }

  /** Names as a sentence lists them. */
  static String names(List<Validator> validators) {
    return validators.isEmpty()
        ? "nobody"
        : validators.stream().map(Validator::label).collect(Collectors.joining(", "));
  }
}
