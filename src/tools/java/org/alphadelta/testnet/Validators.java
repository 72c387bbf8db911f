package org.alphadelta.testnet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.Role;
import org.alphadelta.governance.Ballot;

/**
 * The validators of a test scenario: the initial committee, and one validator that joins the new
 * chains after the upgrade.
 *
 * <p>The committee members whose votes decide the upgrade are called governors. The other members
 * are called public validators. One public validator votes Yes and becomes a governor of the new
 * chains. An upgrade needs Yes votes from 67 % of the governors. The number of governors is chosen
 * so that the upgrade would fail with one Yes vote fewer.
 */
record Validators(List<Validator> all, boolean approved) {
  /**
   * The minimum number of validators that vote Yes. The committee of the new chains consists of
   * these validators and one that joins later. The Yes voters must form a quorum before that
   * validator has joined.
   */
  static final int LEAST_LEAVERS = 3;

  Validators {
    all = List.copyOf(all);
  }

  /**
   * Returns the validators for an approved upgrade. The initial committee has {@code members}
   * validators, of which {@code staying} vote No.
   */
  static Validators of(int members, int staying) {
    return of(members, members - staying - 1, governors(members, members - staying - 1), true);
  }

  /**
   * Returns the validators for a rejected upgrade. The committee is the same as in {@link #of(int,
   * int)}, but the governors cast one Yes vote fewer than approval requires.
   */
  static Validators oneShort(int members, int staying) {
    int governors = governors(members, members - staying - 1);
    return of(members, needed(governors) - 1, governors, false);
  }

  /**
   * Returns a copy in which the node that joins after the upgrade is not a validator. That node
   * follows the old chains and never signs.
   */
  Validators withObserver() {
    List<Validator> changed = new ArrayList<>(founders());
    changed.add(
        new Validator(joiner().label(), Optional.empty(), Optional.empty(), Optional.empty()));
    return new Validators(changed, approved);
  }

  /**
   * Returns how many validators to make governors, whose votes decide an upgrade. The result is the
   * largest number of which {@code yes} votes are still the required 67 %. At least one of the
   * {@code members} validators remains a non-governor.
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

  /** Returns the validators of the initial committee, before the upgrade. */
  List<Validator> founders() {
    return all.subList(0, all.size() - 1);
  }

  /**
   * Returns the validator that joins after the upgrade. It starts with only one peer address and
   * the list of trusted governors.
   */
  Validator joiner() {
    return all.get(all.size() - 1);
  }

  /**
   * Returns the validator that proposes the upgrade. Only this validator is given the genesis
   * parameter files of the new chains.
   */
  Validator proposer() {
    return all.get(0);
  }

  List<Validator> voting(Ballot ballot) {
    return founders().stream().filter(v -> v.votes(ballot)).toList();
  }

  /** Returns the validators that move to the new chains in the upgrade. */
  List<Validator> leavers() {
    return approved ? voting(Ballot.YES) : List.of();
  }

  /** Returns the validators that remain on the old chains, possibly none. */
  List<Validator> stayers() {
    return approved ? voting(Ballot.NO) : founders();
  }

  /**
   * Returns the committee members that have the given role.
   *
   * @param pair 0 for the committee before the upgrade, 1 for the committee of the new chains
   */
  List<Validator> with(int pair, Role role) {
    return all.stream().filter(v -> v.role(pair).equals(Optional.of(role))).toList();
  }

  /**
   * Returns the number of Yes votes that the upgrade needs: 67 % of the initial committee's
   * governors (the validators whose votes decide an upgrade).
   */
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
