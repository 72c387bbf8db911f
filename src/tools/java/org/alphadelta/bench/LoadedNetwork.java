package org.alphadelta.bench;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.IOException;
import java.math.BigDecimal;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;
import java.util.function.LongFunction;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Memory;
import org.alphadelta.harness.Waiting;
import org.alphadelta.harness.WireClient;
import org.alphadelta.ledger.CertifiedBlock;

/**
 * A running network of validators. The benchmark applies one transfer load after another to it and
 * measures each load.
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

  /**
   * The number of HTTP connections that the overload test opens to each node. It is just below a
   * node's connection limit for one client address.
   */
  private static final int OVERLOAD_CONNECTIONS = 60;

  private static final int SAMPLE_SECONDS = 30;
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Duration POLL = Duration.ofMillis(50);

  /** The longest wait for the block that ends a warm-up or a measurement. */
  private static final Duration LAST_BLOCK = Duration.ofSeconds(20);

  /**
   * The result of measuring a network under one transfer load, with the validators' memory use in
   * MiB.
   */
  record Measured(
      @JsonUnwrapped LoadResult result,
      PeerTraffic.Report traffic,
      List<Integer> residentMb,
      @JsonProperty("resident_mb_each_30_s") List<Integer> residentSamples,
      @JsonProperty("anonymous_mb_each_30_s") List<Integer> anonymousSamples,
      int warmUpS,
      int measuredS) {}

  /**
   * The result of sending at a fixed rate (open loop). {@code answers} counts the responses by HTTP
   * status.
   */
  record Overload(
      @JsonUnwrapped Measured measured,
      Map<Integer, Integer> answers,
      BigDecimal offeredPerSecond) {}

  /** Starts the nodes with their meters, and waits until both chains have blocks. */
  static void start(LiveNetwork network, List<LiveMember> nodes, List<String> java)
      throws IOException {
    for (LiveMember member : nodes) {
      List<String> options = new ArrayList<>(java);
      options.add(MeteredNode.option(NetworkSample.counts(member)));
      network.start(member, MeteredNode.class, options);
    }
    awaitBlocks(network, nodes, TIMEOUT);
    PeerTraffic.of(nodes); // The first scrape is slow, and must not fall into a measurement.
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
   * Measures the network with a fixed number of transfers in flight.
   *
   * @param drained whether to wait until all of them are in blocks, as a further load requires
   */
  Measured closedLoop(Load load, int warmUp, int seconds, boolean drained) throws IOException {
    try (BlockWatch watch = watch();
        LoadGenerator clients = clients(load)) {
      clients.keep(load.window());
      Measured measured = measure(watch, clients, warmUp, seconds);
      if (drained) {
        drain(watch, clients);
      }
      return measured;
    }
  }

  /** Measures the network at a fixed rate of transfers. No other load may follow. */
  Measured atRate(Load load, int perSecond, int warmUp, int seconds) throws IOException {
    try (BlockWatch watch = watch();
        LoadGenerator clients = clients(load)) {
      return atRate(watch, clients, perSecond, warmUp, seconds);
    }
  }

  Measured atRate(
      BlockWatch watch, LoadGenerator clients, double perSecond, int warmUp, int seconds)
      throws IOException {
    clients.offer(perSecond);
    return measure(watch, clients, warmUp, seconds);
  }

  /** Applies a load like {@link #closedLoop}, but measures nothing. */
  void exercise(Load load, int seconds) throws IOException {
    try (BlockWatch watch = watch();
        LoadGenerator clients = clients(load)) {
      clients.keep(load.window());
      follow(watch, clients, seconds);
      drain(watch, clients);
    }
  }

  private LoadGenerator clients(Load load) throws IOException {
    int connections = Math.min(Math.ceilDiv(load.window(), entryNodes.size()), MAX_CONNECTIONS);
    return new LoadGenerator(senders, load.bytes(), entries(load.via(), connections, status -> {}));
  }

  private void drain(BlockWatch watch, LoadGenerator clients) throws IOException {
    for (long waited = 0; !clients.drain(); waited++) {
      if (waited > TIMEOUT.toSeconds()) {
        throw new IOException("some transfers were never included in a block");
      }
      follow(watch, clients, 1);
    }
  }

  /**
   * Measures the network while sending transfers over REST at a fixed rate. Transfers may still be
   * pending afterwards, so no other measurement may follow on the same network.
   */
  Overload openLoop(double perSecond, int bytes, int warmUp, int seconds) throws IOException {
    Map<Integer, Integer> statuses = new ConcurrentHashMap<>();
    IntConsumer count = status -> statuses.merge(status, 1, Integer::sum);
    try (BlockWatch watch = watch();
        LoadGenerator clients =
            new LoadGenerator(senders, bytes, entries(Via.REST, OVERLOAD_CONNECTIONS, count))) {
      Measured measured = atRate(watch, clients, perSecond, warmUp, seconds);
      return new Overload(measured, new TreeMap<>(statuses), Rounded.to(1, perSecond));
    }
  }

  private Measured measure(BlockWatch watch, LoadGenerator clients, int warmUp, int seconds)
      throws IOException {
    follow(watch, clients, warmUp);
    clients.take();
    NetworkSample from = NetworkSample.of(network, validators);
    List<Integer> largest = new ArrayList<>();
    List<Integer> anonymous = new ArrayList<>();
    for (int left = seconds; left > 0; left -= SAMPLE_SECONDS) {
      follow(watch, clients, Math.min(left, SAMPLE_SECONDS));
      largest.add(Collections.max(resident()));
      anonymous.add((int) mostAnonymous());
    }
    LoadGenerator.Progress progress = clients.take();
    NetworkSample to = NetworkSample.of(network, validators);
    return new Measured(
        LoadResult.of(from, to, progress, validators.size()),
        PeerTraffic.between(from, to, validators.size(), progress.done(), progress.doneBytes()),
        resident(),
        largest,
        anonymous,
        warmUp,
        seconds);
  }

  private long mostAnonymous() throws IOException {
    long most = 0;
    for (LiveMember member : validators) {
      most = Math.max(most, Memory.anonymousMib(network.pid(member)));
    }
    return most;
  }

  private List<Integer> resident() throws IOException {
    List<Integer> all = new ArrayList<>();
    for (LiveMember member : validators) {
      all.add((int) Memory.of(network.pid(member)).nowMib());
    }
    return all;
  }

  private BlockWatch watch() throws IOException {
    return watch(height -> Optional.empty());
  }

  /**
   * Follows the first validator. It need not spend CPU time on serving the {@code known} blocks.
   */
  BlockWatch watch(LongFunction<Optional<CertifiedBlock>> known) throws IOException {
    LiveMember first = validators.getFirst();
    return new BlockWatch(dial(first), first, senders.chain(), known);
  }

  private List<List<SubmitChannel>> entries(Via via, int connections, IntConsumer statuses)
      throws IOException {
    List<List<SubmitChannel>> all = new ArrayList<>();
    for (LiveMember member : entryNodes) {
      List<SubmitChannel> own = new ArrayList<>();
      switch (via) {
        case P2P -> own.add(new PeerSubmitChannel(dial(member)));
        case BATCH -> own.add(new BatchSubmitChannel(new RestConnection(member.restPort())));
        case REST -> {
          while (own.size() < connections) {
            own.add(new RestSubmitChannel(new RestConnection(member.restPort()), statuses));
          }
        }
      }
      all.add(own);
    }
    return all;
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
  private void follow(BlockWatch watch, LoadGenerator clients, int seconds) throws IOException {
    MonotonicClock clock = MonotonicClock.system();
    long end = clock.nanos() + Duration.ofSeconds(seconds).toNanos();
    boolean atBlock = true;
    while (clock.nanos() - end < (atBlock ? 0 : LAST_BLOCK.toNanos())) {
      atBlock = watch.next(clients::included);
    }
  }
}
