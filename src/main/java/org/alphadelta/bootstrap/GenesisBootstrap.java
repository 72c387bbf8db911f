package org.alphadelta.bootstrap;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.bootstrap.GenesisFetcher.Command;
import org.alphadelta.bootstrap.GenesisFetcher.Contradicted;
import org.alphadelta.bootstrap.GenesisFetcher.FindInheritance;
import org.alphadelta.bootstrap.GenesisFetcher.InheritanceFound;
import org.alphadelta.bootstrap.GenesisFetcher.Joiner;
import org.alphadelta.bootstrap.GenesisFetcher.Links;
import org.alphadelta.bootstrap.GenesisFetcher.NeedsPeers;
import org.alphadelta.bootstrap.GenesisFetcher.Notification;
import org.alphadelta.bootstrap.GenesisFetcher.Verified;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.DoubleAttestation;
import org.alphadelta.genesis.GenesisEvent;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.GenesisState;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.genesis.Succession;
import org.alphadelta.log.LogCode;
import org.alphadelta.p2p.PeerConnection;
import org.alphadelta.p2p.Recipient;
import org.alphadelta.p2p.mesh.Peers;
import org.alphadelta.runtime.NodeEnvironment;
import org.alphadelta.store.chain.ChainDirectory;
import org.alphadelta.wire.Destination;
import org.alphadelta.wire.GenesisMessage;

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
 * Searching.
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
    // In a cluster, HolderGenesis does the part that needs the keys.
    this.acceptance =
        new GenesisAcceptance(
            joiner.rule().cluster().isEmpty()
                ? environment
                : environment.withKeys(Optional.empty()));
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
      case GenesisFetcher.Begin begin -> begin(journal);
      case GenesisFetcher.TickDue due -> tick(journal);
      case GenesisFetcher.Reconsider changed -> reconsider(journal);
      case GenesisFetcher.Event(PeerConnection.Event event) -> Step.run(() -> onEvent(event));
      case GenesisFetcher.Checked(CheckedAttestations checked) -> checked(journal, checked);
      case GenesisFetcher.Accuse(DoubleAttestation evidence) ->
          evidence.proves(environment.verifier()) ? accuse(journal, List.of(evidence)) : Step.NONE;
      case GenesisFetcher.Upgraded(Optional<String> lacks) -> Step.run(() -> upgraded(lacks));
      case GenesisFetcher.StateFetched(StateFetcher.Fetched fetched) ->
          phase instanceof Polling(Verified genesis)
                  && genesis.pair().alpha().hash().equals(fetched.root())
              ? polled(journal, genesis)
              : Step.run(() -> stateFetched(fetched));
      case GenesisFetcher.FindState(GenesisPair upgraded) -> Step.run(() -> findState(upgraded));
      case FindInheritance find -> Step.run(() -> findInheritance(find));
      case GenesisFetcher.Inherited(InheritanceFound found) -> Step.run(() -> inherited(found));
    };
  }

  private Step begin(GenesisState journal) {
    Optional<String> misled = succession.misled(journal);
    if (misled.isPresent()) {
      return Step.run(() -> stop(misled.get()));
    }
    journal
        .accepted(environment.pins().network(), environment.pins().generation())
        .ifPresent(event -> environment.trust().update(known -> known.accepted(event.pair())));
    succession.follow(journal);
    search.begin(succession.joined());
    accused(journal);
    return switch (new CachedGenesisCheck(environment, succession).read(journal)) {
      case CachedGenesisCheck.Usable(Verified genesis) ->
          awaitsUpgrade(genesis) ? Step.run(() -> awaitUpgrade(genesis)) : accept(journal, genesis);
      case CachedGenesisCheck.Missing(String why) -> Step.run(() -> enter(new Searching(), why));
      case CachedGenesisCheck.Damaged(String reason) ->
          new Step(
              journal.quarantine(succession.joined().pins(), reason),
              after -> enter(new Searching(), "the cache was damaged"));
    };
  }

  /** Returns whether this is the imported genesis of an upgrade that may never take place. */
  private boolean awaitsUpgrade(Verified genesis) {
    return genesis.source() == GenesisSource.IMPORT
        && genesis.pair().alpha().header().predecessor().isPresent()
        && !new ChainDirectory(environment.disk(), environment.home(), genesis.pair().id())
            .exists();
  }

  private void awaitUpgrade(Verified genesis) {
    links.genesisStore().tell(new GenesisStore.AwaitUpgrade(genesis.pair(), context.getSelf()));
    enter(
        new AwaitingUpgrade(genesis, Optional.empty()),
        "the imported genesis needs proof that its upgrade took place");
  }

  private void upgraded(Optional<String> lacks) {
    if (phase instanceof AwaitingUpgrade awaiting) {
      phase = new AwaitingUpgrade(awaiting.genesis(), lacks);
      report();
      if (lacks.isEmpty()) {
        poll(awaiting.genesis());
      }
    }
  }

  private Step tick(GenesisState journal) {
    if (phase instanceof Accepting(Verified genesis)) {
      return accept(journal, genesis);
    }
    if (phase instanceof Unaccepted) {
      search.tick();
      pollIfFound();
    }
    return Step.NONE;
  }

  private void onEvent(PeerConnection.Event event) {
    switch (event) {
      case PeerConnection.Opened(PeerConnection peer) -> search.opened(peer);
      case PeerConnection.Closed(PeerConnection peer) -> search.closed(peer);
      case PeerConnection.Received received -> received(received);
    }
  }

  private void received(PeerConnection.Received received) {
    if (phase instanceof Unaccepted
        && received.message() instanceof GenesisMessage.Attestations offer) {
      List<SignedAttestation> news = search.news(received.connection(), offer.attestations());
      if (!news.isEmpty()) {
        CheckedAttestations.check(
            environment.checks(), received, news, context.getSelf(), GenesisFetcher.Checked::new);
        return;
      }
    }
    advance(received);
  }

  private Step checked(GenesisState journal, CheckedAttestations checked) {
    List<DoubleAttestation> evidence = List.of();
    if (phase instanceof Unaccepted) {
      evidence = search.count(checked.from(), checked.examined(), environment.verifier());
      search.attested().forEach(pair -> environment.trust().update(known -> known.attested(pair)));
    }
    advance(checked.message());
    return accuse(journal, evidence);
  }

  /** Gives the search the headers or the file in a message, and acknowledges that message. */
  private void advance(PeerConnection.Received received) {
    if (phase instanceof Unaccepted) {
      if (received.message() instanceof GenesisMessage.Attestations offer) {
        search.take(offer.headers());
      } else if (received.message() instanceof GenesisMessage.ParametersResponse file) {
        search.take(received.connection(), file);
      }
      report();
      pollIfFound();
    }
    received.done();
  }

  private Step accuse(GenesisState journal, List<DoubleAttestation> evidence) {
    List<GenesisEvent> events = journal.accuse(evidence);
    return events.isEmpty() ? Step.NONE : new Step(events, this::accused);
  }

  private void accused(GenesisState journal) {
    links.node().tell(new GenesisFetcher.AttestedTwice(journal.contradictions()));
    links.genesisStore().tell(new GenesisStore.Contradicted(journal.contradictions()));
  }

  private void pollIfFound() {
    if (phase instanceof Searching || phase instanceof AwaitingUpgrade) {
      search.found().ifPresent(this::poll);
    }
  }

  private void poll(Verified genesis) {
    phase = new Polling(genesis);
    fetchState(state.poll(genesis.pair()));
  }

  private Step polled(GenesisState journal, Verified genesis) {
    phase = new Searching();
    if (succession.follow(journal)) {
      return Step.run(this::retarget);
    }
    return environment.trust().get().dispute(genesis.pair().id()).isEmpty()
        ? accept(journal, genesis)
        : Step.NONE;
  }

  private Step accept(GenesisState journal, Verified genesis) {
    phase = new Accepting(genesis);
    return switch (acceptance.accept(genesis, journal)) {
      case GenesisAcceptance.Refused(String reason) -> Step.run(() -> stop(reason));
      case GenesisAcceptance.Postponed(String reason) -> {
        LogCode.SIGNER_AWAITED.log("cannot attest the genesis yet: {}", reason);
        timers.startTimerWithFixedDelay(new GenesisFetcher.TickDue(), TICK);
        yield Step.NONE;
      }
      case GenesisAcceptance.Accepted(List<GenesisEvent> events, Verified accepted) ->
          new Step(events, after -> accepted(accepted));
    };
  }

  private void accepted(Verified genesis) {
    search.finished();
    if (genesis.source() == GenesisSource.IMPORT) {
      environment.trust().update(known -> known.accepted(genesis.pair().id()));
    }
    fetchMissing(new FetchingState(genesis, genesis));
  }

  private void findState(GenesisPair upgraded) {
    if (phase instanceof Done) {
      Verified genesis = new Verified(upgraded, List.of(), GenesisSource.CACHE);
      fetchMissing(new FetchingState(genesis, new GenesisFetcher.Searched()));
    }
  }

  private void stateFetched(StateFetcher.Fetched fetched) {
    if (fetched.unusable().isPresent()) {
      stop("the accounts of the genesis are invalid: " + fetched.unusable().get().sentence());
    } else if (phase instanceof FetchingState fetching) {
      fetchMissing(fetching);
    }
  }

  private void fetchMissing(FetchingState next) {
    List<StateFetcher.Command> missing =
        state.missing(next.genesis().pair(), next.genesis().source());
    if (missing.isEmpty()) {
      running = Optional.of(next.genesis().pair().id());
      finish(next.reply());
    } else if (!(phase instanceof FetchingState)) {
      enter(next, "the initial state is missing");
    }
    missing.forEach(this::fetchState);
  }

  private Step reconsider(GenesisState journal) {
    if (phase instanceof Starting || phase instanceof Stopped || !succession.follow(journal)) {
      return Step.NONE;
    }
    // A search for a later genesis may have begun in place of the cached one.
    return running.isEmpty()
            && phase instanceof Searching
            && journal.newest().filter(succession.joined().pins()::areOf).isPresent()
        ? begin(journal)
        : Step.run(this::retarget);
  }

  private void retarget() {
    Succession line = succession.joined();
    search.begin(line);
    state.forget();
    if (running.filter(pair -> !line.pins().retires(pair)).isPresent()) {
      finish(new GenesisFetcher.Searched());
    } else {
      fetchState(new StateFetcher.EndSearch());
      enter(
          new Searching(),
          line.newest()
              .map(pair -> "upgrade certificates lead to " + pair)
              .orElse("an upgrade certificate is no longer trusted"));
    }
  }

  /** Enters a phase that needs peers. */
  private void enter(Phase next, String why) {
    phase = next;
    links.node().tell(new NeedsPeers(why, succession.joined().pins()));
    dial();
    report();
    timers.startTimerWithFixedDelay(new GenesisFetcher.TickDue(), TICK);
  }

  private void finish(Notification reply) {
    phase = new Done();
    timers.cancel(new GenesisFetcher.TickDue());
    fetchState(new StateFetcher.EndSearch());
    stopDialingIfIdle();
    links.node().tell(reply);
  }

  private void stop(String reason) {
    phase = new Stopped();
    links.node().tell(new Contradicted(reason));
  }

  /** A chain that waits for its accounts dials nobody, so this dials as for a genesis. */
  private void findInheritance(FindInheritance find) {
    heirs.put(find.pair().id().chain(find.kind()), find.replyTo());
    dial();
    fetchState(
        new StateFetcher.Inherit(new FindInheritance(find.pair(), find.kind(), inheritances)));
  }

  private void inherited(InheritanceFound found) {
    heirs.removeAll(found.pair().chain(found.proof().kind())).forEach(to -> to.tell(found));
    stopDialingIfIdle();
  }

  private void dial() {
    var self =
        Recipient.of(Destination.GENESIS_SEARCH, context.getSelf(), GenesisFetcher.Event::new);
    links.peers().tell(new Peers.Bootstrap(Optional.of(self)));
  }

  private void stopDialingIfIdle() {
    if (phase instanceof Done && heirs.isEmpty()) {
      links.peers().tell(new Peers.Bootstrap(Optional.empty()));
    }
  }

  private void report() {
    GenesisFetcher.Progress progress = search.progress();
    links
        .node()
        .tell(
            phase instanceof AwaitingUpgrade awaiting
                ? awaiting.lacks().map(progress::noting).orElse(progress)
                : progress);
  }

  private void fetchState(StateFetcher.Command wanted) {
    links.genesisStore().tell(new GenesisStore.FetchState(wanted));
  }
}
