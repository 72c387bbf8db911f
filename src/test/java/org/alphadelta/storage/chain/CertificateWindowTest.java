package org.alphadelta.storage.chain;

import static org.alphadelta.storage.chain.records.SampleStores.HEIGHT;
import static org.alphadelta.storage.chain.records.SampleStores.SPLIT;
import static org.alphadelta.storage.chain.records.SampleStores.block;
import static org.alphadelta.storage.chain.records.SampleStores.grow;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.reflect.Reflection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.TestFiles;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.chain.records.SampleStores;
import org.alphadelta.storage.chain.segments.Segments;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.StoreDamage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateWindowTest {
  private static final Retention FEW_STATES = new Retention(3, 0, 0);

  @TempDir private Path directory;

  private static List<Long> certifiedUpTo(BlockStore store, long last) {
    return LongStream.rangeClosed(1, last)
        .filter(at -> store.certifiedBlock(at).isPresent())
        .boxed()
        .toList();
  }

  @Test
  void oldBlocksKeepOneInFiftyAndThoseThatProofsNeed() {
    Map<Long, CommittedBlock> blocks = new TreeMap<>();
    try (LevelBlockStore store = LevelBlockStore.open(directory, FEW_STATES)) {
      grow(store, HEIGHT, 1);
      assertThat(certifiedUpTo(store, HEIGHT - 51))
          .containsExactly(1L, (long) SPLIT, 50L, 100L, 150L);
      for (int age = 0; age < BlockStore.RECENT_BLOCKS; age++) {
        assertThat(store.certifiedBlock(HEIGHT - age)).contains(block(HEIGHT - age));
      }
      LongStream.rangeClosed(1, HEIGHT)
          .forEach(at -> blocks.put(at, store.block(at).orElseThrow()));
    }
    assertThat(StoredBlocks.read(directory, blocks.keySet()).blocks()).isEqualTo(blocks);
    assertThat(StoredBlocks.readValue(directory, BlockKeys.certificate(HEIGHT - 51))).isEmpty();
  }

  @Test
  void everyCertificateStaysForItsTimeThoughTheStatesAreGone() {
    Duration age =
        Duration.ofMillis(
            block(HEIGHT).block().header().timeMillis() - block(100).block().header().timeMillis());
    try (LevelBlockStore store =
        LevelBlockStore.open(directory, FEW_STATES.withCertificatesFor(age))) {
      grow(store, HEIGHT - 1, 1);
      assertThat(certifiedUpTo(store, HEIGHT - 1))
          .containsAll(LongStream.range(100, HEIGHT).boxed().toList())
          .contains(2L);
      grow(store, HEIGHT, 1);
      assertThat(certifiedUpTo(store, 101)).containsExactly(1L, (long) SPLIT, 50L, 100L, 101L);
    }
  }

  @Test
  void aDamagedOldBlockDoesNotKeepLaterCertificatesForEver() throws IOException {
    try (LevelBlockStore store =
        LevelBlockStore.open(directory, FEW_STATES.withCertificatesFor(Duration.ofDays(2)))) {
      grow(store, HEIGHT - 5, 1);
    }
    try (LevelBlockStore store = LevelBlockStore.open(directory, FEW_STATES)) {
      damageHeader(100); // the last height of the first step of expiry
      assertThatThrownBy(() -> store.header(100)).isInstanceOf(StoreDamage.class);
      grow(store, HEIGHT, 1);
      assertThat(store.certifiedBlock(149)).isEmpty();
    }
  }

  @Test
  void certificatesStayWhileTheDiskRefusesToReadTheirBlocks() {
    Retention twoDays = FEW_STATES.withCertificatesFor(Duration.ofDays(2));
    try (LevelBlockStore store = LevelBlockStore.open(directory, twoDays)) {
      grow(store, HEIGHT - 5, 1);
    }
    Path second = new Segments(new FileDisk(), new StoreFiles(directory).segments()).path(65);
    AtomicBoolean refuses = new AtomicBoolean();
    Disk disk = diskThatRefuses(file -> refuses.get() && file.equals(second));
    try (LevelBlockStore store = LevelBlockStore.open(disk, directory, twoDays, damage -> {})) {
      refuses.set(true);
      assertThatThrownBy(() -> store.header(100)).hasCauseInstanceOf(DiskFailure.class);
      grow(store, HEIGHT, 1);
      refuses.set(false);
      assertThat(store.certifiedBlock(99)).contains(block(99));
    }
  }

  private static Disk diskThatRefuses(Predicate<Path> isRefused) {
    return Reflection.newProxy(
        Disk.class,
        (proxy, method, arguments) -> {
          if (method.getName().equals("open") && isRefused.test((Path) arguments[0])) {
            throw new DiskFailure("open", (Path) arguments[0], "Too many open files");
          }
          return method.invoke(new FileDisk(), arguments);
        });
  }

  private void damageHeader(int height) throws IOException {
    byte[] header = block(height).block().header().canonical().toArray();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        int at = com.google.common.primitives.Bytes.indexOf(Files.readAllBytes(file), header);
        if (at >= 0) {
          TestFiles.flipBit(file, at);
        }
      }
    }
  }

  @Test
  void aHeldStateKeepsItsCertificate() {
    try (LevelBlockStore store = LevelBlockStore.open(directory, FEW_STATES)) {
      grow(store, 5, 1);
      BlockStore.Hold hold = store.protectStateFromPruning(4).orElseThrow();
      grow(store, 150, 50);
      assertThat(store.certifiedBlock(3)).isEmpty();
      assertThat(store.certifiedBlock(4)).contains(block(4));
      hold.release();
      grow(store, 152, 1);
      assertThat(store.certifiedBlock(4)).isEmpty();
    }
  }

  @Test
  void anAuditorKeepsAllThatItHadAndAllThatItGets() {
    try (LevelBlockStore store = LevelBlockStore.open(directory, FEW_STATES)) {
      grow(store, 4, 1);
    }
    try (LevelBlockStore store =
        LevelBlockStore.open(directory, FEW_STATES.withAllCertificates(true))) {
      grow(store, 8, 1);
      grow(store, 150, 20);
      assertThat(certifiedUpTo(store, 8)).hasSize(8);
    }
    try (LevelBlockStore store = LevelBlockStore.open(directory, FEW_STATES)) {
      grow(store, 151, 1);
      assertThat(certifiedUpTo(store, 8)).containsExactly(1L, 5L, 6L, 7L, 8L);
    }
  }

  /** Live blocks precede batches that are full by their count or by their size. */
  @Test
  void blockSyncServesEveryHeightAfterLiveAndFetchedBlocks() {
    try (LevelBlockStore store = LevelBlockStore.open(directory, FEW_STATES)) {
      grow(store, SPLIT, 50);
      grow(store, 40, 1);
    }
    try (LevelBlockStore store = LevelBlockStore.open(directory, FEW_STATES)) {
      grow(store, 90, 50);
      for (int at = 91; at <= 93; at++) {
        SampleStores.append(store, List.of(enlarge(at)));
      }
      SampleStores.append(store, List.of(enlarge(94), enlarge(95)));
      grow(store, 98, 1);
      grow(store, 160, 50);
      grow(store, 170, 1);

      assertThat(certifiedUpTo(store, 110)).containsExactly(1L, 32L, 40L, 90L, 92L, 93L, 95L, 98L);
      for (long at = 1; at <= store.height(); at++) {
        for (int count : List.of(1, BlockBatch.MAX_BLOCKS)) {
          List<Bytes> answer = store.readSyncResponse(at, count);
          assertThat(answer).as("from %s", at).isNotEmpty();
          assertThat(answer.getLast().length())
              .isGreaterThan(
                  store.encodedWithoutCertificate(at + answer.size() - 1).orElseThrow().length());
        }
        store
            .certifiedBlock(at)
            .ifPresent(
                own ->
                    assertThat(own.certificate())
                        .isEqualTo(block(own.block().height()).certificate()));
      }
    }
  }

  /** Returns a block that fills more than half of a response. The store validates no block. */
  private static CertifiedBlock enlarge(int height) {
    Header header = block(height).block().header();
    SignedTransaction large =
        TestChains.sign(
            header.chain(),
            Actors.pair(4),
            height,
            new Payload.TransferPublic(Actors.v(2), 1, Bytes.of(new byte[800])));
    return new CertifiedBlock(
        new Block(header, Collections.nCopies(140, large)), block(height).certificate());
  }
}
