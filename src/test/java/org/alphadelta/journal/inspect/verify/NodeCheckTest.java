package org.alphadelta.journal.inspect.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.protocol.ledger.InheritingChains;
import org.junit.jupiter.api.Test;

class NodeCheckTest {
  private static final NodeEvent RUN =
      new NodeEvent.NodeStarted("b", "1", Histories.CHAIN, "", List.of(), List.of());
  private static final NodeEvent START =
      new NodeEvent.ConditionStarted("c", "s", 1, "", List.of(), Optional.empty(), 0);
  private static final NodeEvent CHANGE = new NodeEvent.ConditionChanged("c", "s", "", List.of());
  private static final NodeEvent END = new NodeEvent.ConditionEnded("c", "s", Optional.empty());

  @Test
  void aConditionStartsOnceBeforeItChangesOrEnds() {
    assertThat(findings(START, CHANGE, RUN, END, START)).isEmpty();
    assertThat(findings(START, START)).hasSize(1);
    assertThat(findings(START, END, CHANGE, END)).hasSize(2);
  }

  @Test
  void aChainInheritsOneTree() {
    NodeEvent.AccountsInherited first =
        NodeEvent.AccountsInherited.of(InheritingChains.TARGET.id(), InheritingChains.ALPHA_PROOF);
    NodeEvent delta =
        NodeEvent.AccountsInherited.of(InheritingChains.TARGET.id(), InheritingChains.DELTA_PROOF);
    assertThat(findings(first, delta, first)).isEmpty();
    assertThat(findings(first, Records.with(first, "root", Histories.CHAIN))).hasSize(1);
  }

  private static List<String> findings(NodeEvent... more) {
    List<NodeEvent> events = new ArrayList<>(List.of(new NodeEvent.JournalBegan(List.of()), RUN));
    events.addAll(List.of(more));
    List<JournalRecord> records = Histories.stream(Streams.NODE, events);
    List<String> found = new ArrayList<>();
    NodeCheck check = new NodeCheck();
    for (int i = 0; i < events.size(); i++) {
      check.checkEvent(records.get(i), events.get(i), found::add);
    }
    return found;
  }
}
