package org.alphadelta.chaos.scenario;

import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * What a {@link Drawable} needs to draw its arguments for the next place in a scenario. The
 * explorer draws again if they do not fit.
 *
 * @param type the operation that is drawn
 * @param now the probable stage at that place
 * @param operations the operations that have been drawn so far
 * @param founders the validators of the first genesis
 * @param votingPeriod the voting period of that genesis, in blocks
 * @param fails whether the explorer looks for a call that cannot succeed
 */
public record Drawing(
    OperationType type,
    Dice dice,
    Stage now,
    List<OperationCall> operations,
    List<String> founders,
    List<String> byzantine,
    long votingPeriod,
    boolean fails) {
  /** The most nodes that a drawn scenario may start. */
  public static final int MAX_NODES = 9;

  /**
   * Chooses a node to which the operation applies. It prefers nodes that have been through
   * something, so that operations pile up on one node.
   */
  public Arguments chooseSubject() {
    List<String> nodes =
        Stream.concat(
                now.places().keySet().stream(),
                Stream.concat(
                        now.places().keySet().stream()
                            .filter(
                                node ->
                                    now.remains(node)
                                        || now.committee().clustered().contains(node)),
                        operations.stream().map(OperationCall::node))
                    .flatMap(node -> Stream.of(node, node)))
            .filter(
                node -> {
                  OperationCall call = new OperationCall(type, Arguments.ofNode(node));
                  return call.applies(now) && (fails || !call.willBeRefusedOrStall(now));
                })
            .toList();
    return chooseNode(nodes.isEmpty() ? founders : nodes);
  }

  public Arguments chooseNode(List<String> choices) {
    return Arguments.ofNode(dice.among(choices));
  }

  public Arguments.Text chooseWord(String... choices) {
    return new Arguments.Text(dice.among(List.of(choices)));
  }

  /** Sets a flag with a chance of one in so many. */
  public Arguments maybeSet(int oneIn, String flag, Arguments arguments) {
    return dice.oneIn(oneIn) ? arguments.with(flag, new Arguments.Flag(true)) : arguments;
  }

  public List<String> honest(List<String> nodes) {
    return nodes.stream().filter(node -> !byzantine.contains(node)).toList();
  }

  /** Returns names that no node of the scenario has yet. */
  public List<String> newNames(int count) {
    return newNames(operations, count);
  }

  public static List<String> newNames(List<OperationCall> operations, int count) {
    long taken =
        operations.stream()
            .flatMap(one -> Stream.concat(Stream.of(one.node()), one.newcomers().stream()))
            .filter(name -> name.startsWith("n"))
            .distinct()
            .count();
    return LongStream.rangeClosed(taken + 1, taken + count).mapToObj(n -> "n" + n).toList();
  }
}
