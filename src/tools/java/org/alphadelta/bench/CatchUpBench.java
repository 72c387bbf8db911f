package org.alphadelta.bench;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.alphadelta.api.json.Json.Numeric;
import org.alphadelta.app.Main;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.genesis.GenesisGenerator;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Memory;
import org.alphadelta.harness.Waiting;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.store.chain.LevelBlockStore;
import org.alphadelta.store.disk.HomeLayout;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The {@code adn bench catch-up} command, which measures block sync. Consensus would take too long
 * to produce the chain, so the benchmark writes it with the keys of three validators. Observers
 * serve it in their place, and the fourth validator fetches, verifies, executes and stores it.
 */
@Command(
    name = "catch-up",
    description =
        "Measure how fast a validator catches up on Alpha blocks from three peers. The blocks are "
            + "written beforehand, and the chain does not grow meanwhile. The defaults take about 2.5 "
            + "minutes on two cores. A network at peak load makes blocks of about 500 transfers.",
    footer = {"  adn bench catch-up", "  adn bench catch-up --blocks 500 --transfers 500 -o json"})
final class CatchUpBench extends Benchmark {
  private static final int VALIDATORS = 4;
  private static final int ACCOUNTS = 1_000;
  private static final int MIN_BLOCKS = 100;
  private static final int MAX_BLOCKS = 1_000_000;
  private static final int MAX_TRANSFERS = 5_000;
  private static final long BLOCK_INTERVAL_MILLIS = 1_000;
  private static final Duration POLL = Duration.ofMillis(100);

  /** The benchmark fails if a node's height does not grow for this long. */
  private static final Duration STALL = Duration.ofMinutes(2);

  @Option(
      names = "--blocks",
      description = "Number of blocks that the validator has missed (default: ${DEFAULT-VALUE}).")
  private int blocks = 10_000;

  @Option(
      names = "--transfers",
      split = ",",
      description =
          "Transfers of 256 bytes in each block. Each number, separated by commas, is measured "
              + "on a chain of its own (default: 0,20).")
  private List<Integer> transfers = List.of(0, 20);

  @Option(
      names = "--java-option",
      description = "An extra JVM option for the validator. May be repeated.")
  private List<String> javaOptions = new ArrayList<>();

  /**
   * The measurements on one chain, from the validator's first fetched block to its last.
   *
   * @param anonymousMb the validator's memory at the end in MiB, without mapped files
   * @param othersBusy the fraction of the machine's CPU that other processes used, if known. It
   *     includes the peers.
   */
  record Report(
      int blocks,
      int transfersPerBlock,
      BigDecimal seconds,
      BigDecimal blocksPerSecond,
      BigDecimal txPerSecond,
      BigDecimal cpuUsPerBlock,
      @Numeric long anonymousMb,
      Optional<BigDecimal> othersBusy) {}

  @Override
  void checkOptions() {
    requireWithin("--blocks", blocks, MIN_BLOCKS, MAX_BLOCKS);
    transfers.forEach(count -> requireWithin("--transfers", count, 0, MAX_TRANSFERS));
  }

  @Override
  Map<String, List<Report>> measure() throws IOException {
    new Training(this::say).beforeBenchmark();
    List<Report> reports = new ArrayList<>();
    for (int perBlock : transfers) {
      reports.add(measure(perBlock));
    }
    return Map.of("catch_up", reports);
  }

  private Report measure(int perBlock) throws IOException {
    List<KeyPair> accounts = Senders.accounts(ACCOUNTS);
    try (TemporaryFolder folder = TemporaryFolder.create();
        LiveNetwork network =
            LiveNetwork.found(
                folder.path(),
                VALIDATORS,
                BLOCK_INTERVAL_MILLIS,
                accounts.stream().map(KeyPair::publicKey).toList())) {
      List<LiveMember> signers = network.members().subList(1, VALIDATORS);
      Path chain = folder.path().resolve("chain");
      say("writing " + blocks + " blocks of " + perBlock + " transfers");
      write(chain, network, signers, accounts, perBlock);
      serve(chain, network, signers.stream().map(network::standIn).toList());
      say("catching up");
      return catchUp(network, network.members().getFirst(), perBlock);
    }
  }

  /** Writes the chain. The transfers of the next block are signed while a block is stored. */
  private void write(
      Path directory,
      LiveNetwork network,
      List<LiveMember> signers,
      List<KeyPair> accounts,
      int perBlock)
      throws IOException {
    List<KeyPair> keys = signers.stream().map(LiveMember::validatorKeys).toList();
    Senders senders = new Senders(network.pair().chain(ChainKind.ALPHA), accounts, 1);
    try (LevelBlockStore store = LevelBlockStore.open(directory)) {
      ChainHead head =
          ChainHead.genesis(
              store.initialize(GenesisGenerator.origin(network.genesis().of(ChainKind.ALPHA))));
      CompletableFuture<List<SignedTransaction>> next = sign(senders, 0, perBlock);
      while (head.height() < blocks) {
        List<SignedTransaction> signed = next.join();
        next = sign(senders, head.nextHeight() * perBlock, perBlock);
        head = BenchChain.grow(head, store, signed, keys);
      }
    }
  }

  private static CompletableFuture<List<SignedTransaction>> sign(
      Senders senders, long first, int count) {
    return CompletableFuture.supplyAsync(
        () ->
            LongStream.range(first, first + count)
                .mapToObj(number -> senders.numbered(number, FloorBench.TRANSACTION_BYTES))
                .toList());
  }

  /**
   * Starts the peers with copies of the chain. They run once before, because a node refuses a home
   * that has blocks but no journal.
   */
  private void serve(Path chain, LiveNetwork network, List<LiveMember> peers) throws IOException {
    start(network, peers, 0);
    network.stop(peers);
    for (LiveMember peer : peers) {
      Path own = new HomeLayout(peer.home()).blocks(network.pair(), ChainKind.ALPHA);
      Directories.delete(own);
      Directories.copy(chain, own);
    }
    start(network, peers, blocks);
  }

  private static void start(LiveNetwork network, List<LiveMember> peers, long height)
      throws IOException {
    peers.forEach(peer -> network.start(peer, Main.class, List.of()));
    for (LiveMember peer : peers) {
      awaitHeight(network, peer, height);
    }
  }

  private Report catchUp(LiveNetwork network, LiveMember validator, int perBlock)
      throws IOException {
    List<String> java = new ArrayList<>(GenesisBench.JAVA);
    java.addAll(javaOptions);
    network.start(validator, Main.class, java);
    List<Long> pid = List.of(network.pid(validator));
    awaitHeight(network, validator, 1);
    ProcessorTime from = ProcessorTime.of(pid);
    double fetched = Math.max(1, blocks - validator.newestHeight());
    awaitHeight(network, validator, blocks);
    ProcessorTime to = ProcessorTime.of(pid);
    double seconds = to.seconds(from);
    return new Report(
        blocks,
        perBlock,
        Rounded.to(1, seconds),
        Rounded.to(1, fetched / seconds),
        Rounded.to(0, fetched * perBlock / seconds),
        Rounded.to(0, to.micros(from) / fetched),
        Memory.anonymousMib(pid.getFirst()),
        to.others(from).map(share -> Rounded.to(2, share)));
  }

  private static void awaitHeight(LiveNetwork network, LiveMember node, long wanted)
      throws IOException {
    for (long height = node.newestHeight(); height < wanted; height = node.newestHeight()) {
      long before = height;
      boolean reached =
          Waiting.until(STALL, POLL, () -> node.newestHeight() >= wanted || !network.isAlive(node));
      if (!network.isAlive(node) || (!reached && node.newestHeight() <= before)) {
        throw new IOException(
            node.name() + " did not reach height " + wanted + ": " + network.logTail(node));
      }
    }
  }
}
