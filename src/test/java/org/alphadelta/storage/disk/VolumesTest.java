package org.alphadelta.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.alphadelta.TestVolumes;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.InterceptedDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A home whose folders and files are real mount points and links. */
@Tag("slow")
class VolumesTest {
  private static final List<String> FILES = List.of("a", "inner/b", "inner/c", "z");

  @TempDir private Path directory;

  private final Disk disk = new FileDisk();
  private final TestVolumes volumes = new TestVolumes();

  @AfterEach
  void unmount() {
    volumes.close();
  }

  private static Path tree(Path root) throws IOException {
    Files.createDirectories(root.resolve("inner"));
    for (String name : FILES) {
      Files.writeString(root.resolve(name), name);
    }
    return root;
  }

  private static void assertComplete(Path root) {
    FILES.forEach(name -> assertThat(root.resolve(name)).hasContent(name));
  }

  @Test
  void aMoveThatEndsAnywhereLeavesAllFilesInOnePlace() throws IOException {
    boolean done = false;
    for (int last = 0; !done; last++) {
      Path from = tree(directory.resolve("from" + last));
      Path to = directory.resolve("to" + last);
      TestVolumes.link(from.resolve("inner"), directory.resolve("target" + last));
      try {
        new FileTree(endingAfter(last), from).moveTo(to);
        done = true;
      } catch (DiskFailure ended) {
        FileTree rest = new FileTree(disk, from);
        rest.deleteIfMarkedMoved();
        assertComplete(rest.containsAnyFile() ? from : to);
        rest.moveTo(to);
      }
      assertComplete(to);
      assertThat(from.resolve("inner")).isSymbolicLink().isEmptyDirectory();
      assertThat(new FileTree(disk, from).existsAndIsNotEmptyMount()).isFalse();
    }
  }

  private Disk endingAfter(int last) {
    int[] changes = {0};
    Set<String> reading = Set.of("open", "exists", "list", "read", "size", "close");
    return InterceptedDisk.of(
        disk,
        (operation, path) -> {
          if (!reading.contains(operation) && changes[0]++ >= last) {
            throw new DiskFailure(operation, path, "the process has ended");
          }
        });
  }

  @Test
  void refusesToMoveADirectoryOntoALinkToItself() throws IOException {
    Path from = tree(directory.resolve("from"));
    Path to = Files.createSymbolicLink(directory.resolve("to"), from);

    assertThatThrownBy(() -> new FileTree(disk, from).moveTo(to)).isInstanceOf(DiskFailure.class);
    assertComplete(from);
  }

  @Test
  void quarantinesAcrossVolumesAndLeavesMountPointsInPlace() throws IOException {
    HomeLayout home = new HomeLayout(directory);
    volumes.mount(tree(home.journal()), "size=1m");
    volumes.mount(tree(home.chains().resolve("pair")).getParent(), "size=1m");
    Path bound = volumes.bind(tree(directory.resolve("with blank")).resolve("inner"), "rw");
    Quarantine quarantine = new Quarantine(disk, home);

    assertComplete(quarantine.moveIn(home.journal()));
    assertComplete(quarantine.moveIn(home.chains().resolve("pair")));
    assertComplete(quarantine.moveIn(bound.getParent()));

    assertThat(home.journal().toFile().list()).containsExactly("lost+found");
    assertThat(disk.list(home.chains())).isEmpty();
    assertThat(bound).isEmptyDirectory();
  }

  @Test
  void replacesLinkedAndMountedFiles() throws IOException {
    Path target = volumes.mount(directory.resolve("other"), "size=1m").resolve("file");
    Path linked = TestVolumes.link(Files.writeString(directory.resolve("linked"), "old"), target);
    Path mounted = volumes.bind(Files.writeString(directory.resolve("mounted"), "longer"), "rw");

    new AtomicFile(disk, linked).replace(Bytes.utf8("new"));
    new AtomicFile(disk, mounted).replace(Bytes.utf8("new"));

    assertThat(linked).isSymbolicLink();
    assertThat(List.of(target, mounted)).allSatisfy(file -> assertThat(file).hasContent("new"));
    assertThat(disk.list(directory)).containsExactly("linked", "mounted", "other");
  }

  @Test
  void watchesAndNamesEveryVolumeThatTheNodeWrites() throws IOException {
    HomeLayout home = new HomeLayout(volumes.mount(directory.resolve("home"), "size=2g"));
    volumes.mount(home.root().resolve("keys"), "size=1m");
    Path blocks = volumes.mount(home.blocks("pair", ChainKind.DELTA), "size=1m");
    Path mempool = volumes.mount(home.root().resolve("mempool"), "size=2g");
    Path other = volumes.mount(directory.resolve("other"), "size=100m");
    TestVolumes.link(home.journal(), other.resolve("journal"));
    volumes.bind(volumes.mount(home.parameters(), "size=1m"), "ro");
    Path segments = volumes.mount(blocks.resolve("segments"), "size=2g");
    Files.createSymbolicLink(segments.resolve("circle"), home.root());
    FreeSpaceCheck check = FreeSpaceCheck.of(home, 1024);

    assertThat(check.folders())
        .containsExactly(home.root(), home.journal(), mempool, blocks, segments);
    assertThat(check.freeBytes()).isLessThanOrEqualTo(1 << 20);
    assertThat(check.findLowSpaceWarning().orElseThrow())
        .contains(blocks + " ", home.journal() + " ");
    assertThat(check.findShortage().orElseThrow())
        .contains(blocks + " ")
        .doesNotContain(home.journal() + " ");
  }

  @Test
  void aVolumeThatTheOperatorKeepsInTheHomeMayFillUpOrGo() throws IOException {
    HomeLayout home = new HomeLayout(volumes.mount(directory.resolve("home"), "size=2g"));
    Path backups = volumes.mount(directory.resolve("backups"), "size=1m");
    Files.createSymbolicLink(home.root().resolve("backups"), backups);
    HomeLock.acquire(home).close();
    HomeVolumes running = HomeVolumes.find(home);
    assertThat(FreeSpaceCheck.of(home, 0).findShortage()).isEmpty();

    volumes.unmount(backups);
    assertThat(running.findDetached()).isEmpty();
    HomeLock.acquire(home).close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"backups", "archive", "signer/backups"})
  void aLinkThatAStartDoesNotNeedMayLeadNowhere(String name) throws IOException {
    HomeLayout home = new HomeLayout(directory);
    Files.createDirectories(home.builtInSigner());
    Files.createSymbolicLink(directory.resolve(name), directory.resolve("unmounted/share"));

    HomeLock.acquire(home).close();
    assertThat(HomeVolumes.find(home).findAbsent()).isEmpty();
  }

  /** Fails for a new folder of {@link HomeLayout} that the walk does not enter. */
  @Test
  void theWalkEntersEveryFolderOfTheLayoutThatHoldsData() throws Exception {
    HomeLayout home = new HomeLayout(directory);
    Set<String> others =
        Set.of(
            ("config keys run archive lock format engine volumes signer.conf genesis.cache"
                    + " admin-tokens.json upgrade-info.json")
                .split(" ", -1));
    List<Path> data = new ArrayList<>();
    for (Method method : HomeLayout.class.getDeclaredMethods()) {
      if (method.getParameterCount() == 0
          && method.invoke(home) instanceof Path path
          && directory.equals(path.getParent())
          && !others.contains(String.valueOf(path.getFileName()))) {
        data.add(Files.createDirectories(path));
      }
    }
    data.add(Files.createDirectories(new HomeLayout(home.builtInSigner()).signing()));

    assertThat(HomeVolumes.find(home).folders()).contains(home.chains()).containsAll(data);
  }

  @Test
  void aMountPointIsAwaitedUntilTheOperatorGivesItUp() throws IOException {
    HomeLayout home = new HomeLayout(directory);
    volumes.mount(home.mempools(), "size=1m");
    HomeLock.acquire(home).close();
    HomeVolumes running = HomeVolumes.find(home);
    assertThat(running.findDetached()).isEmpty();

    volumes.unmount(home.mempools());
    Files.createFile(home.mempools().resolve("written meanwhile"));
    assertThat(running.findDetached()).isPresent();
    assertThat(HomeVolumes.find(home).findAbsent()).isPresent();

    Files.delete(home.mountList());
    HomeLock.acquire(home).close();
  }

  @Test
  void aLinkToAMissingVolumeIsNotTakenForAnEmptyFolder() throws IOException {
    HomeLayout home = new HomeLayout(directory);
    Files.createSymbolicLink(home.signing(), directory.resolve("unmounted/signing"));

    assertThatThrownBy(() -> HomeLock.acquire(home).close())
        .isInstanceOfSatisfying(
            OperatorError.class,
            error -> assertThat(error.exitCode()).isEqualTo(ExitCode.NOT_READY));
  }
}
