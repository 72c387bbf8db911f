package org.alphadelta.node.cluster;

import static org.alphadelta.node.cluster.Machine.position;
import static org.alphadelta.node.cluster.Machine.sign;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.alphadelta.harness.Postgres;
import org.alphadelta.storage.disk.FileDisk;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which machine may sign after a real PostgreSQL was restarted, failed over or restored. */
@Tag("full")
class ChangedServerIT extends OnPostgres {
  @TempDir private Path directory;

  private final List<String> log = new ArrayList<>();
  private Machine one;
  private Machine two;

  /** One run of a machine's process, polled by the test. A second passes with each poll. */
  private final class Run {
    private final String name;
    private final boolean synchronousFailover;
    private final AtomicLong nanos = new AtomicLong();
    private final Heartbeats heartbeats = new Heartbeats(nanos::get);
    private final SeatWatch watch;

    Run(Machine machine, boolean synchronousFailover) {
      this.name = machine.database().machine();
      this.synchronousFailover = synchronousFailover;
      this.watch =
          new SeatWatch(machine.database(), new FileDisk(), machine.home(), nanos::get, log::add);
    }

    SeatWatch.Seen poll(Postgres database) throws SQLException {
      nanos.addAndGet(Duration.ofSeconds(1).toNanos());
      try (Connection open = new Machine(directory, name, database.port()).watch()) {
        MachineSession session = new MachineSession(open, name, name);
        SeatWatch.Seen seen =
            watch.pollAndDecide(
                session,
                synchronousFailover,
                poll -> heartbeats.observeAndDescribeVacancy(poll, name));
        Machine.beat(session, Map.of());
        return seen;
      }
    }

    SeatWatch.Call nextCall(Postgres database) {
      return await()
          .atMost(Duration.ofSeconds(60))
          .pollInSameThread()
          .until(() -> poll(database).call(), Optional::isPresent)
          .orElseThrow();
    }
  }

  @BeforeEach
  void empty() throws Exception {
    server().recreateSchema();
    one = new Machine(directory, "m1", server().port());
    two = new Machine(directory, "m2", server().port());
    one.fill();
    new Run(one, false).poll(server());
    signs(1);
  }

  private void signs(long height) throws Exception {
    try (HeldSeat seat = one.take()) {
      sign(height == 1 ? one.firstSigns(seat) : one.signs(seat), height);
      seat.release();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"base backup", "dump"})
  void aStaleMachineThatStartsFirstWaitsForTheOthers(String backup) throws Exception {
    new Run(two, false).poll(server());
    boolean dump = backup.equals("dump");
    (dump ? (Runnable) server()::saveDump : (Runnable) server()::saveBaseBackup).run();
    signs(2);
    (dump ? (Runnable) server()::restoreDump : (Runnable) server()::restore).run();

    Run stale = new Run(two, true);
    assertThat(stale.nextCall(server())).isInstanceOf(SeatWatch.Doubted.class);

    assertThat(new Run(one, false).nextCall(server())).isInstanceOf(SeatWatch.Remind.class);
    stale.poll(server());
    one.beside(one.take()).restoreLostSignatures();
    assertThat(stale.nextCall(server())).isInstanceOf(SeatWatch.Free.class);
    assertThat(two.watermark()).isEqualTo(position(2));
  }

  @Test
  void aRunningMachineSignsOnAfterARestartWithoutTheOthers() throws Exception {
    Run running = new Run(two, false);
    running.poll(server());
    server().kill();
    server().startServer();
    assertThat(running.nextCall(server())).isInstanceOf(SeatWatch.Free.class);
  }

  @Test
  void aRunningMachineThatWasCutOffBeforeTheBackupWaitsForTheOthers() throws Exception {
    Run cutOff = new Run(two, true);
    cutOff.poll(server());
    server()
        .runPsql("adn", "-c", "UPDATE adn.machine SET checked_millis = 60000 WHERE name = 'm1'");
    server().saveDump();
    signs(2);
    server().restoreDump();
    assertThat(cutOff.nextCall(server())).isInstanceOf(SeatWatch.Doubted.class);
  }

  @Test
  void aFailoverSkipsAMissingMachineOnlyIfItIsDeclaredSynchronousAndWatched() throws Exception {
    Run declared = new Run(two, true);
    Run undeclared = new Run(two, false);
    undeclared.poll(server());
    try (Postgres standby = server().startStandby(server().port())) {
      pollWhileSynchronous(declared, undeclared);
      standby.promote();
      Machine there = new Machine(directory, "m2", standby.port());
      String token = there.look().seat().token();

      assertThat(undeclared.nextCall(standby)).isInstanceOf(SeatWatch.Doubted.class);
      assertThat(there.look().seat().doubt().reason()).startsWith("failover or restore");

      undo(standby, token);
      assertThat(new Run(two, true).nextCall(standby))
          .as("started after the failover")
          .isInstanceOf(SeatWatch.Doubted.class);

      undo(standby, token);
      log.clear();
      assertThat(declared.nextCall(standby)).isInstanceOf(SeatWatch.Free.class);
      there.take().release();
      assertThat(new Run(one, true).nextCall(standby))
          .as("the missing machine returns")
          .isInstanceOf(SeatWatch.Free.class);
      assertThat(log).noneMatch(line -> line.contains("restor"));
    }
  }

  private static void pollWhileSynchronous(Run... runs) {
    server().setSynchronousStandby("*");
    for (Run run : runs) {
      await().pollInSameThread().until(() -> run.poll(server()).look().synchronous());
    }
    server().setSynchronousStandby("");
  }

  @Test
  void aDeclarationIsNotBelievedIfCommitsWaitedForNoStandby() throws Exception {
    Run declared = new Run(two, true);
    declared.poll(server());
    try (Postgres standby = server().startStandby(server().port())) {
      standby.promote();
      signs(2); // neither the standby nor m2 has seen this signature

      SeatWatch.Call call = declared.nextCall(standby);

      assertThat(call).isInstanceOf(SeatWatch.Doubted.class);
      assertThat(call.look().seat().doubt().reason()).contains("timeline changed");
    }
  }

  /** Returns a promoted standby to its state before any machine polled it. */
  private static void undo(Postgres standby, String token) {
    standby.runPsql(
        "adn",
        "-c",
        "UPDATE adn.seat SET epoch = epoch + 1, doubt = '', token = '"
            + token
            + "'; UPDATE adn.machine SET server = 'old'");
  }

  @Test
  void aDeclarationDoesNotHideASignatureThatIsKnownToBeLost() throws Exception {
    Run running = new Run(two, true);
    running.poll(server());
    try (Postgres standby = server().startStandby(server().port());
        Postgres synchronous = server().startStandby(server().port())) {
      standby.promote();
      signs(2);
      pollWhileSynchronous(running);
      SeatWatch.Call call = running.nextCall(standby);
      assertThat(call).isInstanceOf(SeatWatch.Doubted.class);
      assertThat(call.look().seat().doubt().reason()).doesNotContain("timeline");
    }
  }

  @Test
  void aConfirmationInABackupDoesNotCountAfterARestore() throws Exception {
    new Run(two, false).poll(server());
    two.database().waiveMissingReports(two.database().pauseSigning(two.home(), "restored").seat());
    assertThat(two.database().readRecovery().hasEnoughReports()).isTrue();
    server().saveDump();
    server().restoreDump();
    assertThat(two.database().readRecovery().hasEnoughReports()).isFalse();
  }
}
