package org.alphadelta.chaos.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.chain.Role;

/** Reads the list {@code changes}, and checks each change against the committee before it. */
final class ChangeReader {
  private final NetworkReader nodes;
  private final Scenario.Network founders;
  private final List<Change> changes = new ArrayList<>();

  ChangeReader(NetworkReader nodes, Scenario.Network founders) {
    this.nodes = nodes;
    this.founders = founders;
  }

  List<Change> readAll(ScenarioKey list) {
    if (!list.elements().isEmpty() && founders.deltaGate().isEmpty()) {
      list.refuse("A chain accepts changes only after Delta has started. Remove 'never'.");
    }
    if (list.elements().size() > ScenarioLimits.CHANGES) {
      list.refuse("A scenario may have at most " + ScenarioLimits.CHANGES + " changes.");
      return List.of();
    }
    for (ScenarioKey element : list.elements()) {
      ScenarioKey field = element.named("");
      if (field.get("does").isGiven() && field.get("node").isGiven()) {
        field
            .get("does")
            .label("change", List.of(Change.Kind.values()))
            .flatMap(kind -> read(kind, field))
            .ifPresent(changes::add);
      } else {
        field.refuse("A change needs 'does' and 'node', as in { does = add, node = v5 }.");
      }
    }
    return List.copyOf(changes);
  }

  private Optional<Change> read(Change.Kind kind, ScenarioKey field) {
    field.block(keys(kind));
    Scenario.Network before = founders.after(changes);
    Optional<String> node =
        kind == Change.Kind.ADD
            ? nodes.newNode(field.get("node"))
            : field.get("node").oneOf("validator", before.members());
    Optional<String> successor = kind == Change.Kind.REPLACE ? successor(field) : Optional.empty();
    if (node.isEmpty() || (kind == Change.Kind.REPLACE && successor.isEmpty())) {
      return Optional.empty();
    }
    Change change =
        new Change(
            kind,
            node.get(),
            successor,
            field.get("role").label("role", List.of(Role.values())).orElse(Role.GOVERNOR),
            height(field.get("at").block(List.of("height")).get("height")),
            field.get("yes").someOf("governor", before.governors()),
            field.get("no").someOf("governor", before.governors()));
    problem(change, field, before).ifPresent(field::refuse);
    return Optional.of(change);
  }

  private static List<String> keys(Change.Kind kind) {
    return switch (kind) {
      case ADD, ROLE -> List.of("does", "node", "role", "at", "yes", "no");
      case REPLACE -> List.of("does", "node", "with", "at", "yes", "no");
      case REMOVE -> List.of("does", "node", "at", "yes", "no");
      case ROTATE, LEAVE -> List.of("does", "node", "at");
    };
  }

  private Optional<String> successor(ScenarioKey field) {
    if (!field.get("with").isGiven()) {
      field.refuse("'replace' needs the name of a new node, as in 'with = v5'.");
    }
    return nodes.newNode(field.get("with"));
  }

  private long height(ScenarioKey field) {
    long height =
        field.number(1, ScenarioLimits.HEIGHT).orElse(Defaults.changeHeight(founders, changes));
    long earliest =
        changes.isEmpty() ? founders.deltaGate().orElse(0) + 1 : changes.getLast().height();
    if (height < earliest) {
      field.refuse(
          (changes.isEmpty()
                  ? "A chain accepts changes only after Delta has started."
                  : "List the changes in the order of their heights.")
              + " The earliest height for this change is "
              + earliest
              + ".");
    }
    return height;
  }

  private static Optional<String> problem(
      Change change, ScenarioKey field, Scenario.Network before) {
    if (change.kind() == Change.Kind.ROLE
        && before.governors().contains(change.node()) == (change.role() == Role.GOVERNOR)) {
      return Optional.of(
          change.node() + " already has the role " + change.role() + ". Give it the other 'role'.");
    }
    if (change.applyTo(before).governors().isEmpty()) {
      return Optional.of("This change would leave no governor. Add another governor first.");
    }
    if ((field.get("yes").isGiven() && field.get("yes").elements().isEmpty())
        || change.no().containsAll(before.governors())) {
      return Optional.of("A change needs a Yes voter, who proposes it.");
    }
    return change.yes().stream()
        .filter(change.no()::contains)
        .findFirst()
        .map(name -> name + " cannot vote both Yes and No.");
  }
}
