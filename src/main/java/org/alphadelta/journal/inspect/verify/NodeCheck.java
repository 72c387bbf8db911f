package org.alphadelta.journal.inspect.verify;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.NodeEvent.JournalBegan;

/**
 * Checks the order of events in the journal stream {@code node}, which records the node's starts
 * and stops. JournalBegan comes first and only once. The next event after JournalBegan or
 * NodeStopped must be NodeStarted. Two starts in a row are valid, because a killed process records
 * no stop. A condition must start before it changes or ends, and must end before it starts again. A
 * chain inherits only one accounts tree.
 */
final class NodeCheck implements SemanticCheck {
  private Optional<NodeEvent> before = Optional.empty();
  private final Set<String> conditions = new HashSet<>();
  private final Map<ChainId, Hash> inherited = new HashMap<>();
  private final List<BlockClaim> blocks = new ArrayList<>();

  @Override
  public void checkEvent(JournalRecord record, Canonical event, Consumer<String> wrong) {
    if (event instanceof NodeEvent next && !(next instanceof NodeEvent.Informational)) {
      if (before.isEmpty() != next instanceof JournalBegan) {
        wrong.accept(
            "journal-began must be the first event of this stream and must not be repeated");
      } else if (!(next instanceof NodeEvent.NodeStarted)
          && before
              .filter(last -> last instanceof JournalBegan || last instanceof NodeEvent.NodeStopped)
              .isPresent()) {
        wrong.accept("the event was recorded without a preceding node start");
      }
      before = Optional.of(next);
    }
    if (event instanceof NodeEvent.OfCondition next && !tryUpdateActiveConditions(next)) {
      wrong.accept("a condition must start once, before it changes or ends");
    }
    if (event instanceof NodeEvent.AccountsInherited next) {
      blocks.add(
          new BlockClaim(record.id(), next.provenOn(), next.kind(), next.height(), next.block())
              .asPossiblyNotStored());
      if (!inherited.computeIfAbsent(next.chain(), first -> next.root()).equals(next.root())) {
        wrong.accept(next.chain() + " has inherited two different accounts trees");
      }
    }
  }

  @Override
  public List<BlockClaim> referencedBlocks() {
    return blocks;
  }

  private boolean tryUpdateActiveConditions(NodeEvent.OfCondition event) {
    return switch (event) {
      case NodeEvent.ConditionStarted started -> conditions.add(event.key());
      case NodeEvent.ConditionChanged changed -> conditions.contains(event.key());
      case NodeEvent.ConditionEnded ended -> conditions.remove(event.key());
    };
  }
}
