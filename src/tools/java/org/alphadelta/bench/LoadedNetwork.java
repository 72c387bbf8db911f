package org.alphadelta.bench;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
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
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Memory;
import org.alphadelta.harness.WireClient;

/** A network of validators that takes one load after the other. */
record LoadedNetwork(LiveNetwork network, Senders senders) {
  static final long BLOCK_INTERVAL_MILLIS = 100;
  private static final int MOST_CONNECTIONS = 16;
  private static final int MOST_DIALS = 10;

  /** Nearly all that a port gives to one address. */
  private static final int OVERLOAD_CONNECTIONS = 60;

  private static final int SAMPLE_SECONDS = 30;
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final Duration PAUSE = Duration.ofMillis(100);

  /** Starts the validators of a network whose accounts have these keys. */
  static LoadedNetwork start(LiveNetwork network, List<KeyPair> keys, List<String> java)
      throws IOException {
    Runtime.getRuntime().addShutdownHook(new Thread(network::close, "stop-nodes"));
    for (LiveMember member : network.members()) {
      List<String> options = new ArrayList<>(java);
      options.add(MeteredNode.option(NetworkSample.counts(member)));
      network.start(member, MeteredNode.class, options);
    }
    awaitBothChains(network);
    return new LoadedNetwork(
        network,
        new Senders(network.pair().chain(ChainKind.ALPHA), keys, network.members().size()));
  }

  private static void awaitBothChains(LiveNetwork network) throws IOException {
    MonotonicClock clock = MonotonicClock.system();
    long end = clock.nanos() + PATIENCE.toNanos();
    for (LiveMember member : network.members()) {
      while (member.height(ChainKind.DELTA) < 1) {
        if (clock.nanos() - end > 0 || network.exitCode(member).isPresent()) {
          throw new IOException(member.name() + " made no blocks: " + network.lastWords(member));
        }
        pause(PAUSE);
      }
    }
  }

  /** Measures a closed loop, and leaves no transfer behind. */
  ObjectNode closedLoop(Load load, int warmUp, int seconds) throws IOException {
    int connections =
        Math.min(Math.ceilDiv(load.window(), network.members().size()), MOST_CONNECTIONS);
    try (BlockWatch watch = watch();
        Clients clients =
            new Clients(senders, load.bytes(), entries(load.via(), connections, status -> {}))) {
      clients.keep(load.window());
      ObjectNode json = measure(watch, clients, warmUp, seconds);
      for (long waited = 0; !clients.drain(); waited++) {
        if (waited > PATIENCE.toSeconds()) {
          throw new IOException("found transfers that no block takes");
        }
        follow(watch, clients, 1);
      }
      return json.put("window", load.window()).put("via", load.via().label());
    }
  }

  /** Measures an open loop over REST, where a refusal is an answer; no load can follow it. */
  ObjectNode openLoop(double perSecond, int bytes, int warmUp, int seconds) throws IOException {
    Map<Integer, Long> statuses = new ConcurrentHashMap<>();
    IntConsumer count = status -> statuses.merge(status, 1L, Long::sum);
    try (BlockWatch watch = watch();
        Clients clients =
            new Clients(senders, bytes, entries(Via.REST, OVERLOAD_CONNECTIONS, count))) {
      clients.offer(perSecond);
      ObjectNode json = measure(watch, clients, warmUp, seconds);
      ObjectNode answers = json.putObject("answers");
      new TreeMap<>(statuses).forEach((status, times) -> answers.put(status.toString(), times));
      return json.put("offered_per_second", Rounded.to(1, perSecond));
    }
  }

  private ObjectNode measure(BlockWatch watch, Clients clients, int warmUp, int seconds)
      throws IOException {
    follow(watch, clients, warmUp);
    clients.take();
    NetworkSample from = NetworkSample.of(network);
    List<Long> largest = new ArrayList<>();
    List<Long> anonymous = new ArrayList<>();
    for (int left = seconds; left > 0; left -= SAMPLE_SECONDS) {
      follow(watch, clients, Math.min(left, SAMPLE_SECONDS));
      largest.add(Collections.max(resident()));
      anonymous.add(mostAnonymous());
    }
    Clients.Progress progress = clients.take();
    ObjectNode json =
        new LoadResult(from, NetworkSample.of(network), progress).json(network.members().size());
    resident().forEach(json.putArray("resident_mb")::add);
    largest.forEach(json.putArray("resident_mb_each_30_s")::add);
    anonymous.forEach(json.putArray("anonymous_mb_each_30_s")::add);
    return json.put("warm_up_s", warmUp).put("measured_s", seconds);
  }

  private long mostAnonymous() throws IOException {
    long most = 0;
    for (LiveMember member : network.members()) {
      most = Math.max(most, Memory.anonymousMib(network.pid(member)));
    }
    return most;
  }

  private List<Long> resident() throws IOException {
    List<Long> all = new ArrayList<>();
    for (LiveMember member : network.members()) {
      all.add(Memory.of(network.pid(member)).nowMib());
    }
    return all;
  }

  private BlockWatch watch() throws IOException {
    LiveMember first = network.members().getFirst();
    return new BlockWatch(dial(first), first);
  }

  private List<List<SubmitChannel>> entries(Via via, int connections, IntConsumer statuses)
      throws IOException {
    List<List<SubmitChannel>> all = new ArrayList<>();
    for (LiveMember member : network.members()) {
      List<SubmitChannel> own = new ArrayList<>();
      switch (via) {
        case P2P -> own.add(new PeerSubmitChannel(dial(member)));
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

  /** A node on crowded processors may let a stranger's handshake run out of time. */
  private WireClient dial(LiveMember member) throws IOException {
    KeyPair own = KeyPair.generate(new SecureRandom());
    for (int attempt = 1; ; attempt++) {
      try {
        return WireClient.dial(member.p2pPort(), network.pair(), own, Optional.empty());
      } catch (IOException e) {
        if (attempt == MOST_DIALS) {
          throw new IOException(
              member.name() + " took no connection in " + attempt + " attempts: " + e.getMessage(),
              e);
        }
      }
    }
  }

  private void follow(BlockWatch watch, Clients clients, int seconds) throws IOException {
    MonotonicClock clock = MonotonicClock.system();
    long end = clock.nanos() + Duration.ofSeconds(seconds).toNanos();
    while (clock.nanos() - end < 0) {
      watch.next(network.pair(), clients::included);
    }
  }

  private static void pause(Duration time) {
    try {
      Thread.sleep(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
