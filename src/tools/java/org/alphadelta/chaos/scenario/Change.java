package org.alphadelta.chaos.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.chain.Role;

/**
 * A change of the committee that the operators of a scenario ask for.
 *
 * @param node the validator that joins, leaves or changes
 * @param successor the node that takes its place, for {@link Kind#REPLACE} only
 * @param role the role that the node gets; it matters only if {@link Kind#setsRole}
 */
public record Change(Kind kind, String node, Optional<String> successor, Role role) {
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

    if (successor.isPresent() != (kind == Kind.REPLACE)) {
      throw new IllegalArgumentException("exactly a replacement has a successor");
    }
  }

  /** Returns the node that this change brings into the committee, if any. */
  public Optional<String> newcomer() {
    return kind == Kind.ADD ? Optional.of(node) : successor;
  }

  public boolean replaces(String validator) {
    return kind == Kind.REPLACE && node.equals(validator);
  }

  /** Returns false if a node's behaviour needs a change of its key that is not among these. */
  public static boolean satisfiesNeed(CatalogEntry.Need need, List<Change> changes, String node) {
    return need == CatalogEntry.Need.ROTATION
        ? changes.stream().anyMatch(one -> one.kind == Kind.ROTATE && one.node.equals(node))
        : need != CatalogEntry.Need.OLD_KEY
            || changes.stream().anyMatch(one -> !one.kind.setsRole() && one.node.equals(node));
  }

  /** Returns the network with the committee that follows this change. */
  public Scenario.Network applyTo(Scenario.Network network) {
    if (kind == Kind.ROTATE) {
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
}
