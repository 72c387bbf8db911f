package org.alphadelta.app.cluster;

import static org.alphadelta.app.cluster.ClusterStatus.awaitSigning;
import static org.alphadelta.app.cluster.ClusterStatus.awaitStatus;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.cli.Typed;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.SettableClock;
import org.alphadelta.harness.SystemCommand;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A sole validator on two real machines, whose holder cannot work. */
@NotInMainnetBuild
@Tag("full")
@Timeout(300)
class SeatProgressIT extends OnClusterHome {
  @BeforeEach
  void formCluster() throws IOException {
    List<Integer> ports = Ports.free(3, 23 * (int) ProcessHandle.current().pid());
    Files.write(
        new HomeLayout(home).config(),
        List.of("adn.p2p.port = " + ports.getFirst()),
        StandardOpenOption.APPEND);
    assertThat(
            init(home, "m1", "--machines", "2", "--listen", "127.0.0.1:" + ports.get(1)).exitCode())
        .isZero();
    SoleValidator.command(
        Typed.words(
            "cluster add m2 --set adn.p2p.port=0 --listen %s --out %s --home %s",
            "127.0.0.1:" + ports.get(2), second(), home));
  }

  @Test
  void aHolderWhoseChainsDiskHangsIsReplaced() throws IOException {
    assumeTrue(
        SystemCommand.isRoot() && Files.exists(Path.of("/dev/loop-control")),
        "only root can mount a disk image");
    Path chains = new HomeLayout(home).chains();
    Path image = directory.resolve("disk");
    run("truncate -s 4G %s", image);
    run("mkfs.ext4 -q -d %s %s", Files.createDirectories(chains), image);
    run("mount -o loop %s %s", image, chains);
    try (Adn.RunningNode one = start(home);
        Adn.RunningNode two = startStandby()) {
      long epoch = awaitReadyStandby();
      run("fsfreeze -f %s", chains);
      try {
        assertThat(awaitSigning(second(), epoch)).as(two::log).isEqualTo(epoch + 1);
        assertThat(query("SELECT holder FROM adn.seat")).as(one::log).isEqualTo("m2");
      } finally {
        run("fsfreeze -u %s", chains);
      }
    } finally {
      run("umount -l %s", chains);
    }
  }

  @Test
  void aKilledHolderIsReplacedAfterTheDatabasesClockWasSetBack() {
    assumeTrue(SettableClock.findLibrary().isPresent(), "faketime is not installed");
    try (Adn.RunningNode one = start(home);
        Adn.RunningNode two = startStandby()) {
      long epoch = awaitReadyStandby();
      server().restartWithSettableClock();
      epoch = awaitSigning(home, epoch);
      assertThat(query("SELECT trusted FROM adn.seat")).as("a witness has vouched").isEqualTo("0");
      server().setClock(Duration.ofHours(-1));

      (query("SELECT holder FROM adn.seat").equals("m1") ? one : two).kill();

      assertThat(awaitSigning(home, epoch)).isEqualTo(epoch + 1);
    }
  }

  private Path second() {
    return directory.resolve("m2");
  }

  private Adn.RunningNode start(Path machine) {
    return Adn.RunningNode.start(machine, directory.resolve(machine.getFileName() + ".log"));
  }

  private Adn.RunningNode startStandby() {
    awaitSigning(home, 0);
    return start(second());
  }

  private long awaitReadyStandby() {
    long epoch =
        awaitStatus(
                home,
                status ->
                    status.at("/machines/1/runs").asBoolean()
                        && !status.at("/machines/1").hasNonNull("trouble"))
            .path("epoch")
            .asLong();
    assertThat(
            query(
                "SELECT count(*) FROM adn.machine, jsonb_each(progress -> 'duties')"
                    + " WHERE (value ->> 'reached')::bigint > 0 AND (value ->> 'due_millis')::bigint > 0"))
        .as("the holder reports its votes on both chains")
        .isEqualTo("2");
    return epoch;
  }

  private static void run(String line, Object... values) {
    SystemCommand.run(List.of(Typed.words(line, values)));
  }
}
