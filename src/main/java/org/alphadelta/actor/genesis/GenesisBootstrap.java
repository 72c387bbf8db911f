package org.alphadelta.actor.genesis;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.actor.genesis.GenesisFetcher.Command;
import org.alphadelta.actor.genesis.GenesisFetcher.Contradicted;
import org.alphadelta.actor.genesis.GenesisFetcher.FindInheritance;
import org.alphadelta.actor.genesis.GenesisFetcher.InheritanceFound;
import org.alphadelta.actor.genesis.GenesisFetcher.Joiner;
import org.alphadelta.actor.genesis.GenesisFetcher.Links;
import org.alphadelta.actor.genesis.GenesisFetcher.NeedsPeers;
import org.alphadelta.actor.genesis.GenesisFetcher.TooLarge;
import org.alphadelta.actor.genesis.GenesisFetcher.Verified;
import org.alphadelta.actor.peer.PeerConnection;
import org.alphadelta.actor.peer.Recipient;
import org.alphadelta.actor.peer.mesh.Peers;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.AttestationTally;
import org.alphadelta.genesis.ChunkRequests;
import org.alphadelta.genesis.DoubleAttestation;
import org.alphadelta.genesis.GenesisCommand;
import org.alphadelta.genesis.GenesisEvent;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.GenesisState;
import org.alphadelta.genesis.HeapShortage;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.genesis.Succession;
import org.alphadelta.log.LogCode;
import org.alphadelta.store.genesis.ChunkFiles;
import org.alphadelta.wire.Destination;
import org.alphadelta.wire.GenesisMessage;

/**
 * Contains the logic with which a node obtains its genesis: it reads the local cache, searches
 * among peers if necessary, and downloads the initial chain state. It runs inside the {@link
 * GenesisFetcher} actor, which journals the events of each returned {@link Step}.
 */
final class GenesisBootstrap {
  /** The events to journal, and the action to run once they are durable. */
  record Step(List<GenesisEvent> events, Consumer<GenesisState> then) {
    static final Step NONE = run(() -> {});

    /** Returns a {@link Step} that runs {@code action} without journaling any event. */
    static Step run(Runnable action) {
      return new Step(List.of(), after -> action.run());
    }
  }

  private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();
  private static final Duration TICK = Duration.ofMillis(ChunkRequests.TICK_MILLIS);

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final Links links;
  private final NodeEnvironment environment;
  private final FollowedSuccession succession;
  private final GenesisSearch search;
  private final GenesisAcceptance acceptance;

  private final AwaitedState state;
  private final ActorRef<InheritanceFound> inheritances;

  /** The chains whose inherited accounts are being fetched, with the actors that wait for them. */
  private final SetMultimap<ChainId, ActorRef<InheritanceFound>> heirs =
      LinkedHashMultimap.create();

  private GenesisFetcher.Progress reported;
  private boolean begun;
  private boolean verified;

  /** The newest pair that the node has been told to run. */
  private Optional<GenesisPairId> running = Optional.empty();

  /**
   * Whether the running snapshot search ({@link #findState}) is for chains that this validator
   * started by taking part in an upgrade, rather than for a genesis that it fetched.
   */
  private boolean forUpgraded;

  /** A downloaded genesis. Accepting it is final, so peers are first polled for rival histories. */
  private Optional<GenesisCandidate> polled = Optional.empty();

  /** A verified genesis that waits for the remote signer's attestation. */
  private Optional<GenesisCandidate> postponed = Optional.empty();

  /** An imported genesis that is neither accepted nor attested until its upgrade is proven. */
  private Optional<GenesisCandidate> imported = Optional.empty();

  private Optional<String> importLacks = Optional.empty();

  GenesisBootstrap(
      ActorContext<Command> context, TimerScheduler<Command> timers, Joiner joiner, Links links) {
    this.context = context;
    this.timers = timers;
    this.links = links;
    this.environment = joiner.environment();
    this.succession = new FollowedSuccession(environment, joiner.rule());
    this.search =
        new GenesisSearch(
            environment.pins(), new ChunkFiles(environment.disk(), environment.home()), HEAP_BYTES);
    this.reported = search.progress();
    this.acceptance = new GenesisAcceptance(environment, succession);

    this.state =
        new AwaitedState(
            joiner,
            context.messageAdapter(StateFetcher.Fetched.class, GenesisFetcher.StateFetched::new));
    this.inheritances =
        context.messageAdapter(InheritanceFound.class, GenesisFetcher.Inherited::new);
    links
        .genesisStore()
        .tell(
            new GenesisStore.FollowContradictions(
                context.messageAdapter(
                    GenesisStore.ContradictionFound.class,
                    found -> new GenesisFetcher.Accuse(found.evidence()))));
    links
        .genesisStore()
        .tell(
            new GenesisStore.FollowCertificates(
                context.messageAdapter(
                    GenesisStore.CertificatesHeld.class, held -> new GenesisFetcher.Certified())));
  }

  Step tick(GenesisState journal) {
    if (verified || polled.isPresent()) {
      return Step.NONE;
    }
    return postponed.isPresent() ? accept(journal, postponed.get()) : found(journal, search.tick());
  }

  void findState(GenesisPair upgraded) {
    if (verified && state.genesis().isEmpty()) {
      forUpgraded = true;
      verified(new Verified(upgraded, List.of(), GenesisSource.CACHE));
    }
  }

  /** A chain that waits for its accounts dials nobody, so this dials as for a genesis. */
  void findInheritance(FindInheritance find) {
    heirs.put(find.pair().id().chain(find.kind()), find.replyTo());
    dial();
    FindInheritance own = new FindInheritance(find.pair(), find.kind(), inheritances);
    fetchState(new StateFetcher.Inherit(own));
  }

  void inherited(InheritanceFound found) {
    heirs.removeAll(found.pair().chain(found.proof().kind())).forEach(to -> to.tell(found));
    stopDialingIfIdle();
  }

  private void stopDialingIfIdle() {
    if (verified && state.genesis().isEmpty() && heirs.isEmpty()) {
      links.peers().tell(new Peers.Bootstrap(Optional.empty()));
    }
  }

  Step verifyAndAccuse(GenesisState journal, DoubleAttestation evidence) {
    return evidence.proves(environment.verifier()) ? accuse(journal, List.of(evidence)) : Step.NONE;
  }

  Step begin(GenesisState journal) {
    Optional<String> misled = succession.misled(journal);
    if (misled.isPresent()) {
      return Step.run(() -> links.node().tell(new Contradicted(misled.get())));
    }
    begun = true;
    journal
        .accepted(environment.pins().network(), environment.pins().generation())
        .ifPresent(event -> environment.trust().update(known -> known.accepted(event.pair())));
    succession.follow();
    search.begin(succession.joined());
    accused(journal);
    Optional<HeapShortage> shortage = HeapShortage.of(acceptance.size(), HEAP_BYTES);
    if (shortage.isPresent()) {
      links.node().tell(new TooLarge(shortage.get()));
      return Step.NONE;
    }
    return switch (acceptance.cached(journal)) {
      case GenesisAcceptance.Usable(GenesisCandidate candidate) ->
          acceptance.awaitsUpgrade(candidate)
              ? Step.run(() -> awaitUpgrade(candidate))
              : accept(journal, candidate);
      case GenesisAcceptance.Missing(String why) -> Step.run(() -> fetch(why));
      case GenesisAcceptance.Damaged(String reason, String sentence) -> {
        LogCode.GENESIS_CACHE_DAMAGED.log(sentence);
        yield new Step(
            journal.quarantine(succession.joined().pins(), reason),
            after -> fetch("the cache was damaged"));
      }
    };
  }

  /**
   * Restarts the search if the certificates now lead to another generation, even if the node
   * already runs chains.
   */
  Step certified() {
    return begun && succession.follow() ? Step.run(this::retarget) : Step.NONE;
  }

  private void retarget() {
    Succession line = succession.joined();
    search.begin(line);
    forUpgraded = false;
    polled = Optional.empty();
    imported = Optional.empty();
    postponed = Optional.empty();
    state.forget();
    verified = running.filter(pair -> !line.pins().retires(pair)).isPresent();
    if (verified) {
      rest();
      links.node().tell(new GenesisFetcher.Searched());
    } else {
      fetchState(new StateFetcher.EndSearch());
      fetch(
          line.newest()
              .map(pair -> "upgrade certificates lead to " + pair)
              .orElse("an upgrade certificate is no longer trusted"));
    }
  }

  /** The search for attestations runs too, because they are just as good a proof. */
  private void awaitUpgrade(GenesisCandidate candidate) {
    imported = Optional.of(candidate);
    links
        .genesisStore()
        .tell(
            new GenesisStore.AwaitUpgrade(
                candidate.pair(),
                context.messageAdapter(
                    ImportedUpgrade.Status.class, GenesisFetcher.Upgraded::new)));
    fetch("the imported genesis needs proof that its upgrade took place");
  }

  void upgraded(ImportedUpgrade.Status status) {
    if (imported.isPresent()) {
      importLacks = status.missing();
      report();
      imported.filter(any -> importLacks.isEmpty()).ifPresent(this::poll);
    }
  }

  private GenesisFetcher.Progress progress() {
    return importLacks
        .filter(any -> imported.isPresent())
        .map(search.progress()::noting)
        .orElseGet(search::progress);
  }

  private void poll(GenesisCandidate candidate) {
    if (polled.isEmpty() && postponed.isEmpty()) {
      imported = Optional.empty();
      polled = Optional.of(candidate);
      fetchState(state.poll(candidate.pair()));
    }
  }

  private void fetch(String why) {
    links.node().tell(new NeedsPeers(why));
    dial();
    report();
    timers.startTimerWithFixedDelay(new GenesisFetcher.TickDue(), TICK);
  }

  private void report() {
    reported = progress();
    links.node().tell(reported);
  }

  private void dial() {
    links
        .peers()
        .tell(
            new Peers.Bootstrap(
                Optional.of(
                    Recipient.of(
                        Destination.GENESIS_SEARCH,
                        context.getSelf(),
                        GenesisFetcher.Event::new))));
  }

  Step onEvent(GenesisState journal, PeerConnection.Event event) {
    switch (event) {
      case PeerConnection.Opened opened -> search.opened(opened.connection());
      case PeerConnection.Closed closed -> search.closed(closed.connection());
      case PeerConnection.Received received -> {
        if (!verified && received.message() instanceof GenesisMessage.Attestations attestations) {
          check(received, attestations.attestations());
          return Step.NONE;
        }

        received.done();
        if (!verified && received.message() instanceof GenesisMessage.GenesisChunk chunk) {
          return found(journal, search.take(received.connection(), chunk));
        }
      }
    }
    return Step.NONE;
  }

  /**
   * Verifies new attestations in the background. Known attestations are skipped without a signature
   * check.
   */
  private void check(PeerConnection.Received received, List<SignedAttestation> attestations) {
    List<SignedAttestation> news = search.news(received.connection(), attestations);
    if (news.isEmpty()) {
      report();
    }
    ActorRef<Command> self = context.getSelf();
    CheckedAttestations.check(
        environment.checks(),
        received,
        news,
        checked -> self.tell(new GenesisFetcher.Checked(checked)));
  }

  Step checked(GenesisState journal, CheckedAttestations checked) {
    PeerConnection from = checked.from();
    checked.message().done();
    if (verified) {
      return Step.NONE;
    }
    List<AttestationTally.Added> heard =
        search.count(from, checked.examined(), environment.verifier());
    search.attested().forEach(pair -> environment.trust().update(known -> known.attested(pair)));
    heard.stream()
        .flatMap(h -> h.rejection().stream())
        .forEach(
            r ->
                LogCode.GENESIS_ATTESTATION_IGNORED.log(
                    "ignoring an attestation: {}", r.sentence()));
    report();
    List<DoubleAttestation> evidence = heard.stream().flatMap(h -> h.evidence().stream()).toList();
    GenesisSearch.Found found = search.proceed();
    return evidence.isEmpty() ? found(journal, found) : accuse(journal, evidence);
  }

  private Step accuse(GenesisState journal, List<DoubleAttestation> found) {
    if (journal.decide(new GenesisCommand.Accuse(found))
            instanceof GenesisCommand.Decision.Decided(List<GenesisEvent> events)
        && !events.isEmpty()) {

      return new Step(events, this::accused);
    }
    return Step.NONE;
  }

  private void accused(GenesisState state) {
    links.node().tell(new GenesisFetcher.AttestedTwice(state.contradictions()));
    links.genesisStore().tell(new GenesisStore.Contradicted(state.contradictions()));
  }

  private Step found(GenesisState journal, GenesisSearch.Found found) {
    if (!progress().equals(reported)) {
      report();
    }
    switch (found) {
      case GenesisSearch.Nothing nothing -> {}
      case GenesisSearch.WrongChunk wrong -> LogCode.PEER_BAD_DATA.log(wrong.sentence());

      case GenesisSearch.Whole whole -> poll(GenesisCandidate.ofPeers(whole, succession.check()));
    }
    return Step.NONE;
  }

  private Step accept(GenesisState journal, GenesisCandidate candidate) {
    postponed = Optional.empty();
    return switch (acceptance.accept(candidate, journal)) {
      case GenesisAcceptance.Refused(String reason) ->
          Step.run(() -> links.node().tell(new Contradicted(reason)));
      case GenesisAcceptance.Postponed(String reason) -> {
        LogCode.SIGNER_AWAITED.log("cannot attest the genesis yet: {}", reason);
        postponed = Optional.of(candidate);
        timers.startTimerWithFixedDelay(new GenesisFetcher.TickDue(), TICK);
        yield Step.NONE;
      }
      case GenesisAcceptance.Accepted accepted ->
          new Step(
              accepted.events(),
              after ->
                  verified(
                      new Verified(candidate.pair(), accepted.attestations(), candidate.source())));
    };
  }

  /**
   * Starts downloading the initial chain state of an accepted genesis, if any of it is missing. The
   * root actor is told about the genesis only once that state is on disk.
   */
  private void verified(Verified genesis) {
    verified = true;
    search.finished();
    if (genesis.source() == GenesisSource.IMPORT) {
      environment.trust().update(known -> known.accepted(genesis.pair().id()));
    }
    boolean waiting = state.genesis().isPresent();
    List<StateFetcher.Command> missing = state.missing(genesis);
    if (missing.isEmpty()) {
      announce(genesis);
    } else if (!waiting) {
      fetch("the initial state is missing");
    }
    missing.forEach(this::fetchState);
  }

  private void fetchState(StateFetcher.Command wanted) {
    links.genesisStore().tell(new GenesisStore.FetchState(wanted));
  }

  Step fetched(GenesisState journal, StateFetcher.Fetched fetched) {

    Optional<GenesisCandidate> candidate =
        polled.filter(one -> one.pair().id().alpha().equals(fetched.root()));
    if (candidate.isEmpty()) {
      return Step.run(() -> stateFetched(fetched));
    }
    polled = Optional.empty();
    if (succession.follow()) {
      return Step.run(this::retarget);
    }
    return environment.trust().get().dispute(candidate.get().pair().id()).isEmpty()
        ? accept(journal, candidate.get())
        : Step.NONE;
  }

  private void stateFetched(StateFetcher.Fetched fetched) {
    fetched
        .unusable()
        .ifPresent(
            why ->
                links
                    .node()
                    .tell(
                        new Contradicted(
                            "the accounts of the genesis are invalid: " + why.sentence())));
    state.genesis().filter(genesis -> fetched.unusable().isEmpty()).ifPresent(this::verified);
  }

  private void announce(Verified genesis) {
    rest();
    if (forUpgraded) {
      links.node().tell(new GenesisFetcher.Searched());
    } else {
      links.node().tell(running.isPresent() ? new GenesisFetcher.Followed(genesis) : genesis);
    }
    forUpgraded = false;
    running = Optional.of(genesis.pair().id());
  }

  private void rest() {
    timers.cancel(new GenesisFetcher.TickDue());
    fetchState(new StateFetcher.EndSearch());
    stopDialingIfIdle();
  }
}
