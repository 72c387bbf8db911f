package org.alphadelta.operator.forensics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.alphadelta.TestVolumes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.read.Finding;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.journal.inspect.verify.JournalStreamCheckpoint;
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

  @Test
  void aLargeJournalDoesNotFillAVolumeThatANodeMayShare(@TempDir Path directory)
      throws IOException {
    JournalRecord record = Histories.decisions(1).getFirst();
    // Each time that the stream is named, it is exported again.
    List<String> streams = Collections.nCopies(100_000, record.stream());
    RecordSource source = RecordSource.of(List.of(record));
    try (TestVolumes volumes = new TestVolumes()) {
      Path file = volumes.mount(directory.resolve("small"), "size=100m").resolve("events.jsonl");

      assertThatThrownBy(() -> DumpedJournal.Writer.export(source, streams, file))
          .isInstanceOfSatisfying(
              OperatorError.class,
              error -> assertThat(error.exitCode()).isEqualTo(ExitCode.NO_ROOM));
      assertThat(file).doesNotExist();
    }
  }

  @Test
  void theUnpackedSizeIsCountedWhateverTheHeadersSay(@TempDir Path directory) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      zip.putNextEntry(new ZipEntry("journal/events.jsonl"));
      zip.write("\n".repeat(100_000).getBytes(StandardCharsets.UTF_8));
    }
    int statedSize = bytes.toString(StandardCharsets.ISO_8859_1).indexOf("PK\1\2") + 24;
    byte[] lying = bytes.toByteArray();
    ByteBuffer.wrap(lying).order(ByteOrder.LITTLE_ENDIAN).putInt(statedSize, 10);
    Path file = Files.write(directory.resolve("dump.zip"), lying);

    assertThatThrownBy(() -> DumpedJournal.open(file, 99_999))
        .hasMessageContaining("unpacks to more");
    assertThat(DumpedJournal.open(file, 100_000).orElseThrow().toJournal().findings())
        .anyMatch(finding -> finding.what().contains("reading ended"));
  }

  @Test
  void anAuditThatADumpOmitsIsUnknownAndNotRolledBack(@TempDir Path directory) throws IOException {
    List<JournalRecord> records = new ArrayList<>(Histories.decisions(2));
    records.addAll(Histories.audit(2));
    RecordSource whole = RecordSource.of(records);
    KeyPair key = KeyPair.generate(new SecureRandom());
    Path checkpoint =
        Files.writeString(
            directory.resolve("checkpoint"),
            JournalStreamCheckpoint.sign(JournalStreamCheckpoint.of(whole), key).toString());
    Journal shortened =
        dumpWithoutAudit(directory.resolve("a.zip"), whole, "newest-audit-events.jsonl");
    Journal robbed = dumpWithoutAudit(directory.resolve("b.zip"), whole, "names.txt");

    assertThat(JournalCheckpointFile.compare(checkpoint, key.publicKey(), robbed))
        .extracting(Finding::kind)
        .containsExactly(Finding.Kind.ROLLED_BACK);
    assertThat(JournalCheckpointFile.compare(checkpoint, key.publicKey(), shortened))
        .extracting(Finding::kind)
        .containsExactly(Finding.Kind.UNKNOWN);
    assertThatThrownBy(() -> shortened.requireStream("audit"))
        .isInstanceOfSatisfying(
            OperatorError.class,
            error -> assertThat(error.exitCode()).isEqualTo(ExitCode.CANNOT_TELL));
  }

  @Test
  void readingAPageDoesNotInflateTheArchiveAgain(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("dump.zip");
    Journal dump = dumpWithoutAudit(file, RecordSource.of(Histories.decisions(2)), "names.txt");
    Files.write(file, new byte[0]);

    assertThat(Timeline.recordsWithoutAudit(dump.source())).hasSize(2);
  }

  private static Journal dumpWithoutAudit(Path file, RecordSource source, String otherFile)
      throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(file, Map.of("create", "true"))) {
      Path folder = Files.createDirectory(zip.getPath(DumpedJournal.FOLDER));
      DumpedJournal.Writer.export(source, List.of("ratifier"), folder.resolve("events.jsonl"));
      Files.createFile(folder.resolve(otherFile));
    }
    return Journal.ofExport(file);
  }
}
