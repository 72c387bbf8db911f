package org.alphadelta.chaos.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

  List<Operation> readAll(ScenarioKey root) {
    ScenarioKey list = root.get("life");
    if (list.elements().isEmpty()) {
      return List.of();
    }
    if (list.elements().size() > ScenarioLimits.OPERATIONS) {
      list.refuse("A life may have at most " + ScenarioLimits.OPERATIONS + " operations.");
      return List.of();
    }
    if (stage.committee().deltaGate().isEmpty()) {
      list.refuse("A life begins when Delta has started. Remove 'never'.");
    }
    Stream.of(root.get("joiners"), root.get("calm"), root.get("end").get("height"))
        .filter(ScenarioKey::isGiven)
        .forEach(
            field ->
                field.refuse(
                    "A life goes by operations, not by heights. Remove '%s', or say it in 'life'."
                        .formatted(field.key())));
    for (ScenarioKey element : list.elements()) {
      ScenarioKey field = element.named("");
      if (!field.get("does").isGiven()) {
        field.refuse("An operation needs 'does', as in { does = rotate, node = v1 }.");
      }
      field
          .get("does")
          .label("operation", List.of(Operation.Kind.values()))
          .ifPresent(kind -> read(kind, field));
    }
    if (life.reversed().stream()
        .map(Operation::kind)
        .takeWhile(kind -> kind != Operation.Kind.SETTLE)
        .anyMatch(Operation.Kind::needsSettling)) {
      list.refuse(
          "'lag', 'pay' and 'exchange' go on until 'settle'. Add { does = settle } after them.");
    }
    if (life.stream().anyMatch(one -> one.kind() == Operation.Kind.RESTART)
        && life.stream().anyMatch(one -> one.kind() == Operation.Kind.SETTLE)) {
      list.refuse(
          "A restart makes its own payments. Remove 'lag', 'pay', 'exchange' and 'settle'.");
    }
    return List.copyOf(life);
  }

  /** On halted chains, nothing would show whether an operation has worked. */
  private Optional<String> quorumProblem(Operation operation) {
    boolean local =
        Set.of(
                Operation.Kind.STOP,
                Operation.Kind.START,
                Operation.Kind.FOLLOW,
                Operation.Kind.BACKUP)
            .contains(operation.kind());
    return Optional.of(
            "Too few validators run at this point, so the chains stand still. Put a 'start' before this.")
        .filter(
            any ->
                !local
                    && !stage.hasQuorum()
                    && !(operation.kind() == Operation.Kind.JOIN
                        && stage.after(operation).hasQuorum()));
  }

  /** The checker would blame the nodes for an upgrade that its own terms defeat. */
  private Optional<String> termsProblem(Operation upgrade) {
    if (!upgrade.kind().proposes()) {
      return Optional.empty();
    }
    if (!upgrade.inherits()
        && upgrade.target().orElse(stage.network()) != stage.network()
        && life.stream().anyMatch(one -> one.kind().needsSettling())) {
      return Optional.of(
          "The payers' idempotency keys do not hold on another network with new accounts. Remove 'accounts'.");
    }
    Stage.Proposal proposal = stage.proposing(upgrade).proposed().orElseThrow();
    if (!stage.proposing(upgrade).activated().hasQuorum()) {
      return Optional.of(
          "The Yes voters must be more than two thirds of the new committee. Shorten 'newcomers' or 'kept'.");
    }
    long governors =
        proposal.yes().stream().filter(stage.committee().governors()::contains).count();
    long others = proposal.yes().size() - governors;
    long least = upgrade.arguments().number("min-governors").orElse(1);
    boolean met =
        least <= governors && upgrade.arguments().number("min-public").orElse(0) <= others;
    return Optional.of(
            "With these Yes voters, 'min-governors' must be from 1 to %s, and 'min-public' at most %s."
                .formatted(Math.max(1, governors), others))
        .filter(any -> least < 1 || (proposal.passes() && !met));
  }

  private void read(Operation.Kind kind, ScenarioKey field) {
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
    stage
        .problem(operation)
        .or(() -> quorumProblem(operation))
        .or(() -> termsProblem(operation))
        .ifPresentOrElse(field::refuse, () -> stage = stage.after(operation));
  }
}
