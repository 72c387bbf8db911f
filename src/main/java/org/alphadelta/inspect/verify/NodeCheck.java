package org.alphadelta.inspect.verify;

import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.NodeEvent.JournalBegan;

/**
 * Checks the order of events in the journal stream {@code node}, which records the node's starts
 * and stops. JournalBegan comes first and only once. The next event after JournalBegan or
 * NodeStopped must be NodeStarted. Two starts in a row are valid, because a killed process records
 * no stop.
 */
final class NodeCheck implements SemanticCheck {
  private Optional<NodeEvent> before = Optional.empty();

  @Override
  public void see(JournalRecord record, Canonical event, Consumer<String> wrong) {
    if (event instanceof NodeEvent next) {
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
  }
}
