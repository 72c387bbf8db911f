package org.alphadelta.chaos;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.NodeTls;
import org.alphadelta.node.bootstrap.GenesisFetcher;
import org.alphadelta.node.bootstrap.GenesisStore;
import org.alphadelta.node.p2p.HeapShare;
import org.alphadelta.node.p2p.PeerInterceptor;
import org.alphadelta.node.p2p.PeerSettings;
import org.alphadelta.node.p2p.SentrySettings;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.FollowRule;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.wire.ListenAddress;

/**
 * Runs only the parts of a node that fetch the genesis: connections, genesis store and fetcher. It
 * uses real time and real sockets.
 */
public final class SocketJoiner implements AutoCloseable {
  private final ActorTestKit kit;
  private final TestProbe<GenesisFetcher.Notification> node;
  private GenesisFetcher.Progress last =
      new GenesisFetcher.Progress(0, 0, "", false, List.of(), List.of());

  public SocketJoiner(Path home, Pins pins, List<ListenAddress> peers) {
    this(home, pins, peers, false);
  }

  /** Starts a joiner. {@code snapshots} selects whether it starts from a peer's state snapshot. */
  SocketJoiner(Path home, Pins pins, List<ListenAddress> peers, boolean snapshots) {
    this.kit = ActorSystemRun.inRealTime(home);
    this.node = kit.createTestProbe();
    NodeEnvironment environment = Pairs.machine(home, pins, Optional.empty());
    ActorRef<Peers.Command> connections =
        kit.spawn(Peers.create(settings(peers), environment), "peers");
    ActorRef<GenesisStore.Command> store =
        kit.spawn(
            GenesisStore.create(
                environment,
                connections,
                kit.<GenesisStore.Notification>createTestProbe().getRef()),
            "genesis-store");
    kit.spawn(
        GenesisFetcher.create(
            new GenesisFetcher.Joiner(
                environment,
                new FollowRule(true, Optional.empty(), network -> true, false),
                snapshots ? GenesisFetcher.Start.SNAPSHOT : GenesisFetcher.Start.GENESIS,
                1),
            ActorSystemRun.journaling(),
            new GenesisFetcher.Links(node.getRef(), connections, store)),
        "genesis");
  }

  private static PeerSettings settings(List<ListenAddress> peers) {
    KeyPair nodeKey = KeyPair.generate(new SecureRandom());
    Map<ListenAddress, Optional<PublicKey>> dialed = new LinkedHashMap<>();
    peers.forEach(peer -> dialed.put(peer, Optional.empty()));
    return new PeerSettings(
        nodeKey,
        NodeTls.of(nodeKey),
        new ListenAddress("127.0.0.1", 1),
        Optional.empty(),
        dialed,
        SentrySettings.NONE,
        new HeapShare(1L << 30, 40, peers.size() + 1),
        Duration.ofSeconds(30),
        Duration.ofSeconds(60),
        "test",
        InstantSource.system(),
        MonotonicClock.system(),
        PeerInterceptor.NONE);
  }

  /** Waits for the next notification of this type, and records progress reports meanwhile. */
  public <T extends GenesisFetcher.Notification> T awaits(Class<T> type, Duration patience) {
    long end = System.nanoTime() + patience.toNanos();
    while (true) {
      GenesisFetcher.Notification next =
          node.receiveMessage(Duration.ofNanos(Math.max(1, end - System.nanoTime())));
      if (next instanceof GenesisFetcher.Progress progress) {
        last = progress;
      }
      if (type.isInstance(next)) {
        return type.cast(next);
      }
    }
  }

  /** Waits for a progress message that starts with this text, and returns it. */
  public String awaitsProgress(String beginning, Duration patience) {
    awaitsProgress(progress -> progress.sentence().startsWith(beginning), patience);
    return last.sentence();
  }

  /** Waits for a progress report that passes a test. */
  void awaitsProgress(Predicate<GenesisFetcher.Progress> wanted, Duration patience) {
    long end = System.nanoTime() + patience.toNanos();
    while (!wanted.test(last)) {
      awaits(GenesisFetcher.Progress.class, Duration.ofNanos(end - System.nanoTime()));
    }
  }

  /** Returns whether only progress reports arrive within this time. */
  public boolean staysUnverified(Duration time) {
    long end = System.nanoTime() + time.toNanos();
    while (System.nanoTime() < end) {
      try {
        awaits(GenesisFetcher.Verified.class, Duration.ofNanos(end - System.nanoTime()));
        return false;
      } catch (AssertionError silent) {
        // The time is over.
      }
    }
    return true;
  }

  @Override
  public void close() {
    kit.shutdownTestKit();
  }
}
