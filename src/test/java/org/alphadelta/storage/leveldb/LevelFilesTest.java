package org.alphadelta.storage.leveldb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.TestFiles;
import org.alphadelta.TestJvm;
import org.alphadelta.storage.disk.StoreDamage;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("campaign")
class LevelFilesTest {
  private static final LevelFiles.Report SOUND = new LevelFiles.Report(List.of(), List.of());
  private static final long SEED = 11;

  @TempDir Path directory;

  @ParameterizedTest
  @EnumSource(LevelEngine.class)
  void findsNothingInADatabaseThatIsAsWritten(LevelEngine engine) throws IOException {
    assertThat(checkAll()).isEqualTo(SOUND);
    write(engine, directory, 0, 400);
    assertThat(checkAll()).isEqualTo(SOUND);
    write(engine, directory, 400, 800);
    assertThat(names(".sst")).isNotEmpty();
    assertThat(LevelFiles.checkBlocks(directory, entry -> {})).isEqualTo(SOUND);
    assertThat(checkAll()).isEqualTo(SOUND);
  }

  @ParameterizedTest
  @EnumSource(LevelEngine.class)
  void locatesAFlippedBitInEveryLiveFile(LevelEngine engine) throws IOException {
    writeTableAndLog(engine);
    Random random = new Random(SEED);
    int flips = 0;
    for (String suffix : List.of(".log", ".sst", "")) {
      for (Path file : suffix.isEmpty() ? List.of(current(), manifest()) : names(suffix)) {
        byte[] sound = Files.readAllBytes(file);
        for (int i = 0; i < 120; i++) {
          int bit = i < 60 ? i % (sound.length * 8) : random.nextInt(sound.length * 8);
          byte[] changed = sound.clone();
          changed[bit / 8] ^= (byte) (1 << (bit % 8));
          TestFiles.overwrite(file, changed);
          LevelFiles.Report report = checkAll();
          assertThat(report.damages()).as(file + " bit " + bit).isNotEmpty();
          assertThat(LevelFiles.checkBlocks(directory, entry -> {}).damages())
              .as("in key order")
              .isNotEmpty();
          assertThat(report.torn()).as(file + " bit " + bit).isEmpty();
          assertThat(report.damages().get(0).file()).as("bit " + bit).isEqualTo(file);
          flips++;
        }
        Files.write(file, sound);
      }
    }
    assertThat(flips).isGreaterThanOrEqualTo(480);
    assertThat(checkAll()).isEqualTo(SOUND);
  }

  @ParameterizedTest
  @EnumSource(LevelEngine.class)
  void reportsTheOffsetOfAFlippedBitInTheLog(LevelEngine engine) throws IOException {
    write(engine, directory, 0, 50);
    Path log = names(".log").get(0);
    byte[] bytes = Files.readAllBytes(log);
    for (int at = 0; at < bytes.length; at += 37) {
      byte[] changed = bytes.clone();
      changed[at] ^= 4;
      TestFiles.overwrite(log, changed);
      assertThat(damages()).containsExactly(new LevelFiles.Damage(log, at, "one bit is flipped"));
      assertThatThrownBy(() -> LevelFiles.checkBeforeOpening(directory).requireUndamaged())
          .isInstanceOf(StoreDamage.class)
          .hasMessageContaining("at byte " + at);
    }
  }

  /**
   * In a block the exact byte is reported. The footer has no checksum, so its start or end is
   * reported.
   */
  @ParameterizedTest
  @EnumSource(LevelEngine.class)
  void reportsTheOffsetOfAFlippedBitInATable(LevelEngine engine) throws IOException {
    writeTableAndLog(engine);
    Path table = names(".sst").get(0);
    byte[] bytes = Files.readAllBytes(table);
    int footer = bytes.length - 48;
    for (int at = footer % 997; at < bytes.length; at += at < footer ? 997 : 1) {
      byte[] changed = bytes.clone();
      changed[at] ^= 1;
      TestFiles.overwrite(table, changed);
      long expected = at < footer ? at : at < bytes.length - 8 ? footer : bytes.length - 8;
      assertThat(damages())
          .as("byte %d of %d", at, bytes.length)
          .singleElement()
          .extracting(LevelFiles.Damage::offset)
          .isEqualTo(expected);
    }
  }

  @ParameterizedTest
  @EnumSource(LevelEngine.class)
  void reportsAWriteTruncatedAtAnyByteAsTorn(LevelEngine engine) throws IOException {
    write(engine, directory, 0, 20);
    Path log = names(".log").get(0);
    byte[] whole = Files.readAllBytes(log);
    int last = lastRecord(whole);
    assertThat(last).isPositive();
    for (int cut = last + 1; cut < whole.length; cut += 3) {
      TestFiles.overwrite(log, Arrays.copyOf(whole, cut));
      assertThat(checkAll())
          .as("cut at " + cut)
          .isEqualTo(new LevelFiles.Report(List.of(), List.of(new LevelFiles.Torn(log, last))));
    }
    Files.write(log, Arrays.copyOf(whole, last));
    assertThat(checkAll()).isEqualTo(SOUND);
  }

  @ParameterizedTest
  @EnumSource(LevelEngine.class)
  void ignoresPreallocatedZeros(LevelEngine engine) throws IOException {
    write(engine, directory, 0, 20);
    Path log = names(".log").get(0);
    Files.write(log, new byte[70_000], StandardOpenOption.APPEND);
    assertThat(checkAll()).isEqualTo(SOUND);
    byte[] bytes = Files.readAllBytes(log);
    bytes[bytes.length - 12_345] = 8;
    Files.write(log, bytes);
    assertThat(damages())
        .containsExactly(new LevelFiles.Damage(log, bytes.length - 12_345, "one bit is flipped"));
  }

  @ParameterizedTest
  @EnumSource(LevelEngine.class)
  void reportsAMissingFileThatTheManifestLists(LevelEngine engine) throws IOException {
    writeTableAndLog(engine);
    Path table = names(".sst").get(0);
    Files.delete(table);
    assertThat(damages()).hasSize(1);
    assertThat(damages().get(0).what()).contains("the file is missing");
  }

  @ParameterizedTest
  @EnumSource(LevelEngine.class)
  void aFaultBeforeAValidRecordIsNeverTorn(LevelEngine engine) throws IOException {
    write(engine, directory, 0, 60);
    Path log = names(".log").get(0);
    byte[] whole = Files.readAllBytes(log);
    int last = lastRecord(whole);
    Random random = new Random(SEED);
    for (int i = 0; i < 300; i++) {
      int at = random.nextInt(last - 64);
      byte[] changed = whole.clone();
      String what;
      switch (i % 5) {
        case 0 -> {
          changed[at] ^= 17;
          what = "two bits";
        }
        case 1 -> {
          Arrays.fill(changed, at, Math.min(last, at + 512), (byte) 0);
          what = "zeros";
        }
        case 2 -> {
          byte[] noise = new byte[Math.min(512, last - at)];
          random.nextBytes(noise);
          System.arraycopy(noise, 0, changed, at, noise.length);
          what = "noise";
        }
        case 3 -> {
          changed = without(whole, at, 1);
          what = "a byte removed";
        }
        default -> {
          changed = without(whole, at, Math.min(random.nextInt(9_000) + 1, last - at));
          what = "a piece removed";
        }
      }
      TestFiles.overwrite(log, changed);
      LevelFiles.Report report = checkAll();
      assertThat(report.damages()).as(what + " at " + at).isNotEmpty();
      assertThat(report.damages().get(0).file()).isEqualTo(log);
    }
  }

  @ParameterizedTest
  @EnumSource(LevelEngine.class)
  void findsABatchThatWasTakenOutWhole(LevelEngine engine) throws IOException {
    writeTableAndLog(engine);
    Path log = names(".log").get(0);
    byte[] whole = Files.readAllBytes(log);
    int second = 7 + ((whole[4] & 0xff) | (whole[5] & 0xff) << 8);
    Files.write(log, without(whole, 0, second));
    assertThat(damages().get(0).what())
        .as("the log begins where the tables end")
        .contains("number 603, expected 601");
    Files.write(log, new byte[0]);
    assertThat(checkAll()).as("as a database that was just opened").isEqualTo(SOUND);
    Files.delete(log);
    assertThat(damages().get(0).what()).contains("the file is missing");
    assertThat(LevelFiles.checkBeforeOpening(directory).damages()).hasSize(1);
  }

  @ParameterizedTest
  @EnumSource(LevelEngine.class)
  void detectsOutdatedOrEmptiedMetadataFiles(LevelEngine engine) throws IOException {
    write(engine, directory, 0, 300);
    byte[] olderManifest = Files.readAllBytes(manifest());
    byte[] olderCurrent = Files.readAllBytes(current());
    write(engine, directory, 300, 330);
    for (Path file : List.of(current(), manifest(), names(".sst").get(0))) {
      byte[] sound = Files.readAllBytes(file);
      Files.write(file, new byte[0]);
      assertThat(damages()).as(file + " emptied").isNotEmpty();
      Files.delete(file);
      assertThat(damages()).as(file + " deleted").isNotEmpty();
      Files.write(file, sound);
    }
    byte[] manifest = Files.readAllBytes(manifest());
    Files.write(manifest(), olderManifest);
    assertThat(damages()).as("an older manifest").isNotEmpty();
    Files.write(manifest(), manifest);
    byte[] current = Files.readAllBytes(current());
    Files.write(current(), olderCurrent);
    assertThat(damages()).as("an older CURRENT").isNotEmpty();
    Files.write(current(), current);
    assertThat(checkAll()).isEqualTo(SOUND);
  }

  /** Writes until it is killed, each value synced, and prints how many are stored. */
  static final class Writer {
    private Writer() {}

    public static void main(String[] args) {
      Path directory = Path.of(args[1]);
      try (DB db = LevelEngine.valueOf(args[0]).open(directory)) {
        Random random = new Random();
        for (int i = 0; ; i++) {
          byte[] value = new byte[random.nextInt(60_000)];
          random.nextBytes(value);
          db.put(key("key " + i % 500), value, new WriteOptions().sync(true));
          System.out.println(i);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @ParameterizedTest
  @EnumSource(LevelEngine.class)
  @Tag("full")
  void reportsNoDamageAfterAWriterIsKilled(LevelEngine engine) throws Exception {
    Random random = new Random(SEED);
    ProcessBuilder java = TestJvm.of(Writer.class, "-XX:TieredStopAtLevel=1");
    java.command().addAll(List.of(engine.name(), directory.toString()));
    for (int round = 0; round < 12; round++) {
      Process writer = java.redirectError(ProcessBuilder.Redirect.DISCARD).start();
      try (BufferedReader out = writer.inputReader()) {
        int writes = 1 + random.nextInt(400);
        for (int i = 0; i < writes; i++) {
          assertThat(out.readLine()).as("round " + round).isNotNull();
        }
      } finally {
        writer.destroyForcibly().waitFor();
      }
      LevelFiles.Report found = checkAll();
      assertThat(found.damages()).as("round " + round).isEmpty();
      assertThat(LevelFiles.checkBeforeOpening(directory).damages()).isEmpty();
      assertThat(LevelFiles.checkTables(directory)).isEqualTo(SOUND);
    }
    assertThat(names(".sst")).hasSizeGreaterThan(2);
  }

  /**
   * A writer that is killed during a compaction leaves a log whose number is ahead of the manifest.
   * Renaming the log produces that state. Each distance gives a different later collision.
   */
  @ParameterizedTest
  @EnumSource(LevelEngine.class)
  void neverReadsALogAgainWhoseNumberWasAheadOfTheManifest(LevelEngine engine) throws IOException {
    for (int ahead = 1; ahead <= 8; ahead++) {
      write(engine, directory, 0, 40);
      Path log = names(".log").get(0);
      long number = Long.parseLong(log.getFileName().toString().replace(".log", ""));
      Files.move(log, log.resolveSibling(String.format(Locale.ROOT, "%06d.log", number + ahead)));
      Files.createFile(log);
      byte[] newest = {(byte) ahead};
      try (DB db = engine.open(directory)) {
        db.put(key("key 0"), newest);
      }
      assertThat(checkAll()).as(ahead + " ahead").isEqualTo(SOUND);
      try (DB db = engine.open(directory)) {
        assertThat(db.get(key("key 0"))).as(ahead + " ahead").isEqualTo(newest);
      }
    }
  }

  /** Simulates a power loss in which some sectors of the last write never reached the disk. */
  @Test
  void reportsALastBatchWithLostSectorsAsTorn() throws IOException {
    write(LevelEngine.NATIVE, directory, 0, 20);
    try (DB db = LevelEngine.NATIVE.open(directory)) {
      db.put(key("small"), new byte[] {1});
      byte[] large = new byte[90_000];
      new Random(SEED).nextBytes(large);
      db.put(key("large"), large);
    }
    Path log = names(".log").get(0);
    byte[] whole = Files.readAllBytes(log);
    int last = lastRecord(whole);
    Random random = new Random(SEED);
    for (int i = 0; i < 200; i++) {
      byte[] torn = whole.clone();
      int lost = 0;
      for (int sector = last / 512; sector * 512 < torn.length; sector++) {
        if (random.nextInt(1 + i % 40) == 0) {
          int from = Math.max(last, sector * 512);
          int to = Math.min(torn.length, sector * 512 + 512);
          Arrays.fill(torn, from, to, (byte) 0);
          lost++;
        }
      }
      TestFiles.overwrite(log, torn);
      LevelFiles.Report report = checkAll();
      assertThat(report.damages()).as(lost + " sectors lost in round " + i).isEmpty();
      boolean nothingCame =
          last == whole.length || IntStream.range(last, torn.length).allMatch(at -> torn[at] == 0);
      assertThat(report.torn()).hasSize(lost == 0 || nothingCame ? 0 : 1);
    }
  }

  @Test
  void aCompactionOfADamagedTableStopsAllWrites() throws IOException {
    assumeTrue(LevelEngine.current() == LevelEngine.NATIVE, "the Java engine verifies no checksum");
    writeTableAndLog(LevelEngine.NATIVE);
    Path table = names(".sst").getFirst();
    TestFiles.flipBit(table, 100);
    try (LevelDatabase database = LevelDatabase.open(directory)) {
      database.compact(key("a"), key("z"));
      assertThatThrownBy(() -> database.commit(batch -> batch.put(key("next"), key("value"))))
          .isInstanceOf(StoreDamage.class);
    }
    assertThat(LevelFiles.checkTables(directory).damages())
        .extracting(LevelFiles.Damage::file)
        .containsExactly(table);
  }

  @Test
  void openingReadsOnlyTheSizeOfAnOldTable() throws IOException {
    try (LevelDatabase database = LevelDatabase.open(directory)) {
      for (int i = 0; i <= LevelFiles.NEWEST_TABLES; i++) {
        byte[] key = {(byte) i};
        database.commit(batch -> batch.put(key, key));
        database.compact(key, key);
      }
    }
    Path oldest = names(".sst").getFirst();
    Path newest = names(".sst").getLast();
    for (Path table : List.of(oldest, newest)) {
      TestFiles.flipBit(table, (int) Files.size(table) - 60); // in the index
    }
    assertThat(LevelFiles.checkBeforeOpening(directory).damages())
        .extracting(LevelFiles.Damage::file)
        .containsExactly(newest);
    Files.write(oldest, new byte[] {0}, StandardOpenOption.APPEND);
    assertThat(LevelFiles.checkBeforeOpening(directory).damages()).hasSize(2);
  }

  private static byte[] without(byte[] bytes, int from, int length) {
    byte[] rest = new byte[bytes.length - length];
    System.arraycopy(bytes, 0, rest, 0, from);
    System.arraycopy(bytes, from + length, rest, from, rest.length - from);
    return rest;
  }

  /**
   * Opening a database with a log turns the log into a table, so a second call leaves both kinds
   * behind.
   */
  private static void write(LevelEngine engine, Path directory, int from, int to)
      throws IOException {
    Random random = new Random(from);
    try (DB db = engine.open(directory)) {
      for (int i = from; i < to; i++) {
        byte[] value = new byte[random.nextInt(1200)];
        random.nextBytes(value);
        try (WriteBatch batch = db.createWriteBatch()) {
          batch.put(key("key " + i), value);
          batch.put(key("other " + i), new byte[] {1, 2, 3, 0, 5});
          db.write(batch);
        }
      }
    }
  }

  /** Where the last record of a log begins; the records of these tests are shorter than a block. */
  private static int lastRecord(byte[] log) {
    int last = 0;
    int at = 0;
    while (at + 7 <= log.length) {
      int length = (log[at + 4] & 0xff) | (log[at + 5] & 0xff) << 8;
      if (log[at + 6] == 0) {
        break;
      }
      if (log[at + 6] == 1 || log[at + 6] == 2) {
        last = at;
      }
      at += 7 + length;
      if (32768 - at % 32768 < 7) {
        at += 32768 - at % 32768;
      }
    }
    return last;
  }

  private Path current() {
    return directory.resolve("CURRENT");
  }

  private Path manifest() throws IOException {
    return directory.resolve(Files.readString(current()).strip());
  }

  private List<Path> names(String suffix) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(f -> f.toString().endsWith(suffix)).sorted().toList();
    }
  }

  private void writeTableAndLog(LevelEngine engine) throws IOException {
    write(engine, directory, 0, 300);
    write(engine, directory, 300, 330);
  }

  private List<LevelFiles.Damage> damages() {
    return checkAll().damages();
  }

  private static byte[] key(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private LevelFiles.Report checkAll() {
    return LevelFiles.checkAll(directory, (file, offset, sequence, key, value) -> {});
  }
}
