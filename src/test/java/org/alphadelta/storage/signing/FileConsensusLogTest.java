package org.alphadelta.storage.signing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.alphadelta.chaos.engine.FaultyDisk;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.protocol.consensus.engine.ConsensusLog;
import org.alphadelta.protocol.consensus.engine.LogEntry;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.round.RecentRounds;
import org.alphadelta.protocol.wire.Samples;
import org.alphadelta.storage.disk.DiskFile;
import org.alphadelta.storage.disk.Faults;
import org.alphadelta.storage.disk.FileDisk;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileConsensusLogTest {
  private static final Path LOG = Path.of("/home/chains/x/alpha/consensus.log");

  private final FaultyDisk disk = new FaultyDisk();

  @Test
  void keepsEveryKindOfEntryOnARealDisk(@TempDir Path home) throws IOException {
    Path path = home.resolve("consensus.log");
    FileConsensusLog log = FileConsensusLog.open(new FileDisk(), path);
    assertThat(log.height()).isZero();
    assertThat(entries(log)).isEmpty();
    log.startHeight(5);
    List<LogEntry> entries = new ArrayList<>();
    Samples samples = new Samples(1);
    for (Class<?> kind : Samples.leaves(LogEntry.class)) {
      for (int i = 0; i < 20; i++) {
        entries.add((LogEntry) samples.of(kind));
      }
    }
    for (LogEntry entry : entries) {
      log.append(entry);
    }
    log.sync();
    assertThat(entries(log)).isEqualTo(entries);
    log.close();
    FileConsensusLog again = FileConsensusLog.open(new FileDisk(), path);
    assertThat(again.height()).isEqualTo(5);
    assertThat(entries(again)).isEqualTo(entries);
    assertThat(again.tornTail()).isEmpty();
    again.startHeight(6);
    assertThat(entries(again)).isEmpty();
    again.close();
  }

  @Test
  void keepsAllThatWasSyncedAndNothingThatWasNotAppendedAtAnyCrash() throws IOException {
    List<String> told = new ArrayList<>();
    List<String> tried = new ArrayList<>();
    int checks =
        Faults.everywhere(
            disk -> {
              FileConsensusLog log = open(disk);
              log.startHeight(1);
              for (int i = 0; i < 3; i++) {
                log.append(entry(1, i));
              }
              log.sync();
            },
            disk -> {
              told.clear();
              tried.clear();
              tell(told, tried, 1, 3);
              FileConsensusLog log = open(disk);
              for (int i = 3; i < 6; i++) {
                tried.add("1/" + (i + 1));
                log.append(entry(1, i));
              }
              log.sync();
              tell(told, tried, 1, 6);
              tried.add("2/0");
              log.startHeight(2);
              for (int i = 0; i < 5; i++) {
                tried.add("2/" + (i + 1));
                log.append(entry(2, i));
                log.sync();
                tell(told, tried, 2, i + 1);
              }
            },
            (how, disk) -> {
              FileConsensusLog log = open(disk);
              List<LogEntry> found = entries(log);
              for (int i = 0; i < found.size(); i++) {
                assertThat(found.get(i)).as(how).isEqualTo(entry(log.height(), i));
              }
              String state = log.height() + "/" + found.size();
              List<String> allowed = new ArrayList<>(tried);
              allowed.add(told.get(told.size() - 1));
              assertThat(state).as(how).isIn(allowed);
              log.startHeight(3);
              log.append(entry(3, 0));
              log.sync();
              assertThat(entries(open(disk))).as(how).containsExactly(entry(3, 0));
            });
    assertThat(checks).isGreaterThan(300);
  }

  @Test
  void aCrashDuringAReplacementLeavesTheOldOrTheNewEntries() throws IOException {
    List<LogEntry> fresh = List.of(entry(1, 7), entry(1, 8), entry(1, 9));
    AtomicBoolean replaced = new AtomicBoolean();
    Faults.everywhere(
        disk -> withOneEntry(disk).sync(),
        disk -> {
          replaced.set(false);
          FileConsensusLog log = open(disk);
          log.replace(fresh.subList(0, 2));
          replaced.set(true);
          log.append(fresh.getLast());
          log.sync();
          assertThat(entries(log)).isEqualTo(fresh);
        },
        (how, disk) -> {
          FileConsensusLog log = open(disk);
          assertThat(log.height()).as(how).isEqualTo(1);
          assertThat(entries(log))
              .as(how)
              .isIn(fresh.subList(0, 2), replaced.get() ? fresh : List.of(entry(1, 0)));
        });
  }

  @Test
  void writesEntriesTogetherWithTheNextOwnMessage() throws IOException {
    FileConsensusLog log = withOneEntry(disk);
    LogEntry own = naturalHeight().getLast();
    long before = disk.countOperations();
    log.append(entry(1, 1));
    log.append(entry(1, 2));
    log.append(own);
    assertThat(disk.countOperations() - before).isEqualTo(1);
    assertThat(entries(open(disk))).containsExactly(entry(1, 0), entry(1, 1), entry(1, 2), own);
  }

  @Test
  void closingKeepsTheBufferedEntries() throws IOException {
    FileConsensusLog log = withOneEntry(disk);
    log.append(entry(1, 1));
    log.close();
    assertThat(entries(open(disk))).containsExactly(entry(1, 0), entry(1, 1));
  }

  @Test
  void closesAlsoIfTheLastWriteFails() throws IOException {
    FileConsensusLog log = withOneEntry(disk);
    log.append(entry(1, 1));
    disk.scheduleFault(disk.countOperations() + 1, FaultyDisk.Fault.IO_ERROR);
    log.close();
    assertThat(entries(open(disk))).startsWith(entry(1, 0));
  }

  @Test
  void aNewFileGetsNoBufferedEntryOfTheOldOne() throws IOException {
    FileConsensusLog log = withOneEntry(disk);
    log.append(entry(1, 1));
    log.replace(List.of(entry(1, 2)));
    log.append(entry(1, 3));
    log.sync();
    assertThat(entries(open(disk))).containsExactly(entry(1, 2), entry(1, 3));
  }

  @Test
  void cutsAndReportsATornTail() throws IOException {
    FileConsensusLog log = withOneEntry(disk);
    long end = disk.open(LOG).size();
    log.append(entry(1, 1));
    log.flush();
    try (DiskFile file = disk.open(LOG)) {
      file.truncate(file.size() - 3);
    }
    FileConsensusLog again = open(disk);
    assertThat(entries(again)).containsExactly(entry(1, 0));
    assertThat(again.tornTail()).isPresent();
    assertThat(again.tornTail().get().offset()).isEqualTo(end);
    assertThat(disk.open(LOG).size()).isEqualTo(end);
    assertThat(open(disk).tornTail()).isEmpty();
  }

  @Test
  void stopsAtEveryChangedBitOfWhatWasSynced() throws IOException {
    FaultyDisk written = new FaultyDisk();
    FileConsensusLog log = open(written);
    log.startHeight(9);
    List<LogEntry> entries = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      log.append(entry(9, i));
      entries.add(entry(9, i));
      log.sync();
    }
    int size = (int) written.open(LOG).size();
    int refused = 0;
    for (int bit = 0; bit < size * 8; bit++) {
      FaultyDisk disk = written.copy();
      disk.flipBit(LOG, bit / 8, bit % 8);
      FileConsensusLog read;
      try {
        read = open(disk);
      } catch (IOException damage) {
        refused++;
        continue;
      }
      assertThat(read.height()).as("bit " + bit).isEqualTo(9);
      assertThat(entries(read)).as("bit " + bit).isEqualTo(entries);
    }
    // The only tolerated flips are in the trailing checksums, because the leading ones still prove
    // the records intact.
    assertThat(refused).isEqualTo(size * 8 - 6 * Integer.SIZE);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 4, 8, 10})
  void callsARecordTornWhoseFirstBytesWereInALostSector(int lost) {
    disk.create(LOG).close();
    try (DiskFile file = disk.open(LOG)) {
      LogRecords records = LogRecords.unsalted(LOG, file);
      long start = 512 - lost;
      file.write(0, Bytes.of(filled(512, 1)));
      file.write(start, records.encodeRecord(start, (byte) 2, Bytes.utf8("vote")));
      file.write(start, Bytes.of(new byte[lost]));
      records.truncateTornWrite(start);
      assertThat(file.size()).isEqualTo(start);
    }
  }

  /** A power loss may keep the last sector of a record and lose one in its middle. */
  @Test
  void callsALongRecordWithAMissingSectorTorn() throws IOException {
    FileConsensusLog log = withOneEntry(disk);
    long end = disk.open(LOG).size();
    log.append(body(Bytes.of(filled(3_000, 7))));
    log.flush();
    disk.open(LOG).write(end + 1_000, Bytes.of(new byte[512]));
    tornAfterTheFirstEntry(disk, end);
  }

  /**
   * Otherwise a peer could make a power loss look like damage and keep the node from starting. The
   * peer knows only the salt of its own log.
   */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void ignoresARecordEmbeddedInAPeersData(boolean salted) throws IOException {
    FileConsensusLog log = withOneEntry(disk);
    long end = disk.open(LOG).size();
    LogRecords plain = LogRecords.unsalted(LOG, disk.open(LOG));
    LogRecords forger = salted ? plain.withSalt(LogRecords.newSalt()) : plain;
    Bytes forged = forger.encodeRecord(end + 900, (byte) 2, Bytes.utf8("forged"));
    byte[] sent = filled(2_000, 0);
    System.arraycopy(forged.toArray(), 0, sent, 1_000, forged.length());
    log.append(body(Bytes.of(sent)));
    log.flush();
    disk.open(LOG).write(end, Bytes.of(new byte[512]));
    tornAfterTheFirstEntry(disk, end);
  }

  /** Logs written before files had a salt. */
  @Test
  void readsALogWithoutSaltAndBeginsASaltedOneWithTheNextHeight() throws IOException {
    disk.create(LOG).close();
    try (DiskFile file = disk.open(LOG)) {
      LogRecords plain = LogRecords.unsalted(LOG, file);
      for (byte height = 1; height <= 3; height++) {
        file.append(
            plain.encodeRecord(0, (byte) 1, Bytes.of(new byte[] {0, 0, 0, 0, 0, 0, 0, height})));
        file.append(plain.encodeRecord(0, (byte) 2, entry(height, 0).canonical()));
      }
    }
    FileConsensusLog log = open(disk);
    assertThat(log.height()).isEqualTo(3);
    log.append(entry(3, 1));
    log.sync();
    assertThat(entries(open(disk))).containsExactly(entry(3, 0), entry(3, 1));
    log.startHeight(4);
    log.append(entry(4, 0));
    log.sync();
    assertThat(entries(open(disk))).containsExactly(entry(4, 0));
    assertThat(LogRecords.unsalted(LOG, disk.open(LOG)).readAt(0).orElseThrow().content().length())
        .isEqualTo(Long.BYTES + LogRecords.SALT_BYTES);
  }

  @Test
  void aRecordHoldsAProposalOrACheckpointAndNoMore() {
    assertThat(LogRecords.MAX_CONTENT)
        .isEqualTo(LogEntry.MAX_BYTES)
        .isGreaterThan(ConsensusMessage.MAX_PROPOSAL_BYTES)
        .isGreaterThan(Codec.forType(RecentRounds.class).maxBytes());
  }

  @Test
  void stopsWhenARecordInTheMiddleIsOverwritten() throws IOException {
    FileConsensusLog log = open(disk);
    log.startHeight(9);
    log.append(entry(9, 0));
    log.flush();
    long first = disk.open(LOG).size();
    log.append(entry(9, 1));
    log.sync();
    log.append(entry(9, 2));
    log.sync();
    try (DiskFile file = disk.open(LOG)) {
      file.write(first, Bytes.of(new byte[12]));
    }
    assertThatThrownBy(() -> FileConsensusLog.open(disk, LOG))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("at byte " + first);
  }

  @Test
  void beginsANewFileWhenTheOldOneIsLarge() throws IOException {
    FileConsensusLog log = open(disk);
    log.startHeight(1);
    Bytes body = Bytes.of(new byte[4 * 1024 * 1024 - 100]);
    for (int i = 0; i < 9; i++) {
      log.append(new LogEntry.BodyReceived(Sha256.plain(Bytes.utf8("body")), body));
    }
    log.sync();
    assertThat(disk.open(LOG).size()).isGreaterThan(FileConsensusLog.COMPACT_BYTES);
    log.startHeight(2);
    log.append(entry(2, 0));
    log.sync();
    assertThat(disk.open(LOG).size()).isLessThan(1000);
    assertThat(open(disk).height()).isEqualTo(2);
    assertThat(entries(open(disk))).containsExactly(entry(2, 0));
  }

  /** The amount read on start must not depend on how long the node has run. */
  @Test
  @Tag("slow")
  void manyHeightsLeaveASmallFile() throws IOException {
    assertSmallFileAfter(50_000);
  }

  @Test
  @Tag("full")
  @Tag("long")
  void aMillionHeightsLeaveASmallFile() throws IOException {
    assertSmallFileAfter(1_000_000);
  }

  private void assertSmallFileAfter(long heights) throws IOException {
    List<LogEntry> natural = naturalHeight();
    FileConsensusLog log = open(disk);
    long largest = 0;
    for (long height = 1; height <= heights; height++) {
      log.startHeight(height);
      for (LogEntry entry : natural) {
        log.append(entry);
      }
      log.sync();
      largest = Math.max(largest, disk.open(LOG).size());
    }
    assertThat(largest).isLessThan(FileConsensusLog.COMPACT_BYTES + 10_000);
    FileConsensusLog again = open(disk);
    assertThat(again.height()).isEqualTo(heights);
    assertThat(entries(again)).isEqualTo(natural);
  }

  /** A height that four validators decide in its first round. */
  private static List<LogEntry> naturalHeight() {
    Samples samples = new Samples(1);
    List<LogEntry> natural = new ArrayList<>(List.of(new LogEntry.Acting(true)));
    natural.add((LogEntry) samples.of(LogEntry.ProposalReceived.class));
    natural.add(body(Bytes.of(filled(600, 1))));
    natural.add(new LogEntry.Judged(Sha256.plain(Bytes.EMPTY), true));
    for (int vote = 0; vote < 6; vote++) {
      natural.add((LogEntry) samples.of(LogEntry.VoteReceived.class));
    }
    for (int own = 0; own < 2; own++) {
      natural.add((LogEntry) samples.of(LogEntry.Own.class));
    }
    return natural;
  }

  @Test
  void refusesAccessAfterAFailedSync() throws IOException {
    FileConsensusLog log = open(disk);
    log.startHeight(1);
    log.append(entry(1, 0));
    log.flush();
    disk.scheduleFault(disk.countOperations() + 1, FaultyDisk.Fault.IO_ERROR);
    assertThatThrownBy(log::sync).isInstanceOf(IOException.class);
    assertThatThrownBy(log::sync)
        .isInstanceOf(IOException.class)
        .hasMessageContaining("after an earlier I/O failure");
    assertThatThrownBy(() -> log.append(entry(1, 1))).isInstanceOf(IOException.class);
  }

  private static LogEntry body(Bytes body) {
    return new LogEntry.BodyReceived(Sha256.plain(body), body);
  }

  private static byte[] filled(int length, int value) {
    byte[] filled = new byte[length];
    Arrays.fill(filled, (byte) value);
    return filled;
  }

  private static void tell(List<String> told, List<String> tried, long height, int count) {
    told.add(height + "/" + count);
    tried.clear();
  }

  private static LogEntry entry(long height, int index) {
    Bytes body = Bytes.utf8("body " + height + "/" + index + " ".repeat(index * 7));
    return index % 2 == 0
        ? new LogEntry.Built(index, Sha256.plain(body), body)
        : new LogEntry.Acting(index % 4 == 1);
  }

  private static void tornAfterTheFirstEntry(FaultyDisk disk, long end) throws IOException {
    FileConsensusLog log = open(disk);
    assertThat(entries(log)).containsExactly(entry(1, 0));
    assertThat(log.tornTail().orElseThrow().offset()).isEqualTo(end);
  }

  private static FileConsensusLog withOneEntry(FaultyDisk disk) throws IOException {
    FileConsensusLog log = open(disk);
    log.startHeight(1);
    log.append(entry(1, 0));
    log.sync();
    return log;
  }

  private static List<LogEntry> entries(FileConsensusLog log) throws IOException {
    List<LogEntry> all = new ArrayList<>();
    ConsensusLog.Entries entries = log.entries();
    for (Optional<LogEntry> next = entries.next(); next.isPresent(); next = entries.next()) {
      all.add(next.get());
    }
    return all;
  }

  private static FileConsensusLog open(FaultyDisk disk) throws IOException {
    return FileConsensusLog.open(disk, LOG);
  }
}
