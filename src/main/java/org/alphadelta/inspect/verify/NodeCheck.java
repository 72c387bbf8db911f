package org.alphadelta.inspect.verify;

import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;

/**
 * Checks stream {@code node}: it begins with the journal's beginning, which comes once, then with a
 * start; after an end comes a start. A start may follow a start, because a process may be killed.
 */
final class NodeCheck implements SemanticCheck {
  private Optional<NodeEvent> before = Optional.empty();

  @Override
  public void see(JournalRecord record, Canonical event, Consumer<String> wrong) {
    if (event instanceof NodeEvent next) {
      if (before.isEmpty() != next instanceof NodeEvent.JournalBegan) {
        wrong.accept("the journal's beginning is its first event, and no other");
      } else if (!(next instanceof NodeEvent.NodeStarted)
          && before
              .filter(
                  last ->
                      last instanceof NodeEvent.JournalBegan
                          || last instanceof NodeEvent.NodeStopped)
              .isPresent()) {
        wrong.accept("an event of a process that did not start");
      }
      before = Optional.of(next);
    }
  }
}
