package org.alphadelta.node.cluster;

import static org.alphadelta.node.cluster.Machine.position;
import static org.alphadelta.node.cluster.Machine.sign;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.harness.Postgres;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.wire.Samples;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.signing.FileConsensusLog;
import org.alphadelta.storage.signing.FileSignState;
import org.alphadelta.storage.signing.Recovery;
import org.alphadelta.storage.signing.SigningFolder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The seat and the data that it protects, on a real PostgreSQL. */
class SeatIT extends OnPostgres {
  private static final long SEED = 13;
  private static final int ROUNDS = 10;
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /** A session that stays idle in a transaction would be ended after a second. */
  private static final String BEGIN = "SET idle_in_transaction_session_timeout = 0; BEGIN; ";

  private static final String TAKE = "UPDATE seat SET epoch = epoch + 1, token = 'other'";

  @TempDir Path directory;

  private Machine one;
  private Machine two;

  private Machine machine(String name) {
    return new Machine(directory, name, server().port());
  }

  @BeforeEach
  void empty() throws Exception {
    server().recreateSchema();
    machine("m0").fill();
    useMachinesIn(directory);
  }

  /** Creates both machines. They connect only when they are used. */
  void useMachinesIn(Path homes) {
    directory = homes;
    one = machine("m1");
    two = machine("m2");
  }

  @Test
  void theNewHolderSeesAllSignaturesAndTheOldHolderCannotSign() throws Exception {
    FileSignState first = one.firstSigns(one.take());
    sign(first, 5);
    FileSignState second = two.signs(two.take());
    assertThat(second.load().orElseThrow().watermark()).isEqualTo(position(5));
    assertThatThrownBy(() -> sign(first, 6)).isInstanceOf(IOException.class);
    sign(second, 6);
    assertThat(one.watermark()).isEqualTo(position(6));
  }

  @Test
  void noWriteIsCommittedAfterATakeOver() throws Exception {
    Random random = new Random(SEED);
    for (int round = 0; round < ROUNDS; round++) {
      HeldSeat seat = one.take();
      FileSignState signer = one.signs(seat);
      signer.createIfAbsent();
      long from = signer.load().orElseThrow().watermark().height();
      AtomicLong confirmed = new AtomicLong(from);
      Thread signing = Thread.ofPlatform().start(() -> signAll(signer, confirmed));
      while (signing.isAlive() && confirmed.get() < from + random.nextInt(1, 6)) {
        Thread.onSpinWait();
      }
      Machine next = machine("n" + round);
      long seen = next.watermark().height();
      signing.join();
      assertThat(seen).as("round %d", round).isGreaterThanOrEqualTo(confirmed.get());
      Machine last = machine("l" + round);
      assertThat(last.watermark().height()).as("round %d", round).isEqualTo(seen);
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
    HeldSeat seat = one.take();
    one.signs(seat).create();
    try (Connection other = one.watch()) {
      execute(seat, BEGIN + "UPDATE file SET version = 9");
      assertThatThrownBy(() -> other.createStatement().execute(TAKE))
          .hasMessageContaining("lock timeout");
    }
  }

  /** A read of the seat without a lock would still see the previous holder. */
  @Test
  void aWriteThatBeginsDuringATakeOverWaitsForItAndIsRefused() throws Exception {
    HeldSeat seat = one.take();
    FileSignState signer = one.firstSigns(seat);
    execute(seat, "SET lock_timeout = 0");
    try (Connection other = one.watch()) {
      other.createStatement().execute(BEGIN + TAKE);
      CompletableFuture<Void> write =
          CompletableFuture.runAsync(
              () -> assertThatThrownBy(() -> sign(signer, 1)).hasMessageContaining("epoch"));
      awaitWaiting(other);
      // It waits without any lock, so a take-over that needs one cannot deadlock with it.
      assertThatCode(() -> other.createStatement().execute("SELECT FROM file FOR UPDATE NOWAIT"))
          .doesNotThrowAnyException();
      other.createStatement().execute("COMMIT");
      write.join();
    }
  }

  @Test
  void refusesTwoMachinesWithTheSameNodeKey() throws Exception {
    try (MachinePoller first = machine("m1").looks("01")) {
      first.awaitNextAction();
      try (MachinePoller second = machine("m2").looks("01")) {
        assertThatThrownBy(second::awaitNextAction)
            .isInstanceOf(OperatorError.class)
            .hasMessageContaining("key of machine m1");
        assertThat(first.awaitNextAction()).isInstanceOf(SeatWatch.Free.class);
      }
    }
  }

  @Test
  void anUnsuitableDatabaseIsAUsageError() throws Exception {
    Postgres running = server();
    assertThat(one.mayFill()).as("another validator").isEqualTo(ExitCode.USAGE);
    running.recreateSchema();
    assertThat(one.mayFill()).isEqualTo(ExitCode.DONE);
    running.runPsql("postgres", "-c", "ALTER ROLE adn NOLOGIN");
    try {
      assertThat(one.mayFill()).as("a refused role").isEqualTo(ExitCode.USAGE);
    } finally {
      running.runPsql("postgres", "-c", "ALTER ROLE adn LOGIN");
    }
  }

  @Test
  void theRoleOfTheNodesCannotGetAroundTheSeat() throws Exception {
    one.signs(one.take()).create();
    for (String attempt :
        List.of(
            "UPDATE file SET version = 9",
            "DELETE FROM block",
            "DELETE FROM decided",
            "INSERT INTO decided VALUES ('', 1, '')",
            "DELETE FROM flyway_schema_history",
            "INSERT INTO event_journal (persistence_id, sequence_number, writer, event_ser_id,"
                + " event_ser_manifest, event_payload) VALUES ('node', 1, '', 1, '', '')",
            "TRUNCATE file CASCADE",
            "ALTER TABLE file DISABLE TRIGGER ALL",
            "SET session_replication_role = replica",
            "UPDATE seat SET epoch = 0",
            "SET adn.seat = '" + one.epoch() + ":'; UPDATE file SET version = 9",
            "CREATE TEMP TABLE seat AS SELECT * FROM adn.seat; GRANT ALL ON pg_temp.seat TO PUBLIC;"
                + " SET adn.seat = '1:x'; UPDATE pg_temp.seat SET epoch = 1, token = 'x'; UPDATE"
                + " file SET version = 9")) {
      try (Connection session = one.watch();
          var statement = session.createStatement()) {
        assertThatThrownBy(() -> statement.execute(attempt))
            .as(attempt)
            .isInstanceOf(SQLException.class);
      }
    }
  }

  @Test
  void aSessionThatDoesNotWaitForTheDiskWritesNothing() throws Exception {
    HeldSeat seat = one.take();
    FileSignState signer = one.firstSigns(seat);
    execute(seat, "SET synchronous_commit = off");
    assertThatThrownBy(() -> sign(signer, 1)).hasMessageContaining("synchronous_commit");
  }

  @Test
  void aWriteThatMissedAnotherIsRefused() throws Exception {
    HeldSeat seat = one.take();
    FileSignState signer = one.firstSigns(seat);
    FileSignState outdated = one.signs(seat);
    sign(signer, 1);
    assertThatThrownBy(() -> sign(outdated, 2)).hasMessageContaining("is not at version");
  }

  @Test
  void aWholeFileThatMissedAWriteIsRefused() throws Exception {
    HeldSeat seat = one.take();
    Path slot = one.home().signingOriginFile();
    new AtomicFile(one.shares(seat).disk(), slot).replace(Bytes.utf8("1"));
    Disk outdated = one.shares(seat).disk();
    new AtomicFile(one.shares(seat).disk(), slot).replace(Bytes.utf8("2"));
    assertThatThrownBy(() -> new AtomicFile(outdated, slot).replace(Bytes.utf8("3")))
        .hasStackTraceContaining("is not at version");
  }

  /** Another machine may have signed since this one copied the signing state. */
  @Test
  void aFormerHolderCannotHaltTheSeat() throws Exception {
    HeldSeat former = one.take();
    one.database().offerSeat(one.epoch(), "m2");
    sign(two.firstSigns(two.take()), 1);
    assertThatThrownBy(() -> former.haltPermanently("moved")).isInstanceOf(SeatLost.class);
    assertThat(two.look().seat().halted()).isEmpty();
  }

  @Test
  void aWitnessNoticesASignatureThatWasLostBetweenTwoHeartbeats() throws Exception {
    FileSignState signer = one.firstSigns(one.take());
    SeatWatch watch =
        new SeatWatch(two.database(), new FileDisk(), two.home(), () -> 0, line -> {});
    server().saveDump();
    sign(signer, 1);
    assertThat(doubts(watch)).isFalse();
    server().restoreDump();
    assertThat(doubts(watch)).isTrue();
  }

  private boolean doubts(SeatWatch watch) throws SQLException {
    try (Connection open = two.watch()) {
      return watch
          .pollAndDecide(new MachineSession(open, "m2", "m2"), false, poll -> Optional.empty())
          .look()
          .seat()
          .doubt()
          .exists();
    }
  }

  @Test
  void aSignatureIsNeverForgotten() throws Exception {
    HeldSeat seat = one.take();
    FileSignState signer = one.firstSigns(seat);
    sign(signer, 1);
    assertThatThrownBy(() -> execute(seat, "UPDATE file SET position = '0'"))
        .hasMessageContaining("only rise");
  }

  /** Simulates a machine that was added after an upgrade and has only the new chains. */
  @Test
  void aChainThatTheValidatorHasLeftIsNotAwaited() throws Exception {
    HeldSeat seat = one.take();
    FileConsensusLog log = one.log(one.shares(seat));
    log.startHeight(5);
    log.sync();
    FileSignState signer = one.firstSigns(one.take());
    signer.update(record -> record.withLastSignableHeight(5));
    assertThat(two.shares(two.take()).hasBlocksToTakeOver(Map.of())).isTrue();
    assertThat(two.home().chains()).doesNotExist();
  }

  @Test
  void aMachineThatJoinedTheNextGenerationLeavesTheSeatUntilTheOldOneIsLeft() throws Exception {
    FileConsensusLog log = one.log(one.shares(one.take()));
    log.startHeight(5);
    log.sync();
    one.signs(one.take()).create();
    GenesisPairId next =
        new GenesisPairId(
            Machine.CHAIN.network(),
            Machine.CHAIN.generation() + 1,
            Sha256.tagged("alpha"),
            Sha256.tagged("delta"));
    new ChainPointer(new FileDisk(), two.home()).pointAt(next);
    assertThat(two.beside(two.take()).trySyncFromDatabase()).isFalse();

    one.signs(one.take()).update(record -> record.withLastSignableHeight(5));
    SharedHome later = two.beside(two.take());
    assertThat(later.trySyncFromDatabase()).isTrue();
    assertThat(later.hasBlocksToTakeOver(Map.of())).isTrue();
  }

  @Test
  void noMachineWaitsForBlocksWhereSigningIsDisabled() throws Exception {
    FileConsensusLog log = one.log(one.shares(one.take()));
    log.startHeight(5);
    log.sync();
    one.signs(one.take()).create();
    assertThat(one.shares(one.take()).hasBlocksToTakeOver(Map.of())).isFalse();
    GenesisPairId next =
        new GenesisPairId(
            Machine.CHAIN.network(),
            Machine.CHAIN.generation() + 1,
            Sha256.tagged("alpha"),
            Sha256.tagged("delta"));
    ValidatorId validator =
        new SigningFolder(one.home()).readStates().getFirst().record().validator();

    one.shares(one.take())
        .applyRecovery(
            validator, new Recovery(Map.of(next.chain(ChainKind.ALPHA), Position.NONE), 0));

    assertThat(one.shares(one.take()).hasBlocksToTakeOver(Map.of())).isTrue();
    new ChainPointer(new FileDisk(), two.home()).pointAt(next);
    assertThat(two.beside(two.take()).trySyncFromDatabase()).isTrue();
  }

  /**
   * Waits until a session blocks on a lock. It polls quickly, because the lock timeout is short.
   */
  private static void awaitWaiting(Connection watching) {
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(10))
        .until(
            () ->
                watching
                    .createStatement()
                    .executeQuery("SELECT FROM pg_locks WHERE NOT granted")
                    .next());
  }

  @Test
  void whoTakesTheSeatSeesAWriteThatItHadToWaitFor() throws Exception {
    HeldSeat seat = one.take();
    one.signs(seat).create();
    // With another name the session is not terminated, like a session in the middle of its commit.
    execute(seat, BEGIN + "SET application_name = slow; UPDATE file SET position = 'late'");
    FutureTask<HeldSeat> taking = new FutureTask<>(machine("m2")::take);
    try (Connection watching = one.watch()) {
      Thread.startVirtualThread(taking);
      awaitWaiting(watching);
    }
    execute(seat, "COMMIT");
    assertThat(new SharedStore(taking.get()).loadEntries().values())
        .extracting(SharedStore.Entry::position)
        .containsExactly(Optional.of("late"));
  }

  @Test
  void aHolderStalledInAWriteDoesNotBlockATakeOver() throws Exception {
    HeldSeat seat = one.take();
    one.signs(seat).create();
    execute(seat, BEGIN + "UPDATE file SET position = 'late'");
    assertThatCode(machine("m2")::take).doesNotThrowAnyException();
    assertThatThrownBy(() -> execute(seat, "COMMIT")).isInstanceOf(SeatLost.class);
  }

  @Test
  void afterOneFailureNothingIsTriedInThatEpoch() throws Exception {
    HeldSeat seat = machine("m1").take();
    assertThatThrownBy(() -> execute(seat, "SELECT 1 / 0")).isInstanceOf(SeatLost.class);
    assertThatThrownBy(new SharedStore(seat)::loadEntries).isInstanceOf(SeatLost.class);
  }

  /** PostgreSQL reports such a commit as a success, although no standby has it. */
  @Test
  void aCommitThatWasCancelledReleasesNoSignatureAndIsKnownAfterwards() throws Exception {
    // This setting would hide the warning.
    server().runPsql("adn", "-c", "ALTER ROLE adn SET client_min_messages = error");
    FileSignState signer = one.firstSigns(one.take());
    server().runPsql("adn", "-c", "ALTER ROLE adn RESET client_min_messages");
    AtomicLong confirmed = new AtomicLong();
    Thread signing = Thread.ofPlatform().daemon().start(() -> signAll(signer, confirmed));
    String waiting = " FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND usename = 'adn'";
    long before;
    try {
      server().setSynchronousStandby("lost");
      await()
          .atMost(PATIENCE)
          .until(() -> server().runPsql("adn", "-c", "SELECT count(*)" + waiting).equals("1"));
      before = confirmed.get();
      server().runPsql("adn", "-c", "SELECT pg_cancel_backend(pid)" + waiting);
      await().atMost(PATIENCE).until(() -> !signing.isAlive() || confirmed.get() > before);
    } finally {
      server().setSynchronousStandby("");
    }
    Position known = two.watermark();
    signing.join();
    assertThat(confirmed).hasValue(before);
    assertThat(known).isEqualTo(position(before + 1));
  }

  @Test
  void aHolderThatMerelyReconnectsToAPromotedStandbyWritesNothing() throws Exception {
    HeldSeat seat = one.take();
    one.signs(seat).create();
    try (Postgres standby = server().startStandby(server().port())) {
      // With something to write, the checkpoint after a promotion takes its time.
      server().runPsql("adn", "-c", "CREATE TABLE adn.busy AS SELECT generate_series(1, 50000)");
      await()
          .atMost(PATIENCE)
          .until(() -> !standby.runPsql("adn", "-c", "SELECT to_regclass('adn.busy')").isEmpty());
      standby.promote();
      try (Connection again = new Machine(directory, "m1", standby.port()).watch()) {
        Sessions.bindToSeat(again, seat.seat());
        assertThatThrownBy(() -> again.createStatement().execute("UPDATE file SET version = 9"))
            .hasMessageContaining("another timeline");
      }
    }
  }

  @Test
  void aBlockStaysUntilEveryMachineStoresIt() throws Exception {
    HeldSeat seat = one.take();
    SharedStore store = new SharedStore(seat);
    execute(
        seat,
        "INSERT INTO decided SELECT '"
            + Machine.CHAIN.genesis().hex()
            + "', generate_series(1, 5), ''");
    try (Connection open = one.watch()) {
      stores(open, "m2", Map.of());
      stores(open, "m1", Map.of(Machine.CHAIN, 5L));
      assertThat(store.hasBlocks(Machine.CHAIN, 0, 5)).isTrue();
      stores(open, "m2", Map.of(Machine.CHAIN, 3L));
      assertThat(store.hasBlocks(Machine.CHAIN, 3, 5)).isTrue();
      assertThat(store.hasBlocks(Machine.CHAIN, 2, 5)).isFalse();
    }
    assertThat(one.database().readOverview().machines())
        .extracting(Overview.Machine::lag)
        .containsExactly(0L, 2L);
    try (Connection open = one.watch()) {
      assertThat(one.look().machines())
          .extracting(row -> row.name() + " " + row.blocksBehind(Map.of(Tables.CHAIN, 5L)))
          .containsExactly("m1 0", "m2 2");
      new MachineSession(open, "m1", "m1").pruneSharedBlocks(List.of("m2"));
      assertThat(store.hasBlocks(Machine.CHAIN, 4, 5)).as("m2 is absent").isFalse();
      stores(open, "m2", Map.of(Machine.CHAIN, 5L));
      stores(open, "m3", Map.of());
    }
    assertThat(one.database().readOverview().machines())
        .as("of a chain that ended before m3 came")
        .allMatch(machine -> machine.lag() == 0);
  }

  /** Compiling the status query takes so long that a busy server misses the socket timeout. */
  @Test
  void theServerCompilesNoQueryOfANode() throws Exception {
    try (Connection open = one.watch();
        ResultSet setting = open.createStatement().executeQuery("SHOW jit")) {
      setting.next();
      assertThat(setting.getString(1)).isEqualTo("off");
    }
  }

  private static void stores(Connection open, String machine, Map<ChainId, Long> heights)
      throws SQLException {
    MachineSession session = new MachineSession(open, machine, machine);
    Machine.beat(session, heights);
    session.releaseMachineName();
    session.pruneSharedBlocks(List.of());
  }

  @Test
  void aMachineThatMissedAnUpgradeWaitsForItsGenesis() throws Exception {
    SharedHome first = one.shares(one.take());
    UpgradeCertificate upgrade = new Samples(SEED).of(UpgradeCertificate.class);
    GenesisPairId pair = UpgradeCertificates.successor(upgrade.terms());
    new CertificateStore(first.disk(), one.home()).save(upgrade);
    assertThat(first.hasGenesisToTakeOver(Machine.VALIDATOR))
        .as("of a validator that stays")
        .isTrue();
    new FileSignState(first.disk(), one.home(), pair.chain(ChainKind.ALPHA), Machine.VALIDATOR)
        .create();
    SharedHome second = two.shares(two.take());
    assertThat(second.hasGenesisToTakeOver(Machine.VALIDATOR)).isFalse();
    new AtomicFile(new FileDisk(), two.home().genesis(pair)).replace(Bytes.utf8("fetched"));
    assertThat(second.hasGenesisToTakeOver(Machine.VALIDATOR)).isTrue();
  }

  /** Returns the server's process id of a new spare session. */
  private static String spareOf(Machine machine) {
    String query =
        "SELECT pid FROM pg_stat_activity WHERE usename = 'adn' AND state = 'idle' AND query LIKE '%event_journal%'";
    machine.database().prepareSpareSession();
    await().atMost(PATIENCE).until(() -> !server().query(query).isEmpty());
    return server().query(query);
  }

  @Test
  void aClaimUsesTheSpareSessionOnceAndReplacesADeadOne() throws Exception {
    String spare = spareOf(one);
    HeldSeat first = one.take();
    assertThat(first.queryRows("SELECT pg_backend_pid()", row -> row.getString(1)))
        .containsExactly(spare);
    server().query("SELECT pg_terminate_backend(" + spareOf(one) + ", 5000)");
    sign(one.firstSigns(one.take()), 1);
    assertThatThrownBy(first::pollMoveRequest).isInstanceOf(SeatLost.class);
  }

  @Test
  void aSpareSessionClaimsNothingAfterAMigration() throws Exception {
    SeatPoll seen = one.look();
    spareOf(one);
    server().query("UPDATE adn.flyway_schema_history SET version = '99'");
    assertThatThrownBy(() -> one.take(seen)).hasMessageContaining("version 99");
  }

  @Test
  void theEndOfTheHoldersSessionEndsTheWaitForTheNextPoll() throws Exception {
    HeldSeat seat = one.take();
    try (Connection open = two.watch()) {
      MachineSession session = new MachineSession(open, "m2", "m2");
      session.awaitSeatChangeOrHolderDisconnect(seat.seat().epoch(), Duration.ofMillis(150));
      seat.close();
      long start = System.nanoTime();
      session.awaitSeatChangeOrHolderDisconnect(seat.seat().epoch(), PATIENCE.multipliedBy(2));
      assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(PATIENCE);
    }
  }

  @ParameterizedTest
  @CsvSource({"m3, true", "m2, false", "'', false"})
  void aMachineIsABystanderOnlyIfItCouldNotTakeTheSeat(String offered, boolean isBystander)
      throws Exception {
    try (HeldSeat seat = one.take();
        Connection open = two.watch()) {
      MachineSession session = new MachineSession(open, "m2", "m2");
      assertThat(session.hasSeatGoneToOther(seat.seat().epoch())).isFalse();
      seat.releaseTo(offered);
      assertThat(session.hasSeatGoneToOther(seat.seat().epoch())).isEqualTo(isBystander);
    }
  }

  @Test
  void onlyFilesWithOtherBytesAreDownloaded() throws Exception {
    HeldSeat seat = one.take();
    byte[] random = new byte[3 * SharedStore.BLOCK + 1];
    new Random(SEED).nextBytes(random);
    Bytes content = Bytes.of(random);
    SharedStore store = new SharedStore(seat);
    FileKey equal = new FileKey.SigningFile("origin");
    FileKey other = new FileKey.SigningFile("ticket");
    FileKey added = new FileKey.SigningFile("stopped");
    List.of(equal, other, added)
        .forEach(
            key ->
                store.write(
                    key,
                    SharedStore.Change.ofWholeFile(content, Optional.empty()),
                    () -> Bytes.EMPTY));
    assertThat(
            store.readDifferingFiles(
                Map.of(
                    equal.name(), Sha256.plain(content), other.name(), Sha256.plain(Bytes.EMPTY))))
        .containsOnly(Map.entry(other, content), Map.entry(added, content));
  }

  @Test
  void aHoldersAppendGivesNoMacToAPieceThatWasChanged() throws Exception {
    HeldSeat seat = one.take();
    FileKey key = new FileKey.SigningFile("origin");
    Bytes first = Bytes.utf8("a".repeat(SharedStore.BLOCK + 1));
    SharedStore store = new SharedStore(seat);
    store.write(key, SharedStore.Change.ofWholeFile(first, Optional.empty()), () -> Bytes.EMPTY);
    execute(seat, "UPDATE block SET content = overlay(content PLACING 'b' FROM 1)");

    store.loadEntries();
    var append =
        new SharedStore.Change(
            first.length() + 1,
            Optional.empty(),
            false,
            new TreeMap<>(Map.of(1, Bytes.utf8("aa"))));
    store.write(key, append, () -> first);

    assertThatThrownBy(() -> store.readDifferingFiles(Map.of()))
        .hasMessageContaining("signing/origin has no valid MAC");
    HeldSeat next = one.take();
    execute(next, "UPDATE block SET content = overlay(content PLACING 'a' FROM 1)");
    assertThat(new SharedStore(next).readDifferingFiles(Map.of())).containsOnlyKeys(key);
  }

  @Test
  void onlyTheNewestHundredBlocksStayForAMachineThatStoresNone() throws Exception {
    execute(
        one.take(),
        "INSERT INTO decided SELECT '" + Tables.CHAIN + "', generate_series(1, 300), ''");
    try (Connection open = one.watch()) {
      stores(open, "m2", Map.of(Machine.CHAIN, 3L));
      stores(open, "m1", Map.of(Machine.CHAIN, 300L));
      assertThat(Sql.queryStrings(open, "SELECT min(height) || ' to ' || max(height) FROM decided"))
          .containsExactly("201 to 300");
    }
  }

  @Test
  void theBlocksOfAnOpenChainCountWithThoseInTheDatabase() throws Exception {
    HeldSeat seat = one.take();
    one.signs(seat).create();
    SharedHome shared = one.shares(seat);
    FileConsensusLog log = one.log(shared);
    log.startHeight(5);
    log.sync();
    assertThat(shared.hasBlocksToTakeOver(Map.of(Machine.CHAIN, 4L))).isTrue();
    assertThat(shared.hasBlocksToTakeOver(Map.of(Machine.CHAIN, 3L))).isFalse();
    seat.execute("INSERT INTO decided VALUES (?, 4, '')", Machine.CHAIN.genesis().hex());
    assertThat(shared.hasBlocksToTakeOver(Map.of(Machine.CHAIN, 3L))).isTrue();
  }

  private static void execute(HeldSeat seat, String sql) {
    seat.run(session -> session.createStatement().execute(sql));
  }
}
