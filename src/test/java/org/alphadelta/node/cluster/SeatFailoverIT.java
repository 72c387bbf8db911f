package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Main;
import org.alphadelta.app.NodeWiring;
import org.alphadelta.cli.Shell;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.SimulatedDatabase.Mishap;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.FileSignState;
import org.alphadelta.storage.signing.SigningFolder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The seat moves whenever its holder cannot work, and stays when moving cannot help. */
@Simulated
@NotInMainnetBuild
class SeatFailoverIT extends OnSimulatedCluster {
  static final String OUTLIVES = "both processes outlive a failed write";
  static final String REPLACED = "a holder that falls behind is replaced";
  static final String AT_MOST_ONCE = "each machine takes the seat at most once in a halt";
  static final String TRIES = "the standby tries to end a halt";

  private static final long HUNG_MILLIS = Duration.ofDays(1).toMillis();

  @Test
  void aHolderWhoseChainsDiskHangsIsReplacedAndBlamesItsDisk() throws IOException {
    start(2);
    delaySyncsOfChains(m1, HUNG_MILLIS);

    awaitSigning(15);

    assertThat(holder()).isEqualTo(m2);
    assertThat(network.log(m1)).content().contains("the disk of chains/ does not respond");
  }

  @Test
  @Tag("full")
  void aFormerHolderReturnsWithItsDiskOrExits() throws IOException {
    start(1);
    delaySyncsOfChains(m1, 20_000);
    awaitSigning(15);
    delaySyncsOfChains(m1, 0);
    await("m1 follows again", () -> m1.newestHeight() >= m2.newestHeight());
    awaitReadyStandby();

    delaySyncsOfChains(m2, HUNG_MILLIS);

    awaitSigning(15);
    await("a process that stays hung exits", 90, () -> !network.isAlive(m2));
  }

  @Test
  void aFrozenOrKilledHolderIsReplacedWhateverTheDatabasesClockSays() throws IOException {
    start(1);
    database.setClock(Duration.ofHours(1));
    pass(5_000);
    assertThat(database.query("SELECT machine FROM adn.takeover")).isEqualTo("m1");
    database.setClock(Duration.ZERO);
    freeze(m1, true);
    awaitSigning(6);

    freeze(m1, false);
    awaitReadyStandby();
    database.setClock(Duration.ofHours(-1));
    network.kill(m2);
    awaitSigning(6);
  }

  @Test
  @Tag("full")
  void aFailedWriteCostsOnlyTheEpoch() throws IOException {
    start(1);
    for (Mishap mishap : List.of(Mishap.LOST_REQUEST, Mishap.LOST_ANSWER)) {
      outlive(disturb(mishap, 0, request -> request.hasSeat() && request.commits()));
    }
    database.query("ALTER TABLE adn.file ADD CONSTRAINT no_space CHECK (false) NOT VALID");
    outlive(() -> database.query("ALTER TABLE adn.file DROP CONSTRAINT no_space"));
    Runnable journal =
        disturb(
            Mishap.LOST_REQUEST, 0, request -> request.sql().contains("INSERT INTO event_journal"));
    assertThat(
            OperatorCommands.succeeds(
                "proposal set-parameters --transfer-fee 2 --home %s", m1.home()))
        .isFalse();
    outlive(journal);
    assertThat(Files.readString(network.log(m1)) + Files.readString(network.log(m2)))
        .contains("a write of the journal has failed")
        .doesNotContain("library.message", "INSERT INTO event_journal");
  }

  private void outlive(Runnable endOfFault) {
    pass(700);
    endOfFault.run();
    assertThat(List.of(m1, m2)).as(OUTLIVES).allMatch(network::isAlive);
    awaitSigning(PATIENCE_SECONDS);
    awaitReadyStandby();
  }

  @Test
  @Tag("full")
  void aMachineThatWasDownGetsItsBlocksFromTheDatabase() throws IOException {
    start(1);
    network.kill(m2);
    pass(5_000);
    network.kill(m1);
    network.start(m2);

    awaitSigning(PATIENCE_SECONDS);
  }

  @Test
  void aRestartedMachineThatFreezesIsNotTakenForANamesake() throws IOException {
    start(1);
    network.kill(m2);
    network.start(m2);
    pass(1_500);
    freeze(m2, true);
    pass(12_000);
    freeze(m2, false);
    pass(4_000);

    assertThat(network.isAlive(m2)).isTrue();
  }

  @Test
  @Tag("full")
  void aHungOrDeadMachineIsNoSecondPrimaryAfterARestartOfTheDatabase() throws IOException {
    start(1);
    network.simulated(m2).setSyncsHanging(true);
    pass(2_000);
    database.restart();
    awaitSigning(7);
    network.simulated(m2).setSyncsHanging(false);
    pass(2_000);
    awaitReadyStandby();
    network.kill(m1);
    database.restart();
    awaitSigning(7);
    for (LiveMember machine : List.of(m1, m2)) {
      assertThat(network.log(machine)).content().doesNotContain("two database servers");
    }
  }

  @Test
  @Tag("full")
  void aStandbyWhoseDiskHasFailedInATakeoverSaysSo() throws IOException {
    start(1);
    Path signing = new HomeLayout(m2.home()).signing();
    network
        .simulated(m2)
        .setSyncListener(
            file -> {
              if (file.startsWith(signing)) {
                throw new IOException("Read-only file system");
              }
            });
    assertThat(OperatorCommands.succeeds("cluster seat move m2 --home %s", m1.home())).isFalse();
    awaitSigning(7);
    assertThat(OperatorCommands.succeeds("cluster seat move m2 --home %s", m1.home())).isFalse();
    await(
        "m2 raises an alarm",
        60,
        () -> m2.ask("/v1/node/status").toString().contains("cannot-take-over"));
  }

  @Test
  @Tag("full")
  void aRestartedHolderEndsTheSessionThatItsLastProcessLeftOpen() throws IOException {
    start(1);
    network.kill(m2);
    Runnable repair =
        disturb(
            Mishap.LATE_REQUEST, HUNG_MILLIS, request -> request.hasSeat() && request.commits());
    pass(1_000);
    repair.run();
    network.simulated(m1).destroy();
    await("m1 stops", () -> !network.simulated(m1).isAlive());
    network.start(m1);
    awaitSigning(10);
  }

  @Test
  @Tag("full")
  void aStandbyThatCannotRecordWhatItHasSeenExits() throws IOException {
    start(1);
    network
        .simulated(m2)
        .setSyncListener(
            file -> {
              if (file.toString().contains("database.seen")) {
                throw new IOException("Input/output error");
              }
            });
    database.restart();
    await("m2 exits", () -> !network.simulated(m2).isAlive());
    assertThat(network.log(m2)).content().contains("database.seen").doesNotContain("unexpected");
  }

  /** Runs a node whose wall clock is an hour slow. */
  public static final class SlowClockNode {
    private SlowClockNode() {}

    public static void main(String[] arguments) {
      NodeWiring real = NodeWiring.standard();
      InstantSource clock = () -> Instant.now().minus(Duration.ofHours(1));
      NodeWiring slow =
          new NodeWiring(real.disk(), real.verifier(), clock, real.peers(), real.http());
      System.exit(Main.node(Main.context(Shell.ofProcess()), slow).execute(arguments));
    }
  }

  @Test
  @Tag("full")
  void aWrongClockMovesTheSeatOnlyIfItIsTheHolders() throws IOException {
    start(2);
    LiveMember v2 = network.members().getLast();
    network.kill(v2);
    network.start(v2, SlowClockNode.class, List.of());
    pass(15_000);
    assertThat(database.query("SELECT machine FROM adn.takeover")).isEqualTo("m1");
    network.stop(List.of(v2, m2));
    network.start(v2);
    network.start(m2, SlowClockNode.class, List.of());
    awaitReadyStandby();
    adn(m1, "cluster seat move m2");
    await("m1 takes the seat back", () -> holder().equals(m1));
    assertThat(database.query("SELECT reason FROM adn.takeover")).contains("wrong clock");
  }

  @Test
  void aMoveToAHolderThatHasLostItsSessionWaitsForTheNextTakeover() throws IOException {
    start(1);
    adn(m1, "cluster seat move m2");
    network.kill(m1);
    database.query("UPDATE adn.machine SET process = '' WHERE name = 'm1'");
    Runnable repair = disturb(Mishap.LOST_REQUEST, 0, request -> request.hasSeat());
    pass(500);
    repair.run();

    adn(m2, "cluster seat move m2 --force");

    assertThat(database.query("SELECT adn.seat_connected(epoch) FROM adn.seat")).isEqualTo("t");
  }

  /** No sync lasts long enough for the watchdog, and the chains go on. */
  @Test
  @Tag("full")
  void aHolderThatFallsBehindIsReplaced() throws IOException {
    start(4);
    delaySyncsOfChains(m1, 1_500);

    await(REPLACED, 30, () -> holder().equals(m2));

    awaitSigning(PATIENCE_SECONDS);
  }

  @Test
  @Tag("full")
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void inAnHourOfAHaltEachMachineTakesTheSeatOnceAndStaysLive() throws IOException {
    start(2);
    halt(Duration.ofMinutes(Boolean.getBoolean("adn.test.short") ? 2 : 60));

    awaitSigning(PATIENCE_SECONDS);
  }

  @Test
  @Tag("full")
  void aHungHolderIsReplacedAfterAllTriesAreSpent() throws IOException {
    start(2);
    halt(Duration.ofMinutes(1));
    delaySyncsOfChains(holder(), HUNG_MILLIS);

    awaitSigning(PATIENCE_SECONDS);
  }

  /**
   * Keeps v2 connected but without votes, so that the standby is ready and must suspect the holder.
   */
  private void halt(Duration length) throws IOException {
    LiveMember v2 = network.members().getLast();
    network.kill(v2);
    List<SignRecord> states =
        new SigningFolder(new HomeLayout(v2.home()))
            .readStates().stream().map(state -> state.record()).toList();
    Position far = new Position(1_000_000, 0, SigningStep.PRECOMMIT);
    startWith(v2, states.stream().map(state -> state.withRaisedWatermark(far)).toList());
    String takers = "SELECT machine FROM adn.takeover ORDER BY epoch OFFSET 1";
    for (long second = 0; second < length.toSeconds(); second += 5) {
      pass(5_000);
      assertThat(database.query(takers).lines()).as(AT_MOST_ONCE).doesNotHaveDuplicates();
      for (LiveMember machine : List.of(m1, m2)) {
        assertThat(machine.ask("/livez")).isPresent();
      }
    }
    assertThat(database.query(takers)).as(TRIES).contains("m2");
    awaitReadyStandby();
    network.kill(v2);
    startWith(v2, states);
  }

  private void startWith(LiveMember node, List<SignRecord> states) {
    states.forEach(
        state -> FileSignState.overwrite(new FileDisk(), new HomeLayout(node.home()), state));
    network.start(node);
  }

  private void delaySyncsOfChains(LiveMember machine, long millis) {
    Path chains = new HomeLayout(machine.home()).chains();
    network.simulated(machine).setSyncListener(file -> pass(file.startsWith(chains) ? millis : 0));
  }
}
