package org.alphadelta.operator.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FailureLatch;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FreeSpaceCheck;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.SlotFile;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.leveldb.LevelDatabase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestartRuleTest {
  private static final String NO_DESCRIPTOR = "Too many open files";

  @TempDir private Path home;

  private int exitCode(Exception failure) {
    return OperatorErrors.of(RestartRule.applyTo(failure, new HomeLayout(home))).exitCode();
  }

  private DiskFailure refusal(String operation, String file) {
    return new DiskFailure(
        operation, home.resolve(file), new FileSystemException(file, null, NO_DESCRIPTOR));
  }

  @ParameterizedTest
  @CsvSource({
    "sync, consensus.log, Input/output error, 10",
    "sync, consensus.log, No space left on device, 10",
    "sync directory, signing, Input/output error, 10",
    "write, signing/a.state, Input/output error, 10",
    "write, signing/a.state, No space left on device, 10",
    "write, signing/a.state.new, No space left on device, 12",
    "open LevelDB, blocks, IO error: MANIFEST-7: Input/output error, 10",
    "open LevelDB, blocks, IO error: 7.sst: Too many open files, 13",
    "open LevelDB, blocks, IO error: blocks/LOCK: Read-only file system, 13",
    "open LevelDB, LOCKERS/blocks, IO error: MANIFEST-7: Input/output error, 10",
    "write, signing/validator.new, Input/output error, 10",
    "write, consensus.log, No space left on device, 12",
    "write, consensus.log, Input/output error, 13",
    "read, segments/1.blocks, Stale file handle, 13"
  })
  void theFailedCallDecidesHoweverItIsWrapped(String call, String file, String why, int code) {
    DiskFailure failure = new DiskFailure(call, home.resolve(file), why);

    assertThat(exitCode(failure)).isEqualTo(code);
    assertThat(exitCode(new UnsafeState("wrapped", failure))).isEqualTo(code);
  }

  @Test
  void onlyAFailedSyncRefusesTheNextStart() throws IOException {
    HomeLayout layout = new HomeLayout(home);
    exitCode(new DiskFailure("write", home.resolve("consensus.log"), "Input/output error"));
    RestartRule.requireFitToStart(layout);

    exitCode(new DiskFailure("sync", home.resolve("consensus.log"), "Input/output error"));
    assertThatThrownBy(() -> RestartRule.requireFitToStart(layout)).hasMessageContaining("reboot");

    Files.delete(FailedSync.markerOfThisBoot(layout));
    RestartRule.requireFitToStart(layout);
  }

  /** A full disk or a reset may keep the marker's name, but not its content. */
  @Test
  void aMarkerWithoutContentEndsWithItsBoot() throws IOException {
    Path bootId = Path.of("/proc/sys/kernel/random/boot_id");
    assumeTrue(Files.isReadable(bootId), "the system names its boots");
    exitCode(new DiskFailure("sync", home.resolve("consensus.log"), "No space left on device"));

    String marker = Iterables.getOnlyElement(new FileDisk().list(home));
    Files.delete(home.resolve(marker));
    Files.createFile(home.resolve(marker.replace(Files.readString(bootId).strip(), "earlier")));
    RestartRule.requireFitToStart(new HomeLayout(home));
  }

  @Test
  void aFileThatCouldNotBeOpenedIsNeitherLostNorDamaged() {
    assertThat(exitCode(refusal("sync directory", "signing"))).isEqualTo(ExitCode.NOT_READY);
    assertThat(
            exitCode(
                new DiskFailure(
                    "write",
                    home.resolve("signing/a.state"),
                    new IOException(refusal("open", "a.state")))))
        .isEqualTo(ExitCode.NOT_READY);
    assertThatThrownBy(() -> StoreDamage.of(refusal("open", "a"))).isInstanceOf(DiskFailure.class);
  }

  @ParameterizedTest
  @CsvSource({"Too many open files, 13", "No space left on device, 12", "Input/output error, 10"})
  void aWriteOfLevelDbIsUnsafeIfItMayHaveFailedInItsSync(String why, int code) {
    assertThat(exitCode(new UnsafeState("LevelDB", new IOException("IO error: 7.log: " + why))))
        .isEqualTo(code);
  }

  @Test
  void aStoreThatRefusesLaterWritesRemembersWhy() {
    FailureLatch latch = new FailureLatch(home);
    Runnable failing =
        () -> {
          throw refusal("create", "a");
        };
    try (LevelDatabase database = LevelDatabase.open(home.resolve("blocks"))) {
      for (int write = 0; write < 2; write++) {
        assertThat(exitCode(catchException(() -> latch.run(failing))))
            .isEqualTo(ExitCode.NOT_READY);
        assertThat(
                exitCode(
                    catchException(
                        () ->
                            database.commit(
                                batch -> {
                                  throw refusal("create", "a");
                                }))))
            .isEqualTo(ExitCode.NOT_READY);
      }
    }
  }

  @Test
  void aSlotFileThatRefusesLaterWritesRemembersWhy() {
    Path anchor = new HomeLayout(home).journalAnchor();
    SlotFile.overwrite(new FileDisk(), anchor, 512, Bytes.EMPTY);
    Disk full =
        InterceptedDisk.of(
            new FileDisk(),
            (call, file) -> {
              if (call.equals("write")) {
                throw new DiskFailure(call, file, FreeSpaceCheck.NO_SPACE);
              }
            });
    try (SlotFile file = SlotFile.open(full, anchor, 512).orElseThrow()) {
      for (int write = 0; write < 2; write++) {
        assertThat(exitCode(catchException(() -> file.replace(Bytes.EMPTY))))
            .isEqualTo(ExitCode.NO_ROOM);
      }
    }
  }

  @Test
  void anAbsentVolumeExplainsDamageButNoOtherSafetyStop() throws IOException {
    Path segments = Files.createDirectories(home.resolve("chains/segments"));
    StoreDamage missing = new StoreDamage(segments.resolve("1.blocks"), 0, NO_DESCRIPTOR);
    assertThat(exitCode(missing)).isEqualTo(ExitCode.NOT_READY);
    // The folder may be no mount point, and then the operator needs to know what is lost.
    assertThat(RestartRule.applyTo(missing, new HomeLayout(home))).hasMessageContaining("1.blocks");

    Files.createFile(segments.resolve("2.blocks"));
    assertThat(exitCode(missing)).isEqualTo(ExitCode.SAFETY_STOP);

    Files.createSymbolicLink(segments.resolve("late"), home.resolve("nowhere"));
    assertThat(exitCode(missing)).isEqualTo(ExitCode.NOT_READY);
    assertThat(exitCode(new UnsafeState("signed twice"))).isEqualTo(ExitCode.SAFETY_STOP);
    assertThat(exitCode(OperatorError.safetyStop("retired"))).isEqualTo(ExitCode.SAFETY_STOP);
  }
}
