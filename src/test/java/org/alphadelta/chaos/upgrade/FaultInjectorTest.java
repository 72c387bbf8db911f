package org.alphadelta.chaos.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.alphadelta.actor.AnchorWriter;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Sha256;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.LinkChain;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.signing.AnchorFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Faults between an actor's file and a real disk; the ends of processes belong to the matrix. */
class FaultInjectorTest {
  private static final FaultPoint WRITE =
      new FaultPoint("AnchorWriter", "write", "signing/journal.anchor", 1);

  @TempDir private Path directory;

  private final List<RuntimeException> failures = new CopyOnWriteArrayList<>();

  private final List<Integer> steps = new CopyOnWriteArrayList<>();

  private Path file() {
    return directory.resolve("file");
  }

  /** Writes the journal's anchor as a node does, after as many events. */
  private void write(Disk disk, long events) {
    HomeLayout home = new HomeLayout(directory);
    AnchorFile anchor =
        AnchorFile.open(disk, home)
            .orElseGet(() -> AnchorFile.create(disk, home, JournalAnchor.EMPTY.canonical()));
    try (AnchorWriter writer = new AnchorWriter(anchor, failures::add)) {
      writer.accept(new LinkChain("governor", events, Sha256.plain(Bytes.utf8("link"))));
    }
  }

  private Disk disk(Optional<FaultInjector.Plan> plan) {
    FaultInjector injector = new FaultInjector(new HomeLayout(directory), file(), plan, steps::add);
    return InterceptedDisk.of(new FileDisk(), injector::before, injector::after);
  }

  @Test
  void everyChangeThatAnActorMakesIsAPoint() throws IOException {
    write(disk(Optional.empty()), 1);

    assertThat(Files.readAllLines(file()).stream().map(FaultPoint::parse))
        .containsExactly(WRITE, new FaultPoint("AnchorWriter", "sync", WRITE.place(), 1));
    assertThat(steps).containsExactly(0);
  }

  @Test
  void anOperationFailsUntilItsCauseIsGone() throws IOException {
    Disk failing =
        disk(Optional.of(new FaultInjector.Plan(InjectedFault.DISK_FULL, WRITE, file())));

    write(failing, 1);
    write(failing, 2);
    assertThat(failures)
        .hasSize(2)
        .allSatisfy(failure -> assertThat(failure).hasMessageContaining("No space left on device"));

    Files.delete(file());
    write(failing, 3);
    assertThat(failures).hasSize(2);
  }

  @Test
  void hashesAndKeysAreNoPartOfAPlace() {
    Path home = Path.of("/home/v1");
    assertThat(
            FaultPoint.place(
                home, home.resolve("chains/devnet-g1-3f9c21aa/alpha/consensus.log.new")))
        .isEqualTo("chains/devnet-g1-*/alpha/consensus.log.new");
    Cid cid = Cid.ofContent(Bytes.utf8("parameters"));
    assertThat(FaultPoint.place(home, new HomeLayout(home).parameters(cid))).isEqualTo("params/*");
  }
}
