package org.alphadelta.journal.inspect.read;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalLong;
import org.alphadelta.journal.inspect.Histories;
import org.junit.jupiter.api.Test;

class GrowingFilesTest {
  @Test
  void continuesACutReadAndLeavesOutLaterRecords() {
    RecordSource five = RecordSource.of(Histories.audit(5));
    RecordSource cutAfterTwo =
        new RecordSource() {
          @Override
          public List<String> streams() {
            return five.streams();
          }

          @Override
          public OptionalLong storedSequenceCounter(String stream) {
            return OptionalLong.of(3);
          }

          @Override
          public void read(String stream, long from, Visitor visitor) {
            five.read(stream, from, entry -> visitor.visit(entry) && entry.sequence() != 2);
          }
        };

    assertThat(new GrowingFiles(cutAfterTwo).readPage("audit", 1, 10))
        .extracting(StoredEntry::sequence)
        .containsExactly(1L, 2L, 3L);
  }
}
