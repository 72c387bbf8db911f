package org.alphadelta.bench;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.google.common.util.concurrent.Futures;
import java.io.IOException;
import java.math.BigDecimal;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.alphadelta.bench.load.BatchSubmitChannel;
import org.alphadelta.bench.load.BlockWatch;
import org.alphadelta.bench.load.Load;
import org.alphadelta.bench.load.LoadGenerator;
import org.alphadelta.bench.load.PeerSubmitChannel;
import org.alphadelta.bench.load.RestConnection;
import org.alphadelta.bench.load.RestSubmitChannel;
import org.alphadelta.bench.load.Senders;
import org.alphadelta.bench.load.SubmitChannel;
import org.alphadelta.bench.load.Via;
import org.alphadelta.bench.load.WaitingChannel;
import org.alphadelta.bench.measure.CollectorWatch;
import org.alphadelta.bench.measure.LoadResult;
import org.alphadelta.bench.measure.MeteredNode;
import org.alphadelta.bench.measure.NetworkSample;
import org.alphadelta.bench.measure.PeerTraffic;
import org.alphadelta.bench.measure.Rounded;
import org.alphadelta.bench.measure.SyncMeter;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Memory;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.Waiting;
import org.alphadelta.harness.WireClient;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;

/**
 * A running network of validators, and the accounts that load it with transfers.
 *
 * @param validators the running validators, which are measured
 * @param entryNodes the nodes to which clients submit
 */
record LoadedNetwork(
    LiveNetwork network,
    List<LiveMember> validators,
    List<LiveMember> entryNodes,
    Senders senders) {
  static final long BLOCK_INTERVAL_MILLIS = 100;
  private static final int MAX_CONNECTIONS = 16;
  private static final int MAX_DIALS = 10;

  private static final int SAMPLE_SECONDS = 30;
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Duration POLL = Duration.ofMillis(50);

  /** A first start may have to write a million accounts. */
  private static final Duration START_TIMEOUT = Duration.ofMinutes(15);

  /** The longest wait for the block that ends a warm-up or a measurement. */
  private static final Duration LAST_BLOCK = Duration.ofSeconds(20);

  /**
   * The result of measuring a network under one transfer load, with the validators' memory use in
   * MiB.
   *
   * @param collecting the share of validators whose collector ran, as the mean of the first and the
   *     last moment
   */
  record Measured(
      @JsonUnwrapped LoadResult result,
      PeerTraffic.Report traffic,
      List<Integer> residentMb,
      @JsonProperty("resident_mb_each_30_s") List<Integer> residentSamples,
      @JsonProperty("anonymous_mb_each_30_s") List<Integer> anonymousSamples,
      @JsonProperty("warm_up_tx_per_second_each_30_s") List<BigDecimal> warmUpRates,
      @JsonProperty("warm_up_written_bytes_per_tx_each_30_s") List<BigDecimal> warmUpBytes,
      BigDecimal collecting,
      int warmUpS,
      int measuredS) {}

  /** Starts the nodes with their meters, and waits until both chains have blocks. */
  static void start(LiveNetwork network, List<LiveMember> nodes, List<String> java)
      throws IOException {
    for (LiveMember member : nodes) {
      List<String> options = new ArrayList<>(java);
      options.add(MeteredNode.jvmOption(NetworkSample.counterFile(member)));
      network.start(member, MeteredNode.class, options, new SyncMeter(member).install());
    }
    awaitBlocks(network, nodes, START_TIMEOUT);
    PeerTraffic.scrape(nodes); // The first scrape is slow, and must not fall into a measurement.
  }

  /** Waits until the nodes have a block on both chains. Fails if a node exits first. */
  static void awaitBlocks(LiveNetwork network, List<LiveMember> members, Duration timeout)
      throws IOException {
    Waiting.until(
        timeout,
        POLL,
        () ->
            members.stream().allMatch(LoadedNetwork::hasBlocks)
                || members.stream().anyMatch(m -> network.exitCode(m).isPresent()));
    for (LiveMember member : members) {
      if (!hasBlocks(member)) {
        throw new IOException(member.name() + " has no blocks: " + network.logTail(member));
      }
    }
  }

  private static boolean hasBlocks(LiveMember member) {
    return member.height(ChainKind.DELTA) >= 1 && member.height(ChainKind.ALPHA) >= 1;
  }

  /**
   * Waits for a new block on all validators. They may have to reconnect after a comparison has
   * frozen them.
   */
  void awaitProgress() throws IOException {
    long height = validators.stream().mapToLong(LiveMember::newestHeight).max().orElseThrow();
    awaitAll("a new block", member -> member.newestHeight() > height);
  }

  /** Gives warm validators the block interval of a real network. */
  void switchToDefaultIntervalByVote() throws IOException {

    String id =
        OperatorCommands.json(
                Terminal.words(
                    "proposal set-parameters --block-interval-ms 2000 --min-block-interval-ms 1900 --home %s",
                    validators.getFirst().home()))
            .at("/change/change_id")
            .asString("");
    awaitAll("the proposal", member -> member.has("validators", "change-proposed"));
    // The votes that come after the deciding one may be refused.
    awaitAll(
        "a vote",
        member ->
            OperatorCommands.succeeds("proposal vote %s yes --yes --home %s", id, member.home())
                || hasNewParameters(member));
    awaitAll("the new block interval", LoadedNetwork::hasNewParameters);
  }

  private static boolean hasNewParameters(LiveMember member) {
    return member.has("validators", "delta-followed");
  }

  private void awaitAll(String what, Predicate<LiveMember> condition) throws IOException {
    for (LiveMember member : validators) {
      if (!Waiting.until(TIMEOUT, POLL, () -> condition.test(member))) {
        throw new IOException(
            member.name() + " still lacks " + what + ": " + network.logTail(member));
      }
    }
  }

  private double readFractionPruningState() {
    return CollectorWatch.readFractionPruningState(validators.stream().map(network::pid).toList());
  }

  /** Measures the network with a fixed number of transfers in flight, or at a positive rate. */
  Measured measure(Phase phase) throws IOException {
    for (LiveMember member : validators) {
      new SyncMeter(member).setDelay(phase.syncDelayMillis);
    }
    senders.limitActiveAccounts(phase.senders);
    senders.signAhead(phase.signAhead);
    Load load = new Load(phase.window, phase.via, phase.isRemote, phase.waits);
    try (BlockWatch watch = openBlockWatch(load.isRemote(), height -> Optional.empty());
        LoadGenerator clients = createLoadGenerator(load)) {
      if (phase.rate > 0) {
        clients.startOpenLoop(phase.rate);
      } else {
        clients.startClosedLoop(load.window());
      }
      for (int left = phase.collectionWait; left > 0 && readFractionPruningState() < 0.5; left--) {
        watchBlocksFor(watch, clients, 1);
        LoadGenerator.Progress unused = clients.takeAndResetStats();
      }
      Measured measured = measure(watch, clients, phase.run);
      drain(watch, clients);
      return measured;
    }
  }

  /** Applies a load, and then waits until all its transfers are in blocks. */
  void exercise(Load load, int seconds) throws IOException {
    try (BlockWatch watch = openBlockWatch(height -> Optional.empty());
        LoadGenerator clients = createLoadGenerator(load)) {
      clients.startClosedLoop(load.window());
      watchBlocksFor(watch, clients, seconds);
      drain(watch, clients);
    }
  }

  private static void drain(BlockWatch watch, LoadGenerator clients) throws IOException {
    MonotonicClock clock = MonotonicClock.system();
    long begun = clock.nanos();
    while (!clients.stopAndCheckDrained()) {
      if (clock.nanos() - begun > TIMEOUT.toNanos()) {
        throw new IOException("some transfers were never included in a block");
      }
      watch.awaitMessageAndDeliverNewBlocks(clients);
    }
  }

  /** Measures the network under clients that have been started. */
  Measured measure(BlockWatch watch, LoadGenerator clients, RunOptions run) throws IOException {
    List<Future<NetworkSample>> samples = new ArrayList<>(List.of(sampleAsync()));
    List<LoadGenerator.Progress> stretches = new ArrayList<>();
    for (int left = run.warmUp; left > 0; left -= SAMPLE_SECONDS) {
      watchBlocksFor(watch, clients, Math.min(left, SAMPLE_SECONDS));
      stretches.add(clients.takeAndResetStats());
      samples.add(sampleAsync());
    }
    double collecting = readFractionPruningState();
    List<Integer> largest = new ArrayList<>();
    List<Integer> anonymous = new ArrayList<>();
    for (int left = run.seconds; left > 0; left -= SAMPLE_SECONDS) {
      watchBlocksFor(watch, clients, Math.min(left, SAMPLE_SECONDS));
      largest.add(Collections.max(readResidentMib()));
      anonymous.add((int) readMaxAnonymousMib());
    }
    LoadGenerator.Progress progress = clients.takeAndResetStats();
    NetworkSample to = NetworkSample.of(network, validators);
    List<NetworkSample> taken = samples.stream().map(Futures::getUnchecked).toList();
    List<LoadResult> warmUp =
        IntStream.range(0, stretches.size())
            .mapToObj(
                i ->
                    LoadResult.of(
                        taken.get(i), taken.get(i + 1), stretches.get(i), validators.size()))
            .toList();
    NetworkSample from = taken.getLast();
    return new Measured(
        LoadResult.of(from, to, progress, validators.size()),
        PeerTraffic.between(from, to, validators.size(), progress.done()),
        readResidentMib(),
        largest,
        anonymous,
        warmUp.stream().map(LoadResult::txPerSecond).toList(),
        warmUp.stream().map(LoadResult::writtenBytesPerTx).toList(),
        Rounded.to(2, (collecting + readFractionPruningState()) / 2),
        run.warmUp,
        run.seconds);
  }

  /**
   * Takes a sample on another thread, because the load would pause while this one waits for the
   * nodes.
   */
  private Future<NetworkSample> sampleAsync() {
    return Futures.submit(
        () -> NetworkSample.of(network, validators),
        task -> Thread.ofPlatform().daemon().start(task));
  }

  private long readMaxAnonymousMib() throws IOException {
    long most = 0;
    for (LiveMember member : validators) {
      most = Math.max(most, Memory.anonymousMib(network.pid(member)));
    }
    return most;
  }

  private List<Integer> readResidentMib() throws IOException {
    List<Integer> all = new ArrayList<>();
    for (LiveMember member : validators) {
      all.add((int) Memory.of(network.pid(member)).nowMib());
    }
    return all;
  }

  /**
   * Follows the first validator. It need not spend CPU time on serving the {@code known} blocks.
   */
  BlockWatch openBlockWatch(LongFunction<Optional<CertifiedBlock>> known) throws IOException {
    return openBlockWatch(false, known);
  }

  private BlockWatch openBlockWatch(boolean isRemote, LongFunction<Optional<CertifiedBlock>> known)
      throws IOException {
    LiveMember first = validators.getFirst();
    return new BlockWatch(dial(first), first, isRemote, senders.chain(), known);
  }

  private LoadGenerator createLoadGenerator(Load load) throws IOException {
    int connections =
        load.via() == Via.REST || load.waits()
            ? Math.min(Math.ceilDiv(load.window(), entryNodes.size()), MAX_CONNECTIONS)
            : 1;
    AtomicBoolean isWaitingOffered = new AtomicBoolean();
    List<List<SubmitChannel>> all = new ArrayList<>();
    for (LiveMember member : entryNodes) {
      List<SubmitChannel> own = new ArrayList<>();
      while (own.size() < connections) {
        own.add(openChannel(member, load, isWaitingOffered));
      }
      all.add(own);
    }
    return new LoadGenerator(senders, all);
  }

  private SubmitChannel openChannel(LiveMember member, Load load, AtomicBoolean isWaitingOffered)
      throws IOException {
    if (load.via() == Via.P2P) {
      return new PeerSubmitChannel(dial(member));
    }
    RestConnection connection =
        new RestConnection(member.restPort(), RestConnection.sourceAddress(load.isRemote(), 1));
    if (load.waits()) {
      return new WaitingChannel(connection, load.via() == Via.BATCH, isWaitingOffered);
    }
    return load.via() == Via.BATCH
        ? new BatchSubmitChannel(connection)
        : new RestSubmitChannel(connection);
  }

  /**
   * Connects to the node's peer port with a fresh key. Failed attempts are retried, because an
   * overloaded node may let the handshake of an unknown peer time out.
   */
  private WireClient dial(LiveMember member) throws IOException {
    KeyPair own = KeyPair.generate(new SecureRandom());
    for (int attempt = 1; ; attempt++) {
      try {
        return WireClient.dial(member.p2pPort(), network.pair(), own, Optional.empty());
      } catch (IOException e) {
        if (attempt == MAX_DIALS) {
          String refused =
              member.name() + " did not accept a connection in " + attempt + " attempts";
          throw new IOException(refused + ": " + e.getMessage(), e);
        }
      }
    }
  }

  /** Follows the chain for this time and up to the next block, so that only whole blocks count. */
  private void watchBlocksFor(BlockWatch watch, LoadGenerator clients, int seconds)
      throws IOException {
    MonotonicClock clock = MonotonicClock.system();
    long end = clock.nanos() + Duration.ofSeconds(seconds).toNanos();
    boolean atBlock = true;
    while (clock.nanos() - end < (atBlock ? 0 : LAST_BLOCK.toNanos())) {
      atBlock = watch.awaitMessageAndDeliverNewBlocks(clients);
    }
  }
}
