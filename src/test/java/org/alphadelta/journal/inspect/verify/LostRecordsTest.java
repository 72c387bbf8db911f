package org.alphadelta.journal.inspect.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.HomeEvent;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.read.Finding;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.junit.jupiter.api.Test;

class LostRecordsTest {
  private static final NodeEvent BEGAN = new NodeEvent.JournalBegan(List.of());
  private static final NodeEvent STOP = new NodeEvent.NodeStopped(0, "");
  private final List<JournalRecord> whole =
      Histories.stream(Streams.NODE, List.of(BEGAN, STOP, STOP));

  @Test
  void aRestoreIsNamedOnlyIfItFitsAndNeverMakesALossOk() {
    assertThat(afterRestore(1, 3)).contains("node 2 claims");
    assertThat(afterRestore(1, 2)).doesNotContain("claims");
    assertThat(afterRestore(2, 3)).doesNotContain("claims");
    assertThat(afterRestore(3, 3)).doesNotContain("claims");
  }

  private String afterRestore(int kept, int replaced) {
    var restored = new HomeEvent.Restored(9, "b", 5, end(kept), end(replaced));
    Finding found =
        JournalStreamCheckpoint.of(RecordSource.of(whole))
            .getFirst()
            .checkAgainst(RecordSource.of(Histories.stream(Streams.NODE, List.of(BEGAN, restored))))
            .orElseThrow();
    assertThat(found.kind()).isEqualTo(Finding.Kind.ROLLED_BACK);
    return found.what();
  }

  private List<HashChain> end(int sequence) {
    return List.of(new HashChain(Streams.NODE, sequence, whole.get(sequence - 1).link()));
  }
}
