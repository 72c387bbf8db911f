package org.alphadelta.storage.chain.segments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.alphadelta.chaos.engine.FaultyDisk;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Hashes;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.StoreDamage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Damages and interrupts segments of three blocks. Blocks 7 and 8 are in the open one. */
class SegmentsTest {
  private static final Path FOLDER = Path.of("/segments");
  private static final Hash GENESIS = Hashes.hash("genesis");

  /** The heights at which appends end. They begin, extend and close segments, also all at once. */
  private static final List<Integer> APPENDS = List.of(1, 3, 6, 7, 8);

  private FaultyDisk disk = new FaultyDisk();

  /** Stands for the record in LevelDB. */
  private Segments.End committed = Segments.End.emptyAfter(GENESIS, 0);

  private List<SegmentRecord> waiting = List.of();

  private static SegmentRecord record(long height) {
    Bytes part = Bytes.of((byte) height);
    return new SegmentRecord(
        part, part, Bytes.EMPTY, part, Bytes.EMPTY, height % 2 == 0 ? part : Bytes.EMPTY);
  }

  private Segments load() {
    Segments segments = new Segments(disk, FOLDER);
    segments.load(committed, waiting);
    return segments;
  }

  private Segments open() {
    Segments segments = load();
    segments.requireAtMostOneUncommittedAppend();
    segments.truncateUncommitted();
    return segments;
  }

  /** Makes the missing appends, and returns the end before each. */
  private List<Segments.End> grow() {
    List<Segments.End> ends = new ArrayList<>();
    Segments segments = open();
    for (int last : APPENDS) {
      if (last > committed.height()) {
        ends.add(committed);
        Segments.Tail tail =
            segments.write(
                LongStream.rangeClosed(committed.height() + 1, last)
                    .mapToObj(SegmentsTest::record)
                    .toList(),
                3);
        committed = Segments.End.decode(tail.end().encode());
        segments.makeVisibleToReaders(tail);
      }
    }
    return ends;
  }

  private Bytes read(Path file) {
    return disk.read(file, 1 << 20).orElseThrow();
  }

  private void replace(Path file, Bytes content) {
    disk.delete(file);
    disk.create(file).write(0, content);
  }

  private List<Path> findDamagedFiles() {
    return load().findDamage(0, any -> false).stream().map(StoreDamage::file).toList();
  }

  /** Returns the offset that a check names, and asserts that no read gives a wrong block. */
  private long findDamage(Path file, boolean isWhole) {
    Segments segments = load();
    for (long height = 1; height <= committed.height(); height++) {
      try {
        assertThat(segments.read(height, true)).isEqualTo(record(height));
      } catch (StoreDamage damage) {
        assertThat(damage.file()).isEqualTo(file);
      }
    }
    StoreDamage damage = Iterables.getOnlyElement(segments.findDamage(0, any -> isWhole));
    assertThat(damage.file()).isEqualTo(file);
    return damage.offset();
  }

  /** The lengths of the checksummed pieces follow from the format in {@link SegmentFile}. */
  @ParameterizedTest
  @CsvSource({"4, 13 27 5 13 27 4 13 27 5 8 8 8 8 44", "7, 13 27 4 13 27 5"})
  void placesEveryFlippedBitAtTheStartOfItsPiece(long first, String pieces) {
    grow();
    Path file = load().path(first);
    int start = 0;
    for (String length : Splitter.on(' ').split(pieces)) {
      int end = start + Integer.parseInt(length);
      for (int bit = 8 * start; bit < 8 * end; bit++) {
        disk.flipBit(file, bit / 8, bit % 8);
        assertThat(findDamage(file, true)).isEqualTo(start);
        disk.flipBit(file, bit / 8, bit % 8);
      }
      start = end;
    }
    assertThat(start).isEqualTo(read(file).length());
  }

  /** The place in a closed segment is where its footer would begin. */
  @ParameterizedTest
  @CsvSource({"4, 44", "7, 0"})
  void evenTheCheckOfAStartPlacesEveryCut(long first, int footer) {
    grow();
    Path file = load().path(first);
    for (int length = read(file).length() - 1; length >= 0; length--) {
      disk.open(file).truncate(length);
      assertThat(List.of(findDamage(file, false), findDamage(file, true)))
          .containsOnly((long) Math.max(0, length - footer));
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 4, 7})
  void namesAMissingFile(long first) {
    grow();
    disk.delete(load().path(first));
    assertThat(findDamagedFiles()).containsExactly(load().path(first));
    assertThatThrownBy(() -> load().read(first + 1, false)).isInstanceOf(StoreDamage.class);
  }

  @ParameterizedTest
  @ValueSource(longs = {4, 7})
  void namesSwappedFiles(long other) {
    grow();
    Path one = load().path(1);
    Path two = load().path(other);
    Bytes content = read(one);
    replace(one, read(two));
    replace(two, content);
    assertThat(findDamagedFiles()).containsExactly(one, two);
  }

  @Test
  void namesTheFilesOfAnotherChain() {
    grow();
    committed =
        new Segments.End(
            Hashes.hash("other"), committed.height(), committed.first(), committed.length());
    assertThat(findDamagedFiles()).isEqualTo(disk.files());
  }

  @Test
  void cutsOffOneAppendButNeverTwo() {
    List<Segments.End> ends = grow();
    List<Bytes> before = disk.files().stream().map(this::read).toList();
    for (Segments.End older : ends.subList(0, ends.size() - 1)) {
      committed = older;
      assertThatThrownBy(this::open).isInstanceOf(StoreDamage.class);
    }
    assertThat(disk.files()).map(this::read).isEqualTo(before);
    committed = ends.getLast();
    assertThat(read(open().path(7)).length()).isEqualTo(committed.length());
  }

  /** A second fault then hits the recovery, or the append after it. */
  @ParameterizedTest
  @EnumSource(FaultyDisk.Fault.class)
  void aFaultAtAnyDiskCallLosesNoCommittedBlock(FaultyDisk.Fault fault) {
    Segments.End empty = grow().getFirst();
    long calls = disk.countOperations();
    List<Bytes> expected = disk.files().stream().map(this::read).toList();
    Random random = new Random(1);
    for (long call = 1; call <= calls; call++) {
      for (int trial = 0; trial < 8; trial++) {
        committed = empty;
        disk = new FaultyDisk();
        for (long at : List.of(call, 1L + trial % 2)) {
          disk.scheduleFault(at, fault);
          assertThatThrownBy(this::grow).isInstanceOfAny(FaultyDisk.Crash.class, DiskFailure.class);
          disk = trial < 2 ? disk.afterKill() : disk.afterPowerLoss(random);
          assertThat(load().findDamage(0, any -> true)).isEmpty();
        }
        grow();
        assertThat(disk.files()).map(this::read).isEqualTo(expected);
      }
    }
  }

  /** Adds single blocks to segments of five, and returns the tail after each. */
  private List<Segments.Tail> addUpTo(long last) {
    List<Segments.Tail> tails = new ArrayList<>();
    Segments segments = open();
    while (segments.height() < last) {
      tails.add(segments.writeOrDeferSmallBlock(List.of(record(segments.height() + 1)), 5));
      commit(tails.getLast());
      segments.makeVisibleToReaders(tails.getLast());
    }
    return tails;
  }

  private void commit(Segments.Tail tail) {
    committed = tail.end();
    waiting = tail.waiting();
  }

  @ParameterizedTest
  @EnumSource(FaultyDisk.Fault.class)
  void waitingBlocksGiveTheSameFilesDespiteAFaultAtAnyDiskCall(FaultyDisk.Fault fault) {
    Segments direct = open();
    LongStream.rangeClosed(1, 10)
        .forEach(at -> direct.makeVisibleToReaders(direct.write(List.of(record(at)), 5)));
    List<Bytes> expected = disk.files().stream().map(this::read).toList();
    disk = new FaultyDisk();
    addUpTo(10);
    Random random = new Random(1);
    for (long call = disk.countOperations(); call > 0; call--) {
      for (int trial = 0; trial < 8; trial++) {
        committed = Segments.End.emptyAfter(GENESIS, 0);
        disk = new FaultyDisk();
        disk.scheduleFault(call, fault);
        assertThatThrownBy(() -> addUpTo(10))
            .isInstanceOfAny(FaultyDisk.Crash.class, DiskFailure.class);
        disk = trial == 0 ? disk.afterKill() : disk.afterPowerLoss(random);
        addUpTo(10);
        assertThat(disk.files()).map(this::read).isEqualTo(expected);
      }
    }
  }

  @Test
  void cutsOffNoWrittenBlockThatHadWaitedInALostCommit() {
    List<Segments.Tail> tails = addUpTo(5);
    assertThat(tails).map(tail -> tail.waiting().size()).containsExactly(0, 1, 2, 3, 0);
    commit(tails.get(2));
    assertThatThrownBy(this::open).isInstanceOf(StoreDamage.class);
    commit(tails.get(3));
    assertThat(open().read(4, true)).isEqualTo(record(4));
  }

  @Test
  void aLargeBlockDoesNotWait() {
    addUpTo(2);
    SegmentRecord large =
        SegmentRecord.decode(
            record(3).encodeSummary(), Bytes.of(new byte[WaitingBlocks.MAX_BYTES]));
    assertThat(open().writeOrDeferSmallBlock(List.of(large), 5).end().height()).isEqualTo(3);
  }
}
