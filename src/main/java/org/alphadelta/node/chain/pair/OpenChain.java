package org.alphadelta.node.chain.pair;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.ChainSettings;
import org.alphadelta.node.chain.blocksync.BlockFetcher;
import org.alphadelta.node.chain.blocksync.BlockServer;
import org.alphadelta.node.chain.consensus.CompactSender;
import org.alphadelta.node.chain.consensus.Consensus;
import org.alphadelta.node.chain.consensus.HeldBlocks;
import org.alphadelta.node.chain.ledger.ChainLedger;
import org.alphadelta.node.chain.ledger.StoredChain;
import org.alphadelta.node.chain.mempool.Mempool;
import org.alphadelta.node.chain.mempool.TransactionRelay;
import org.alphadelta.node.metrics.ChainMetrics;
import org.alphadelta.node.metrics.RoundTimer;
import org.alphadelta.node.metrics.SignatureTally;
import org.alphadelta.node.p2p.Recipient;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Watchdog;
import org.alphadelta.protocol.consensus.engine.Engine;
import org.alphadelta.protocol.consensus.engine.EngineConfig;
import org.alphadelta.protocol.consensus.round.Proposers;
import org.alphadelta.protocol.consensus.signing.ChainSigning;
import org.alphadelta.protocol.consensus.signing.SafetyViolation;
import org.alphadelta.protocol.consensus.signing.SignState;
import org.alphadelta.protocol.consensus.signing.SignerChannel;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.StoredAlphaView;
import org.alphadelta.protocol.wire.Destination;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.signer.ChainChannel;
import org.alphadelta.signer.SignerChannels;
import org.alphadelta.storage.chain.ChainStart;
import org.alphadelta.storage.chain.InheritedStores;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;
import org.alphadelta.storage.disk.Underway;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.signing.FileConsensusLog;
import org.alphadelta.storage.signing.HomeStates;

/** A running chain: its block store and its actors. */
record OpenChain(
    LevelBlockStore store,
    ChainOrigin origin,
    ActorRef<Consensus.Command> consensus,
    Consensus.Blocks blocks,
    PeerSide peerSide) {

  /**
   * The actors that exchange blocks and transactions with peers. Only the relay shares threads with
   * consensus.
   */
  record PeerSide(
      ActorRef<BlockFetcher.Command> fetcher,
      ActorRef<BlockServer.Command> server,
      ActorRef<TransactionRelay.Command> relay) {}

  ActorRef<ChainLedger.Command> ledger() {
    return blocks.ledger();
  }

  ActorRef<Mempool.Command> mempool() {
    return blocks.mempool();
  }

  /**
   * A chain whose block store is open but whose actors have not started yet.
   *
   * @param alpha the Alpha blocks that this chain's blocks may refer to
   */
  record Loaded(LevelBlockStore store, ChainHead head, StoredAlphaView alpha) {}

  /**
   * Opens the block stores of Alpha and Delta, and starts each chain's actors as children of {@code
   * parent}.
   */
  record Opener(
      ActorContext<?> parent,
      GenesisPair pair,
      ChainEnvironment environment,
      ActorRef<Consensus.Notification> consensusListener,
      ActorRef<ChainLedger.Notification> ledgers) {

    OpenChain openAlpha() {

      Loaded loaded = load(ChainKind.ALPHA, Optional.empty());
      return runOrCloseStore(loaded.store(), () -> startActors(loaded));
    }

    /** Returns whether the accounts with which a chain starts are on disk. */
    boolean hasInitialAccountsOnDisk(ChainKind kind) {
      return !pair.of(kind).header().inheritsAccounts()
          || inheritedStores().hasStoreOrSnapshot(pair.id(), kind);
    }

    private InheritedStores inheritedStores() {
      return new InheritedStores(environment.node().disk(), environment.node().home());
    }

    /**
     * Opens a store in the background. Its first state may have millions of accounts, and other
     * chains must keep running while that state is built.
     *
     * @param alpha the pair's Alpha chain, if {@code kind} is Delta
     */
    LoadingChain loadInBackground(ChainKind kind, Optional<OpenChain> alpha) {
      Executor waiting = parent.getSystem().dispatchers().lookup(DispatcherSelector.blocking());
      return new LoadingChain(CompletableFuture.supplyAsync(() -> load(kind, alpha), waiting));
    }

    private Loaded load(ChainKind kind, Optional<OpenChain> above) {
      try (Underway opening = Underway.beginLongWork("the opening of a chain")) {
        return openStore(kind, above);
      }
    }

    private Loaded openStore(ChainKind kind, Optional<OpenChain> above) {
      inheritedStores().clearUnfinishedAndShareAccounts(pair, kind, above.map(OpenChain::store));
      LevelBlockStore store =
          LevelBlockStore.open(
              environment.node().disk(),
              environment.node().home().blocks(pair.id(), kind),
              environment.settings().retention(),
              damage -> ledgers.tell(new ChainLedger.Damaged(String.valueOf(damage.getMessage()))),
              environment.node().upkeep(),
              environment.node().diskWarnMib());
      SnapshotFiles files = new SnapshotFiles(environment.node().disk(), environment.node().home());
      ChainOrigin origin = new ChainStart(store, files).openOrInitialize(pair.id(), pair.of(kind));
      StoredAlphaView alpha =
          above
              .map(chain -> new StoredAlphaView(chain.origin(), chain.store()))
              .orElseGet(() -> new StoredAlphaView(origin, store));
      return runOrCloseStore(
          store, () -> new Loaded(store, ChainHead.restore(origin, store), alpha));
    }

    /**
     * Runs {@code opening}, and closes the block store if {@code opening} throws. A store that
     * stayed open could not be reopened by this process.
     */
    private static <T> T runOrCloseStore(LevelBlockStore store, Supplier<T> opening) {
      try {
        return opening.get();
      } catch (RuntimeException e) {
        store.close();
        throw e;
      }
    }

    /** Starts the chain's actors. */
    OpenChain startActors(Loaded loaded) {
      ChainHead head = loaded.head();
      Genesis genesis = pair.of(head.kind());
      loaded
          .store()
          .startMaintenance(
              () ->
                  LogCode.STORAGE_PRUNED.log(
                      "{} has deleted its old blocks and freed their disk space", head.chain()));
      Consensus.Blocks blocks =
          spawnLedgerAndMempool(new StoredChain(genesis, head, loaded.store(), loaded.alpha()));
      OpenChain chain =
          new OpenChain(
              loaded.store(),
              head.origin(),
              spawn(
                  Consensus.Command.class,
                  Consensus.create(
                      environment.node().processorDemand(),
                      () -> openEngine(head.origin(), blocks),
                      consensusListener),
                  "consensus",
                  head.kind(),
                  "adn-agreement-dispatcher"),
              blocks,
              spawnPeerActors(head, loaded.store(), blocks));
      environment.node().stores().add(head.chain(), loaded.store());
      return chain;
    }

    private Consensus.Blocks spawnLedgerAndMempool(StoredChain chain) {
      ChainKind kind = chain.head().kind();
      Duration emptyBlockInterval =
          ChainSettings.emptyBlockInterval(kind, chain.head().parameters());
      return new Consensus.Blocks(
          spawn(
              ChainLedger.Command.class,
              ChainLedger.create(environment, chain, ledgers),
              "ledger",
              kind,
              "adn-agreement-dispatcher"),
          spawn(
              Mempool.Command.class,
              Mempool.create(environment, emptyBlockInterval, Mempool.Timer.PRECISE),
              "mempool",
              kind,
              "adn-agreement-dispatcher"),
          environment.settings().heights());
    }

    private PeerSide spawnPeerActors(
        ChainHead head, LevelBlockStore store, Consensus.Blocks blocks) {
      ChainKind kind = head.kind();
      return new PeerSide(
          spawn(
              BlockFetcher.Command.class,
              BlockFetcher.create(environment, head, blocks.ledger(), consensusListener.narrow()),
              "fetcher",
              kind,
              "adn-serving-dispatcher"),
          spawn(
              BlockServer.Command.class,
              BlockServer.create(
                  kind,
                  store,
                  environment.node().processorDemand(),
                  environment.settings().serving(),
                  environment.monotonicClock()),
              "server",
              kind,
              "adn-serving-dispatcher"),
          spawn(
              TransactionRelay.Command.class,
              TransactionRelay.create(head.chain(), blocks.mempool(), environment.node()),
              "relay",
              kind,
              "adn-agreement-dispatcher"));
    }

    private <T> ActorRef<T> spawn(
        Class<T> type, Behavior<T> behavior, String name, ChainKind kind, String dispatcher) {
      String full = name + "-" + kind.label();
      ActorRef<T> actor =
          parent.spawn(
              Watchdog.watchActor(type, full, behavior),
              full,
              DispatcherSelector.fromConfig(dispatcher));
      parent.watch(actor);
      return actor;
    }

    /** Opens a chain's signing files. It may be called on any thread. */
    private Consensus.Setup openEngine(ChainOrigin origin, Consensus.Blocks blocks) {
      ChainId chain = origin.chain();
      Optional<ChainChannel> signer = openSignerChannel(origin);
      SignState state = signState(chain);
      FileConsensusLog log = openConsensusLog(chain.kind());
      var storage = new Engine.Storage(log, state, signer.map(SignerChannel.class::cast));
      ChainMetrics metrics = environment.node().metrics().chains();
      HeldBlocks held = new HeldBlocks();
      return new Consensus.Setup(
          new Engine(
              engineConfig(pair.of(chain.kind())),
              storage,
              environment.node().verifier(),
              held,
              environment.node().keys()),
          signer,
          blocks,
          new Consensus.Bodies(held, new CompactSender(), metrics),
          new SignatureTally(metrics, chain, environment::holdsKey),
          new RoundTimer(metrics, chain.kind(), environment.monotonicClock()),
          () -> {
            try {
              log.close();
            } finally {
              state.close();
            }
          });
    }

    /**
     * Writes the last signable height of a chain on which no engine runs, if it has a signing
     * state.
     */
    void writeLastSignableHeight(OpenChain open, long height) throws IOException, SafetyViolation {
      ChainId chain = open.origin().chain();
      SignState state = signState(chain);
      try {
        if (environment.node().keys().isPresent() && state.load().isPresent()) {
          new ChainSigning(
                  chain,
                  environment.node().keys().get(),
                  state,
                  openSignerChannel(open.origin()).orElseThrow(),
                  environment.settings().hasSiblings())
              .forbidSigningAbove(height);
        }
      } finally {
        state.close();
      }
    }

    private Optional<ChainChannel> openSignerChannel(ChainOrigin origin) {
      return SignerChannels.of(environment.node().keys())
          .map(channels -> channels.open(origin, environment.node().stores()::read));
    }

    private EngineConfig engineConfig(Genesis genesis) {
      ChainId chain = genesis.header().chain();
      return new EngineConfig(
          chain,
          committee ->
              environment
                  .settings()
                  .timeouts(chain.kind(), committee.parametersOr(genesis.parameters().chain())),
          Proposers.ROTATING,
          genesis.header().initialBlocksWithoutInterval(),
          environment.settings().timeouts(),
          environment.settings().hasSiblings(),
          readStayers());
    }

    /** Returns the validators that have stayed behind in the upgrade that began these chains. */
    private Set<PublicKey> readStayers() {
      return new CertificateStore(environment.node().disk(), environment.node().home())
          .readAll().stream()
              .filter(one -> UpgradeCertificates.successor(one.terms()).equals(pair.id()))
              .flatMap(one -> one.stayers().keys().stream())
              .collect(Collectors.toUnmodifiableSet());
    }

    /** An observer's engine never uses the result. */
    private SignState signState(ChainId chain) {
      NodeEnvironment node = environment.node();
      return node.signStates()
          .orElseGet(
              () ->
                  new HomeStates.Stubs(
                      node.disk(), node.home(), new ValidatorId(environment.settings().nodeKey())))
          .open(chain);
    }

    private FileConsensusLog openConsensusLog(ChainKind kind) {
      Path path = environment.node().home().consensusLog(pair.id(), kind);
      try {
        FileConsensusLog log = FileConsensusLog.open(environment.node().disk(), path);
        log.tornTail().ifPresent(torn -> LogCode.STORAGE_RECOVERED.log(torn.sentence()));
        return log;
      } catch (IOException e) {
        throw new UncheckedIOException("Cannot read the consensus log " + path, e);
      }
    }
  }

  /** Notifies the chain's actors of a new head. */
  void notifyNewHead(ChainLedger.Advanced now) {
    ChainHead head = now.view().head();
    now.own().forEach(vote -> consensus.tell(new Consensus.OwnSeen(vote)));
    mempool().tell(new Mempool.Advanced(now.view().state(), now.next(), now.included()));
    peerSide.fetcher().tell(new BlockFetcher.Advanced(head));
    if (head.height() > 0) {
      consensus.tell(new Consensus.Settled(head.height()));
    }
  }

  /** Notifies Delta's actors of a new final Alpha block, which Delta blocks may now reference. */
  void notifyAlphaAdvanced() {
    ledger().tell(new ChainLedger.AlphaAdvanced());
    peerSide.fetcher().tell(new BlockFetcher.AlphaAdvanced());
  }

  /**
   * Stops all actors but the block server, and the mempool, which {@link
   * PairWiring#serveBlocksOnly} retires. {@code head} is the chain's last block.
   */
  void switchToServingOnly(ActorContext<?> parent, ChainHead head) {
    peerSide
        .server()
        .tell(
            new BlockServer.Announce(
                new PeerMessage.ChainStatus(head.kind(), head.height(), head.hash(), 0)));
    parent.unwatch(mempool());
    for (ActorRef<?> actor : List.of(consensus, ledger(), peerSide.fetcher(), peerSide.relay())) {
      parent.unwatch(actor);
      parent.stop(actor);
    }
  }

  Recipient<?> blockServerRecipient() {
    return Recipient.of(
        Destination.BLOCK_SERVER,
        origin.genesis().kind(),
        peerSide.server(),
        BlockServer.Event::new);
  }

  /** Returns the actors that receive peer messages about this chain. */
  List<Recipient<?>> recipients() {
    ChainKind kind = origin.genesis().kind();
    return List.of(
        Recipient.of(Destination.BLOCK_FETCHER, kind, peerSide.fetcher(), BlockFetcher.Event::new),
        blockServerRecipient(),
        Recipient.of(Destination.MEMPOOL, kind, peerSide.relay(), TransactionRelay.Event::new),
        Recipient.of(Destination.CONSENSUS, kind, consensus, Consensus.Event::new));
  }
}
