package org.alphadelta.node.bootstrap;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.core.Cid;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.bootstrap.GenesisFetcher.Command;
import org.alphadelta.node.bootstrap.GenesisFetcher.Contradicted;
import org.alphadelta.node.bootstrap.GenesisFetcher.FindInheritance;
import org.alphadelta.node.bootstrap.GenesisFetcher.InheritanceFound;
import org.alphadelta.node.bootstrap.GenesisFetcher.Joiner;
import org.alphadelta.node.bootstrap.GenesisFetcher.Links;
import org.alphadelta.node.bootstrap.GenesisFetcher.NeedsPeers;
import org.alphadelta.node.bootstrap.GenesisFetcher.Notification;
import org.alphadelta.node.bootstrap.GenesisFetcher.Verified;
import org.alphadelta.node.home.MainnetHandover;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.Recipient;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.protocol.genesis.DoubleAttestation;
import org.alphadelta.protocol.genesis.GenesisEvent;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisState;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.Succession;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.wire.Destination;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.signer.MissedUpgrade;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * The state machine with which a node obtains its genesis and its initial chain state. It runs
 * inside {@link GenesisFetcher}, which journals the events of each returned {@link Step}.
 *
 * <pre>
 * Starting        -> Searching        the cache is empty, damaged or outdated
 *                 -> AwaitingUpgrade  the cache holds the imported genesis of an upgrade
 *                 -> Accepting        the cache holds any other valid genesis
 *                 -> Stopped          the pin file rules out an upgrade that the node has followed
 * Searching       -> Polling          the attested pair is complete and valid
 * AwaitingUpgrade -> Polling          the same, or peers have proven the upgrade
 * Polling         -> Accepting        no peer has contradicted the pair's history in time
 *                 -> Searching        a peer has
 * Accepting       -> FetchingState    journaled; a snapshot or the accounts must be fetched
 *                 -> Done             journaled; nothing is missing
 *                 -> Stopped          the journal or the signing files forbid this genesis
 * FetchingState   -> Done             the initial state is on disk
 *                 -> Stopped          the accounts match their root, but are invalid
 * Done            -> FetchingState    chains that an upgrade created need a snapshot
 * </pre>
 *
 * <p>In any phase but Starting and Stopped, upgrade certificates may lead to another generation.
 * The next phase is Done if the node already runs that generation or a later one, and otherwise
 * Searching. A node without chains goes to Stopped if its signer has moved to mainnet.
 */
final class GenesisBootstrap {
  /** The events to journal, and the action to run once they are durable. */
  record Step(List<GenesisEvent> events, Consumer<GenesisState> then) {
    static final Step NONE = run(() -> {});

    static Step run(Runnable action) {
      return new Step(List.of(), after -> action.run());
    }
  }

  private sealed interface Phase {}

  /** A phase in which attestations still count. A rival pair can thus stop the acceptance. */
  private sealed interface Unaccepted extends Phase {}

  private record Starting() implements Phase {}

  private record Searching() implements Unaccepted {}

  /** The search runs too, because attestations prove an upgrade just as well. */
  private record AwaitingUpgrade(Verified genesis, Optional<String> lacks) implements Unaccepted {}

  /** Accepting a genesis is final, so peers are first polled for rival histories. */
  private record Polling(Verified genesis) implements Unaccepted {}

  /** Lasts only while the node waits for its remote signer's attestation. */
  private record Accepting(Verified genesis) implements Unaccepted {}

  /** {@code reply} is sent to the node once the state is on disk. */
  private record FetchingState(Verified genesis, Notification reply) implements Phase {}

  private record Done() implements Phase {}

  /** The node has been told to exit. */
  private record Stopped() implements Phase {}

  private static final Duration TICK = Duration.ofMillis(ParameterRequests.TICK_MILLIS);

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final Links links;
  private final NodeEnvironment environment;
  private final FollowedSuccession succession;
  private final GenesisAcceptance acceptance;
  private final GenesisSearch search;
  private final AwaitedState state;
  private final ActorRef<InheritanceFound> inheritances;

  /** The chains whose inherited accounts are being fetched, with the actors that wait for them. */
  private final SetMultimap<ChainId, ActorRef<InheritanceFound>> heirs =
      LinkedHashMultimap.create();

  private Phase phase = new Starting();

  /** The newest pair that the node has been told to run. */
  private Optional<GenesisPairId> running = Optional.empty();

  GenesisBootstrap(
      ActorContext<Command> context, TimerScheduler<Command> timers, Joiner joiner, Links links) {
    this.context = context;
    this.timers = timers;
    this.links = links;
    this.environment = joiner.environment();
    this.succession = new FollowedSuccession(environment, joiner.rule());
    this.acceptance = new GenesisAcceptance(environment);
    this.search = new GenesisSearch(environment.pins());
    this.state =
        new AwaitedState(
            joiner,
            context.messageAdapter(StateFetcher.Fetched.class, GenesisFetcher.StateFetched::new));
    this.inheritances =
        context.messageAdapter(InheritanceFound.class, GenesisFetcher.Inherited::new);
    links.genesisStore().tell(new GenesisStore.Subscribe(context.getSelf()));
  }

  Step handle(GenesisState journal, Command command) {
    return switch (command) {
      case GenesisFetcher.Begin begin -> startFromCache(journal);
      case GenesisFetcher.TickDue due -> tick(journal);
      case GenesisFetcher.FollowSigner(MissedUpgrade upgrade) ->
          Step.run(() -> storeMissedUpgrade(upgrade));
      case GenesisFetcher.Reconsider changed -> reselectGeneration(journal);
      case GenesisFetcher.Event(PeerConnection.Event event) -> Step.run(() -> onEvent(event));
      case GenesisFetcher.Checked(CheckedAttestations checked) ->
          onAttestationsChecked(journal, checked);
      case GenesisFetcher.Accuse(DoubleAttestation evidence) ->
          evidence.verify(environment.verifier())
              ? journalEvidence(journal, List.of(evidence))
              : Step.NONE;
      case GenesisFetcher.Upgraded(Optional<String> lacks) ->
          Step.run(() -> onUpgradeProofStatus(lacks));
      case GenesisFetcher.StateFetched(StateFetcher.Fetched fetched) ->
          phase instanceof Polling(Verified genesis)
                  && genesis.pair().alpha().hash().equals(fetched.root())
              ? onHistoryPolled(journal, genesis)
              : Step.run(() -> onStateFetched(fetched));
      case GenesisFetcher.FindState(GenesisPair upgraded) -> Step.run(() -> onFindState(upgraded));
      case FindInheritance find -> Step.run(() -> onFindInheritance(find));
      case GenesisFetcher.Inherited(InheritanceFound found) ->
          Step.run(() -> onInheritanceFound(found));
    };
  }

  private Step startFromCache(GenesisState journal) {
    Optional<String> misled = succession.findRevokedUpgrade(journal);
    if (misled.isPresent()) {
      return Step.run(() -> stopNode(misled.get()));
    }
    journal
        .findAcceptance(environment.pins().network(), environment.pins().generation())
        .ifPresent(
            event ->
                environment
                    .trust()
                    .updateAndSave(known -> known.withAcceptedGenesis(event.pair())));
    succession.reselectGenerationToJoin();
    search.startSearch(succession.joinedSuccession());
    publishEvidence(journal);
    return switch (new CachedGenesisCheck(environment, succession).readAndVerify(journal)) {
      case CachedGenesisCheck.Usable(Verified genesis) ->
          needsUpgradeProof(genesis)
              ? Step.run(() -> requestUpgradeProof(genesis))
              : acceptGenesis(journal, genesis);
      case CachedGenesisCheck.Missing(String why) ->
          Step.run(() -> enterPhaseAndDial(new Searching(), why));
      case CachedGenesisCheck.Damaged(String reason) ->
          new Step(
              journal.quarantineEvents(succession.joinedSuccession().newestPins(), reason),
              after -> enterPhaseAndDial(new Searching(), "the cache was damaged"));
    };
  }

  /** Returns whether this is the imported genesis of an upgrade that may never take place. */
  private boolean needsUpgradeProof(Verified genesis) {
    return genesis.source() == GenesisSource.IMPORT
        && genesis.pair().alpha().header().predecessor().isPresent()
        && !new ChainDirectory(environment.disk(), environment.home(), genesis.pair().id())
            .exists();
  }

  private void requestUpgradeProof(Verified genesis) {
    links.genesisStore().tell(new GenesisStore.AwaitUpgrade(genesis.pair(), context.getSelf()));
    enterPhaseAndDial(
        new AwaitingUpgrade(genesis, Optional.empty()),
        "the imported genesis needs proof that its upgrade took place");
  }

  private void onUpgradeProofStatus(Optional<String> lacks) {
    if (phase instanceof AwaitingUpgrade awaiting) {
      phase = new AwaitingUpgrade(awaiting.genesis(), lacks);
      reportProgress();
      if (lacks.isEmpty()) {
        startHistoryPoll(awaiting.genesis());
      }
    }
  }

  /**
   * Stores the files with which open source chains carry out the upgrade. A home without chains has
   * nothing to leave, and could not fetch the mainnet genesis from peers.
   */
  private void storeMissedUpgrade(MissedUpgrade upgrade) {
    GenesisPair target = upgrade.target();
    Disk disk = environment.disk();
    HomeLayout home = environment.home();
    if (environment
        .pins()
        .isBeforePinnedGeneration(UpgradeCertificates.source(upgrade.certificate()))) {
      return;
    }
    if (!succession.isProven(target.id())) {
      links.genesisStore().tell(new GenesisStore.Certified(List.of(upgrade.certificate())));
    } else if (running.isPresent() || disk.exists(home.currentPairFile())) {
      Stream.of(target.alpha(), target.delta())
          .filter(genesis -> !disk.exists(home.parameters(new Cid(genesis.header().parameters()))))
          .map(
              genesis ->
                  new GenesisStore.Pin(
                      genesis.parameters(), RequestDeadline.NEVER, context.getSystem().ignoreRef()))
          .forEach(links.genesisStore()::tell);
    } else if (target.id().network() == MainnetHandover.TARGET
        && upgrade.isSourceClosed()
        && !(phase instanceof Starting || phase instanceof Stopped)) {
      var unused = environment.signStates().orElseThrow().tryCreate(target.id(), false);
      MainnetHandover.moveEmptyHome(disk, home, target);
      phase = new Stopped();
      links.node().tell(new GenesisFetcher.HandedOver(upgrade.certificate().proposal()));
    }
  }

  private Step tick(GenesisState journal) {
    if (phase instanceof Accepting(Verified genesis)) {
      return acceptGenesis(journal, genesis);
    }
    if (phase instanceof Unaccepted) {
      search.tick();
      pollHistoryIfGenesisFound();
    }
    return Step.NONE;
  }

  private void onEvent(PeerConnection.Event event) {
    switch (event) {
      case PeerConnection.Opened(PeerConnection peer) -> search.onPeerConnected(peer);
      case PeerConnection.Closed(PeerConnection peer) -> search.onPeerDisconnected(peer);
      case PeerConnection.Received received -> onPeerMessage(received);
    }
  }

  private void onPeerMessage(PeerConnection.Received received) {
    if (phase instanceof Unaccepted
        && received.message() instanceof GenesisMessage.Attestations offer) {
      List<SignedAttestation> news =
          search.admitForVerification(received.connection(), offer.attestations());
      if (!news.isEmpty()) {
        CheckedAttestations.verifyInBackground(
            environment.checks(), received, news, context.getSelf(), GenesisFetcher.Checked::new);
        return;
      }
    }
    passToSearch(received);
  }

  private Step onAttestationsChecked(GenesisState journal, CheckedAttestations checked) {
    List<DoubleAttestation> evidence = List.of();
    if (phase instanceof Unaccepted) {
      evidence =
          search.tallyAttestations(
              checked.sender(), checked.validAndForged(), environment.verifier());
      search
          .attestedPairs()
          .forEach(
              pair -> environment.trust().updateAndSave(known -> known.withAttestedGenesis(pair)));
    }
    passToSearch(checked.message());
    return journalEvidence(journal, evidence);
  }

  /** Gives the search the headers or the file in a message, and acknowledges that message. */
  private void passToSearch(PeerConnection.Received received) {
    if (phase instanceof Unaccepted) {
      if (received.message() instanceof GenesisMessage.Attestations offer) {
        search.onHeaders(offer.headers());
      } else if (received.message() instanceof GenesisMessage.ParametersResponse file) {
        search.onParametersResponse(received.connection(), file);
      }
      reportProgress();
      pollHistoryIfGenesisFound();
    }
    received.acknowledge();
  }

  private Step journalEvidence(GenesisState journal, List<DoubleAttestation> evidence) {
    List<GenesisEvent> events = journal.evidenceEvents(evidence);
    return events.isEmpty() ? Step.NONE : new Step(events, this::publishEvidence);
  }

  private void publishEvidence(GenesisState journal) {
    links.node().tell(new GenesisFetcher.AttestedTwice(journal.doubleAttestations()));
    links.genesisStore().tell(new GenesisStore.Contradicted(journal.doubleAttestations()));
  }

  private void pollHistoryIfGenesisFound() {
    if (phase instanceof Searching || phase instanceof AwaitingUpgrade) {
      search.verifiedGenesis().ifPresent(this::startHistoryPoll);
    }
  }

  private void startHistoryPoll(Verified genesis) {
    phase = new Polling(genesis);
    sendToStateFetcher(state.prepareHistoryPoll(genesis.pair()));
  }

  private Step onHistoryPolled(GenesisState journal, Verified genesis) {
    phase = new Searching();
    if (succession.reselectGenerationToJoin()) {
      return Step.run(this::switchGeneration);
    }
    return environment.trust().get().findDispute(genesis.pair().id()).isEmpty()
        ? acceptGenesis(journal, genesis)
        : Step.NONE;
  }

  private Step acceptGenesis(GenesisState journal, Verified genesis) {
    phase = new Accepting(genesis);
    return switch (acceptance.accept(genesis, journal)) {
      case GenesisAcceptance.Refused(String reason) -> Step.run(() -> stopNode(reason));
      case GenesisAcceptance.Postponed(String reason) -> {
        LogCode.SIGNER_AWAITED.log("cannot attest the genesis yet: {}", reason);
        timers.startTimerWithFixedDelay(new GenesisFetcher.TickDue(), TICK);
        yield Step.NONE;
      }
      case GenesisAcceptance.Accepted(List<GenesisEvent> events, Verified accepted) ->
          new Step(events, after -> onGenesisAccepted(accepted));
    };
  }

  private void onGenesisAccepted(Verified genesis) {
    search.stopFileRequests();
    if (genesis.source() == GenesisSource.IMPORT) {
      environment.trust().updateAndSave(known -> known.withAcceptedGenesis(genesis.pair().id()));
    }
    fetchMissingStateOrFinish(new FetchingState(genesis, genesis));
  }

  private void onFindState(GenesisPair upgraded) {
    if (phase instanceof Done) {
      Verified genesis = new Verified(upgraded, List.of(), GenesisSource.CACHE);
      fetchMissingStateOrFinish(new FetchingState(genesis, new GenesisFetcher.Searched()));
    }
  }

  private void onStateFetched(StateFetcher.Fetched fetched) {
    if (fetched.unusable().isPresent()) {
      stopNode("the accounts of the genesis are invalid: " + fetched.unusable().get().sentence());
    } else if (phase instanceof FetchingState fetching) {
      fetchMissingStateOrFinish(fetching);
    }
  }

  private void fetchMissingStateOrFinish(FetchingState next) {
    List<StateFetcher.Command> missing =
        state.planDownloads(next.genesis().pair(), next.genesis().source());
    if (missing.isEmpty()) {
      running = Optional.of(next.genesis().pair().id());
      finishAndNotifyNode(next.reply());
    } else if (!(phase instanceof FetchingState)) {
      enterPhaseAndDial(next, "the initial state is missing");
    }
    missing.forEach(this::sendToStateFetcher);
  }

  private Step reselectGeneration(GenesisState journal) {
    if (phase instanceof Starting
        || phase instanceof Stopped
        || !succession.reselectGenerationToJoin()) {
      return Step.NONE;
    }
    // A search for a later genesis may have begun in place of the cached one.
    return running.isEmpty()
            && phase instanceof Searching
            && journal
                .newestAcceptedPair()
                .filter(succession.joinedSuccession().newestPins()::matchesGeneration)
                .isPresent()
        ? startFromCache(journal)
        : Step.run(this::switchGeneration);
  }

  private void switchGeneration() {
    Succession line = succession.joinedSuccession();
    search.startSearch(line);
    state.resetSearch();
    if (running.filter(pair -> !line.newestPins().isBeforePinnedGeneration(pair)).isPresent()) {
      finishAndNotifyNode(new GenesisFetcher.Searched());
    } else {
      sendToStateFetcher(new StateFetcher.EndSearch());
      enterPhaseAndDial(
          new Searching(),
          line.newestPair()
              .map(pair -> "upgrade certificates lead to " + pair)
              .orElse("an upgrade certificate is no longer trusted"));
    }
  }

  /** Enters a phase that needs peers. */
  private void enterPhaseAndDial(Phase next, String why) {
    phase = next;
    links.node().tell(new NeedsPeers(why, succession.joinedSuccession().newestPins()));
    startDialing();
    reportProgress();
    timers.startTimerWithFixedDelay(new GenesisFetcher.TickDue(), TICK);
  }

  private void finishAndNotifyNode(Notification reply) {
    phase = new Done();
    timers.cancel(new GenesisFetcher.TickDue());
    sendToStateFetcher(new StateFetcher.EndSearch());
    stopDialingIfIdle();
    links.node().tell(reply);
  }

  private void stopNode(String reason) {
    phase = new Stopped();
    links.node().tell(new Contradicted(reason));
  }

  /** A chain that waits for its accounts dials nobody, so this dials as for a genesis. */
  private void onFindInheritance(FindInheritance find) {
    heirs.put(find.pair().id().chain(find.kind()), find.replyTo());
    startDialing();
    sendToStateFetcher(
        new StateFetcher.Inherit(new FindInheritance(find.pair(), find.kind(), inheritances)));
  }

  private void onInheritanceFound(InheritanceFound found) {
    heirs.removeAll(found.pair().chain(found.proof().kind())).forEach(to -> to.tell(found));
    stopDialingIfIdle();
  }

  private void startDialing() {
    var self =
        Recipient.of(Destination.GENESIS_SEARCH, context.getSelf(), GenesisFetcher.Event::new);
    links.peers().tell(new Peers.Bootstrap(Optional.of(self)));
  }

  private void stopDialingIfIdle() {
    if (phase instanceof Done && heirs.isEmpty()) {
      links.peers().tell(new Peers.Bootstrap(Optional.empty()));
    }
  }

  private void reportProgress() {
    GenesisFetcher.Progress progress = search.progress();
    links
        .node()
        .tell(
            phase instanceof AwaitingUpgrade awaiting
                ? awaiting.lacks().map(progress::withNote).orElse(progress)
                : progress);
  }

  private void sendToStateFetcher(StateFetcher.Command wanted) {
    links.genesisStore().tell(new GenesisStore.FetchState(wanted));
  }
}
