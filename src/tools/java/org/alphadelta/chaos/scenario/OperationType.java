package org.alphadelta.chaos.scenario;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An operation as the reader of scenarios and the checker see it, which do not run it. Its steps
 * are a {@code chaos/operations/Operation}. One instance serves all calls, so each method gets the
 * arguments of one call.
 */
public abstract class OperationType {
  private final CatalogEntry entry;

  /**
   * @param name the name that scenarios use
   * @param description one sentence on what the operators do
   */
  protected OperationType(String name, String description, Parameter... parameters) {
    this(name, description, CatalogEntry.ON_NODES, parameters);
  }

  /** For an operation that only some modes can run. */
  protected OperationType(
      String name, String description, Set<Mode> modes, Parameter... parameters) {
    entry =
        new CatalogEntry(
            name,
            CatalogEntry.Category.OPERATION,
            description,
            "",
            modes,
            List.of(parameters),
            Set.of());
  }

  public final CatalogEntry entry() {
    return entry;
  }

  public final String description() {
    return entry.description();
  }

  public final List<Parameter> parameters() {
    return entry.parameters();
  }

  /**
   * Returns a sentence that says what to change, if this call is wrong whatever the chains decide.
   * The reader then refuses the scenario.
   *
   * @param first the network as it starts
   * @param earlier the operations before this one
   */
  public Optional<String> findMistake(Arguments given, Stage first, List<OperationCall> earlier) {
    return Optional.empty();
  }

  /**
   * Returns a clause such as "v1 is stopped" if the operators have no command to type now. The
   * operation is then skipped. A command that a node will probably refuse is no obstacle: type it.
   */
  public Optional<String> findObstacle(Arguments given, Stage now) {
    return now.describeIfStopped(given.node());
  }

  /** Returns what the operation asks of the network's rules, if anything. */
  public Optional<Request> request(Arguments given) {
    return Optional.empty();
  }

  /**
   * Returns the stage with what the operators bring about by themselves, such as a stopped node.
   * The runner and the checker apply this when the operation begins, so it must not include
   * anything that nodes decide.
   */
  public Stage begin(Arguments given, Stage now) {
    return now;
  }

  /** Returns {@code text} unless the condition holds. */
  public static Optional<String> unless(boolean holds, String text) {
    return holds ? Optional.empty() : Optional.of(text);
  }
}
