package org.alphadelta.app.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn.Outcome;
import org.alphadelta.core.ExitCode;
import org.alphadelta.harness.Directories;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Test;

/**
 * No command lets a machine sign alone after a failed migration, or a lost or restored database.
 */
@NotInMainnetBuild
class ClusterRecoveryIT extends OnClusterHome {
  @Test
  void aDatabaseInDoubtGivesNoValidatorBack() throws IOException {
    init(home, "m1");
    query("INSERT INTO adn.machine VALUES ('m2')");
    query("UPDATE adn.seat SET epoch = epoch + 1, doubt = 'restored'");
    assertThat(at(home, "cluster leave --yes").exitCode()).isEqualTo(ExitCode.SAFETY_STOP);
    assertThat(home.resolve("follower")).exists();
  }

  /** Returns a copy of the home from before its migration, with the cluster key. */
  private Path initWithASecondHome() throws IOException {
    Path later = directory.resolve("later");
    Directories.copy(home, later);
    init(home, "m1");
    Files.copy(
        home.resolve("keys/cluster.key"),
        later.resolve("keys/cluster.key"),
        StandardCopyOption.COPY_ATTRIBUTES);
    return later;
  }

  /** Starts the node. An unguarded node gets no further than its node key. */
  private static void refusesToStartAlone(Path home) throws IOException {
    Files.writeString(home.resolve("keys/node.key"), "unreadable");
    Outcome start = at(home, "start");
    assertThat(start.exitCode()).as(start.err()).isEqualTo(ExitCode.SAFETY_STOP);
  }

  @Test
  void aHomeWithTheClusterKeySignsNothingAlthoughItsInitFailed() throws IOException {
    Path later = initWithASecondHome();
    assertThat(init(later, "m2", "--database-name", "typo").exitCode()).isEqualTo(ExitCode.USAGE);

    for (String command : List.of("journal retire --yes", "signer recover --yes")) {
      isUsageError(at(later, command), "clustered validator");
    }
    Files.move(later.resolve("signing"), directory.resolve("never copied"));
    assertThat(at(later, "genesis import " + pair).exitCode()).isZero();
    assertThat(later.resolve("signing"))
        .as("no attestation and no new signing state")
        .doesNotExist();
    Files.move(directory.resolve("never copied"), later.resolve("signing"));
    refusesToStartAlone(later);
  }

  @Test
  void aHomeWhoseInitLackedTheClusterKeyDoesNotStartAlone() throws IOException {
    Path later = initWithASecondHome();
    Files.delete(later.resolve("keys/cluster.key"));
    isUsageError(init(later, "m2"), "cluster.key is missing");
    refusesToStartAlone(later);
  }

  @Test
  void noMachineOfAClusterFillsAnEmptyDatabaseOrCallsItWhole() throws IOException {
    Path later = initWithASecondHome();
    server().recreateSchema();

    assertThat(init(later, "m2").exitCode()).isEqualTo(ExitCode.SAFETY_STOP);
    assertThat(init(home, "m1").exitCode()).isEqualTo(ExitCode.SAFETY_STOP);

    for (String command : List.of("cluster recover", "signer recover", "cluster leave --yes")) {
      isUsageError(at(home, command), "holds no validator");
    }
    assertThat(query("SELECT epoch FROM adn.seat")).isEqualTo("0");
  }

  @Test
  void onlyTheFirstMachineRepeatsItsFailedMigration() throws IOException {
    query("REVOKE INSERT ON adn.file FROM adn");
    Path later = initWithASecondHome();
    query("GRANT INSERT ON adn.file TO adn");
    assertThat(init(later, "m2").exitCode()).isEqualTo(ExitCode.SAFETY_STOP);
    assertThat(init(home, "m1").exitCode()).isZero();
    assertThat(init(later, "m2").exitCode()).isZero();
  }

  @Test
  void aRestoredDatabaseIsNotReliedOnUntilEveryMachineHasReported() throws IOException {
    Path later = initWithASecondHome();
    init(later, "m2");
    server().saveDump();
    server().restoreDump();

    assertThat(at(later, "cluster recover").exitCode()).isEqualTo(ExitCode.NO);
    assertThat(at(later, "cluster leave --yes").exitCode()).isEqualTo(ExitCode.SAFETY_STOP);
    assertThat(at(home, "cluster recover").exitCode()).isEqualTo(ExitCode.NO);
    assertThat(at(later, "cluster leave --yes").exitCode()).isZero();
  }

  @Test
  void anOperatorDeclaresARestoreThatNoMachineCanDetect() throws IOException {
    init(initWithASecondHome(), "m2");
    Outcome declared = at(home, "cluster recover --restored -o json");
    assertThat(declared.exitCode()).isEqualTo(ExitCode.NO);
    assertThat(declared.out()).containsPattern("\"silent\"\\W+m2\"\\s*]");
    assertThat(query("SELECT doubt <> '' FROM adn.seat")).isEqualTo("t");
  }

  @Test
  void aBackupOfTheHomeThatLeftTheClusterCannotLeaveItToo() throws IOException {
    init(home, "m1");
    Path backup = directory.resolve("backup");
    Directories.copy(home, backup);
    Path config = new HomeLayout(home).config();
    String clustered = Files.readString(config);
    assertThat(at(home, "cluster leave --yes").exitCode()).isZero();

    assertThat(at(backup, "cluster leave --yes").exitCode()).isEqualTo(ExitCode.SAFETY_STOP);

    Files.writeString(config, clustered);
    assertThat(at(home, "cluster leave --yes").exitCode()).as("after a crash").isZero();
    server().recreateSchema();
    assertThat(init(home, "m1").exitCode()).as("a new cluster").isZero();
  }
}
