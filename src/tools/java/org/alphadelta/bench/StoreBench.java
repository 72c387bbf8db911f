package org.alphadelta.bench;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.app.Main;
import org.alphadelta.bench.load.BatchSubmitChannel;
import org.alphadelta.bench.load.BlockWatch;
import org.alphadelta.bench.load.LoadGenerator;
import org.alphadelta.bench.load.PlayedEntry;
import org.alphadelta.bench.load.RestConnection;
import org.alphadelta.bench.load.Senders;
import org.alphadelta.bench.load.SubmitChannel;
import org.alphadelta.bench.load.TemporaryFolder;
import org.alphadelta.bench.measure.Consumption;
import org.alphadelta.bench.measure.Rounded;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Waiting;
import org.alphadelta.harness.played.PlayedCommittee;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.AlphaView;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.StoredAlphaView;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.leveldb.LevelDatabase;
import org.alphadelta.storage.leveldb.LevelEngine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code adn bench store} command. */
@Command(
    name = "store",
    hidden = true,
    description =
        "Measure what a node writes to its disk, and what it keeps. Most jobs fill a store directly, with random bytes for signatures and memos. Needs Linux.",
    footer = {
      "  adn bench store transfers --transfers 100000",
      "  adn bench store idle --committee 100"
    })
final class StoreBench extends Benchmark {
  private static final int FEW_ACCOUNTS = 1_000;
  private static final int MAX_COUNT = 5_000_000;
  private static final long BLOCKS_PER_DAY = Duration.ofDays(1).dividedBy(AgedChains.INTERVAL);
  private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

  /** By this height, a store drops an old state and a certificate for each new one. */
  private static final int SETTLED_HEIGHT = 2_000;

  /** Linux does not count what a process writes here, and a sync takes no time. */
  private static final Path MEMORY = Path.of("/dev/shm");

  enum Job implements Labeled {
    TRANSFERS,
    COLLECTOR,
    NODE,
    IDLE,
    AGE
  }

  @Parameters(
      paramLabel = "JOB",
      description =
          "transfers: a store's writes and size, for the first transfers and for as many more. "
              + "collector: the same, over whole cycles of the collector of account pages. "
              + "node: what a real validator writes outside that store. "
              + "idle: the daily growth of both chains. "
              + "age: only add empty blocks to the home v1 in --keep.")
  private Job job = Job.TRANSFERS;

  @Option(
      names = "--transfers",
      description = "Number of transfers to measure (default: ${DEFAULT-VALUE}).")
  private int transfers = 10_000;

  @Option(
      names = "--accounts",
      description = "Number of accounts, for transfers and collector (default: ${DEFAULT-VALUE}).")
  private int accounts = FEW_ACCOUNTS;

  @Option(
      names = "--committee",
      description = "Number of validators, for node, idle and age (default: ${DEFAULT-VALUE}).")
  private int committee = 4;

  @Option(
      names = "--blocks",
      description = "Empty blocks of each chain, for idle and age (default: ${DEFAULT-VALUE}).")
  private int blocks = 10_000;

  @Option(
      names = "--keep",
      paramLabel = "DIR",
      description = "The network that age creates or continues.")
  private Optional<Path> keep = Optional.empty();

  /** What a validator writes to all its files but Alpha's store. */
  record NodeWrites(BigDecimal writtenBytesPerTx, BigDecimal txPerBlock) {}

  @Override
  void checkOptions() {
    requireWithin("--transfers", transfers, StoreLoad.BLOCK_TRANSFERS, MAX_COUNT);
    requireWithin("--accounts", accounts, 2, MAX_COUNT);
    requireWithin("--committee", committee, 2, MAX_VALIDATORS);
    requireWithin("--blocks", blocks, 1, MAX_COUNT);
    if (keep.isPresent() != (job == Job.AGE)) {
      throw OperatorError.usage("The job age needs --keep, and no other job takes it.");
    }
  }

  @Override
  Object measure() throws IOException {
    try (TemporaryFolder disk = TemporaryFolder.create();
        TemporaryFolder memory =
            new TemporaryFolder(Files.createTempDirectory(MEMORY, "adn-bench"))) {
      return switch (job) {
        case TRANSFERS -> measureStore(disk.path(), Retention.STANDARD, transfers);
        case COLLECTOR ->
            measureStore(disk.path(), StoreHistory.FEW_STATES, StoreLoad.BLOCK_TRANSFERS);
        case NODE -> measureNode(disk.path(), memory.path());
        case IDLE -> Map.of("disk_mb_per_day", measureIdleGrowthMbPerDay(memory.path()));
        case AGE ->
            Map.of("home_mb", addEmptyBlocksAndMeasureMb(keep.orElseThrow().toAbsolutePath()));
      };
    }
  }

  record StoreReport(StoreLoad.Stretch first, StoreLoad.Stretch then) {}

  private StoreReport measureStore(Path folder, Retention retention, int first) throws IOException {
    try (StoreLoad load = new StoreLoad(folder, accounts, retention)) {
      boolean inCycles = job == Job.COLLECTOR;
      return new StoreReport(
          load.appendTransfersAndMeasure(first, inCycles),
          load.appendTransfersAndMeasure(transfers, inCycles));
    }
  }

  /** The transfers enter at all validators evenly, or only at the measured one. */
  record NodeReport(NodeWrites evenEntry, NodeWrites soleEntry) {}

  private NodeReport measureNode(Path folder, Path uncounted) throws IOException {
    List<KeyPair> keys = Senders.accounts(FEW_ACCOUNTS + committee - 1);
    List<KeyPair> payers = keys.subList(0, FEW_ACCOUNTS);
    List<KeyPair> others = keys.subList(FEW_ACCOUNTS, keys.size());
    try (LiveNetwork network =
            PlayedCommittee.found(folder, payers, others, NetworkOptions.DEFAULT_TIMING);
        PlayedCommittee played = new PlayedCommittee(network, others, payers)) {
      LiveMember node = network.members().getFirst();
      Path store = storePath(network, ChainKind.ALPHA);
      Files.createDirectories(store.getParent());
      Files.deleteIfExists(store);
      Files.createSymbolicLink(store, uncounted);
      played.start();
      network.start(node, Main.class, List.of("-Xmx512m"));
      LoadedNetwork.awaitBlocks(network, network.members(), START_TIMEOUT);
      Senders senders = new Senders(network.pair().chain(ChainKind.ALPHA), payers, committee);
      LoadedNetwork loaded =
          new LoadedNetwork(network, network.members(), network.members(), senders);
      return new NodeReport(
          measureNodeWrites(loaded, played, 1), measureNodeWrites(loaded, played, committee));
    }
  }

  /** Gives the real validator the transfers of so many members. */
  private NodeWrites measureNodeWrites(LoadedNetwork loaded, PlayedCommittee played, int shares)
      throws IOException {
    LiveMember node = loaded.validators().getFirst();
    List<List<SubmitChannel>> entries = new ArrayList<>();
    while (entries.size() < committee) {
      entries.add(
          List.of(
              entries.size() < shares
                  ? new BatchSubmitChannel(new RestConnection(node.restPort()))
                  : new PlayedEntry(played)));
    }
    try (BlockWatch watch = loaded.openBlockWatch(played::decided);
        LoadGenerator clients = new LoadGenerator(loaded.senders(), entries)) {
      clients.startClosedLoop(StoreLoad.BLOCK_TRANSFERS);
      awaitTransfers(watch, clients, transfers / 4);
      Consumption before = Consumption.of(loaded.network().pid(node));
      long height = node.height(ChainKind.ALPHA);
      double done = (double) awaitTransfers(watch, clients, transfers);
      NodeWrites writes =
          new NodeWrites(
              Rounded.ratio(
                  0,
                  (double) Consumption.of(loaded.network().pid(node)).since(before).diskBytes(),
                  done),
              Rounded.ratio(0, done, (double) (node.height(ChainKind.ALPHA) - height)));
      while (!clients.stopAndCheckDrained()) {
        watch.awaitMessageAndDeliverNewBlocks(clients);
      }
      return writes;
    }
  }

  private static long awaitTransfers(BlockWatch watch, LoadGenerator clients, int least)
      throws IOException {
    long done = 0;
    while (done < least) {
      watch.awaitMessageAndDeliverNewBlocks(clients);
      done += clients.takeAndResetStats().done();
    }
    return done;
  }

  /** Returns millions of bytes a day. */
  private BigDecimal measureIdleGrowthMbPerDay(Path folder) throws IOException {
    try (LiveNetwork network = createIdleNetwork(folder)) {
      appendEmptyBlocks(network, SETTLED_HEIGHT);
      long before = compactAndMeasureStoreBytes(network);
      appendEmptyBlocks(network, blocks);
      return Rounded.to(
          1, (compactAndMeasureStoreBytes(network) - before) / 1e6 / blocks * BLOCKS_PER_DAY);
    }
  }

  /** Returns the lasting size. LevelDB also holds deleted records for a while. */
  private static long compactAndMeasureStoreBytes(LiveNetwork network) {
    long bytes = 0;
    for (ChainKind kind : ChainKind.values()) {
      try (LevelDatabase database =
          LevelDatabase.open(storePath(network, kind), LevelEngine.Tuning.BLOCKS)) {
        database.compact(new byte[] {0}, new byte[] {-1, -1});
      }
      bytes += new FileTree(new FileDisk(), storePath(network, kind)).bytes();
    }
    return bytes;
  }

  /** Returns the home's size in millions of bytes. */
  private BigDecimal addEmptyBlocksAndMeasureMb(Path folder) throws IOException {
    boolean isNew = Files.notExists(folder);
    try (LiveNetwork network = isNew ? createIdleNetwork(folder) : LiveNetwork.open(folder)) {
      LiveMember node = network.members().getFirst();
      if (isNew) { // A node refuses a home that has blocks but no journal.
        network.start(node, Main.class, List.of());
        if (!Waiting.until(START_TIMEOUT, () -> node.height(ChainKind.DELTA) >= 0)) {
          throw new IOException("the node did not start: " + network.logTail(node));
        }
        network.stop(List.of(node));
      }
      appendEmptyBlocks(network, blocks);
      return Rounded.to(1, new FileTree(new FileDisk(), node.home()).bytes() / 1e6);
    }
  }

  private LiveNetwork createIdleNetwork(Path folder) throws IOException {
    return PlayedCommittee.found(
        folder, List.of(), Senders.accounts(committee - 1), NetworkOptions.DEFAULT_TIMING);
  }

  private static void appendEmptyBlocks(LiveNetwork network, int count) throws IOException {
    GenesisPair genesis = network.genesis();
    UnsignedBlocks unsigned = new UnsignedBlocks(0);
    long interval = AgedChains.INTERVAL.toMillis();
    long first = System.currentTimeMillis() - MAX_COUNT * interval;
    try (LevelBlockStore alphaStore = LevelBlockStore.open(storePath(network, ChainKind.ALPHA));
        LevelBlockStore deltaStore = LevelBlockStore.open(storePath(network, ChainKind.DELTA))) {
      ChainHead alpha =
          ChainHead.restore(
              alphaStore.initialize(GenesisGenerator.origin(genesis.alpha())), alphaStore);
      ChainHead delta =
          ChainHead.restore(
              deltaStore.initialize(GenesisGenerator.origin(genesis.delta())), deltaStore);
      AlphaView view = new StoredAlphaView(alpha.origin(), alphaStore);
      for (int i = 0; i < count; i++) {
        long millis = first + alpha.height() * interval;
        alpha = unsigned.append(alpha, alphaStore, view, millis, 0);
        delta = unsigned.append(delta, deltaStore, view, millis, 0);
      }
    }
  }

  private static Path storePath(LiveNetwork network, ChainKind kind) {
    return new HomeLayout(network.members().getFirst().home()).blocks(network.pair(), kind);
  }
}
