package org.alphadelta.cli.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.inspect.Histories;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.journal.JournalRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DumpedJournalTest {
  @Test
  void aLongAuditLeavesOnlyItsNewestEventsInADump(@TempDir Path directory) throws IOException {
    List<JournalRecord> records = new ArrayList<>(Histories.decisions(2));
    records.addAll(Histories.audit(DumpedJournal.MAX_AUDIT_EVENTS + 1));
    Path file = directory.resolve("events.jsonl");

    DumpedJournal.Writer.export(RecordSource.of(records), List.of("audit", "ratifier"), file);

    assertThat(Files.readAllLines(file)).hasSize(2);
    assertThat(Files.readAllLines(directory.resolve("newest-audit-events.jsonl")))
        .hasSize(DumpedJournal.MAX_AUDIT_EVENTS)
        .last()
        .asString()
        .contains(records.getLast().link().hex());
  }
}
