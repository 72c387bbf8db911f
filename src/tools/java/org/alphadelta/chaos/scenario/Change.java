package org.alphadelta.chaos.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.Role;
import org.alphadelta.governance.Ballot;

/**
 * A change of the committee that the operators of a scenario ask for.
 *
 * @param node the validator that joins, leaves or changes
 * @param successor the node that takes its place, for {@link Kind#REPLACE} only
 * @param role the role that the node gets; it matters only if {@link Kind#setsRole}
 * @param height the first Alpha height that may hold the proposal. It waits until all changes of a
 *     lower height are decided. Changes of the same height compete.
 * @param yes the Yes voters, or none for all governors that are not in {@code no}
 */
public record Change(
    Kind kind,
    String node,
    Optional<String> successor,
    Role role,
    long height,
    List<String> yes,
    List<String> no) {
  /** The kinds of change, with the words of {@code adn validator}. */
  public enum Kind implements Labeled {
    ADD,
    REMOVE,
    REPLACE,
    ROLE,
    ROTATE,
    LEAVE;

    /** Returns whether the validator asks for the change itself, so that nobody votes. */
    public boolean isRequest() {
      return this == ROTATE || this == LEAVE;
    }

    public boolean setsRole() {
      return this == ADD || this == ROLE;
    }
  }

  public Change {
    yes = List.copyOf(yes);
    no = List.copyOf(no);
    if (successor.isPresent() != (kind == Kind.REPLACE)) {
      throw new IllegalArgumentException("exactly a replacement has a successor");
    }
  }

  /** Returns how many of these changes rotate a node's key. */
  public static int rotations(List<Change> changes, String node) {
    return (int)
        changes.stream().filter(one -> one.kind == Kind.ROTATE && one.node.equals(node)).count();
  }

  /** Returns the node that this change brings into the committee, if any. */
  public Optional<String> newcomer() {
    return kind == Kind.ADD ? Optional.of(node) : successor;
  }

  /** Returns false if a node's behaviour needs a change of its key that is not among these. */
  public static boolean meet(CatalogEntry.Need need, List<Change> changes, String node) {
    return need == CatalogEntry.Need.ROTATION
        ? rotations(changes, node) > 0
        : need != CatalogEntry.Need.OLD_KEY
            || changes.stream().anyMatch(one -> !one.kind.setsRole() && one.node.equals(node));
  }

  /** Returns how a governor votes, or empty if it does not. */
  public Optional<Ballot> ballot(String governor) {
    return no.contains(governor)
        ? Optional.of(Ballot.NO)
        : Optional.of(Ballot.YES).filter(any -> yes.isEmpty() || yes.contains(governor));
  }

  /** Returns whether the change needs no votes, or gets enough from these governors. */
  public boolean passes(List<String> governors) {
    long votes =
        governors.stream().filter(name -> ballot(name).equals(Optional.of(Ballot.YES))).count();
    return kind.isRequest() || votes >= Quorum.governanceNeeded(governors.size());
  }

  /** Returns the network with the committee that follows this change, whether it passes or not. */
  public Scenario.Network applyTo(Scenario.Network network) {
    if (kind == Kind.ROTATE || !passes(network.governors())) {
      return network;
    }
    List<String> governors = new ArrayList<>(network.governors());
    List<String> others = new ArrayList<>(network.validators());
    boolean governs = kind.setsRole() ? role == Role.GOVERNOR : governors.contains(node);
    governors.remove(node);
    others.remove(node);
    (kind.setsRole() ? Optional.of(node) : successor)
        .ifPresent(governs ? governors::add : others::add);
    return network.withCommittee(governors, others);
  }

  /** Returns a phrase such as "add v5 as a governor". */
  public String describe() {
    String as = role == Role.GOVERNOR ? "a governor" : "a public validator";
    return switch (kind) {
      case ADD -> "add " + node + " as " + as;
      case REMOVE -> "remove " + node;
      case REPLACE -> "replace " + node + " with " + successor.orElseThrow();
      case ROLE -> "make " + node + " " + as;
      case ROTATE -> "rotate the key of " + node;
      case LEAVE -> "let " + node + " leave";
    };
  }
}
