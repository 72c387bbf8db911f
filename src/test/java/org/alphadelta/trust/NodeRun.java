package org.alphadelta.trust;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import com.google.common.collect.Maps;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.node.bootstrap.GenesisFetcher;
import org.alphadelta.node.bootstrap.GenesisStore;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.ChainSettings;
import org.alphadelta.node.chain.blocksync.SyncedChain;
import org.alphadelta.node.p2p.Recipient;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.runtime.MirroredHome;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.FollowRule;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.AlphaView;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.StoredAlphaView;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.sync.PairSnapshot;
import org.alphadelta.protocol.wire.Destination;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;

/**
 * One run of a {@link DurableNode}: the node's real actors for the genesis, the state and block
 * sync. This class stands in for the root actor and the sockets. It fails as soon as the actors
 * accept anything false.
 */
final class NodeRun {
  /** Every run begins long after the last true block. */
  private static final Instant STARTED = Instant.EPOCH.plus(Duration.ofDays(1));

  private final DurableNode victim;
  private final List<Remote> remotes;
  private final NamedRandom dice;
  private final int configured;
  private final VirtualActors actors;
  private final NodeEnvironment environment;
  private final ActorRef<Object> root;
  private final ActorRef<GenesisStore.Command> store;
  private final ActorRef<GenesisFetcher.Command> fetcher;

  /** The sessions for the running pair and, under the empty key, for the search. */
  private final Map<Optional<GenesisPairId>, List<Session>> sessions = new LinkedHashMap<>();

  private final List<Recipient<?>> chains = new ArrayList<>();
  private Optional<GenesisPairId> running = Optional.empty();
  private boolean searching;
  private boolean stopped;
  private String waitsFor = "";

  NodeRun(
      DurableNode victim, DurableNode.Settings settings, List<Remote> remotes, NamedRandom dice) {
    this.victim = victim;
    this.remotes = remotes;
    this.dice = dice;
    actors = new VirtualActors(dice.fork());
    environment =
        MirroredHome.withSigner(
            new NodeEnvironment(
                victim.disk(),
                DurableNode.HOME,
                TestChains.VERIFIER,
                settings.validator().map(Actors::pair),
                settings.pins()));
    victim.stores().forEach(environment.stores()::add);
    root = actors.listener(this::notified);
    store = actors.spawn(GenesisStore.create(environment, root.narrow(), root.narrow()));
    FollowRule rule =
        new FollowRule(
            settings.follows(),
            settings.validator().map(ValidatorId::new),
            settings.pins().network()::equals,
            false);
    configured =
        (int)
            remotes.stream()
                .filter(peer -> peer.identity().peerClass() != PeerClass.UNTRUSTED)
                .count();
    fetcher =
        actors.spawn(
            victim
                .journal()
                .fetcher(
                    new GenesisFetcher.Joiner(
                        environment,
                        rule,
                        settings.snapshots()
                            ? GenesisFetcher.Start.SNAPSHOT
                            : GenesisFetcher.Start.QUICKEST,
                        configured),
                    new GenesisFetcher.Links(root.narrow(), root.narrow(), store)));
    actors.settle();
  }

  NodeEnvironment environment() {
    return environment;
  }

  VirtualActors actors() {
    return actors;
  }

  void tell(GenesisStore.Command command) {
    store.tell(command);
    actors.settle();
  }

  /** Returns whether the node names rival histories, in a condition or in a safety stop. */
  boolean asksForPin() {
    return stopped || environment.trust().get().findDispute().isPresent();
  }

  boolean runs(GenesisPairId pair) {
    return running.equals(Optional.of(pair));
  }

  /** Runs for at most so many ticks, and returns whether the condition holds. */
  boolean runUntil(BooleanSupplier done, int ticks) {
    for (int i = 0; i < ticks && !stopped && !done.getAsBoolean(); i++) {
      dial();
      dice.shuffled(sessions.values().stream().flatMap(List::stream).toList())
          .forEach(Session::tick);
      actors.tick();
      victim.assertOnlyTrueBlocks();
    }
    return done.getAsBoolean();
  }

  void runFor(int ticks) {
    runUntil(() -> false, ticks);
  }

  private void dial() {
    List<Optional<GenesisPairId>> wanted = new ArrayList<>();
    running.ifPresent(pair -> wanted.add(running));
    if (searching) {
      wanted.add(Optional.empty());
    }
    sessions.entrySet().stream()
        .filter(one -> !wanted.contains(one.getKey()))
        .forEach(one -> one.getValue().forEach(Session::close));
    sessions.keySet().retainAll(wanted);
    wanted.forEach(
        pair ->
            sessions.computeIfAbsent(
                pair,
                key -> remotes.stream().map(remote -> new Session(this, remote, pair)).toList()));
  }

  List<Recipient<?>> recipients(Optional<GenesisPairId> pair) {
    List<Recipient<?>> all = new ArrayList<>();
    if (pair.isEmpty()) {
      all.add(Recipient.of(Destination.GENESIS_SEARCH, fetcher, GenesisFetcher.Event::new));
    } else if (pair.equals(running)) {
      all.addAll(chains);
    }
    all.add(Recipient.of(Destination.GENESIS_STORE, store, GenesisStore.Event::new));
    return all;
  }

  private void notified(Object notification) {
    switch (notification) {
      case Peers.Bootstrap search -> searching = search.to().isPresent();
      case GenesisFetcher.Verified genesis -> open(genesis.pair(), genesis.attestations());
      case GenesisFetcher.InheritanceFound found -> inherited(found);
      case GenesisFetcher.Contradicted contradicted -> safetyStop(contradicted.reason());
      case GenesisFetcher.Progress progress -> waitsFor = progress.sentence();
      case GenesisStore.Awaiting awaiting -> waitsFor = awaiting.what().orElse("");
      case GenesisStore.CertificatesContradict rivals -> stopped = true;
      default -> {}
    }
  }

  private static void safetyStop(String reason) {
    throw new AssertionError("safety stop: " + reason);
  }

  /**
   * Opens the chains of a pair from their stores, a snapshot, the genesis or inherited accounts.
   */
  void open(GenesisPair pair, List<SignedAttestation> attestations) {
    PairVersion real =
        victim
            .truth()
            .find(pair.id())
            .orElseThrow(() -> new AssertionError("accepted the false genesis " + pair.id()));
    new ChainDirectory(victim.disk(), DurableNode.HOME, pair.id()).createIfAbsent(pair);
    new ChainPointer(victim.disk(), DurableNode.HOME).pointAt(pair.id());
    store.tell(new GenesisStore.Hold(pair, attestations));
    environment.trust().markCommitteePollPending(pair.id());
    store.tell(new GenesisStore.CatchUp(pair, configured));
    Optional<PairSnapshot> snapshot =
        new SnapshotFiles(victim.disk(), DurableNode.HOME).readDownloaded(pair.id());
    for (ChainVersion chain : real.chains()) {
      if (victim.stores().containsKey(chain.id())) {
        continue;
      }
      Optional<Header> first = snapshot.map(both -> both.of(chain.id().kind()).header());
      first.ifPresent(header -> victim.assertTrue(header, "began with"));
      if (first.isEmpty() && real.inherits()) {
        fetcher.tell(new GenesisFetcher.FindInheritance(pair, chain.id().kind(), root.narrow()));
      } else {
        victim.store(chain.upTo(first.map(Header::height).orElse(0L)));
      }
    }
    sync(real);
  }

  private void inherited(GenesisFetcher.InheritanceFound found) {
    PairVersion real = victim.truth().find(found.pair()).orElseThrow();
    ChainVersion chain = real.of(found.proof().kind());
    assertThat(found.proof().root())
        .as("the accounts that %s inherits", chain.id())
        .isEqualTo(chain.origin().state().accountsRoot());
    victim.store(chain.upTo(0));
    sync(real);
  }

  private void sync(PairVersion real) {
    List<ChainStore> both =
        real.chains().stream()
            .flatMap(chain -> Stream.ofNullable(victim.stores().get(chain.id())))
            .toList();
    if (both.size() < 2 || running.filter(pair -> !real.id().isLaterThan(pair)).isPresent()) {
      return;
    }
    running = Optional.of(real.id());
    chains.clear();
    ChainSettings settings =
        Pairs.settings(
            Keyring.BENEFICIARY,
            1,
            () -> STARTED.plusMillis(actors.millis()),
            () -> actors.millis() * 1_000_000);
    AlphaView alpha = new StoredAlphaView(real.alpha().origin(), both.getFirst());
    for (ChainStore blocks : both) {
      ChainHead head = blocks.head();
      environment.stores().add(head.chain(), blocks);
      SyncedChain chain = new SyncedChain(real.pair().of(head.kind()), head, blocks, alpha);
      ActorRef<Object> actor =
          actors.spawn(
              chain.create(new ChainEnvironment(environment, settings), NodeRun::safetyStop));
      chains.add(Recipient.of(Destination.BLOCK_FETCHER, head.kind(), actor, event -> event));
    }
  }

  @Override
  public String toString() {
    return "a node with "
        + Maps.transformValues(victim.stores(), ChainStore::height)
        + " that last reported '"
        + waitsFor
        + "'";
  }
}
