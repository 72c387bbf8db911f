package org.alphadelta.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.node.bootstrap.Generations;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.protocol.ledger.tree.StateOutline;
import org.alphadelta.protocol.ledger.tree.StatePartitioner;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.genesis.ParameterStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that two actors write, where the second starts before the first has finished. */
class TwoWritersTest {
  @TempDir private Path directory;

  @Test
  void aNodeThatFindsNoPointerLeavesItToTheUpgradeThatIsWritingIt() throws Exception {
    HomeLayout home = new HomeLayout(directory);
    GenesisPairId next = Generations.SECOND.id();

    meet(
        disk -> new ChainPointer(disk, home).pointAt(next),
        disk -> new ChainPointer(disk, home).pointAtUnless(next::equals, Generations.FIRST.id()));

    assertThat(new ChainPointer(new FileDisk(), home).read()).contains(next);
  }

  @Test
  void aCertificateIsWrittenOnce() throws Exception {
    HomeLayout home = new HomeLayout(directory);
    Consumer<Disk> keep = disk -> new CertificateStore(disk, home).save(Generations.ONE);

    meet(keep, keep);

    assertThat(new CertificateStore(new FileDisk(), home).readAll())
        .containsExactly(Generations.ONE);
  }

  @Test
  void aDamagedParameterFileIsQuarantinedOnce() throws Exception {
    HomeLayout home = new HomeLayout(directory);
    Cid cid = new ParameterStore(new FileDisk(), home).write(Bytes.utf8("parameters"));
    Files.writeString(home.parameters(cid), "damaged");
    Consumer<Disk> read = disk -> new ParameterStore(disk, home).read(cid);

    meet(read, read);

    assertThat(home.parameters(cid)).doesNotExist();
  }

  @Test
  void writesOfOneOutlineAreSerialised() throws Exception {
    StateOutline outline =
        StatePartitioner.divide(Collections.emptyIterator(), (part, chunk) -> {});
    Consumer<Disk> write = disk -> new StateFiles(disk, directory).write(outline);

    meet(write, write);

    assertThat(new StateFiles(new FileDisk(), directory).readOutline(outline.root()))
        .contains(outline);
  }

  private static void meet(Consumer<Disk> first, Consumer<Disk> second) throws Exception {
    FutureTask<Boolean> task = new FutureTask<>(() -> second.accept(new FileDisk()), true);
    Thread other = new Thread(task);
    first.accept(
        InterceptedDisk.of(
            new FileDisk(),
            (operation, file) -> {
              if (operation.equals("rename")) {
                other.start();
                await()
                    .atMost(ActorSystemRun.PATIENCE)
                    .until(
                        other::getState,
                        List.of(Thread.State.BLOCKED, Thread.State.TERMINATED)::contains);
              }
            }));
    assertThat(task.get()).isTrue();
  }
}
