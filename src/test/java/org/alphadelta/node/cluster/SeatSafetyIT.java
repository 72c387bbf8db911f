package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.SimulatedDatabase.Mishap;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Late writes and restored databases, each at the worst moment. The validator is alone, so no peer
 * can remind it of a signature.
 */
@Simulated
@NotInMainnetBuild
class SeatSafetyIT extends OnSimulatedCluster {
  static final String REFUSED = "the database refuses the late write";
  static final String UNSIGNED = "a former holder completes no signature";
  static final String SIGNS_ONCE = "no forgotten position is signed again";
  static final String ONE_OWNER =
      "a home with an outdated signing state does not leave the cluster";

  /**
   * A recent status from the previous server would keep a machine waiting, and hide other defences.
   */
  private static final String NO_LINK = "adn.cluster.advertised-port = 1";

  private static final String FILES = "SELECT name, version FROM adn.file ORDER BY name";

  @Test
  void aSignatureThatArrivesAfterATakeoverIsRefused() throws IOException {
    start(1, NO_LINK);
    Runnable late = holdBack("m1", sql -> writesFile(sql) && storesSignature(m1));
    LocalCopies copies = new LocalCopies(new FileDisk(), new HomeLayout(m1.home()));
    List<String> before = copies.readSignedPositions();
    adn(m2, "cluster seat release");
    Runnable successor = holdBack("m2", SeatSafetyIT::writesFile);

    isRefused(late, FILES);

    assertThat(copies.readSignedPositions()).as(UNSIGNED).isEqualTo(before);
    successor.run();
    awaitSigning(PATIENCE_SECONDS);
  }

  @Test
  @Tag("full")
  void aDecisionThatArrivesAfterATakeoverIsRefused() throws IOException {
    start(1, NO_LINK);
    CompletableFuture<Boolean> proposed = inBackground("proposal set-parameters --transfer-fee 2");
    Runnable late = holdBack("m1", sql -> sql.startsWith("INSERT INTO event_journal"));
    adn(m2, "cluster seat release");
    awaitSigning(3);

    isRefused(late, "SELECT count(*) FROM adn.event_journal WHERE persistence_id = 'validators'");

    assertThat(proposed.join()).isFalse();
  }

  @Test
  @Tag("full")
  void anEpochThatARestoreRepeatsHasOneHolder() throws IOException {
    start(1, NO_LINK);
    Runnable allowClaims =
        disturb(Mishap.LOST_REQUEST, 0, request -> request.sql().startsWith("WITH taken"));
    adn(m2, "cluster seat release");
    awaitReadyStandby();
    freeze(m1, true);
    pass(100);
    database.saveDump();
    allowClaims.run();
    Runnable late = holdBack("m2", SeatSafetyIT::writesFile);
    String epoch = database.query("SELECT epoch FROM adn.seat");
    freeze(m2, true);
    database.restoreDump();
    freeze(m1, false);
    Runnable successor = holdBack("m1", SeatSafetyIT::writesFile);
    assertThat(database.query("SELECT epoch FROM adn.seat")).isEqualTo(epoch);

    isRefused(late, FILES);

    successor.run();
    awaitSigning(PATIENCE_SECONDS);
  }

  /** Restoring only the rows keeps the server's identity, so the fence notices nothing. */
  @Test
  @Tag("full")
  void aLogThatHasLostAWriteIsNotContinued() throws IOException {
    start(1, NO_LINK);
    String rows = database.query("SELECT simulated.dump()");
    awaitSigning(PATIENCE_SECONDS);
    Runnable late = holdBack("m1", sql -> sql.contains("write_file("));
    List.of(m1, m2).forEach(machine -> freeze(machine, true));
    database.query("CALL simulated.load($rows$" + rows + "$rows$)");

    isRefused(late, FILES);

    List.of(m1, m2).forEach(machine -> freeze(machine, false));
    awaitSigning(PATIENCE_SECONDS);
  }

  @Test
  @Tag("full")
  void aMachineCannotLeaveOnceAnotherHasSigned() throws IOException {
    start(1, NO_LINK);
    freeze(m2, true);
    network.kill(m1);
    CompletableFuture<Boolean> left = inBackground("cluster leave --yes");
    Runnable late = holdBack("m1", sql -> sql.contains("halted = "));
    adn(m2, "cluster seat release");
    freeze(m2, false);
    awaitSigning(4);

    late.run();

    assertThat(left.join()).as(ONE_OWNER).isFalse();
    awaitSigning(PATIENCE_SECONDS);
  }

  @Test
  void aMachineThatWasDownDoesNotSignOnARestoredDatabase() throws IOException {
    start(1, NO_LINK);
    network.kill(m2);
    loseSignatures();
    network.start(m2);

    signsOnlyOnceTheHolderIsBack(12_000);
  }

  @Test
  @Tag("full")
  void aWitnessDoesNotSignOnAPromotedStandby() throws IOException {
    start(1, NO_LINK);
    freeze(m2, true);
    loseSignatures();
    database.promote();
    freeze(m2, false);

    signsOnlyOnceTheHolderIsBack(10_000);
  }

  @Test
  @Tag("full")
  void aWitnessWaitsForAMachineThatKnowsMore() throws IOException {
    start(1, NO_LINK);
    freeze(m2, true);
    loseSignatures();
    freeze(m2, false);

    signsOnlyOnceTheHolderIsBack(2_500);
  }

  /** Lets m1 sign after a backup, freezes it, and restores the backup. */
  private void loseSignatures() {
    pass(100);
    database.saveBaseBackup();
    awaitSigning(PATIENCE_SECONDS);
    freeze(m1, true);
    database.restore();
  }

  private void signsOnlyOnceTheHolderIsBack(long millis) {
    String restored = signed();
    pass(millis);
    assertThat(signed()).as(SIGNS_ONCE).isEqualTo(restored);
    freeze(m1, false);
    await(
        "the machines recover",
        () -> database.query("SELECT trusted > 0 FROM adn.seat").equals("t"));
    awaitSigning(PATIENCE_SECONDS);
    assertThat(database.query("SELECT reason FROM adn.takeover")).contains("lost writes");
  }

  /** Waits for such a request under a machine's seat. All of them arrive when the result is run. */
  private Runnable holdBack(String machine, Predicate<String> sql) {
    CountDownLatch sent = new CountDownLatch(1);
    CountDownLatch arrives = new CountDownLatch(1);
    Runnable end =
        database.addFault(
            request -> {
              if (request.hasSeat()
                  && request.machine().equals(machine)
                  && sql.test(request.sql())) {
                sent.countDown();
                Uninterruptibles.awaitUninterruptibly(arrives);
              }
              return Optional.empty();
            });
    await(machine + " sends the request", () -> sent.getCount() == 0);
    return () -> {
      end.run();
      arrives.countDown();
    };
  }

  private void isRefused(Runnable late, String query) {
    String before = database.query(query);
    late.run();
    pass(300);
    assertThat(database.query(query)).as(REFUSED).isEqualTo(before);
  }

  private static boolean writesFile(String sql) {
    return sql.startsWith("UPDATE file") || sql.contains("write_file(");
  }

  /** A request does not show its parameters, but its sender's stack shows the file. */
  private boolean storesSignature(LiveMember machine) {
    return network.simulated(machine).threads().stream()
        .map(thread -> Arrays.toString(thread.getStackTrace()))
        .anyMatch(
            stack ->
                stack.contains("FileSignState.store")
                    && stack.contains("SharedStore.executeVersionedWrite"));
  }

  /** Types a command on m1. The result says whether it has succeeded. */
  private CompletableFuture<Boolean> inBackground(String command) {
    return CompletableFuture.supplyAsync(
        () -> OperatorCommands.succeeds(command + " --home %s", m1.home()));
  }
}
