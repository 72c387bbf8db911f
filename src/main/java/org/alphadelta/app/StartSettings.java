package org.alphadelta.app;

import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import com.google.common.collect.Iterables;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.alphadelta.cli.CliContext;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.NodeTls;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.cluster.ClusterTls;
import org.alphadelta.node.cluster.Membership;
import org.alphadelta.node.cluster.MembershipSettings;
import org.alphadelta.node.cluster.Siblings;
import org.alphadelta.node.config.ClusterKeys;
import org.alphadelta.node.config.ConfigKeys;
import org.alphadelta.node.config.MachineAddress;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.config.PeerAddress;
import org.alphadelta.node.config.Settings;
import org.alphadelta.node.health.MachineReports;
import org.alphadelta.node.p2p.HeapShare;
import org.alphadelta.node.p2p.PeerSettings;
import org.alphadelta.node.p2p.SentrySettings;
import org.alphadelta.node.serial.AdnSerialization;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.leveldb.LevelEngine;

/** Translates a node's configuration into settings for peers, consensus and the actor system. */
record StartSettings(CliContext context, NodeConfig config, KeyPair nodeKey) {
  private static final Duration HANDSHAKE = Duration.ofSeconds(10);
  private static final Duration SILENCE = Duration.ofSeconds(30);

  static HeapShare heapShare(NodeConfig config) {
    return new HeapShare(
        Runtime.getRuntime().maxMemory(),
        config.settings().get(ConfigKeys.P2P_MEMORY),
        config.settings().get(ConfigKeys.P2P_MAX_PEERS));
  }

  PeerSettings peerSettings(int port, NodeTls tls, NodeWiring wiring) {
    Map<ListenAddress, Optional<PublicKey>> named = new LinkedHashMap<>();
    List<PeerAddress> sentries = config.settings().get(ConfigKeys.P2P_SENTRIES);
    for (PeerAddress peer : Iterables.concat(config.p2p().peers(), sentries)) {
      named.put(peer.address(), peer.nodeKey());
    }
    return new PeerSettings(
        nodeKey,
        tls,
        new ListenAddress(BindHosts.forPeers(config), port),
        config.p2p().advertisedAddress(port),
        named,
        new SentrySettings(
            sentries.stream()
                .flatMap(sentry -> sentry.nodeKey().stream())
                .collect(Collectors.toSet()),
            Set.copyOf(config.settings().get(ConfigKeys.P2P_GUARDED_PEERS))),
        heapShare(config),
        HANDSHAKE,
        SILENCE,
        "adn " + context.build().version() + " " + context.build().kind(),
        wiring.clock(),
        MonotonicClock.system(),
        wiring.peers());
  }

  /** Prepares the contact with this machine's siblings. It opens no port, and resolves no name. */
  Siblings siblings(NodeTls tls) {
    MachineAddress own = config.requireOwnMachine();
    checkListedNodeKey(config, nodeKey).ifPresent(why -> LogCode.CLUSTER_MEMBERSHIP.log("{}", why));
    int dialed = own.address().port();
    int bound = config.settings().get(ClusterKeys.PORT);
    MembershipSettings membership =
        new MembershipSettings(
            own.address().host(),
            BindHosts.forSiblings(config),
            bound == 0 ? dialed : bound,
            dialed);
    Set<PublicKey> accepted =
        config.siblings().stream().map(MachineAddress::nodeKey).collect(Collectors.toSet());
    ActorSystemSetup setup =
        ActorSystemSetup.create(
            AdnSerialization.ofMessages(), new ClusterTls.Identity(tls, accepted));
    List<String> names = config.machines().stream().map(MachineAddress::name).toList();
    return new Siblings(
        config.siblings(),
        new MachineReports(own.name(), names, MonotonicClock.system()),
        directory -> Membership.createLink(membership, setup, directory),
        MonotonicClock.system());
  }

  /** Returns why this machine's siblings would refuse its node key, or empty if they accept it. */
  static Optional<String> checkListedNodeKey(NodeConfig config, KeyPair nodeKey) {
    MachineAddress own = config.requireOwnMachine();
    return own.nodeKey().equals(nodeKey.publicKey())
        ? Optional.empty()
        : Optional.of(
            "adn.cluster.addresses lists another node key for "
                + own.name()
                + ", so the siblings will refuse this node. Restore that machine's keys/, or use 'adn cluster add --replace'.");
  }

  static Retention retention(Settings settings) {
    return Retention.of(
            settings.get(ConfigKeys.KEPT_STATES),
            settings.get(ConfigKeys.KEPT_BLOCKS),
            settings.get(ConfigKeys.SNAPSHOT_HEIGHTS))
        .withCertificatesFor(settings.get(ConfigKeys.KEPT_CERTIFICATES));
  }

  /**
   * Returns a hash of all effective configuration values. It is journaled at each start, so the
   * journal shows when the configuration has changed.
   */
  Hash digest() {
    return Sha256.plain(
        Bytes.utf8(
            config.settings().entries().stream()
                .map(entry -> entry.key() + " = " + entry.shown() + "\n")
                .collect(Collectors.joining())));
  }

  /** Returns the keys whose values have changed since the last call for this home. */
  List<String> storeAndListChangedKeys() {
    return new SettingsMemory(config.home().root().resolve("run/settings"))
        .storeAndListChanges(config.settings().entries());
  }

  ActorSystemSetup actorSystemSetup(HomeLayout home) {
    Map<String, Object> values = new LinkedHashMap<>();
    values.put("akka.persistence.journal.leveldb.dir", home.journal().toString());
    values.put(
        "akka.persistence.journal.leveldb.native", LevelEngine.current() == LevelEngine.NATIVE);
    return ActorSystemSetup.create(bootstrap(values), AdnSerialization.ofEvents(context.codecs()));
  }

  /**
   * Returns the setup for a node's actor system. The settings in {@code values} override those in
   * {@code adn-akka.conf}.
   */
  private static BootstrapSetup bootstrap(Map<String, Object> values) {
    Config akka =
        ConfigFactory.parseMap(values)
            .withFallback(ConfigFactory.parseResources("adn-akka.conf"))
            .withFallback(readLibraryDefaults())
            .resolve();
    return BootstrapSetup.create(akka).withClassloader(UsedLibraries.OF_NODE);
  }

  /** Parses the defaults of Akka. The library keeps them for the next call. */
  static Config readLibraryDefaults() {
    return ConfigFactory.defaultReferenceUnresolved(UsedLibraries.OF_NODE);
  }
}
