package org.alphadelta.actor.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.actor.UpgradeProtocol;
import org.alphadelta.actor.Watchdog;
import org.alphadelta.actor.chain.ChainPair;
import org.alphadelta.actor.chain.EvidenceKeeper;
import org.alphadelta.actor.chain.OpenRelays;
import org.alphadelta.actor.chain.PairLinks;
import org.alphadelta.actor.chain.TermLinks;
import org.alphadelta.actor.genesis.GenesisFetcher;
import org.alphadelta.actor.genesis.GenesisStore;
import org.alphadelta.actor.governance.CertificateAssembler;
import org.alphadelta.actor.governance.ChangeVoter;
import org.alphadelta.actor.governance.Governor;
import org.alphadelta.actor.governance.Ratifier;
import org.alphadelta.actor.peer.mesh.Peers;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.governance.ScheduledActivation;

/** The child actors that live as long as the node, whichever chains it runs. */
record NodeChildren(
    ActorRef<NodeJournal.Command> journal,
    ActorRef<GenesisStore.Command> genesisStore,
    ActorRef<GenesisFetcher.Command> fetcher,
    ActorRef<CertificateAssembler.Command> assembler,
    ActorRef<Peers.Command> peers,
    OpenRelays relays,
    ActorRef<Governor.Command> governor,
    ActorRef<Ratifier.Command> ratifier,
    ActorRef<ChangeVoter.Command> changeVoter,
    Optional<ActorRef<UpgradeProtocol.Command>> upgrade,
    Map<ChainKind, ActorRef<EvidenceKeeper.Command>> evidence) {
  NodeChildren {
    evidence = Map.copyOf(evidence);
  }

  /** The references through which each child actor sends notifications to the root actor. */
  record Listeners(
      ActorRef<GenesisStore.Notification> genesisStore,
      ActorRef<GenesisFetcher.Notification> fetcher,
      ActorRef<Governor.Notification> governor,
      ActorRef<Ratifier.Notification> ratifier,
      ActorRef<UpgradeProtocol.Notification> upgrade,
      ActorRef<EvidenceKeeper.Notification> evidence) {}

  /** Starts and watches all children. */
  static NodeChildren spawn(ActorContext<?> node, NodeSetup setup, Listeners listeners) {
    NodeEnvironment environment = setup.environment();
    ActorRef<Peers.Command> peers =
        node.spawn(
            Watchdog.watched(
                Peers.Command.class, "peers", Peers.create(setup.peers(), environment)),
            "peers");
    peers.tell(new Peers.SignFor(Optional.of(setup.firstTerm())));
    ActorRef<GenesisStore.Command> genesisStore =
        onDisk(
            node,
            GenesisStore.create(environment, peers, listeners.genesisStore()),
            "genesis-store");
    ActorRef<GenesisFetcher.Command> fetcher =
        spawnFetcher(
            node, setup, new GenesisFetcher.Links(listeners.fetcher(), peers, genesisStore));
    Optional<ActorRef<UpgradeProtocol.Command>> upgrade =
        setup
            .firstTerm()
            .upgrades()
            .behavior(listeners.upgrade(), environment)
            .map(behavior -> onDisk(node, behavior, "succession"));
    ActorRef<CertificateAssembler.Command> assembler =
        node.spawn(
            CertificateAssembler.create(genesisStore, upgrade, environment.keys()),
            "certificate-assembler");
    NodeChildren all =
        new NodeChildren(
            onDisk(node, NodeJournal.create(setup), "node-journal"),
            genesisStore,
            fetcher,
            assembler,
            peers,
            new OpenRelays(),
            spawnGovernor(
                node,
                setup,
                new Governor.Links(
                    listeners.governor(), genesisStore, upgrade, setup.environment().keys())),
            onDisk(
                node,
                Ratifier.create(listeners.ratifier(), setup.journaling(), assembler),
                "ratifier"),
            onDisk(node, ChangeVoter.create(environment, setup.journaling()), "change-voter"),
            upgrade,
            keepers(node, setup, listeners.evidence()));
    node.watch(peers);
    node.watch(assembler);
    all.evidence().values().forEach(node::watch);
    return all;
  }

  private static ActorRef<GenesisFetcher.Command> spawnFetcher(
      ActorContext<?> node, NodeSetup setup, GenesisFetcher.Links links) {
    return onDisk(
        node,
        GenesisFetcher.create(
            new GenesisFetcher.Joiner(
                setup.environment(),
                setup.follow(),
                GenesisFetcher.Start.of(setup.chains().retention()),
                setup.peers().peers().size()),
            setup.journaling(),
            links),
        "genesis");
  }

  private static ActorRef<Governor.Command> spawnGovernor(
      ActorContext<?> node, NodeSetup setup, Governor.Links links) {
    return onDisk(
        node, Governor.create(setup.environment(), setup.journaling(), links), "governor");
  }

  /** Returns the actors that a ChainPair talks to. {@code listener} receives its notifications. */
  PairLinks links(ActorRef<ChainPair.Notification> listener) {
    return new PairLinks(listener, peers, relays);
  }

  TermLinks termLinks() {
    return new TermLinks(
        evidence,
        (snapshot, submissions) -> {
          governor.tell(new Governor.Observe(snapshot, submissions));
          ratifier.tell(new Ratifier.Observe(snapshot));
          ScheduledActivation.of(snapshot)
              .ifPresent(height -> peers.tell(new Peers.Schedule(snapshot.pair(), height)));
        },
        upgrade);
  }

  /** Starts and watches an actor on the dispatcher for blocking disk access. */
  private static <T> ActorRef<T> onDisk(ActorContext<?> node, Behavior<T> behavior, String name) {
    ActorRef<T> actor =
        node.spawn(behavior, name, DispatcherSelector.fromConfig("adn-disk-dispatcher"));
    node.watch(actor);
    return actor;
  }

  /**
   * Asks the upgrade actor to retry unfinished upgrades. Returns false in a build without upgrade
   * code.
   */
  boolean retryUpgrade(UpgradeProtocol.Occasion occasion) {
    upgrade.ifPresent(to -> to.tell(new UpgradeProtocol.Retry(occasion)));
    return upgrade.isPresent();
  }

  private static Map<ChainKind, ActorRef<EvidenceKeeper.Command>> keepers(
      ActorContext<?> node, NodeSetup setup, ActorRef<EvidenceKeeper.Notification> to) {
    Map<ChainKind, ActorRef<EvidenceKeeper.Command>> keepers = new EnumMap<>(ChainKind.class);
    for (ChainKind kind : ChainKind.values()) {
      keepers.put(
          kind,
          node.spawn(
              EvidenceKeeper.create(kind, to, setup.environment().verifier(), setup.journaling()),
              "evidence-" + kind.label()));
    }
    return keepers;
  }
}
