package org.alphadelta.app.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.Records;
import org.alphadelta.app.Adn;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.core.ExitCode;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.Simulated;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.read.Forgery;
import org.alphadelta.journal.inspect.read.KeyFault;
import org.alphadelta.storage.leveldb.LevelEngine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Changes a stopped node's journal or the anchor file that holds its newest hashes. The node must
 * exit with code 10 before it opens a port, and name the file and offset. The leftovers of a crash
 * must not count as damage.
 */
@NotInMainnetBuild
@Simulated
class JournalStartIT {
  private static final int SAFETY_STOP = 10;

  @TempDir private Path directory;

  private interface Change {
    void of(Path home) throws IOException;
  }

  @Test
  void refusesEveryJournalThatIsNotItsOwnAndGoesOnWithANewOne() throws IOException {
    try (SoleValidator network = SoleValidator.used(directory)) {
      Path young = network.older();
      Path home = network.home();

      refused(home, "one bit is flipped", h -> flip(log(h), 300));
      refused(home, "a valid record follows at byte", h -> noise(log(h), 200, 64));
      refused(home, ".log at byte 0: the file is missing", h -> Files.delete(log(h)));
      refused(home, "the journal was rolled back", h -> Files.write(log(h), new byte[0]));
      refused(home, "the journal was rolled back", h -> cutLastRecords(log(h)));
      refused(
          home,
          "rolled back: stream audit ends at 0",
          h -> Directories.delete(h.resolve("journal")));
      refused(home, "the journal was rolled back", h -> older(h, young));
      refused(home, "CURRENT at byte 0", h -> Files.delete(h.resolve("journal/CURRENT")));
      refused(home, "journal was rewritten", h -> Forgery.rewrite(journal(h), this::otherTime));
      refused(home, "journal.anchor at byte 0: the file is missing", h -> Files.delete(anchor(h)));

      refused(home, "two numbers", h -> KeyFault.SECOND_NUMBER.to(journal(h)));

      Path damaged = refused(home, ".sst at byte", h -> flip(table(h), 100));
      assertThat(Adn.process("start", "--home", damaged.toString()).exitCode())
          .isEqualTo(SAFETY_STOP);
      Adn.Outcome asked = Adn.run("journal", "retire", "--home", damaged.toString());
      assertThat(asked.exitCode()).as("without --yes nothing is done").isEqualTo(6);
      assertThat(Adn.run("journal", "retire", "--yes", "--home", damaged.toString()).exitCode())
          .isZero();
      assertThat(damaged.resolve("quarantine").resolve("journal.1")).isDirectory();
      runs(damaged);

      Path old = copy(home);
      Files.delete(anchor(old));
      assertThat(
              Adn.run("journal", "anchor", "--accept", "--yes", "--home", old.toString())
                  .exitCode())
          .isZero();
      runs(old);
    }
  }

  @Test
  void cutsAndKeepsWhatACrashLeftAndGoesOn() throws IOException {
    try (SoleValidator network = SoleValidator.used(directory)) {
      Path home = copy(network.home());
      byte[] unfinished = Arrays.copyOf(Files.readAllBytes(log(home)), 30);
      long before = Files.size(log(home));
      Files.write(log(home), unfinished, StandardOpenOption.APPEND);
      String said = runs(home);
      assertThat(said.lines().filter(line -> line.contains(" storage.recovered ")))
          .singleElement()
          .asString()
          .contains("at byte " + before, "incomplete write", "kept in");
      assertThat(home.resolve("quarantine")).isDirectoryContaining("glob:**.log.1");

      Path lagging = copy(network.home());
      Files.write(anchor(lagging), Files.readAllBytes(anchor(network.older())));
      runs(lagging);
    }
  }

  @Test
  void stopsWithoutWaitingForAReplayIfLevelDbCannotOpenTheJournal() throws IOException {
    try (SoleValidator network = SoleValidator.used(directory)) {
      Path lock = journal(network.home()).resolve("LOCK");
      Files.delete(lock);
      Files.createDirectory(lock);
      Adn.Outcome outcome = Adn.process("start", "--home", network.home().toString());
      assertThat(outcome.exitCode()).isEqualTo(ExitCode.NOT_READY);
      assertThat(outcome.out() + outcome.err())
          .contains("cannot open LevelDB", lock.toString())
          .doesNotContain("Replay timed out");
    }
  }

  /** The pure Java LevelDB does not verify checksums, and reads its tables from the file again. */
  @Test
  void doesNotServeARecordThatIsDamagedWhileTheNodeRuns() throws IOException {
    try (SoleValidator network = SoleValidator.used(directory)) {
      Path home = network.home();
      List<JournalRecord> records = Forgery.read(journal(home));
      Forgery.clear(journal(home));
      Forgery.write(journal(home), records);
      network.startOn(LevelEngine.JAVA);
      String events = "/v1/journal/streams/genesis/events";
      assertThat(network.get(events).status()).isEqualTo(200);

      JournalRecord first =
          records.stream().filter(r -> r.stream().equals("genesis")).findFirst().orElseThrow();
      byte[] link = first.link().bytes().toArray();
      int at = com.google.common.primitives.Bytes.indexOf(Files.readAllBytes(table(home)), link);
      try (RandomAccessFile table = new RandomAccessFile(table(home).toFile(), "rw")) {
        table.seek(at);
        table.write(link[0] ^ 1);
      }

      SoleValidator.Answer answer = network.get(events);
      assertThat(answer.status()).isEqualTo(500);
      assertThat(answer.body().path("code").asString()).isEqualTo("journal-damaged");
      assertThat(Adn.run("journal", "verify", "--home", home.toString()).exitCode()).isEqualTo(3);
    }
  }

  /**
   * Applies the change to a copy of the home, asserts that a node refuses to start on it, and
   * returns the copy.
   */
  private Path refused(Path home, String why, Change change) throws IOException {
    Path copy = copy(home);
    change.of(copy);
    Adn.Outcome outcome = Adn.run("start", "--home", copy.toString());
    assertThat(outcome.exitCode()).as(why + "\n" + outcome.err()).isEqualTo(SAFETY_STOP);
    assertThat(outcome.err().lines()).as(outcome.err()).hasSize(1);
    assertThat(outcome.err()).contains("safety stop: " + copy, " at byte ", why);
    assertThat(outcome.err()).as("no port was opened").doesNotContain("rest http");
    return copy;
  }

  private String runs(Path home) {
    Path log = directory.resolve(home.getFileName() + ".log");
    try (Adn.RunningNode node = Adn.RunningNode.start(home, log)) {
      assertThat(node.isAlive()).isTrue();
      return node.log();
    }
  }

  private Path copy(Path home) throws IOException {
    Path copy = Files.createTempDirectory(directory, "home").resolve("v1");
    Directories.copy(home, copy);
    return copy;
  }

  private void otherTime(List<JournalRecord> records) {
    records.replaceAll(r -> Records.with(r, "timeMillis", r.timeMillis() + 1));
  }

  private static void older(Path home, Path young) throws IOException {
    Directories.delete(journal(home));
    Directories.copy(journal(young), journal(home));
  }

  private static void cutLastRecords(Path log) throws IOException {
    Files.write(log, Arrays.copyOf(Files.readAllBytes(log), (int) Files.size(log) / 3));
  }

  private static void flip(Path file, int at) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[at] ^= 4;
    Files.write(file, bytes);
  }

  private static void noise(Path file, int from, int length) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    Arrays.fill(bytes, from, from + length, (byte) 0x5a);
    Files.write(file, bytes);
  }

  private static Path journal(Path home) {
    return home.resolve("journal");
  }

  private static Path anchor(Path home) {
    return home.resolve("signing").resolve("journal.anchor");
  }

  private static Path log(Path home) throws IOException {
    return only(home, ".log");
  }

  private static Path table(Path home) throws IOException {
    return only(home, ".sst");
  }

  private static Path only(Path home, String suffix) throws IOException {
    try (Stream<Path> files = Files.list(journal(home))) {
      return files.filter(f -> f.toString().endsWith(suffix)).sorted().findFirst().orElseThrow();
    }
  }
}
