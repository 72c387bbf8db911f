package org.alphadelta.node.root;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import org.alphadelta.node.bootstrap.GenesisFetcher;
import org.alphadelta.node.bootstrap.GenesisStore;
import org.alphadelta.node.chain.mempool.OpenRelays;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.runtime.AuditWriter;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Watchdog;

/** The child actors that serve the whole node, whichever chains it runs. */
record NodeChildren(
    ActorRef<NodeJournal.Command> journal,
    ActorRef<AuditWriter.Command> audit,
    ActorRef<GenesisStore.Command> genesisStore,
    ActorRef<GenesisFetcher.Command> fetcher,
    ActorRef<Peers.Command> peers,
    OpenRelays relays,
    ValidatorActors validator) {
  /** Starts and watches all children. */
  static NodeChildren spawn(ActorContext<Node.Command> node, NodeSetup setup) {
    NodeEnvironment environment = setup.environment();
    ActorRef<Peers.Command> peers =
        node.spawn(
            Watchdog.watchActor(
                Peers.Command.class, "peers", Peers.create(setup.peers(), environment)),
            "peers");
    node.watch(peers);
    ActorRef<GenesisStore.Command> genesisStore =
        spawnOnDiskDispatcher(
            node,
            GenesisStore.create(
                environment,
                peers,
                node.messageAdapter(GenesisStore.Notification.class, Node.FromGenesisStore::new)),
            "genesis-store");
    Behavior<GenesisFetcher.Command> fetcher =
        GenesisFetcher.create(
            new GenesisFetcher.Joiner(
                environment,
                setup.follow(),
                GenesisFetcher.Start.of(setup.chains().retention()),
                setup.peers().peers().size()),
            setup.journaling(),
            new GenesisFetcher.Links(
                node.messageAdapter(GenesisFetcher.Notification.class, Node.FromFetcher::new),
                peers,
                genesisStore));
    return new NodeChildren(
        spawnOnDiskDispatcher(node, NodeJournal.create(setup), "node-journal"),
        spawnAudit(node, setup),
        genesisStore,
        spawnOnDiskDispatcher(node, fetcher, "genesis"),
        peers,
        new OpenRelays(),
        ValidatorActors.spawn(node, setup, genesisStore));
  }

  /**
   * Starts and watches the audit's writer. It never blocks, so it need not wait for a disk thread.
   */
  private static ActorRef<AuditWriter.Command> spawnAudit(ActorContext<?> node, NodeSetup setup) {
    ActorRef<AuditWriter.Command> writer =
        node.spawn(AuditWriter.create(setup.journaling()), "audit");
    node.watch(writer);
    return writer;
  }

  /** Starts and watches an actor on the dispatcher for blocking disk access. */
  static <T> ActorRef<T> spawnOnDiskDispatcher(
      ActorContext<?> node, Behavior<T> behavior, String name) {
    ActorRef<T> actor =
        node.spawn(behavior, name, DispatcherSelector.fromConfig("adn-disk-dispatcher"));
    node.watch(actor);
    return actor;
  }
}
