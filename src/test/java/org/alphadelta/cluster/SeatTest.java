package org.alphadelta.cluster;

import static org.alphadelta.cluster.Machine.position;
import static org.alphadelta.cluster.Machine.sign;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.alphadelta.bench.RecordedJournal;
import org.alphadelta.cli.CommandFailure;
import org.alphadelta.cli.ExitCodes;
import org.alphadelta.core.Bytes;
import org.alphadelta.store.AtomicFile;
import org.alphadelta.store.Disk;
import org.alphadelta.store.FileConsensusLog;
import org.alphadelta.store.FileSignState;
import org.alphadelta.testnet.Postgres;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The seat and what it guards, on a real PostgreSQL. */
@Tag("slow")
class SeatTest extends OnPostgres {
  private static final long SEED = 13;
  private static final int ROUNDS = 10;
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /** A session that stays idle in a transaction would be ended after a second. */
  private static final String BEGIN = "SET idle_in_transaction_session_timeout = 0; BEGIN; ";

  private static final String TAKE = "UPDATE seat SET epoch = epoch + 1, token = 'other'";

  @TempDir private Path directory;

  private Machine machine(String name) {
    return new Machine(directory, name, server().port());
  }

  @BeforeEach
  void empty() throws Exception {
    server().renew();
    machine("m0").fill();
  }

  @Test
  void whoTakesTheSeatKnowsWhatWasSignedAndTheOneBeforeSignsNoMore() throws Exception {
    Machine one = machine("m1");
    Machine two = machine("m2");
    FileSignState first = one.signs(one.take());
    first.create();
    sign(first, 5);
    FileSignState second = two.signs(two.take());
    assertThat(second.load().orElseThrow().watermark()).isEqualTo(position(5));
    assertThatThrownBy(() -> sign(first, 6)).isInstanceOf(IOException.class);
    sign(second, 6);
    assertThat(one.signs(one.take()).load().orElseThrow().watermark()).isEqualTo(position(6));
  }

  @Test
  void noWriteIsCommittedAfterATakeOver() throws Exception {
    Random random = new Random(SEED);
    Machine machine = machine("m1");
    for (int round = 0; round < ROUNDS; round++) {
      HeldSeat seat = machine.take();
      FileSignState signer = machine.signs(seat);
      signer.ensure();
      long from = signer.load().orElseThrow().watermark().height();
      AtomicLong confirmed = new AtomicLong(from);
      Thread signing = Thread.ofPlatform().start(() -> signAll(signer, confirmed));
      while (confirmed.get() < from + random.nextInt(1, 6)) {
        Thread.onSpinWait();
      }
      Machine next = machine("n" + round);
      long seen = next.signs(next.take()).load().orElseThrow().watermark().height();
      signing.join();
      assertThat(seen).as("round %d", round).isGreaterThanOrEqualTo(confirmed.get());
      Machine last = machine("l" + round);
      assertThat(last.signs(last.take()).load().orElseThrow().watermark().height())
          .as("round %d", round)
          .isEqualTo(seen);
    }
  }

  private static void signAll(FileSignState signer, AtomicLong confirmed) {
    try {
      while (true) {
        sign(signer, confirmed.get() + 1);
        confirmed.incrementAndGet();
      }
    } catch (IOException refused) {
      // The seat was taken.
    }
  }

  /** With FOR KEY SHARE, or without a lock, the take-over would not wait. */
  @Test
  void aTakeOverWaitsForAWriteThatHasBegun() throws Exception {
    Machine machine = machine("m1");
    HeldSeat seat = machine.take();
    machine.signs(seat).create();
    try (Connection other = machine.watch()) {
      seat.run(session -> session.createStatement().execute(BEGIN + "UPDATE file SET version = 9"));
      assertThatThrownBy(() -> other.createStatement().execute(TAKE))
          .hasMessageContaining("lock timeout");
    }
  }

  /** Reading the seat without a lock would find the one before. */
  @Test
  void aWriteThatBeginsDuringATakeOverWaitsForItAndIsRefused() throws Exception {
    Machine machine = machine("m1");
    HeldSeat seat = machine.take();
    FileSignState signer = machine.signs(seat);
    signer.create();
    try (Connection other = machine.watch()) {
      other.createStatement().execute(BEGIN + TAKE);
      CompletableFuture<Void> write =
          CompletableFuture.runAsync(
              () -> assertThatThrownBy(() -> sign(signer, 1)).hasMessageContaining("epoch"));
      await()
          .until(
              () ->
                  server()
                      .sql("adn", "-c", "SELECT count(*) FROM pg_locks WHERE NOT granted")
                      .equals("1"));
      other.createStatement().execute("COMMIT");
      write.join();
    }
  }

  @Test
  void nobodyTakesTheSeatOfADatabaseThatForgotASignature() throws Exception {
    Machine one = machine("m1");
    FileSignState signer = one.signs(one.take());
    signer.create();
    sign(signer, 1);
    server().save();
    sign(one.signs(one.take()), 2);
    server().restore();
    assertThatThrownBy(() -> one.signs(one.take()))
        .isInstanceOf(SeatLost.class)
        .hasMessageContaining("was it restored from an older copy?");
    try (Machines two = machine("m2").looks("02")) {
      assertThat(two.await()).isInstanceOf(SeatWatch.Doubted.class);
    }
  }

  @Test
  void theMachineThatSignedLastTellsTheDatabaseWhatItForgot() throws Exception {
    Machine one = machine("m1");
    Machine two = machine("m2");
    one.signs(one.take()).create();
    server().save();
    try (Machines first = one.looks("01");
        Machines second = two.looks("02")) {
      sign(one.signs(one.take()), 2);
      seen(first, one);
      seen(second, one);
      server().restore();
      SeatWatch.Remind call = (SeatWatch.Remind) until(first, SeatWatch.Remind.class);
      one.beside(one.database().take(Machine.VALIDATOR, call.epoch())).remind();
      SeatWatch.Free free = (SeatWatch.Free) until(second, SeatWatch.Free.class);
      HeldSeat seat = two.database().take(Machine.VALIDATOR, free.epoch());
      assertThat(two.signs(seat).load().orElseThrow().watermark()).isEqualTo(position(2));
    }
  }

  /** The lost machine may have signed later than any other remembers. */
  @Test
  void aMachineThatIsLostWithTheDatabasesMemoryNeedsTheOperatorsWord() throws Exception {
    Machine one = machine("m1");
    Machine two = machine("m2");
    one.signs(one.take()).create();
    server().save();
    try (Machines second = two.looks("02")) {
      try (Machines first = one.looks("01")) {
        sign(one.signs(one.take()), 2);
        seen(first, one);
        seen(second, one);
      }
      server().restore();
      until(second, SeatWatch.Doubted.class);
      Recollection known = two.database().recollection();
      assertThat(known.silent()).contains("m1");
      two.database().complete(known.seat());
      until(second, SeatWatch.Remind.class);
    }
  }

  @Test
  void whatMayHaveBeenSignedIsForbidden() throws Exception {
    Machine one = machine("m1");
    FileSignState signer = one.signs(one.take());
    signer.create();
    sign(signer, 1);
    one.beside(one.take()).forbid(Machine.VALIDATOR, Map.of(Machine.CHAIN, 7L));
    assertThat(one.signs(one.take()).load().orElseThrow().watermark().height()).isEqualTo(7);
    one.beside(one.take()).forbid(Machine.VALIDATOR, Map.of());
    assertThat(one.signs(one.take()).load().orElseThrow().watermark().height())
        .isEqualTo(Long.MAX_VALUE - 1);
  }

  @Test
  void twoMachinesWithOneNodeKeyAreAMistake() throws Exception {
    try (Machines first = machine("m1").looks("01")) {
      first.await();
      try (Machines second = machine("m2").looks("01")) {
        assertThatThrownBy(second::await)
            .isInstanceOf(CommandFailure.class)
            .hasMessageContaining("found the key of machine m1");
        assertThat(first.await()).isInstanceOf(SeatWatch.Free.class);
      }
    }
  }

  /** Waits until a machine knows the newest epoch. */
  private static void seen(Machines looking, Machine any) {
    await().atMost(PATIENCE).until(() -> looking.status().epoch() == any.epoch());
  }

  private static SeatWatch.Call until(Machines looking, Class<? extends SeatWatch.Call> wanted) {
    return await().atMost(PATIENCE).until(looking::await, wanted::isInstance);
  }

  @Test
  void aDatabaseThatCannotTakeAValidatorIsAMistakeOfTheOperator() throws Exception {
    Postgres running = server();
    Machine machine = machine("m1");
    assertThat(machine.mayFill()).as("another validator").isEqualTo(ExitCodes.USAGE);
    running.renew();
    assertThat(machine.mayFill()).isEqualTo(ExitCodes.DONE);
    running.sql("postgres", "-c", "ALTER ROLE adn NOLOGIN");
    try {
      assertThat(machine.mayFill()).as("a refused role").isEqualTo(ExitCodes.USAGE);
    } finally {
      running.sql("postgres", "-c", "ALTER ROLE adn LOGIN");
    }
  }

  @Test
  void theRoleOfTheNodesCannotGetAroundTheSeat() throws Exception {
    Machine machine = machine("m1");
    machine.signs(machine.take()).create();
    for (String attempt :
        List.of(
            "UPDATE file SET version = 9",
            "DELETE FROM block",
            "INSERT INTO event_journal (persistence_id, sequence_number, writer, event_ser_id,"
                + " event_ser_manifest, event_payload) VALUES ('node', 1, '', 1, '', '')",
            "TRUNCATE file CASCADE",
            "ALTER TABLE file DISABLE TRIGGER ALL",
            "SET session_replication_role = replica",
            "UPDATE seat SET epoch = 0",
            "SET adn.seat = '" + machine.epoch() + ":'; UPDATE file SET version = 9",
            "CREATE TEMP TABLE seat AS SELECT * FROM adn.seat; SET adn.seat = '1:x';"
                + " UPDATE pg_temp.seat SET epoch = 1, token = 'x'; UPDATE file SET version = 9")) {
      try (Connection session = machine.watch();
          var statement = session.createStatement()) {
        assertThatThrownBy(() -> statement.execute(attempt))
            .as(attempt)
            .isInstanceOf(SQLException.class);
      }
    }
  }

  @Test
  void aSessionThatDoesNotWaitForTheDiskWritesNothing() throws Exception {
    Machine machine = machine("m1");
    HeldSeat seat = machine.take();
    FileSignState signer = machine.signs(seat);
    signer.create();
    seat.run(session -> session.createStatement().execute("SET synchronous_commit = off"));
    assertThatThrownBy(() -> sign(signer, 1)).hasMessageContaining("synchronous_commit");
  }

  @Test
  void aWriteThatMissedAnotherIsRefused() throws Exception {
    Machine machine = machine("m1");
    HeldSeat seat = machine.take();
    FileSignState signer = machine.signs(seat);
    signer.create();
    FileSignState outdated = machine.signs(seat);
    sign(signer, 1);
    assertThatThrownBy(() -> sign(outdated, 2)).hasMessageContaining("is not at version");
  }

  @Test
  void aWholeFileThatMissedAWriteIsRefused() throws Exception {
    Machine machine = machine("m1");
    HeldSeat seat = machine.take();
    Path slot = machine.home().signing().resolve("any.slot");
    new AtomicFile(machine.shares(seat).disk(), slot).replace(Bytes.utf8("1"));
    Disk outdated = machine.shares(seat).disk();
    new AtomicFile(machine.shares(seat).disk(), slot).replace(Bytes.utf8("2"));
    assertThatThrownBy(() -> new AtomicFile(outdated, slot).replace(Bytes.utf8("3")))
        .hasStackTraceContaining("is not at version");
  }

  @Test
  void aSignatureIsNeverForgotten() throws Exception {
    Machine machine = machine("m1");
    HeldSeat seat = machine.take();
    FileSignState signer = machine.signs(seat);
    signer.create();
    sign(signer, 1);
    assertThatThrownBy(
            () ->
                seat.run(
                    session -> session.createStatement().execute("UPDATE file SET position = '0'")))
        .hasMessageContaining("only rise");
  }

  /** As after an upgrade, of which this machine has the new chains alone. */
  @Test
  void aChainThatTheValidatorHasLeftIsNotAwaited() throws Exception {
    Machine one = machine("m1");
    HeldSeat seat = one.take();
    FileConsensusLog log = one.log(one.shares(seat));
    log.startHeight(5);
    log.sync();
    FileSignState signer = one.signs(one.take());
    signer.create();
    signer.change(record -> record.stoppedAfter(5));
    Machine two = machine("m2");
    assertThat(two.shares(two.take()).hasBlocks(SharedHome::storedHeight, true)).isTrue();
  }

  @Test
  void aMachinesSnapshotCountsWhileTheDatabaseHasItsRecord() throws Exception {
    Machine machine = machine("m1");
    Path mine = machine.home().snapshots();
    try (HeldSeat seat = machine.take()) {
      RecordedJournal journal =
          new RecordedJournal(SharedJournal.settings(machine.database(), seat.seat()));
      journal.recoverAndRecord(mine, 0);
      journal.recoverAndRecord(machine("m2").home().snapshots(), 1);
      assertThat(journal.recoverAndRecord(mine, 2))
          .as("one cause, and what the other machine wrote")
          .isEqualTo(1 + 100);
    }
    server().renew();
    Machine restored = machine("m3");
    restored.fill();
    try (HeldSeat seat = restored.take()) {
      assertThat(
              new RecordedJournal(SharedJournal.settings(restored.database(), seat.seat()))
                  .recoverAndRecord(mine, 0))
          .isZero();
    }
  }
}
