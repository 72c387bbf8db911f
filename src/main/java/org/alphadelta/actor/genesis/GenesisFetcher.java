package org.alphadelta.actor.genesis;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.persistence.typed.javadsl.Effect;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.alphadelta.actor.Journaled;
import org.alphadelta.actor.JournaledBehavior;
import org.alphadelta.actor.Journaling;
import org.alphadelta.actor.LocalMessage;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.actor.peer.PeerConnection;
import org.alphadelta.actor.peer.Peers;
import org.alphadelta.actor.peer.Recipient;
import org.alphadelta.genesis.AttestationTally;
import org.alphadelta.genesis.ChunkRequests;
import org.alphadelta.genesis.DoubleAttestation;
import org.alphadelta.genesis.DoubleAttestations;
import org.alphadelta.genesis.FollowRule;
import org.alphadelta.genesis.GenesisCommand;
import org.alphadelta.genesis.GenesisEvent;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.GenesisState;
import org.alphadelta.genesis.HeapShortage;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.journal.Linked;
import org.alphadelta.journal.Streams;
import org.alphadelta.store.genesis.ChunkFiles;
import org.alphadelta.store.signing.CertificateStore;
import org.alphadelta.wire.Destination;
import org.alphadelta.wire.GenesisMessage;

/**
 * Obtains and verifies the node's genesis. It uses the local cache if that is valid. Otherwise it
 * collects attestations from peers and downloads the genesis pair that enough governors attest. Any
 * peer may supply the data, because trust comes only from the pin file and from upgrade
 * certificates.
 *
 * <pre>
 * starting       -> searching       the cache is empty, damaged or outdated
 * starting       -> accepted        the cache is valid
 * searching      -> accepted        the attested pair is downloaded and journaled
 * accepted       -> awaiting state  a snapshot or the genesis accounts must be fetched
 * accepted       -> done            the initial state is present; the node is notified
 * awaiting state -> done            the download has finished
 * done           -> awaiting state  an upgraded chain needs a snapshot ({@link FindState})
 * any later one  -> searching       a new upgrade certificate proves a later generation
 * </pre>
 */
public final class GenesisFetcher
    extends JournaledBehavior<GenesisFetcher.Command, GenesisEvent, GenesisState> {

  public sealed interface Command extends LocalMessage {}

  public record Event(PeerConnection.Event event) implements Command {}

  /** Submits unverified evidence that a governor attested two different genesis pairs. */
  public record Accuse(DoubleAttestation evidence) implements Command {}

  /**
   * This validator's own upgrade has started a new pair, so the certificates must be evaluated
   * again.
   */
  public record Swapped() implements Command {}

  /**
   * Searches for a snapshot of an upgraded pair that has no local blocks. The reply is {@link
   * Searched}, or {@link Followed} if a later generation is found in the meantime.
   */
  public record FindState(GenesisPair upgraded) implements Command {}

  private record Begin() implements Command {}

  private record TickDue() implements Command {}

  /** The complete list of stored upgrade certificates. */
  private record Certified(List<UpgradeCertificate> certificates) implements Command {}

  /** A download of the accepted genesis's initial state has finished. */
  private record StateFetched(StateFetcher.Fetched fetched) implements Command {}

  /** The signatures of a peer's attestations have been verified. */
  private record Checked(CheckedAttestations attestations) implements Command {}

  /** Notifications from this actor to the node. */
  public sealed interface Notification extends LocalMessage {}

  /** The genesis or its initial state must be fetched from peers. */
  public record NeedsPeers(String why) implements Notification {}

  /**
   * The count of attestations, for the node's status. {@code agreed} is true once enough governors
   * attest the same pair and its download has started.
   */
  public record Progress(long have, long needed, String sentence, boolean agreed)
      implements Notification {}

  /** The verified genesis from which the node starts. */
  public record Verified(
      GenesisPair pair, List<SignedAttestation> attestations, GenesisSource source)
      implements Notification {}

  /** Upgrade certificates have led to a later genesis while the node was running. */
  public record Followed(Verified genesis) implements Notification {}

  /** The search that {@link FindState} requested has ended, with or without a snapshot. */
  public record Searched() implements Notification {}

  /** All journaled double attestations. Sent after recovery and after each addition. */
  public record AttestedTwice(DoubleAttestations evidence) implements Notification {}

  /** The genesis does not fit into this process's heap. */
  public record TooLarge(HeapShortage shortage) implements Notification {}

  /** The genesis conflicts with earlier decisions of this node. The node must exit with code 10. */
  public record Contradicted(String reason) implements Notification {}

  /** The actors that the fetcher talks to. */
  public record Links(
      ActorRef<Notification> node,
      ActorRef<Peers.Command> peers,
      ActorRef<GenesisStore.Command> genesisStore) {}

  private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();
  private static final Duration TICK = Duration.ofMillis(ChunkRequests.TICK_MILLIS);

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final Links links;
  private final NodeEnvironment environment;
  private final FollowedSuccession succession;
  private final GenesisSearch search;
  private final GenesisAcceptance acceptance;
  private final ActorRef<GenesisStore.CertificatesHeld> certificates;
  private final AwaitedState state;
  private boolean begun;
  private boolean verified;

  /** Whether the node has already started from a genesis, possibly of an earlier generation. */
  private boolean running;

  /** Whether the state download was requested by {@link FindState}. */
  private boolean forUpgraded;

  /**
   * Whether the genesis store is verifying a peer's certificates, which may prove a later
   * generation.
   */
  private boolean judging;

  /** Returns the state before the first event. */
  public static Journaled<GenesisEvent, GenesisState> start() {
    return Journaled.start(Streams.GENESIS, GenesisState.EMPTY, GenesisState::after);
  }

  /**
   * The settings of a node that needs a genesis.
   *
   * @param rule chooses the generation to join
   * @param snapshots whether to start from a peer's snapshot if one is available
   * @param dials whether the operator has configured any peers
   */
  public record Joiner(
      NodeEnvironment environment, FollowRule rule, boolean snapshots, boolean dials) {
    /**
     * Returns whether the snapshot search must wait for a peer. It does not wait if no peers are
     * configured or this validator is the whole committee.
     */
    boolean needsPeers(GenesisPair pair) {
      return dials && !pair.committee().keys().equals(rule.validator().stream().toList());
    }
  }

  public static Behavior<Command> create(Joiner joiner, Journaling journaling, Links links) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> new GenesisFetcher(context, timers, joiner, journaling, links)));
  }

  private GenesisFetcher(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Joiner joiner,
      Journaling journaling,
      Links links) {
    super(start(), journaling);
    this.context = context;
    this.timers = timers;
    this.links = links;
    this.environment = joiner.environment();
    this.succession = new FollowedSuccession(environment, joiner.rule());
    this.search =
        new GenesisSearch(
            environment.pins(), new ChunkFiles(environment.disk(), environment.home()), HEAP_BYTES);
    this.acceptance = new GenesisAcceptance(environment, succession);
    this.certificates =
        context.messageAdapter(
            GenesisStore.CertificatesHeld.class, held -> new Certified(held.certificates()));
    this.state =
        new AwaitedState(
            joiner, context.messageAdapter(StateFetcher.Fetched.class, StateFetched::new));
    links
        .genesisStore()
        .tell(
            new GenesisStore.FollowContradictions(
                context.messageAdapter(
                    GenesisStore.ContradictionFound.class, found -> new Accuse(found.evidence()))));
    askCertificates();
  }

  /**
   * Subscribes to the store's certificates. The first reply reflects all messages sent to the store
   * before.
   */
  private void askCertificates() {
    links.genesisStore().tell(new GenesisStore.FollowCertificates(certificates));
  }

  @Override
  protected void recovered(GenesisState state) {
    context.getSelf().tell(new Begin());
  }

  @Override
  protected Effect<Linked<GenesisEvent>, Journaled<GenesisEvent, GenesisState>> onCommand(
      Journaled<GenesisEvent, GenesisState> journal, Command command) {
    return switch (command) {
      case Begin begin -> begin(journal);
      case TickDue due -> verified || judging ? Effect().none() : found(journal, search.tick());
      case Swapped swapped -> {
        askCertificates();
        yield Effect().none();
      }
      case FindState(GenesisPair upgraded) -> {
        if (verified && state.genesis().isEmpty()) {
          forUpgraded = true;
          verified(new Verified(upgraded, List.of(), GenesisSource.CACHE));
        }
        yield Effect().none();
      }
      case Certified held -> certified(journal, held.certificates());
      case Event event -> onEvent(journal, event.event());
      case Checked(CheckedAttestations checked) -> checked(journal, checked);
      case StateFetched(StateFetcher.Fetched fetched) -> {
        fetched(fetched);
        yield Effect().none();
      }
      case Accuse found ->
          found.evidence().proves(environment.verifier())
              ? accuse(journal, List.of(found.evidence()))
              : Effect().none();
    };
  }

  private Effect<Linked<GenesisEvent>, Journaled<GenesisEvent, GenesisState>> begin(
      Journaled<GenesisEvent, GenesisState> journal) {
    begun = true;
    succession.follow(new CertificateStore(environment.disk(), environment.home()).all());
    search.begin(succession.joined(), journal.state().contradictions().all());
    accused(journal.state());
    Optional<HeapShortage> shortage = HeapShortage.of(acceptance.size(), HEAP_BYTES);
    if (shortage.isPresent()) {
      links.node().tell(new TooLarge(shortage.get()));
      return Effect().none();
    }
    return switch (acceptance.cached(journal.state())) {
      case GenesisAcceptance.Usable(GenesisCandidate candidate) -> believe(journal, candidate);
      case GenesisAcceptance.Missing(String why) -> {
        fetch(why);
        yield Effect().none();
      }
      case GenesisAcceptance.Damaged(String reason, String sentence) -> {
        context.getLog().warn(sentence);
        yield persist(
            journal,
            journal.state().quarantine(succession.joined().pins(), reason),
            after -> fetch("the cache was damaged"));
      }
    };
  }

  /**
   * Restarts the search if the certificates prove a later generation, even if a chain is already
   * running.
   */
  private Effect<Linked<GenesisEvent>, Journaled<GenesisEvent, GenesisState>> certified(
      Journaled<GenesisEvent, GenesisState> journal, List<UpgradeCertificate> held) {
    judging = false;
    if (succession.follow(held) && begun) {
      search.begin(succession.joined(), journal.state().contradictions().all());
      verified = false;
      forUpgraded = false;
      state.forget();
      fetch("upgrade certificates lead to " + succession.joined().newest().orElseThrow());
    }
    return verified || !begun ? Effect().none() : found(journal, search.proceed());
  }

  private void fetch(String why) {
    links.node().tell(new NeedsPeers(why));
    links
        .peers()
        .tell(
            new Peers.Bootstrap(
                Optional.of(
                    Recipient.of(Destination.GENESIS_SEARCH, context.getSelf(), Event::new))));
    links.node().tell(search.progress());
    timers.startTimerWithFixedDelay(new TickDue(), TICK);
  }

  private Effect<Linked<GenesisEvent>, Journaled<GenesisEvent, GenesisState>> onEvent(
      Journaled<GenesisEvent, GenesisState> journal, PeerConnection.Event event) {
    switch (event) {
      case PeerConnection.Opened opened -> search.opened(opened.connection());
      case PeerConnection.Closed closed -> search.closed(closed.connection());
      case PeerConnection.Received received -> {
        if (!verified && received.message() instanceof GenesisMessage.Attestations attestations) {
          return check(journal, received, attestations.attestations());
        }
        received.done();
        if (received.message() instanceof GenesisMessage.Certificates found
            && !found.certificates().isEmpty()) {
          judging = true;
          links.genesisStore().tell(new GenesisStore.Certified(found.certificates()));
          askCertificates();
        }
        if (!verified && received.message() instanceof GenesisMessage.GenesisChunk chunk) {
          return found(journal, search.take(received.connection(), chunk));
        }
      }
    }
    return Effect().none();
  }

  /**
   * Verifies new attestations in the background. Known attestations are skipped without a signature
   * check.
   */
  private Effect<Linked<GenesisEvent>, Journaled<GenesisEvent, GenesisState>> check(
      Journaled<GenesisEvent, GenesisState> journal,
      PeerConnection.Received received,
      List<SignedAttestation> attestations) {
    List<SignedAttestation> news = search.news(received.connection(), attestations);
    if (news.isEmpty()) {
      received.done();
      links.node().tell(search.progress());
      return Effect().none();
    }
    ActorRef<Command> self = context.getSelf();
    CheckedAttestations.check(
        environment.checks(), received, news, checked -> self.tell(new Checked(checked)));
    return Effect().none();
  }

  private Effect<Linked<GenesisEvent>, Journaled<GenesisEvent, GenesisState>> checked(
      Journaled<GenesisEvent, GenesisState> journal, CheckedAttestations checked) {
    PeerConnection from = checked.from();
    checked.message().done();
    if (verified) {
      return Effect().none();
    }
    List<AttestationTally.Heard> heard =
        search.count(from, checked.result().valid(), environment.verifier());
    heard.stream()
        .flatMap(h -> h.rejection().stream())
        .forEach(r -> context.getLog().debug("ignoring an attestation: {}", r.sentence()));
    links.node().tell(search.progress());
    List<DoubleAttestation> evidence = heard.stream().flatMap(h -> h.evidence().stream()).toList();
    GenesisSearch.Found found = judging ? new GenesisSearch.Nothing() : search.proceed();
    return evidence.isEmpty() ? found(journal, found) : accuse(journal, evidence);
  }

  private Effect<Linked<GenesisEvent>, Journaled<GenesisEvent, GenesisState>> accuse(
      Journaled<GenesisEvent, GenesisState> journal, List<DoubleAttestation> found) {
    if (journal.state().decide(new GenesisCommand.Accuse(found))
            instanceof GenesisCommand.Decision.Decided(List<GenesisEvent> events)
        && !events.isEmpty()) {
      context
          .getLog()
          .warn(
              "evidence journaled: {} governor(s) attested two different genesis pairs",
              events.size());
      return persist(journal, events, this::accused);
    }
    return Effect().none();
  }

  private void accused(GenesisState state) {
    links.node().tell(new AttestedTwice(state.contradictions()));
    links.genesisStore().tell(new GenesisStore.Contradicted(state.contradictions()));
  }

  private Effect<Linked<GenesisEvent>, Journaled<GenesisEvent, GenesisState>> found(
      Journaled<GenesisEvent, GenesisState> journal, GenesisSearch.Found found) {
    switch (found) {
      case GenesisSearch.Nothing nothing -> {}
      case GenesisSearch.WrongChunk wrong -> context.getLog().warn(wrong.sentence());
      case GenesisSearch.NoRoom(HeapShortage shortage) -> links.node().tell(new TooLarge(shortage));
      case GenesisSearch.Contradicted(String reason) -> links.node().tell(new Contradicted(reason));
      case GenesisSearch.Whole whole -> {
        return judging
            ? Effect().none() // the next tick finds it again
            : believe(journal, GenesisCandidate.ofPeers(whole, succession.check()));
      }
    }
    return Effect().none();
  }

  private Effect<Linked<GenesisEvent>, Journaled<GenesisEvent, GenesisState>> believe(
      Journaled<GenesisEvent, GenesisState> journal, GenesisCandidate candidate) {
    return switch (acceptance.accept(candidate, journal.state())) {
      case GenesisAcceptance.Refused(String reason) -> {
        links.node().tell(new Contradicted(reason));
        yield Effect().none();
      }
      case GenesisAcceptance.Accepted accepted ->
          persist(
              journal,
              accepted.events(),
              after ->
                  verified(
                      new Verified(candidate.pair(), accepted.attestations(), candidate.source())));
    };
  }

  /** Handles an accepted genesis. The node is notified once the initial state is available. */
  private void verified(Verified genesis) {
    verified = true;
    search.finished();
    boolean waiting = state.genesis().isPresent();
    List<StateFetcher.Command> missing = state.missing(genesis);
    if (missing.isEmpty()) {
      begin(genesis);
    } else if (!waiting) {
      fetch("the initial state is missing");
    }
    missing.forEach(one -> links.genesisStore().tell(new GenesisStore.FetchState(one)));
  }

  private void fetched(StateFetcher.Fetched fetched) {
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

  private void begin(Verified genesis) {
    timers.cancel(new TickDue());
    links.peers().tell(new Peers.Bootstrap(Optional.empty()));
    if (forUpgraded) {
      links.node().tell(new Searched());
    } else {
      links.node().tell(running ? new Followed(genesis) : genesis);
    }
    forUpgraded = false;
    running = true;
  }
}
