package org.alphadelta.chaos.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reads the list {@code life}, and checks each operation against the {@link Stage} before it. */
final class LifeReader {

  private final NetworkReader nodes;
  private final List<Operation> life = new ArrayList<>();
  private Stage stage;

  LifeReader(NetworkReader nodes, Stage first) {
    this.nodes = nodes;
    this.stage = first;
  }

  List<Operation> readAll(Field root) {
    Field list = root.get("life");
    if (list.elements().isEmpty()) {
      return List.of();
    }
    if (list.elements().size() > Limits.OPERATIONS) {
      list.refuse("A life may have at most " + Limits.OPERATIONS + " operations.");
      return List.of();
    }
    if (stage.committee().deltaGate().isEmpty()) {
      list.refuse("A life begins when Delta has started. Remove 'never'.");
    }
    Stream.concat(
            Stream.of("changes", "upgrade", "joiners", "calm").map(root::get),
            Stream.of("height", "height-after-upgrade").map(root.get("end")::get))
        .filter(Field::isGiven)
        .forEach(
            field ->
                field.refuse(
                    "A life goes by operations, not by heights. Remove '%s', or say it in 'life'."
                        .formatted(field.key())));
    for (Field element : list.elements()) {
      Field field = element.named("");
      if (!field.get("does").isGiven()) {
        field.refuse("An operation needs 'does', as in { does = rotate, node = v1 }.");
      }
      field
          .get("does")
          .label("operation", List.of(Operation.Kind.values()))
          .ifPresent(kind -> read(kind, field));
    }
    return List.copyOf(life);
  }

  private void read(Operation.Kind kind, Field field) {
    Arguments arguments =
        new ArgumentReader(nodes.nodes()).read(field, kind.entry(), List.of("does"));
    if (kind.entry().parameters().stream()
        .anyMatch(one -> one.required() && !arguments.values().containsKey(one.name()))) {
      return;
    }
    Operation operation = new Operation(kind, arguments);
    operation.newcomers().forEach(name -> nodes.add(name, field));
    if (kind == Operation.Kind.JOIN && !stage.committee().members().contains(operation.node())) {
      nodes.add(operation.node(), field);
    }
    life.add(operation);
    stage.problem(operation).ifPresentOrElse(field::refuse, () -> stage = stage.after(operation));
  }
}
