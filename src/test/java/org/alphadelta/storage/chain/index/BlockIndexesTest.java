package org.alphadelta.storage.chain.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.reflect.Reflection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.chaos.engine.FaultyDisk;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.log.Upkeep;
import org.alphadelta.core.log.UpkeepTask;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.AccountIndex;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.IndexUnavailable;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.protocol.ledger.transaction.TransactionLocation;
import org.alphadelta.storage.chain.IndexFiles;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.Faults;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.StoreDamage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the indexes with a list of blocks, on a disk in memory. The test runs their work. */
@Tag("slow")
class BlockIndexesTest {
  private static final Path STORE = Path.of("/store");
  private static final Hash GENESIS = Sha256.plain(Bytes.utf8("genesis"));
  private static final Hash UNKNOWN = Sha256.plain(Bytes.utf8("unknown"));
  private static final List<PublicKey> OWNERS = IntStream.range(5, 9).mapToObj(Actors::v).toList();
  private static final Block MODEL = model();
  private static final List<Block> BLOCKS = chain(300, 1);

  private FaultyDisk disk = new FaultyDisk();
  private final Chain chain = new Chain();
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private BlockIndexes indexes = open();

  private static final class Chain {
    final Upkeep upkeep = new Upkeep();
    List<Block> blocks = BLOCKS;
    volatile int height;
    volatile int pruned;
    int damaged;
    long millis;

    Optional<CommittedBlock> block(long at) {
      if (at == damaged) {
        throw new StoreDamage(STORE, at, "a block is damaged");
      }
      return at > pruned && at <= height
          ? Optional.of(CommittedBlock.withoutCertificate(blocks.get((int) at - 1)))
          : Optional.empty();
    }

    Optional<Hash> hash(long at) {
      return block(at).map(one -> one.block().hash());
    }

    Optional<byte[]> record(byte[] key) {
      return Arrays.equals(key, BlockKeys.INDEXABLE)
          ? Optional.of(BlockKeys.encodeNumber(0))
          : Arrays.equals(key, BlockKeys.ORIGIN)
              ? Optional.of(GENESIS.bytes().toArray())
              : Optional.empty();
    }

    BlockStore asStore() {
      return Reflection.newProxy(
          BlockStore.class,
          (self, method, arguments) ->
              switch (method.getName()) {
                case "height" -> (long) height;
                case "prunedHeight" -> (long) pruned;
                case "block" -> block((long) arguments[0]);
                case "hash" -> hash((long) arguments[0]);
                default -> throw new UnsupportedOperationException(method.getName());
              });
    }

    BlockIndexes index(Disk disk, Path directory, Executor background) {
      var source =
          new BlockIndexes.Source(
              asStore(), at -> new BitSet(), this::record, (prefix, limit) -> List.of());
      return new BlockIndexes(
          disk,
          directory,
          source,
          true,
          new BlockIndexes.Schedule(27, background, () -> millis * 1_000_000, upkeep));
    }
  }

  private static Block model() {
    TestChains chains = Pairs.chains(Pairs.testnet(4));
    Pairs.include(chains, 1, TestChains.pay(Actors.v(2), 1));
    return chains.alphaBlocks.getLast().block();
  }

  /** Block h has h % 3 transfers. Three blocks fill a run. */
  private static List<Block> chain(int length, long seed) {
    Random random = new Random(seed);
    SignedTransaction signed = MODEL.transactions().getFirst();
    return LongStream.rangeClosed(1, length)
        .mapToObj(
            at ->
                new Block(
                    Records.with(Records.with(MODEL.header(), "height", at), "timeMillis", seed),
                    Stream.generate(
                            () ->
                                TestChains.pay(
                                    OWNERS.get(random.nextInt(4)), random.nextLong(1, 1L << 50)))
                        .limit(at % 3)
                        .map(
                            pay ->
                                new SignedTransaction(
                                    new Transaction(MODEL.header().chain(), Actors.v(1), 0, pay),
                                    signed.signature()))
                        .toList()))
        .toList();
  }

  private BlockIndexes open() {
    tasks.clear();
    BlockIndexes opened = chain.index(disk, STORE, tasks::add);
    opened.open();
    return opened;
  }

  private void restart(FaultyDisk next) {
    disk = next;
    indexes = open();
  }

  private void append(int count) {
    indexes.add(chain.blocks.subList(chain.height, chain.height + count));
    chain.height += count;
  }

  private void prune(int height) {
    indexes.saveTransactionIdsBeforePruning(height);
    chain.pruned = height;
  }

  private void work() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  /** Asks everything. No answer may be wrong. Returns the number that were unavailable. */
  private int compare() {
    int unavailable = countUnavailable(() -> indexes.findTransaction(UNKNOWN), Optional.empty());
    for (Block block : chain.blocks.subList(0, chain.height + 2)) {
      boolean isStored = block.height() <= chain.height;
      if (block.height() > chain.pruned) {
        unavailable +=
            countUnavailable(
                () -> indexes.findHeight(block.hash()),
                isStored ? Optional.of(block.height()) : Optional.empty());
        unavailable +=
            countUnavailable(() -> indexes.findTransaction(block.hash()), Optional.empty());
      }
      for (int i = 0; i < block.transactions().size(); i++) {
        Hash id = block.transactions().get(i).id();
        unavailable +=
            countUnavailable(
                () -> indexes.findTransaction(id),
                isStored
                    ? Optional.of(new TransactionLocation(block.height(), i))
                    : Optional.empty());
        unavailable +=
            countUnavailable(
                () -> indexes.findByPrefix(id.bytes().slice(0, 4), 2),
                isStored ? List.of(id) : List.of());
      }
    }
    for (PublicKey owner : OWNERS) {
      unavailable +=
          countUnavailable(
              () -> accounts().heightsUpFrom(owner, 1).boxed().toList(), heightsOf(owner));
      unavailable +=
          countUnavailable(
              () -> accounts().heightsDownFrom(owner, Long.MAX_VALUE).boxed().toList(),
              heightsOf(owner).reversed());
    }
    return unavailable;
  }

  private AccountIndex accounts() {
    return indexes.byAccount().orElseThrow();
  }

  private List<Long> heightsOf(PublicKey owner) {
    return chain.blocks.subList(chain.pruned, chain.height).stream()
        .filter(
            block ->
                block.transactions().stream()
                    .anyMatch(one -> AccountIndex.parties(one).contains(owner)))
        .map(Block::height)
        .toList();
  }

  private static <T> int countUnavailable(Supplier<T> lookup, T expected) {
    try {
      assertEquals(expected, lookup.get());
      return 0;
    } catch (IndexUnavailable unknown) {
      return 1;
    }
  }

  private void assertHeals() {
    compare();
    work();
    assertThat(compare()).isZero();
    indexes.buildAndMergeIndexes();
    assertThat(checkOffline()).isEmpty();
  }

  /** Returns the files and folders that the offline check names. */
  private List<Path> checkOffline() {
    return new IndexFiles(disk, STORE)
            .audit(
                GENESIS,
                chain.pruned,
                heights ->
                    heights.stream()
                        .filter(at -> at <= chain.height)
                        .collect(Collectors.toMap(at -> at, at -> chain.hash(at).orElseThrow())))
            .stream()
            .map(StoreDamage::file)
            .toList();
  }

  private List<Path> runs(String folder) {
    return new RunFolder(disk, STORE.resolve(folder), damage -> {})
        .listFileNames().stream().map(name -> name.pathIn(STORE.resolve(folder))).toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void agreesWithTheBlocksThroughAppendsMergesPruningAndRestarts(int seed) {
    Random random = new Random(seed);
    while (chain.height < 200) {
      append(1 + random.nextInt(6));
      switch (random.nextInt(8)) {
        case 0, 1 -> prune(Math.min(chain.height - 1, chain.pruned + random.nextInt(20)));
        case 2 -> {
          indexes.close();
          restart(disk);
        }
        case 3 -> {
          restart(disk.afterPowerLoss(random));
          assertHeals();
        }
        default -> work();
      }
      assertThat(compare()).isZero();
    }
    indexes.buildAndMergeIndexes();
    assertThat(disk.files()).as("merged and deleted").hasSizeLessThan(3 * 6);
  }

  @ParameterizedTest
  @ValueSource(strings = {BlockIndexes.HASHES, BlockIndexes.ACCOUNTS, PrunedIds.FOLDER})
  void noFlippedBitCutOrDeletionGivesAWrongAnswer(String folder) {
    append(6);
    prune(1);
    indexes.close();
    FaultyDisk intact = disk;
    Path file = runs(folder).getFirst();
    int size = disk.read(file, RunFile.PAGE_BYTES).orElseThrow().length();
    // RunFileTest tries all bits of each byte.
    for (int fault = 0; fault <= 2 * size; fault++) {
      restart(intact.copy());
      if (fault < size) {
        disk.flipBit(file, fault, fault % 8);
      } else if (fault < 2 * size) {
        disk.open(file).truncate((long) fault - size);
      } else {
        disk.delete(file);
      }
      if (disk.exists(file)) {
        assertThat(checkOffline()).contains(file);
      }
      assertThat(compare()).isPositive();
      if (!folder.equals(PrunedIds.FOLDER)) {
        assertHeals();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {BlockIndexes.HASHES, BlockIndexes.ACCOUNTS})
  void deletedRunsAreRebuilt(String folder) {
    append(15);
    indexes.close();
    runs(folder).subList(1, 4).forEach(disk::delete);
    assertThat(checkOffline()).as("like an unfinished rebuild").isEmpty();
    restart(disk);
    assertThat(compare()).isPositive();
    assertThat(indexes.findTransaction(firstId(1))).as("a hit needs no other run").isPresent();
    assertThat(accounts().heightsUpFrom(OWNERS.getFirst(), 16).count()).isZero();
    assertHeals();
  }

  private static Hash firstId(int height) {
    return BLOCKS.get(height - 1).transactions().getFirst().id();
  }

  @Test
  void runsOfOtherBlocksAreNotBelieved() {
    append(15);
    indexes.close();
    chain.blocks = chain(20, 2);
    chain.height = 10;
    assertThat(checkOffline()).containsAll(runs(BlockIndexes.HASHES).subList(0, 3));
    restart(disk);
    append(5);
    assertHeals();
    assertThat(indexes.findTransaction(firstId(13))).isEmpty();
  }

  @Test
  void aMergeGivesDamageNoNewChecksum() {
    append(15);
    work();
    disk.flipBit(runs(BlockIndexes.HASHES).get(1), 3, 0);
    append(3);
    work();
    assertThat(runs(BlockIndexes.HASHES)).hasSize(1);
    assertThat(compare()).isZero();
  }

  @Test
  void lostPrunedIdsStayUnavailableUntilTheOperatorGivesThemUp() {
    append(9);
    prune(3);
    prune(6);
    indexes.close();
    disk.delete(runs(PrunedIds.FOLDER).getFirst());
    restart(disk);
    prune(7);
    indexes.buildAndMergeIndexes();
    assertThat(checkOffline()).containsExactly(STORE.resolve(PrunedIds.FOLDER));
    assertThatThrownBy(() -> indexes.findTransaction(firstId(1)))
        .isInstanceOf(IndexUnavailable.class);
    Path forget = STORE.resolve(PrunedIds.FOLDER).resolve(PrunedIds.FORGET);
    disk.create(forget).close();
    restart(disk);
    assertThat(indexes.findTransaction(firstId(1))).isEmpty();
    assertThat(indexes.findTransaction(firstId(4))).isPresent();
    assertThat(checkOffline()).isEmpty();
    assertThat(disk.exists(forget)).isFalse();
  }

  @Test
  void forgetsOnlyTheOldestPrunedIds() {
    chain.height = 90;
    PrunedIds ids = new PrunedIds(disk, STORE, 6, damage -> {});
    for (; chain.pruned < 60; chain.pruned += 3) {
      ids.saveIdsUpTo(chain.asStore(), GENESIS, chain.pruned + 3);
    }
    assertThat(ids.find(firstId(55).bytes(), 60)).isPresent();
    assertThat(ids.find(firstId(53).bytes(), 60)).isEmpty();
    assertThat(runs(PrunedIds.FOLDER)).hasSize(3);
  }

  @Test
  void importsMoreIdsThanOneRunTakes() {
    int count = BlockIndexes.RUN_WEIGHT + 100;
    Hash genesis = Hash.of(chain.record(BlockKeys.ORIGIN).orElseThrow());
    List<IndexEntry> ids =
        LongStream.range(0, count)
            .mapToObj(
                slot ->
                    IndexEntry.ofTransaction(
                        Bytes.of(Arrays.copyOf(BlockKeys.encodeNumber(slot), Hash.LENGTH)),
                        new TransactionLocation(1 + slot / 7, 0)))
            .toList();
    PrunedIds.importIds(disk, STORE, genesis, count, ids.iterator());
    PrunedIds.importIds(disk, STORE, genesis, count, ids.iterator());
    chain.pruned = count;
    chain.height = count;
    restart(disk.afterPowerLoss(new Random(1)));
    for (long slot = count - 200; slot < count; slot++) {
      assertThat(
              indexes.findTransaction(
                  Hash.of(Arrays.copyOf(BlockKeys.encodeNumber(slot), Hash.LENGTH))))
          .contains(new TransactionLocation(1 + slot / 7, 0));
    }
    assertThat(indexes.findTransaction(UNKNOWN)).isEmpty();
  }

  @Test
  @Tag("campaign")
  void aPowerCutAtAnyStepLosesNothing() throws IOException {
    Faults.everywhere(
        fresh -> {
          chain.height = 0;
          chain.pruned = 0;
          restart(fresh);
          append(18);
          IntStream.rangeClosed(1, 5).forEach(this::prune);
          work();
        },
        same -> {
          append(4);
          work();
          prune(7);
          indexes.close();
        },
        (how, next) -> {
          disk = next;
          assertThat(checkOffline()).as(how).isEmpty();
          restart(next);
          prune(8);
          restart(disk.afterPowerLoss(new Random(how.hashCode())));
          assertHeals();
          assertThat(disk.files()).allMatch(file -> file.toString().endsWith(".run"));
        });
  }

  @Test
  void aFullDiskStopsOnlyPruning() {
    disk.limitFreeSpace(0);
    append(9);
    work();
    assertThatThrownBy(() -> prune(3)).isInstanceOf(DiskFailure.class);
    assertThat(compare()).isZero();
    indexes.close();
    assertThat(disk.files()).isEmpty();
  }

  @Test
  void aFeedThatPruningOrDamageOvertakesSkipsNothing() {
    append(15);
    work();
    PublicKey sender = Actors.v(1);
    PrimitiveIterator.OfLong pruned = accounts().heightsUpFrom(sender, 1).iterator();
    PrimitiveIterator.OfLong damaged = accounts().heightsUpFrom(sender, 8).iterator();
    assertThat(List.of(pruned.nextLong(), damaged.nextLong())).containsExactly(1L, 8L);
    disk.flipBit(runs(BlockIndexes.ACCOUNTS).get(3), 0, 0);
    assertThatThrownBy(damaged::nextLong).isInstanceOf(IndexUnavailable.class);
    prune(3);
    work();
    assertThat(pruned.nextLong()).isZero();
  }

  @Test
  void readersBesideMergesAndPruningFindEverything(@TempDir Path directory) {
    indexes = chain.index(new FileDisk(), directory, work -> new Thread(work).start());
    append(3);
    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(
            () -> {
              while (chain.height < BLOCKS.size()) {
                append(3);
                prune(chain.height / 2);
              }
            });
    for (Random random = new Random(1); !writer.isDone(); ) {
      assertThat(indexes.findTransaction(firstId(1 + 3 * random.nextInt(chain.height / 3))))
          .isPresent();
      assertThat(indexes.findTransaction(UNKNOWN)).isEmpty();
    }
    writer.join();
    Thread.currentThread().interrupt();
    assertThat(indexes.findTransaction(UNKNOWN)).isEmpty();
    assertThat(Thread.interrupted()).isTrue();
    indexes.close();
  }

  @Test
  void lookupsRepeatFailedWorkOnlyAfterAPause() {
    chain.height = 9;
    chain.damaged = 2;
    assertThat(compare()).isPositive();
    assertThat(tasks).hasSize(1);
    work();
    assertThat(compare()).isPositive();
    assertThat(tasks).isEmpty();
    chain.damaged = 0;
    chain.millis += 10_000;
    assertHeals();
  }

  @Test
  void failedWorkIsReportedUntilALaterBlockRepeatsIt() {
    disk.limitFreeSpace(0);
    append(3);
    work();
    assertThat(chain.upkeep.failures())
        .map(Upkeep.Failure::task)
        .containsExactly(UpkeepTask.INDEXING);

    disk.limitFreeSpace(Integer.MAX_VALUE);
    chain.millis += 10_000;
    append(1);
    work();
    assertThat(chain.upkeep.failures()).isEmpty();
  }

  @Test
  void aPageOfAFeedNeedsOnlyTheRunsOfItsBlocks() {
    append(150);
    indexes.close();
    restart(disk);
    List<Path> all = runs(BlockIndexes.ACCOUNTS);
    all.stream().filter(run -> !all.subList(20, 22).contains(run)).forEach(disk::delete);

    assertThat(accounts().heightsUpFrom(Actors.v(1), 61).limit(4))
        .containsExactly(61L, 62L, 64L, 65L);
    assertThat(accounts().heightsDownFrom(Actors.v(1), 66).limit(4))
        .containsExactly(65L, 64L, 62L, 61L);
    assertThat(tasks).isEmpty();
  }
}
