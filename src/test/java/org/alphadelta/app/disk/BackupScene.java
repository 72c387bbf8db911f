package org.alphadelta.app.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.alphadelta.app.Adn;
import org.alphadelta.app.HomeTree;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.ExitCode;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.backup.Restore;
import org.alphadelta.operator.backup.RestoreTarget;
import org.alphadelta.operator.backup.SignStates;
import org.alphadelta.operator.backup.StoredBackup;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.FileSignState;
import org.alphadelta.storage.signing.SigningHold;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A stopped validator that has signed, and the commands that the tests of backups share. */
public abstract class BackupScene {
  @TempDir public Path directory;
  public final Cli cli = new Cli();
  public SoleValidator sole;
  public Path old;
  public Path fresh;
  public Path backup;

  /** Stands for the end of the process. No code catches an error. */
  static final class Killed extends Error {
    static final long serialVersionUID = 1;
  }

  @BeforeEach
  void found() {
    sole = SoleValidator.found(directory);
    old = sole.home();
    fresh = directory.resolve("fresh");
    backup = directory.resolve("backup");
    change(old, state -> state.covering(10));
  }

  @AfterEach
  void end() {
    sole.close();
  }

  public static void change(Path home, UnaryOperator<SignRecord> change) {
    HomeLayout layout = new HomeLayout(home);
    SignStates.readAll(layout)
        .values()
        .forEach(state -> FileSignState.overwrite(new FileDisk(), layout, change.apply(state)));
  }

  static Collection<SignRecord> states(Path home) {
    return List.copyOf(SignStates.readAll(new HomeLayout(home)).values());
  }

  static boolean isHeld(Path home) {
    HomeLayout layout = new HomeLayout(home);
    return SigningHold.of(layout).reason().isPresent()
        || SignStates.findValidator(layout)
            .filter(
                own ->
                    HomeFiles.homeSigning(new FileDisk(), layout, own).whyCannotSign().isPresent())
            .isPresent();
  }

  public void backUp() {
    cli.type("backup create %s --home %s", backup, old).exitsWith(0);
  }

  public Cli.Outcome restore(Path file, Path home) {
    return cli.type("backup restore %s --home %s --yes", file, home);
  }

  String ticket(Path home) {
    return cli.type("backup ticket --home %s", home).exitsWith(0).out().strip();
  }

  Cli.Outcome move(Path file, Path from, String ticket) {
    return cli.type("backup create %s --home %s --move-to %s --yes", file, from, ticket);
  }

  Cli.Outcome recover(Path home) {
    return cli.type("signer recover --home %s --accept-double-signing --yes", home);
  }

  void refusesToSign(Path home) {
    cli.type("genesis import %s --home %s", sole.pair(), home).isRefused(ExitCode.SAFETY_STOP, "");
    Adn.Outcome start = Adn.run("start", "--home", home.toString());
    assertThat(start.exitCode()).isEqualTo(ExitCode.SAFETY_STOP);
    assertThat(start.err()).hasLineCount(1);
  }

  void isRefused(Path file, Path home, int exitCode) {
    HomeTree before = HomeTree.of(directory);
    restore(file, home).isRefused(exitCode, "");
    assertThat(HomeTree.of(directory).files().entrySet())
        .filteredOn(entry -> !entry.getKey().endsWith("/lock"))
        .isSubsetOf(before.files().entrySet());
    assertThat(HomeTree.of(directory).files().keySet()).isEqualTo(before.files().keySet());
  }

  /** Returns false if the restore was killed. */
  boolean restores(Disk disk, Path file, Path home, Instant now) throws IOException {
    var to = new RestoreTarget(new HomeLayout(home), Optional.empty());
    try {
      Restore.plan(
              disk,
              StoredBackup.openAndVerify(file),
              to,
              Files.createTempDirectory(directory, "plan"),
              now)
          .run(line -> {});
      return true;
    } catch (Killed killed) {
      return false;
    }
  }

  /** Counts only the operations after which a killed process would leave something else. */
  static Disk dyingAfter(int operations) {
    AtomicInteger left = new AtomicInteger(operations);
    Set<String> changes = Set.of("create", "rename", "append", "write", "delete");
    return InterceptedDisk.of(
        new FileDisk(),
        (operation, path) -> {
          boolean counts =
              changes.contains(operation) && (!operation.equals("delete") || Files.exists(path));
          if (counts && left.getAndDecrement() <= 0) {
            throw new Killed();
          }
        });
  }
}
