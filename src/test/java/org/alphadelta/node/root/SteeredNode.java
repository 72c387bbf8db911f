package org.alphadelta.node.root;

import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.alphadelta.Records;
import org.alphadelta.core.Hash;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.node.chain.ChainSettings;
import org.alphadelta.node.p2p.NoPeers;
import org.alphadelta.node.p2p.PeerSettings;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.runtime.Stop;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.node.runtime.Watchdog;
import org.alphadelta.protocol.genesis.FollowRule;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.FileSignState;

/** A whole node of validator 1 on a real disk. The test plays its upgrade actor. */
final class SteeredNode implements AutoCloseable {
  static final KeyPair SELF = Actors.pair(1);

  final ActorTestKit kit;
  final ActorRef<Node.Command> guardian;

  /** Receives the node's commands to the upgrade actor. */
  final TestProbe<UpgradeProtocol.Command> told;

  private final Path directory;
  private final GenesisPairId first;
  private final CompletableFuture<ActorRef<UpgradeProtocol.Notification>> orders =
      new CompletableFuture<>();
  private volatile Optional<NetworkId> network = Optional.empty();

  /** Returns when the first pair runs; the home is prepared for the others too. */
  SteeredNode(Path directory, List<GenesisPair> pairs, Disk disk, Consumer<Stop> stop)
      throws IOException {
    this.directory = directory;
    this.kit = ActorSystemRun.inRealTime(directory);
    this.told = kit.createTestProbe();
    for (GenesisPair pair : pairs) {
      prepare(directory, pair);
    }
    GenesisPair first = pairs.getFirst();
    this.first = first.id();
    NodeSetup setup =
        setup(
            directory,
            first,
            disk,
            upgrades(told),
            running -> network = Optional.of(running),
            stop);
    this.guardian = kit.spawn(Node.create(withPeerAndFewBlocks(setup)));
    await().atMost(ActorSystemRun.PATIENCE).until(() -> running().equals(Optional.of(first.id())));
  }

  /**
   * Adds a peer that never responds. A node that was killed during an upgrade must not wait for a
   * snapshot.
   */
  private static NodeSetup withPeerAndFewBlocks(NodeSetup setup) {
    PeerSettings peers =
        Records.with(
            setup.peers(), "peers", Map.of(new ListenAddress("127.0.0.1", 2), Optional.empty()));
    ChainSettings chains =
        Records.with(setup.chains(), "retention", new Retention(1_000, 1_000, 500));
    return Records.with(Records.with(setup, "peers", peers), "chains", chains);
  }

  /** Sends a notification as the upgrade actor. */
  void order(UpgradeProtocol.Notification order) {
    orders.join().tell(order);
  }

  /** Returns the status after all earlier messages have been handled. */
  NodeStatus status() {
    TestProbe<NodeStatus> status = kit.createTestProbe();
    guardian.tell(new Node.Asked(new NodeQueries.AskStatus(status.getRef())));
    return status.receiveMessage();
  }

  Optional<GenesisPairId> running() {
    return status().pair();
  }

  /** Returns the network that was reported to the HTTP ports. */
  Optional<NetworkId> network() {
    return network;
  }

  FileSignState signState(GenesisPairId pair, ChainKind kind) {
    return Pairs.signState(directory, pair.chain(kind));
  }

  private UpgradeProtocol.Upgrades upgrades(TestProbe<UpgradeProtocol.Command> probe) {
    return (notifications, environment) -> upgrade(notifications, probe);
  }

  private Optional<Behavior<UpgradeProtocol.Command>> upgrade(
      ActorRef<UpgradeProtocol.Notification> notifications,
      TestProbe<UpgradeProtocol.Command> probe) {
    orders.complete(notifications);
    notifications.tell(new UpgradeProtocol.Recovered(Optional.of(first)));
    return Optional.of(
        Behaviors.receiveMessage(
            command -> {
              probe.getRef().tell(command);
              return Behaviors.same();
            }));
  }

  /** Returns the set-up of validator 1 without peers. */
  static NodeSetup setup(
      Path directory,
      GenesisPair first,
      Disk disk,
      UpgradeProtocol.Upgrades upgrades,
      Consumer<NetworkId> runs,
      Consumer<Stop> stop) {
    KeyPair nodeKey = KeyPair.generate(new SecureRandom());
    NodeEnvironment environment =
        Pairs.ofNewKey(
            new NodeEnvironment(
                disk,
                new HomeLayout(directory),
                TestChains.VERIFIER,
                Optional.of(SELF),
                Pairs.pins(first)));
    return new NodeSetup(
        environment,
        new FollowRule(
            true, Optional.of(new ValidatorId(SELF.publicKey())), network -> true, false),
        NoPeers.settings(nodeKey),
        Pairs.settings(nodeKey.publicKey()),
        ActorSystemRun.journaling(),
        upgrades,
        "test",
        "0",
        new NodeStart(Hash.of(new byte[Hash.LENGTH]), List::of, List.of()),
        Optional.empty(),
        List::of,
        new Watchdog(new HomeLayout(directory)),
        new AtomicReference<>(ValidatorNames.NONE),
        runs,
        stop);
  }

  @Override
  public void close() {
    kit.shutdownTestKit();
  }

  /** Creates the pair's directory and both signing states of validator 1. */
  static void prepare(Path directory, GenesisPair pair) throws IOException {
    new ChainDirectory(new FileDisk(), new HomeLayout(directory), pair.id()).createIfAbsent(pair);
    Pairs.serving(Pairs.machine(directory, Pairs.pins(pair), Optional.of(SELF)), pair.id());
  }
}
