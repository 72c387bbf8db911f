package org.alphadelta.chaos.scenario;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads the list {@code life}. It refuses only operations that are wrong whatever the chains
 * decide.
 */
final class LifeReader {

  private final NetworkReader nodes;
  private final Map<String, CatalogEntry> known = new LinkedHashMap<>();
  private final List<Operation> life = new ArrayList<>();
  private final Stage first;

  /** The nodes that have been started since the last restart. */
  private final Set<String> present;

  LifeReader(NetworkReader nodes, Stage first, Catalog catalog) {
    Operation.Kind.builtIn().forEach(kind -> known.put(kind.label(), kind.entry()));
    catalog.of(CatalogEntry.Category.OPERATION).forEach(entry -> known.put(entry.name(), entry));
    this.nodes = nodes;
    this.first = first;
    this.present = new LinkedHashSet<>(first.running());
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
    if (first.committee().deltaGate().isEmpty()) {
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
          .oneOf("operation", known.keySet())
          .map(known::get)
          .ifPresent(entry -> read(entry, field));
    }
    if (life.reversed().stream()
        .map(Operation::kind)
        .takeWhile(kind -> kind != Operation.Kind.SETTLE)
        .anyMatch(Operation.Kind::needsSettling)) {
      list.refuse(
          "'lag', 'pay' and 'exchange' go on until 'settle'. Add { does = settle } after them.");
    }
    return List.copyOf(life);
  }

  private void read(CatalogEntry entry, ScenarioKey field) {
    Arguments arguments = new ArgumentReader(nodes.nodes()).read(field, entry, List.of("does"));
    if (entry.parameters().stream()
        .anyMatch(one -> one.required() && !arguments.values().containsKey(one.name()))) {
      return;
    }
    Operation operation = Operation.of(entry, arguments);
    Operation.Kind kind = operation.kind();
    operation.newcomers().forEach(name -> nodes.add(name, field));
    if (kind == Operation.Kind.JOIN && !isAwaited(operation.node())) {
      nodes.add(operation.node(), field);
    }
    absence(operation).or(() -> mistake(operation)).ifPresent(field::refuse);
    life.add(operation);
    if (kind == Operation.Kind.RESTART) {
      present.clear();
    }
    present.addAll(operation.arrivals());
  }

  /** Returns whether an upgrade has listed a node that has yet to join. */
  private boolean isAwaited(String node) {
    return earlier(one -> one.newcomers().contains(node))
        && !earlier(one -> one.arrivals().contains(node));
  }

  private boolean earlier(Predicate<Operation> wanted) {
    return life.stream().anyMatch(wanted);
  }

  private Optional<String> absence(Operation operation) {
    String node = operation.node();
    boolean isVotedOn = operation.change().filter(one -> !one.kind().isRequest()).isPresent();
    return unless(
        node.isEmpty()
            || present.contains(node)
            || operation.arrivals().contains(node)
            || (isVotedOn && isAwaited(node)),
        "%s has not joined the present network, or is one machine of a cluster. Choose from %s."
            .formatted(node, String.join(", ", present)));
  }

  private Optional<String> mistake(Operation operation) {
    String node = operation.node();
    Arguments given = operation.arguments();
    Deployment deployment = first.deployment();
    return switch (operation.kind()) {
      case ADD ->
          unless(
              !given.flag("early")
                  || !earlier(one -> one.kind().proposes() || one.kind() == Operation.Kind.RESTART),
              "A node that starts with the founders would miss the upgrade. Remove 'early'.");
      case SET_PARAMETERS ->
          unless(!given.values().isEmpty(), "Name a new value, as in 'transfer-fee = 5'.");
      case ACTIVATE ->
          unless(
              given.text("fails-over").stream()
                  .allMatch(one -> first.isClustered(one) && deployment.machines() >= 3),
              "'fails-over' needs a cluster with 'machines = 3'.");
      case JOIN ->
          unless(
              !isAwaited(node) || !given.flag("stays") || !operation.pins().equals("first"),
              node + " is to be a validator of newer chains. Remove 'stays'.");
      case FOLLOW ->
          unless(
              !deployment.allSentries().contains(node),
              "A sentry goes with its validator. Let that one follow.");
      case LAG ->
          unless(
              deployment.relays(),
              "Only an observer behind relays can lag. Remove 'network.relays'.");
      case BACKUP ->
          unless(
              !operation.isCopy() || !(first.hasSigner(node) || first.isClustered(node)),
              node + " has no signing state in its home. Remove 'copy'.");
      case RESTORE ->
          unless(
              earlier(
                  one ->
                      one.kind() == Operation.Kind.BACKUP
                          && one.backup().equals(operation.backup())),
              node + " has no backup. Put a 'backup' before this.");
      case UPDATE, ROLL_BACK -> releaseMistake(operation);
      case HIJACK ->
          unless(
              first.committee().hasSigner(node),
              node + " has no remote signer. Add it to 'network.remote-signers'.");
      case LOSE_SIGNER ->
          unless(
              first.hasSigner(node), node + " has no signer. Add it to 'network.remote-signers'.");
      case FAIL_OVER ->
          unless(
                  first.isClustered(node),
                  node + " is not clustered. Add it to 'network.clustered'.")
              .or(
                  () ->
                      unless(
                          deployment.relays()
                              || !operation.fault().equals(Optional.of(ClusterFault.PEERS_CUT)),
                          "Only relays can cut a machine off from its peers. Remove 'network.relays'."));
      default -> Optional.empty();
    };
  }

  private Optional<String> releaseMistake(Operation operation) {
    String node = operation.node();
    String to = operation.release();
    List<String> only = operation.arguments().list("only");
    Set<String> releases = first.deployment().releases().keySet();
    if (!first.hosts(node).containsAll(only)) {
      return Optional.of("Choose 'only' from " + String.join(", ", first.hosts(node)) + ".");
    } else if (operation.kind() == Operation.Kind.ROLL_BACK) {
      return unless(
          earlier(one -> one.kind() == Operation.Kind.UPDATE && one.node().equals(node)),
          node + " has no earlier release. Put an 'update' before this.");
    } else if (operation.arguments().flag("schema")
        && !(first.isClustered(node) && only.isEmpty())) {
      return Optional.of("'schema' needs all machines of a cluster. Remove it, or 'only'.");
    }
    return to.equals(Release.THIS)
        ? unless(!releases.isEmpty(), "An update needs another release. Add 'network.releases'.")
        : unless(releases.contains(to), "Add the release '" + to + "' to 'network.releases'.");
  }

  private static Optional<String> unless(boolean holds, String sentence) {
    return holds ? Optional.empty() : Optional.of(sentence);
  }
}
