package org.alphadelta.chaos.scenario;

import com.google.common.base.CaseFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * All that can be said about an operation without running it. The reader of scenarios, the checker
 * and the explorer ask these questions; {@code chaos/operations/Operation} adds the steps. Every
 * method has a default.
 *
 * <p>One instance serves all uses, so it keeps no state, and each method gets the settings of one
 * use. The methods from {@link #expectedOutcome} on only help the explorer and the shrinker to
 * choose scenarios. No verdict depends on them.
 */
public interface OperationType {
  /** How the runner, the checker and the explorer treat an operation. */
  enum Trait {
    /**
     * It needs new blocks of the newest chains. Without a running quorum, it ends as stalled after
     * a short try.
     */
    NEEDS_BLOCKS,
    /** It works on stopped chains too, so these do not explain its failure. */
    LOCAL,
    /** The runner does not wait for new blocks afterwards. */
    AWAITS_NO_BLOCKS,
    /** It goes on until a later operation completes it, which the scenario must have. */
    IN_BACKGROUND,
    /** It needs the accounts of the payers and the exchange. */
    PAYS,
    /** A node that lags stays cut off. Any other operation first reconnects its node. */
    KEEPS_LAG,
    /**
     * It changes neither chains nor fees, so the orders of a {@code pay} with {@code admin} go on.
     */
    KEEPS_ORDERS,

    /** Its node has no home for a while, although it loses no block. */
    SETS_HOME_ASIDE,
    /** It may give halted chains their quorum back, so the explorer draws it for those too. */
    RESUMES,
    /** It is over before a rule could fire, so the explorer draws no lie or fault for it. */
    BRIEF,
    /**
     * It takes a machine of its cluster away, so the explorer draws no other fault of that cluster.
     */
    TAKES_MACHINE
  }

  /** Returns the name that scenarios use. That of the class {@code FooBar} is {@code foo-bar}. */
  default String name() {
    return CaseFormat.UPPER_CAMEL.to(CaseFormat.LOWER_HYPHEN, getClass().getSimpleName());
  }

  /** Returns one sentence on what the operators do. */
  default String description() {
    return "Runs the class " + getClass().getName() + ".";
  }

  /**
   * Returns the settings that a scenario may give. One called "node" names the node that the
   * operation is about.
   */
  default List<Parameter> parameters() {
    return List.of();
  }

  default Set<Trait> traits() {
    return Set.of();
  }

  /** Returns a phrase for logs and reports, such as "rotate v1". */
  default String describe(Arguments given) {
    return (name() + " " + given.node()).strip();
  }

  /** Returns what the operation asks of the network's rules, if anything. */
  default Optional<Request> request(Arguments given) {
    return Optional.empty();
  }

  /** Returns the fault with which the operation itself strikes a cluster, if any. */
  default Optional<HostFault> fault(Arguments given) {
    return Optional.empty();
  }

  /**
   * Returns a sentence that says what to change, if this use is wrong whatever the chains decide.
   * The scenario is then refused before it runs.
   *
   * @param first the network as it starts
   * @param earlier the operations before this one
   */
  default Optional<String> findMistake(Arguments given, Stage first, List<OperationCall> earlier) {
    return Optional.empty();
  }

  /**
   * Returns a clause such as "v1 is stopped" if the operators have no command to type now. The
   * operation is then skipped. A command that a node will probably refuse is no obstacle: type it.
   */
  default Optional<String> findObstacle(Arguments given, Stage now) {
    return Optional.empty();
  }

  /**
   * Returns the stage with what the operators bring about by themselves, such as a stopped node.
   * The runner and the checker apply this when the operation begins, so it must not include
   * anything that nodes decide.
   */
  default Stage begin(Arguments given, Stage now) {
    return now;
  }

  /** Returns how the operation will probably end. */
  default OperationOutcome expectedOutcome(Arguments given, Stage now) {
    return OperationOutcome.DONE;
  }

  /**
   * Returns the probable stage after the operation, provided that it is neither refused nor
   * stalled.
   */
  default Stage expectedAfter(Arguments given, Stage now) {
    return begin(given, now);
  }

  /** Returns whether the nodes are in a state in which an operator would try this. */
  default boolean applies(Arguments given, Stage now) {
    return true;
  }

  /**
   * Returns whether the operation must end as expected, whatever the faulty nodes do. The explorer
   * itself sees to it that the newest chains keep an honest quorum.
   */
  default boolean isSafe(Arguments given, SafetyMargin margin) {
    return true;
  }

  /** Draws the settings of one use. The default chooses a node to which the operation applies. */
  default Arguments draw(Drawing drawing) {
    return drawing.chooseSubject(this);
  }

  /**
   * Returns the commands that write to the node's disk, such as "backup create". The explorer cuts
   * the power during them.
   */
  default List<String> writingCommands() {
    return List.of();
  }

  /**
   * Returns whether a later operation ends what this one begins. The shrinker tries to remove both
   * at once.
   */
  default boolean isCompletedBy(Arguments given, OperationCall later) {
    return false;
  }

  /** Returns {@code text} unless the condition holds. */
  static Optional<String> unless(boolean holds, String text) {
    return holds ? Optional.empty() : Optional.of(text);
  }
}
