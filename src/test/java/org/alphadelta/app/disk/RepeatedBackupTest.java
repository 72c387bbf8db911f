package org.alphadelta.app.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.TestFiles;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.SystemCommand;
import org.alphadelta.journal.inspect.verify.FileCheck;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.TransactionLocation;
import org.alphadelta.storage.chain.HomeView;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.StoreFiles;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what a backup reads of the files that the backup before it has. */
@NotInMainnetBuild
@Tag("campaign")
class RepeatedBackupTest extends BackupScene {
  private static final int HEIGHT = 70;

  private final TestChains chains =
      new TestChains(TestChains.origins(Actors.committee(4, 1), 0, 2_000));
  private Path store;
  private Path second;

  /** A closed segment and a page file, relative to the home. */
  private List<Path> files;

  @BeforeEach
  void backUpAChain() throws IOException {
    second = directory.resolve("second");
    store = new HomeLayout(old).archive().blocks("first", ChainKind.ALPHA);
    chains.alphaTo(HEIGHT);
    storeChain(chains);
    Path segments = new StoreFiles(store).segments();
    files =
        List.of(
            old.relativize(segments.resolve(new FileDisk().list(segments).getFirst())),
            old.relativize(TestFiles.first(new StoreFiles(store).pages(), ".pages")));
    backUp();
  }

  private void storeChain(TestChains chain) {
    try (LevelBlockStore blocks = LevelBlockStore.open(store)) {
      chain.storeAlpha(blocks);
    }
  }

  @Test
  void closedFilesAreReadAgainOnlyOnRequest() throws IOException {
    Map<Path, Long> daily = countReadBytes("backup create %s --home %s", second);
    Map<Path, Long> verified =
        countReadBytes("backup create %s --home %s --verify", directory.resolve("third"));
    for (Path file : files) {
      long size = Files.size(old.resolve(file));
      // A tenth of this page file is tables. Both copies' are compared, and the check reads them.
      long limit = size / (file.toString().endsWith(".pages") ? 3 : 10);
      assertThat(daily.get(file)).as("%s of %s bytes", file, size).isLessThan(limit);
      assertThat(verified.get(file)).isGreaterThan(2 * size);
      assertThat(Files.isSameFile(in(second, file), in(backup, file))).isTrue();
    }
    Directories.delete(backup);
    restore(second, fresh).exitsWith(0);
    try (LevelBlockStore blocks = LevelBlockStore.open(fresh.resolve(old.relativize(store)))) {
      for (int height = 1; height <= HEIGHT; height++) {
        assertThat(blocks.block(height).orElseThrow().block())
            .isEqualTo(chains.alphaBlocks.get(height - 1).block());
      }
    }
  }

  @Test
  void aJobThatDeletesOldFilesSparesTheNewestBackup() throws IOException {
    SystemCommand.run(
        List.of("find", backup.toString(), "-exec", "touch", "-d", "10 days ago", "{}", "+"));
    cli.type("backup create %s --home %s", second, old).exitsWith(0);
    files.forEach(file -> assertThat(FileTree.countHardLinks(in(second, file))).isEqualTo(2));

    SystemCommand.run(List.of("find", second.toString(), "-type", "f", "-mtime", "+7", "-delete"));

    cli.type("backup verify %s", second).exitsWith(0);
  }

  /** Counts each file in the home and in all backups together. */
  private Map<Path, Long> countReadBytes(String command, Path target) throws IOException {
    Path events = directory.resolve("reads.jfr");
    try (Recording recording = new Recording()) {
      recording
          .enable("jdk.FileRead")
          .withoutThreshold()
          .withoutStackTrace()
          .with("throttle", "off");
      recording.start();
      cli.type(command, target, old).exitsWith(0);
      recording.stop();
      recording.dump(events);
    }
    Map<Path, Long> bytes = new HashMap<>();
    for (RecordedEvent read : RecordingFile.readAllEvents(events)) {
      if (!read.getEventType().getName().equals("jdk.FileRead")) {
        continue; // A recording covers the whole JVM, in which other tests run too.
      }
      Path path = Path.of(String.valueOf(read.getString("path")));
      files.stream()
          .filter(file -> path.startsWith(directory) && path.endsWith(file))
          .forEach(file -> bytes.merge(file, read.getLong("bytesRead"), Long::sum));
    }
    return bytes;
  }

  @Test
  void sharedDamageIsFoundAndEndsWithAVerifyingBackup() throws IOException {
    TestFiles.flipBit(in(backup, files.getFirst()), 1_000);
    cli.type("backup create %s --home %s", second, old).exitsWith(0);
    cli.type("backup verify %s", second).isRefused(ExitCode.NO, files.getFirst().toString());

    Path third = directory.resolve("third");
    cli.type("backup create %s --home %s --verify", third, old).exitsWith(0);
    cli.type("backup verify %s", third).exitsWith(0);
  }

  @Test
  void aMoveInheritsNoDamage() throws IOException {
    TestFiles.flipBit(in(backup, files.getFirst()), 1_000);
    move(second, old, ticket(fresh)).exitsWith(0);
    cli.type("backup verify %s", second).exitsWith(0);
  }

  @Test
  void damageThatTheCheckMeetsInASharedFileIsNotBlamedOnTheHome() throws IOException {
    Path pages = in(backup, files.getLast());
    TestFiles.flipBit(pages, (int) Files.size(pages) - 1); // in the root, which every check reads
    assertThat(cli.type("backup create %s --home %s", second, old).exitsWith(0).err())
        .contains("note: " + pages);
    cli.type("backup verify %s", second).exitsWith(0);
  }

  @Test
  void aSegmentOfTheSameNameAndSizeWithOtherSignersIsCopied() throws IOException {
    List<PublicKey> signers = chains.alpha.committee().keys().subList(1, 5);
    chains.alphaBlocks.replaceAll(
        one -> TestChains.certify(chains.alpha.chain(), one.block(), signers));
    Directories.delete(store);
    storeChain(chains);
    Path segment = files.getFirst();
    assertThat(old.resolve(segment)).hasSize(Files.size(in(backup, segment)));
    assertThat(Files.mismatch(old.resolve(segment), in(backup, segment))).isNotNegative();

    cli.type("backup create %s --home %s", second, old).exitsWith(0);
    assertThat(in(second, segment)).hasSameBinaryContentAs(old.resolve(segment));
  }

  @Test
  void aPrunedStoreIsRestoredWithItsPrunedIdsAndNotSavedWithoutThem() throws IOException {
    TestChains paying = Pairs.chains(Pairs.testnet(4));
    Pairs.include(paying, 1, TestChains.pay(Actors.v(2), 1));
    Block paid = paying.alphaBlocks.getLast().block();
    paying.alphaTo(12);
    Directories.delete(store);
    try (LevelBlockStore blocks = LevelBlockStore.open(store, new Retention(100, 4, 0))) {
      paying.storeAlpha(blocks);
      blocks.prune();
    }
    TestFiles.flipBit(TestFiles.first(store.resolve("index/hashes"), ".run"), 0);
    cli.type("backup create %s --home %s", second, old).exitsWith(0);
    cli.type("backup verify %s", second).exitsWith(0);
    restore(second, fresh).exitsWith(0);
    try (LevelBlockStore blocks = LevelBlockStore.open(fresh.resolve(old.relativize(store)))) {
      assertThat(blocks.block(paid.height())).isEmpty();
      assertThat(blocks.transaction(paid.transactions().getFirst().id()))
          .contains(new TransactionLocation(paid.height(), 0));
      assertThat(blocks.transaction(paid.hash())).isEmpty();
    }

    Path ids = TestFiles.first(store.resolve("pruned-ids"), ".run");
    TestFiles.flipBit(ids, 0);
    cli.type("backup create %s --home %s", directory.resolve("third"), old)
        .isRefused(ExitCode.NO, old.relativize(ids).toString());
  }

  @Test
  @Tag("full")
  void aRunningNodeIsSavedWithoutRereadingAndKnowsAPrunedPaymentAfterItsRestore()
      throws IOException {
    Path running = Files.createDirectory(directory.resolve("running"));
    sole = SoleValidator.found(running);
    old = sole.home();
    HomeLayout home = new HomeLayout(old);
    sole.start();
    SignedTransaction paid = sole.transfer(sole.alpha());
    String status = "/network/alpha/transaction/" + paid.id().hex();
    sole.broadcast(paid);
    sole.included(paid.id().hex());
    sole.awaitAlphaBlocks(HEIGHT);
    store = home.blocks(new HomeView(home).readCurrentPair().orElseThrow(), ChainKind.ALPHA);
    Path segment = TestFiles.first(new StoreFiles(store).segments(), ".blocks");
    files = List.of(old.relativize(segment));
    cli.type("backup create %s --home %s", second, old).exitsWith(0);
    assertThat(
            countReadBytes("backup create %s --home %s", directory.resolve("third"))
                .get(files.getFirst()))
        .isLessThan(Files.size(segment) / 2);

    sole.stop();
    Files.writeString(home.config(), "\nadn.ledger.keep-blocks = 8\n", StandardOpenOption.APPEND);
    sole.start();
    sole.until(status, answer -> answer.body().path("status").asString().equals("pruned"));
    Path pruned = directory.resolve("pruned");
    cli.type("backup create %s --home %s", pruned, old).exitsWith(0);
    assertThat(FileCheck.checkRunningHome(home)).isEmpty();
    sole.stop();
    Path ids = TestFiles.first(store.resolve("pruned-ids"), ".run");
    TestFiles.flipBit(ids, 0);
    assertThat(cli.type("journal verify --home %s", old).exitsWith(ExitCode.NO).out())
        .contains(old.relativize(ids).toString());

    restore(pruned, old).exitsWith(0);
    recover(old).exitsWith(0);
    sole.start();
    assertThat(sole.get(status).body().path("status").asString()).isEqualTo("pruned");
    assertThat(sole.get("/network/alpha/transaction/" + "0".repeat(64)).status()).isEqualTo(404);
  }

  private static Path in(Path backup, Path file) {
    return backup.resolve("home").resolve(file);
  }
}
