package org.alphadelta.testnet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.Role;
import org.alphadelta.governance.Ballot;

/**
 * The validators of a scenario: the source committee and one joiner of the target committee.
 *
 * <p>One public validator votes Yes and becomes a governor. The source committee has as many
 * governors as possible while the Yes votes still reach 67 %, so that one Yes vote fewer changes
 * the result.
 */
record Validators(List<Validator> all, boolean approved) {
  /**
   * The minimum number of Yes voters. Together with the joiner they form the target committee, and
   * they must be a quorum without it.
   */
  static final int LEAST_LEAVERS = 3;

  Validators {
    all = List.copyOf(all);
  }

  /** Returns a committee of {@code members}, of which {@code staying} vote No. */
  static Validators of(int members, int staying) {
    return of(members, members - staying - 1, governors(members, members - staying - 1), true);
  }

  /**
   * Returns the same committee as {@link #of(int, int)}, but one governor's Yes vote short of
   * approval.
   */
  static Validators oneShort(int members, int staying) {
    int governors = governors(members, members - staying - 1);
    return of(members, needed(governors) - 1, governors, false);
  }

  /** Returns a copy in which an observer of the source chains replaces the joiner. */
  Validators withObserver() {
    List<Validator> changed = new ArrayList<>(founders());
    changed.add(
        new Validator(joiner().label(), Optional.empty(), Optional.empty(), Optional.empty()));
    return new Validators(changed, approved);
  }

  /**
   * Returns the largest number of governors for which {@code yes} votes reach 67 %, leaving room
   * for one public validator.
   */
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

  /** Returns the source committee. */
  List<Validator> founders() {
    return all.subList(0, all.size() - 1);
  }

  /** Returns the validator that is given only the pin file and one peer address. */
  Validator joiner() {
    return all.get(all.size() - 1);
  }

  /** Returns the proposer, which is the only validator that is given the parameter files. */
  Validator proposer() {
    return all.get(0);
  }

  List<Validator> voting(Ballot ballot) {
    return founders().stream().filter(v -> v.votes(ballot)).toList();
  }

  /** Returns the validators that move to the target chains. */
  List<Validator> leavers() {
    return approved ? voting(Ballot.YES) : List.of();
  }

  /** Returns the validators that remain on the source chains, possibly none. */
  List<Validator> stayers() {
    return approved ? voting(Ballot.NO) : founders();
  }

  /** Returns the members of the source (0) or target (1) committee that have this role. */
  List<Validator> with(int pair, Role role) {
    return all.stream().filter(v -> v.role(pair).equals(Optional.of(role))).toList();
  }

  /** Returns the number of governors that must vote Yes to reach 67 %. */
  int needed() {
    return needed(with(0, Role.GOVERNOR).size());
  }

  /** Joins the names with commas. */
  static String names(List<Validator> validators) {
    return validators.isEmpty()
        ? "nobody"
        : validators.stream().map(Validator::label).collect(Collectors.joining(", "));
  }
}
