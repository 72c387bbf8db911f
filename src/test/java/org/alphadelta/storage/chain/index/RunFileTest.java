package org.alphadelta.storage.chain.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.TestFiles;
import org.alphadelta.chaos.engine.FaultyDisk;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFile;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.OpenFiles;
import org.alphadelta.storage.disk.StoreDamage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunFileTest {
  private final FaultyDisk disk = new FaultyDisk();
  private final Random random = new Random(1);
  private int reads;

  /** Wraps the disk and its files. */
  private <T> T countReads(Class<T> type, T real) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (self, method, arguments) -> {
              reads += method.getName().equals("read") ? 1 : 0;
              Object result = method.invoke(real, arguments);
              return result instanceof DiskFile file ? countReads(DiskFile.class, file) : result;
            }));
  }

  private IndexEntry draw(boolean ofFewKeys) {
    byte[] key = new byte[Hash.LENGTH];
    (ofFewKeys ? new Random(random.nextInt(3)) : random).nextBytes(key);
    return new IndexEntry(Bytes.of(key), random.nextLong(Long.MAX_VALUE));
  }

  private NavigableSet<IndexEntry> draw(int count, boolean ofFewKeys) {
    return new TreeSet<>(Stream.generate(() -> draw(ofFewKeys)).limit(count).toList());
  }

  private RunFile write(NavigableSet<IndexEntry> entries) {
    Path folder = Path.of("/runs");
    Hash origin = Hash.of(new byte[Hash.LENGTH]);
    RunFile.Name name =
        RunFile.write(
            disk, folder, new IndexRun.Heights(1, 9), origin, entries.iterator(), () -> {});
    return new RunFile(new OpenFiles(countReads(Disk.class, disk), 1), folder, name, origin);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 101, 102, 103, 6528, 7000})
  void seeksLikeASortedSet(int count) {
    for (boolean ofFewKeys : List.of(false, true)) {
      NavigableSet<IndexEntry> entries = draw(count, ofFewKeys);
      RunFile run = write(entries);
      assertThat(ImmutableList.copyOf(run.entries())).isEqualTo(List.copyOf(entries));
      for (IndexEntry entry : Iterables.concat(entries, draw(50, ofFewKeys))) {
        IndexEntry target = new IndexEntry(entry.key(), entry.position() + random.nextInt(-1, 2));
        reads = 0;
        assertThat(run.seek(target, true)).isEqualTo(Optional.ofNullable(entries.ceiling(target)));
        assertThat(reads).isLessThanOrEqualTo(12);
        assertThat(run.seek(target, false)).isEqualTo(Optional.ofNullable(entries.floor(target)));
      }
    }
  }

  @Test
  void aMissTakesAboutTwoReads() {
    RunFile run = write(draw(100_000, false));
    draw(1_000, false).forEach(unknown -> run.seek(unknown, true));
    assertThat(reads).isLessThan(2_200);
  }

  @Test
  void aMisplacedPageIsPlaced() {
    RunFile run = write(draw(500, false));
    try (DiskFile file = disk.open(run.path())) {
      file.write(RunFile.PAGE_BYTES, file.read(0, RunFile.PAGE_BYTES));
    }
    assertPlaced(run, RunFile.PAGE_BYTES);
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(ints = {0, 102})
  void everyFlippedBitAndEveryOtherLengthIsPlaced(int count) {
    RunFile run = write(draw(count, false));
    try (DiskFile file = disk.open(run.path())) {
      int size = (int) file.size();
      for (int bit = 0; bit < 8 * size; bit++) {
        disk.flipBit(run.path(), bit / 8, bit % 8);
        assertPlaced(run, bit / 8);
        disk.flipBit(run.path(), bit / 8, bit % 8);
      }
      run.verify(true);
      file.append(Bytes.of((byte) 0));
      assertPlaced(run, size);
      for (int length = size - 1; length >= 0; length--) {
        file.truncate(length);
        assertPlaced(run, length);
      }
    }
  }

  @Test
  void aRebuiltRunIsNotReadThroughTheHandleOfTheDamagedOne(@TempDir Path directory)
      throws IOException {
    NavigableSet<IndexEntry> entries = draw(3, false);
    RunFolder folder = new RunFolder(new FileDisk(), directory, damage -> {});
    Runnable save =
        () -> folder.save(new IndexRun.Heights(1, 9), Hash.of(new byte[Hash.LENGTH]), entries);
    Supplier<Optional<IndexEntry>> lookup =
        () -> folder.search(runs -> RunFolder.find(runs, entries.first().key()));
    save.run();
    TestFiles.flipBit(folder.files().getFirst().path(), 0);
    assertThat(lookup.get()).isEmpty();

    save.run();
    assertThat(lookup.get()).contains(entries.first());
    folder.close();
  }

  private static void assertPlaced(RunFile run, long at) {
    StoreDamage damage = assertThrows(StoreDamage.class, () -> run.verify(true));
    assertThat(List.of(damage.file(), damage.offset()))
        .isEqualTo(List.of(run.path(), at - at % RunFile.PAGE_BYTES));
  }
}
