package org.alphadelta.harness.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.node.runtime.Journaling;

/** Shows a node's records at the moment at which they are durable. */
public final class JournalCalls {
  private JournalCalls() {}

  /** The tap runs on the node's own thread, before the node acts on the record. */
  public static void tapJournal(SimulatedProcess node, Consumer<JournalRecord> tap) {
    tapsOf(node).add(tap);
  }

  private static List<Consumer<JournalRecord>> tapsOf(SimulatedProcess node) {
    return node.processLocalValue(JournalCalls.class, ArrayList::new);
  }

  @Replaces(Journaling.class)
  public static Consumer<JournalRecord> listener(Journaling self) {
    return tapsOf(SimulatedProcess.current()).stream().reduce(self.listener(), Consumer::andThen);
  }
}
