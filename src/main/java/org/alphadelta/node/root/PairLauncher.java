package org.alphadelta.node.root;

import akka.actor.typed.ActorRef;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.bootstrap.GenesisFetcher;
import org.alphadelta.node.bootstrap.GenesisStore;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.pair.ChainPair;
import org.alphadelta.node.chain.pair.PairWiring;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Stop;
import org.alphadelta.node.voting.CertificateAssembler;
import org.alphadelta.protocol.genesis.FollowPolicy;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.PairStatus;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.chain.InheritedStores;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.disk.FileTree;

/**
 * Opens the node's chain pairs (an Alpha and a Delta chain each) and decides which of them is the
 * current one. After an upgrade, the old pair comes to rest beside the new pair. This class runs
 * inside the root actor.
 */
final class PairLauncher {
  private final ActorContext<Node.Command> node;
  private final NodeSetup setup;
  private final NodeEnvironment environment;
  private final NodeChildren children;
  private final OpenPairs pairs;

  private final StateMigrators migrators;
  private StartGate gate;
  private boolean searched;

  /** Starts the new Alpha of an upgrade that waits for the search for a snapshot. */
  private Optional<Runnable> afterSearch = Optional.empty();

  private Optional<GenesisPairId> searchedFor = Optional.empty();

  PairLauncher(
      ActorContext<Node.Command> node, NodeSetup setup, NodeChildren children, OpenPairs pairs) {
    this.node = node;
    this.setup = setup;
    this.environment = setup.environment();
    this.children = children;
    this.pairs = pairs;

    this.migrators =
        new StateMigrators(
            node, new ChainEnvironment(environment, setup.chains()), children.fetcher(), pairs);
    this.gate = StartGate.closed(children.validator().upgrade().isPresent());
  }

  OpenPairs pairs() {
    return pairs;
  }

  StateMigrators migrators() {
    return migrators;
  }

  /**
   * Records the last pair that this validator has started in an upgrade. A former validator may
   * have followed later upgrades as an observer, and dropped that pair.
   */
  void onUpgradeRecovered(Optional<GenesisPairId> last) {
    updateGateAndLaunchIfOpen(gate -> gate.withUpgradeRecovered(last.filter(id -> !isDropped(id))));
  }

  private boolean isDropped(GenesisPairId id) {
    return new ChainDirectory(environment.disk(), environment.home(), id).isDropped();
  }

  /** Records that the search for a snapshot of the upgraded chain has ended. */
  void onSnapshotSearchEnded() {
    searched = true;
    migrators.onSnapshotSearchEnded();
    updateGateAndLaunchIfOpen(UnaryOperator.identity());
    afterSearch.ifPresent(Runnable::run);
    afterSearch = Optional.empty();
  }

  /** Starts the new Alpha chain of an upgrade in which this validator takes part. */
  void startTargetAlpha(GenesisPair pair, List<SignedAttestation> attestations) {
    if (!searchedFor.equals(Optional.of(pair.id())) && mayPeersHavePruned(pair)) {
      afterSearch =
          Optional.of(
              () -> {
                searchedFor = Optional.of(pair.id());
                startTargetAlpha(pair, attestations);
              });
      children.fetcher().tell(new GenesisFetcher.FindState(pair));
      return;
    }
    if (followPolicy().statusOf(pair.id()) != PairStatus.LEFT) {
      makeCurrent(pair.id());
    }
    openPair(pair, attestations, false);
    children.fetcher().tell(new GenesisFetcher.Reconsider());
  }

  /**
   * Returns whether this node comes so late that its peers may have pruned the first blocks of new
   * chains. That is assumed if it has only the certificate, and not the activation block. For
   * chains that inherit their accounts, {@link StateMigrator} decides that.
   */
  private boolean mayPeersHavePruned(GenesisPair pair) {
    Retention retention = setup.chains().retention();

    return retention.blocks() > 0
        && !pair.alpha().header().inheritsAccounts()
        && !pairs.contains(pair.id())
        && !isDropped(pair.id())
        && migrators
            .activatedMillis(pair)
            .map(
                at ->
                    retention.mayPeersHavePruned(
                        setup.chains().clock().millis() - at, pair.alpha()))
            .orElseGet(
                () ->
                    environment
                        .trust()
                        .get()
                        .upgradesFromPinnedGeneration()
                        .findPrefixTo(pair.id())
                        .isPresent());
  }

  /**
   * Records that a condition for starting the chains has changed, and starts them once all
   * conditions in {@link StartGate} hold.
   */
  void updateGateAndLaunchIfOpen(UnaryOperator<StartGate> change) {
    gate = change.apply(gate);
    if (gate.isOpen() && pairs.current().isEmpty()) {
      StartGate.Start start =
          gate.chooseStart(ChainDirectory.readAllPairs(environment.disk(), environment.home()));
      if (!needsSnapshot(start)) {
        startChains(start);
      } else if (gate.verified().isPresent()) {
        children.fetcher().tell(new GenesisFetcher.FindState(start.pair()));
      }
    }
    if (pairs.current().isPresent()) {
      gate.verified()
          .filter(verified -> !pairs.contains(verified.pair().id()))
          .ifPresent(this::followUpgrade);
    }
  }

  /**
   * Returns whether the node must look for a state snapshot before it starts the chains that an
   * upgrade created. That is the case if the operator has deleted the new Alpha chain's directory
   * in order to restart from a snapshot. A node that was merely killed during the upgrade still has
   * the directory.
   */
  private boolean needsSnapshot(StartGate.Start start) {
    GenesisPairId id = start.pair().id();
    return start.upgraded()
        && !searched
        && setup.chains().retention().blocks() > 0
        && !new FileTree(environment.disk(), environment.home().chain(id, ChainKind.ALPHA))
            .existsAndIsNotEmptyMount()
        && gate.verified().filter(verified -> !id.isLaterThan(verified.pair().id())).isEmpty();
  }

  private void startChains(StartGate.Start start) {
    GenesisPairId id = start.pair().id();
    ChainDirectory directory = new ChainDirectory(environment.disk(), environment.home(), id);
    if (directory.isDropped()) {
      setup
          .stop()
          .accept(
              new Stop(
                  ExitCode.USAGE,
                  "This home has dropped the chains of "
                      + id
                      + ". Restore signing/certificates, or use the pin file of its newest chains."));
      return;
    }
    directory.createIfAbsent(start.pair());
    ChainPointer pointer = new ChainPointer(environment.disk(), environment.home());
    // The members after a validator change are not known before the chain is open.
    boolean mayVote =
        environment.validatorIn(start.pair().committee()).isPresent()
            || (environment.keys().isPresent()
                && environment
                    .trust()
                    .get()
                    .findTrustedBlockFrom(id.chain(ChainKind.ALPHA), 1)
                    .isPresent());
    // An archive may serve the old chains from a home that has been handed over.
    pointer.pointAtUnless(
        to -> setup.follow().isArchive() || start.mayKeepCurrentPairFile(to, mayVote), id);
    makeCurrent(id);
    for (GenesisPair pair : start.predecessors().reversed()) {
      openPair(pair, gate.attestations(pair.id()), true);
    }
    InheritedStores stores = new InheritedStores(environment.disk(), environment.home());
    openPair(
        start.pair(),
        gate.attestations(id),
        !start.upgraded() || stores.deltaWasStarted(start.pair()));
  }

  /**
   * Opens the chains of a newer genesis that this node learned of through upgrade certificates.
   * They become the current chains, unless the node already runs these chains or the chains of a
   * still later upgrade. The earlier chains stay open.
   */
  private void followUpgrade(GenesisFetcher.Verified later) {
    GenesisPairId id = later.pair().id();
    ChainDirectory directory = new ChainDirectory(environment.disk(), environment.home(), id);
    if (pairs.current().filter(id::isLaterThan).isPresent()) {
      LogCode.GENESIS_FOLLOWED.log(
          "switching to {}, which upgrade certificates prove to be the successor", id);
      directory.createIfAbsent(later.pair());
      new ChainPointer(environment.disk(), environment.home()).pointAt(id);
      makeCurrent(id);
    } else if (!directory.exists()) {
      return;
    }
    openPair(later.pair(), later.attestations(), true);
  }

  private void openPair(GenesisPair pair, List<SignedAttestation> attestations, boolean withDelta) {
    children.genesisStore().tell(new GenesisStore.Hold(pair, attestations));
    GenesisPairId id = pair.id();
    if (pairs.contains(id) || isDropped(id)) {
      return;
    }
    environment.trust().markCommitteePollPending(id);
    children.genesisStore().tell(new GenesisStore.CatchUp(pair, setup.peers().peers().size()));
    ActorRef<ChainPair.Command> ref =
        node.spawn(
            ChainPair.create(
                pair,
                followPolicy(),
                pairs.findLastAlphaHeight(id),
                new ChainEnvironment(environment, setup.chains()),
                new PairWiring(
                    node.messageAdapter(ChainPair.Notification.class, Node.FromPair::new),
                    children.peers(),
                    children.relays(),
                    children.validator().buildWiring(children.peers()))),
            "pair-" + id.directory(),
            DispatcherSelector.fromConfig("adn-agreement-dispatcher"));
    node.watch(ref);
    if (withDelta) {
      pairs.startDelta(id);
    }
    pairs.add(id, ref);
    children.validator().assembler().tell(new CertificateAssembler.Opened(id, ref));
    migrators.onPairOpened(pair);
  }

  private FollowPolicy followPolicy() {
    return environment.followPolicy(setup.follow(), pairs.current());
  }

  private void makeCurrent(GenesisPairId id) {
    pairs.setCurrent(id);
    pairs.actors().forEach(pair -> pair.tell(new ChainPair.Moved(followPolicy())));
    setup.runs().accept(id.network());
    children.peers().tell(new Peers.Run(id));
  }
}
