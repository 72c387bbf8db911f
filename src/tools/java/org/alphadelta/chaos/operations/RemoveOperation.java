package org.alphadelta.chaos.operations;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Change;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.core.Hash;

/** The operation {@code remove}. */
final class RemoveOperation extends CommitteeOperation {
  RemoveOperation() {
    super(
        "remove",
        "Votes a validator out of the committee, without its own vote.",
        Parameter.node(),
        RACES);
  }

  @Override
  Change change(Arguments given) {
    return new Change(Change.Kind.REMOVE, given.node(), Optional.empty(), role(given));
  }

  @Override
  Supplier<Hash> prepareCommand(Operator operator, Change change) {
    List<Object> words = List.of("remove-validator", addressOf(operator, change));
    return () -> operator.governance().proposeAndVote(change, words);
  }
}
