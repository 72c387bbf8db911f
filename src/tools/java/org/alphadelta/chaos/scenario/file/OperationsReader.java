package org.alphadelta.chaos.scenario.file;

import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.OperationList;
import org.alphadelta.chaos.scenario.OperationOutcome;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.Request;
import org.alphadelta.chaos.scenario.ScenarioLimits;
import org.alphadelta.chaos.scenario.Stage;

/**
 * Reads the list {@code operations}. It refuses only operations that are wrong whatever the chains
 * decide.
 */
final class OperationsReader {
  private static final String EXPECT = "expect";

  private final NetworkReader nodes;
  private final Map<String, OperationType> known = new LinkedHashMap<>();
  private final List<OperationCall> operations = new ArrayList<>();
  private final Stage first;

  /** The nodes that have been started since the last restart. */
  private final Set<String> present;

  OperationsReader(NetworkReader nodes, Stage first, Catalog catalog) {
    OperationList.builtIn().forEach(one -> known.put(one.type().entry().name(), one.type()));
    catalog.operations().forEach(type -> known.put(type.entry().name(), type));
    this.nodes = nodes;
    this.first = first;
    this.present = new LinkedHashSet<>(first.running());
  }

  List<OperationCall> readAll(ScenarioKey root) {
    ScenarioKey list = root.get("operations");
    ScenarioKey usual = root.get(EXPECT).get("operations");
    if (list.elements().isEmpty()) {
      if (usual.isGiven()) {
        usual.reportProblem("'expect.operations' needs 'operations'. Remove it.");
      }
      return List.of();
    }
    if (list.elements().size() > ScenarioLimits.OPERATIONS) {
      list.reportProblem(
          "A scenario may have at most " + ScenarioLimits.OPERATIONS + " operations.");
      return List.of();
    }
    if (first.committee().deltaGate().isEmpty()) {
      list.reportProblem("The operations begin when Delta has started. Remove 'never'.");
    }
    Stream.of(root.get("joiners"), root.get("calm"), root.get("end").get("height"))
        .filter(ScenarioKey::isGiven)
        .forEach(
            field ->
                field.reportProblem(
                    "A scenario with operations does not go by heights. Remove '%s', or use an operation for it."
                        .formatted(field.key())));
    Set<OperationOutcome> standard =
        usual.oneOf("outcome", List.of(OperationOutcome.DONE.label())).isPresent()
            ? Set.of(OperationOutcome.DONE)
            : Set.of();
    for (ScenarioKey element : list.elements()) {
      ScenarioKey field = element.withKey("");
      if (!field.get("does").isGiven()) {
        field.reportProblem("An operation needs 'does', as in { does = rotate, node = v1 }.");
      }
      field
          .get("does")
          .oneOf("operation", known.keySet())
          .map(known::get)
          .ifPresent(type -> readOperation(type, field, standard));
    }
    if (operations.reversed().stream()
        .takeWhile(one -> !one.is("settle"))
        .anyMatch(OperationCall::runsUntilSettle)) {
      list.reportProblem(
          "'lag', 'pay' and 'exchange' go on until 'settle'. Add { does = settle } after them.");
    }
    return List.copyOf(operations);
  }

  private void readOperation(
      OperationType type, ScenarioKey field, Set<OperationOutcome> standard) {
    CatalogEntry entry = type.entry();
    Arguments arguments =
        new ArgumentReader(nodes.nodes()).read(field, entry, List.of("does", EXPECT));
    if (entry.parameters().stream()
        .anyMatch(one -> one.required() && !arguments.values().containsKey(one.name()))) {
      return;
    }
    OperationCall operation =
        new OperationCall(
            type,
            arguments,
            field.get(EXPECT).isGiven() ? readOutcomes(field.get(EXPECT)) : standard);
    operation.newcomers().forEach(name -> nodes.addNode(name, field));
    if (operation.hasRequest(Request.Join.class) && !isListedButNotJoined(operation.node())) {
      nodes.addNode(operation.node(), field);
    }
    describeIfNodeAbsent(operation)
        .or(() -> type.findMistake(arguments, first, List.copyOf(operations)))
        .ifPresent(field::reportProblem);
    operations.add(operation);
    if (operation.hasRequest(Request.Restart.class)) {
      present.clear();
    }
    present.addAll(operation.newlyStartedNodes());
  }

  private static Set<OperationOutcome> readOutcomes(ScenarioKey field) {
    if (field.elements().isEmpty()) {
      field.reportWrongValue("an outcome, or a list that is not empty");
    }
    List<String> labels =
        field.someOf(
            "outcome",
            OperationOutcome.expectable().stream().map(OperationOutcome::label).toList());
    return Sets.filter(OperationOutcome.expectable(), outcome -> labels.contains(outcome.label()));
  }

  /** Returns whether an upgrade has listed a node that has yet to join. */
  private boolean isListedButNotJoined(String node) {
    return hasEarlierOperation(one -> one.newcomers().contains(node))
        && !hasEarlierOperation(one -> one.newlyStartedNodes().contains(node));
  }

  private boolean hasEarlierOperation(Predicate<OperationCall> wanted) {
    return operations.stream().anyMatch(wanted);
  }

  private Optional<String> describeIfNodeAbsent(OperationCall operation) {
    String node = operation.node();
    boolean isVotedOn = operation.change().filter(one -> !one.kind().isRequest()).isPresent();
    return OperationType.unless(
        node.isEmpty()
            || present.contains(node)
            || operation.newlyStartedNodes().contains(node)
            || (isVotedOn && isListedButNotJoined(node)),
        "%s has not joined the present network, or is one machine of a cluster. Choose from %s."
            .formatted(node, String.join(", ", present)));
  }
}
