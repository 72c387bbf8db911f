package org.alphadelta.node.bootstrap;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.log.Upkeep;
import org.alphadelta.core.log.UpkeepTask;
import org.alphadelta.node.ipfs.Gateways;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.Recipient;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.runtime.ChildFailures;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.node.runtime.SignatureChecks;
import org.alphadelta.node.runtime.WithTimers;
import org.alphadelta.protocol.genesis.DoubleAttestations;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.wire.Destination;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.StateMessage;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.genesis.TrustStore;

/**
 * Stores self-verifying data: genesis pairs, attestations, upgrade certificates and parameter
 * files. It collects this data from peers, and parameter files also from IPFS gateways. {@link
 * GenesisServer} serves it. {@link GenesisFetcher} decides which genesis to accept.
 */
public final class GenesisStore extends AbstractOnMessageBehavior<GenesisStore.Command> {

  public sealed interface Command extends LocalMessage {}

  public record Event(PeerConnection.Event event) implements Command {}

  /** Starts serving a genesis pair to peers, together with the governors' attestations of it. */
  public record Hold(GenesisPair pair, List<SignedAttestation> attestations) implements Command {}

  /**
   * Submits upgrade certificates from this node or from a peer. The valid certificates are stored.
   */
  public record Certified(List<UpgradeCertificate> certificates) implements Command {}

  /**
   * Asks peers for the changes that a pair's committee has made while this node was away. {@code
   * configured} is the number of configured peers.
   */
  public record CatchUp(GenesisPair pair, int configured) implements Command {}

  /**
   * Asks peers for the certificate of the upgrade that replaced the chain pair {@code source}. The
   * request goes to that chain pair's committee members and to all peers that this node dialed.
   */
  public record FindSuccessor(GenesisPairId source) implements Command {}

  /** Reports the newest committee of a pair's Alpha chain. */
  public record CommitteeChanged(GenesisPairId pair, Committee committee) implements Command {}

  /**
   * Lists the proposals whose files this node needs, replacing the previous list. The store fetches
   * the files of the open proposals within the budget. It deletes the files that it has fetched for
   * any other proposal, unless that was approved.
   *
   * @param approved the parameter files of all approved proposals
   * @param newest the newest pair whose state the sender has journaled since it started
   */
  public record Track(
      List<OpenProposal> open, Set<Cid> approved, GenesisPairId newest, ActorRef<Report> replyTo)
      implements Command {

    /**
     * Adds the proposals that the sender cannot know yet. A restored journal may be far behind, and
     * catches up one pair at a time.
     */
    Track mergeWithEarlier(Track before) {
      Set<Cid> allApproved = ImmutableSet.copyOf(Sets.union(before.approved, approved));
      return before.newest.isLaterThan(newest)
          ? new Track(before.open, allApproved, before.newest, replyTo)
          : new Track(open, allApproved, newest, replyTo);
    }
  }

  /**
   * An open proposal and its two parameter files. {@code supported} is true if this validator has
   * voted Yes; no budget applies then.
   */
  public record OpenProposal(Hash id, List<Cid> files, boolean supported) {}

  /**
   * Fetches a parameter file and its accounts for an upgrade that this validator supports,
   * regardless of the budget. The reply is {@link Stored}, once they are available.
   */
  public record Fetch(Cid cid, ActorRef<Stored> replyTo) implements Command {}

  /**
   * Lists the parameter files that the journal records as stored, by content id and with their
   * sizes in bytes. The genesis store fetches any of these files again if it is missing from disk.
   */
  public record Keep(Map<Cid, Long> pinned) implements Command {}

  /** Stores a parameter file from the admin port, or from the signer. */
  public record Pin(
      GenesisParameters file, RequestDeadline deadline, ActorRef<CommandResult> replyTo)
      implements Command {}

  /** Fetches a snapshot, or the accounts that a genesis references by their root hash. */
  record FetchState(StateFetcher.Command wanted) implements Command {}

  /** The accounts that a parameter file references have been downloaded, or have proved invalid. */
  private record AccountsChecked(StateFetcher.Checked result) implements Command {}

  public record Served(GenesisPairId pair, ActorRef<Optional<ServedGenesis>> replyTo)
      implements Command {}

  /** Lists all journaled double attestations, which the store passes on to its peers. */
  public record Contradicted(DoubleAttestations evidence) implements Command {}

  /**
   * Subscribes to the list of stored upgrade certificates. The list is sent immediately, and again
   * after each change.
   */
  public record FollowCertificates(ActorRef<CertificatesHeld> replyTo) implements Command {}

  /** Names the fetcher, which is told of double attestations and of changes to the certificates. */
  record Subscribe(ActorRef<GenesisFetcher.Command> fetcher) implements Command {}

  /** Asks peers for proof of the upgrade that creates an imported genesis. */
  record AwaitUpgrade(GenesisPair pair, ActorRef<GenesisFetcher.Command> replyTo)
      implements Command {}

  /** The certificates of a peer that has refused this node's handshake. */
  private record Refused(List<UpgradeCertificate> certificates) implements Command {}

  private record FetchDue() implements Command {}

  private record FromGateways(GatewayRequests.Report report) implements Command {}

  /** The signatures of a peer's attestations have been verified. */
  private record Checked(CheckedAttestations attestations) implements Command {}

  /** Notifications from the genesis store to the node. */
  public sealed interface Notification extends LocalMessage {}

  /** All served genesis pairs. Sent after each change. */
  public record Serving(Map<GenesisPairId, ServedGenesis> pairs) implements Notification {}

  /** Two valid upgrade certificates of the pinned or a later generation conflict. Both are kept. */
  public record CertificatesContradict(String reason) implements Notification {}

  /**
   * A valid certificate contradicts an upgrade that this node knows only from another certificate.
   */
  public record Contested(Rejection difference) implements Notification {}

  /**
   * Names the history or the state that this node lacks to join its chains; empty if it lacks
   * neither.
   */
  public record Awaiting(Optional<String> what) implements Notification {}

  /** The replies to {@link Track}. */
  public sealed interface Report extends LocalMessage {}

  /** A parameter file and the accounts that it names have been verified and stored. */
  public record Stored(Cid cid, long size) implements Report {}

  /** The open proposals whose parameter files are stored but whose accounts are not, and why. */
  public record Obstacles(Map<Hash, Rejection> byProposal) implements Report {
    public Obstacles {
      byProposal = Map.copyOf(byProposal);
    }
  }

  /** The complete list of stored upgrade certificates. */
  public record CertificatesHeld(List<UpgradeCertificate> certificates) implements LocalMessage {
    public CertificatesHeld {
      certificates = List.copyOf(certificates);
    }
  }

  private static final Duration FETCH_EVERY = Duration.ofMillis(ParameterRequests.TICK_MILLIS);

  /** Any member can propose files that nobody has, so they are requested less often after 10 s. */
  private static final int EAGER_TICKS = 10_000 / ParameterRequests.TICK_MILLIS;

  /** No budget covers a refusal, so only this many may wait. The next dial brings a dropped one. */
  static final int MAX_REFUSALS = 2;

  private final Semaphore refusals = new Semaphore(MAX_REFUSALS);
  private final ActorRef<Peers.Command> peers;
  private final ActorRef<Notification> node;
  private final Set<PeerConnection> connections = new LinkedHashSet<>();
  private final ParameterRequests requests =
      new ParameterRequests(
          connections, peer -> peer.peerClass() != PeerClass.UNTRUSTED, EAGER_TICKS);
  private final GatewayRequests gateways;
  private final ProposalFiles files;
  private final HeldCertificates certificates;
  private final CertificateIntake intake;
  private final TrustStore trust;
  private final Upkeep upkeep;
  private final AttestationPool pool;
  private final GenesisGossip gossip;
  private final SignatureChecks checks;
  private final ActorRef<GenesisServer.Command> server;
  private final ActorRef<StateFetcher.Command> fetcher;

  private final Set<ActorRef<CertificatesHeld>> certificateFollowers = new LinkedHashSet<>();

  private Optional<ActorRef<GenesisFetcher.Command>> subscriber = Optional.empty();
  private Optional<GenesisServer.Offer> offered = Optional.empty();
  private Optional<List<UpgradeCertificate>> announced = Optional.empty();

  public static Behavior<Command> create(
      NodeEnvironment environment, ActorRef<Peers.Command> peers, ActorRef<Notification> node) {
    return WithTimers.setup(
        (context, timers) -> new GenesisStore(context, timers, environment, peers, node));
  }

  private GenesisStore(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      NodeEnvironment environment,
      ActorRef<Peers.Command> peers,
      ActorRef<Notification> node) {
    super(context);
    this.peers = peers;
    this.node = node;
    this.checks = environment.checks();
    this.pool = new AttestationPool(environment);
    this.gossip = new GenesisGossip(pool, connections);
    Executor cores = context.getSystem().dispatchers().lookup(DispatcherSelector.blocking());
    this.fetcher = spawn(StateFetcher.create(environment, cores, node), "state-fetcher");
    this.files =
        new ProposalFiles(
            environment,
            requests,
            fetcher,
            context.messageAdapter(StateFetcher.Checked.class, AccountsChecked::new));
    this.trust = environment.trust();
    this.upkeep = environment.upkeep();
    this.certificates = new HeldCertificates(environment);
    this.intake = new CertificateIntake(environment, certificates, pool, node);
    this.server = spawn(GenesisServer.create(environment), "server");
    timers.startTimerAtFixedRate(new FetchDue(), FETCH_EVERY);
    ActorRef<Command> self = context.getSelf();
    this.gateways =
        GatewayRequests.of(
            environment.gateways(),
            context.messageAdapter(GatewayRequests.Report.class, FromGateways::new));
    peers.tell(
        new Peers.ServeGenesis(
            Recipient.of(Destination.GENESIS_STORE, self, Event::new),
            found -> {
              if (!found.isEmpty() && refusals.tryAcquire()) {
                self.tell(new Refused(found));
              }
            }));
    intake.writePendingAndReportConflict();
    publishChanges();
  }

  private <T> ActorRef<T> spawn(Behavior<T> behavior, String name) {
    ActorRef<T> child =
        getContext().spawn(behavior, name, DispatcherSelector.fromConfig("adn-serving-dispatcher"));
    getContext().watch(child);
    return child;
  }

  @Override
  public Behavior<Command> onSignal(Signal signal) {
    if (signal instanceof PostStop) {
      gateways.cancelAll();
    }
    return ChildFailures.escalate(signal);
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Event event -> onEvent(event.event());
      case Hold hold -> {
        trust.updateAndSave(known -> known.withAcceptedGenesis(hold.pair().id()));
        gossip.storeAndGossip(hold.pair(), hold.attestations());
        hold.attestations().forEach(this::reportIfDoubleAttestation);
        publishChanges();
        intake.onGenesisAccepted();
        runAndReconcileFiles(() -> files.keepPermanently(hold.pair()));
      }
      case Certified certified -> {
        intake.verifyAndStore(certified.certificates());
        publishChanges();
      }
      case Refused(List<UpgradeCertificate> found) -> {
        intake.verifyAndStore(found);
        publishChanges();
        refusals.release();
      }
      case CatchUp(GenesisPair pair, int configured) ->
          fetcher.tell(
              new StateFetcher.CatchUp(
                  new HistorySearch.Subject(pair, configured, configured > 0)));
      case FindSuccessor(GenesisPairId source) ->
          pool.findPairByAlphaHash(source.alpha()).ifPresent(gossip::requestUpgradeProof);
      case CommitteeChanged changed ->
          gossip.onCommitteeChanged(changed.pair(), changed.committee());
      case Checked(CheckedAttestations checked) -> {
        gossip.onAttestationsChecked(checked);
        checked.result().valid().forEach(this::reportIfDoubleAttestation);
        publishChanges();
      }
      case Contradicted known -> {
        gossip.gossipNewEvidence(known.evidence());
        publishChanges();
      }
      case Track track -> runAndReconcileFiles(() -> files.replaceTrackedProposals(track));
      case Fetch fetch -> {
        runAndReconcileFiles(() -> files.markRequired(fetch.cid(), fetch.replyTo()));
      }
      case Keep keep -> files.registerStoredFiles(keep.pinned());
      case FetchState(StateFetcher.Command wanted) -> fetcher.tell(wanted);
      case AccountsChecked(StateFetcher.Checked result) ->
          runAndReconcileFiles(() -> files.onAccountsChecked(result));
      case FollowCertificates follow -> {
        certificateFollowers.add(follow.replyTo());
        follow.replyTo().tell(new CertificatesHeld(certificates.storedCertificates()));
      }
      case Subscribe(ActorRef<GenesisFetcher.Command> to) -> {
        subscriber = Optional.of(to);
        to.tell(new GenesisFetcher.Reconsider());
      }
      case Pin late when late.deadline().hasPassed() -> late.replyTo().tell(CommandResult.TOO_LATE);
      case Pin pin -> {
        pin.replyTo().tell(storeSuppliedFile(pin));
        runToleratingDiskFailure(upkeep, files::reconcileFiles);
      }
      case Served served ->
          served
              .replyTo()
              .tell(pool.findServedGenesis(served.pair(), certificates.trustedCertificates()));
      case AwaitUpgrade await -> intake.startUpgradeProofSearch(await);
      case FetchDue due -> {
        gossip.tick();
        intake.tick(connections);
        publishChanges();
        runAndReconcileFiles(files::tick);
        gateways.tick(requests.missingFiles(), files::isUrgent);
      }
      case FromGateways(GatewayRequests.Report report) ->
          gateways.onReport(report).ifPresent(this::onGatewayFile);
    }
    return this;
  }

  private void onEvent(PeerConnection.Event event) {
    PeerConnection connection = event.connection();
    switch (event) {
      case PeerConnection.Opened opened -> {
        connections.add(connection);
        gossip.onPeerConnected(connection);
        fetcher.tell(new StateFetcher.Opened(connection));
        requests.onPeerConnected();
      }
      case PeerConnection.Closed closed -> {
        connections.remove(connection);
        requests.onPeerDisconnected(connection);
        fetcher.tell(new StateFetcher.Closed(connection));
        server.tell(new GenesisServer.Gone(connection));
      }
      case PeerConnection.Received received -> {
        if (connections.contains(connection)) {
          onPeerMessage(received);
        } else {
          received.acknowledge(); // the connection is closed, but waits for this acknowledgement
        }
      }
    }
  }

  private void onPeerMessage(PeerConnection.Received received) {
    if (received.message() instanceof GenesisMessage about) {
      switch (about) {
        case GenesisMessage.Request request ->
            server.tell(new GenesisServer.Asked(received, request));
        case GenesisMessage.Attestations attestations ->
            verifyNewAttestations(received, attestations.attestations());
        case GenesisMessage.ParametersResponse answer -> {
          onParametersResponse(received, answer);
          received.acknowledge();
        }
        case GenesisMessage.Certificates found -> {
          intake.onPeerCertificates(received, found);
          publishChanges();
          received.acknowledge();
        }
        case StateMessage answer -> fetcher.tell(new StateFetcher.Answered(received, answer));

        case GenesisMessage.Endpoints endpoints -> received.acknowledge();
      }
    }
  }

  /**
   * Verifies new attestations in the background. Known attestations and those from non-governors
   * are skipped.
   */
  private void verifyNewAttestations(
      PeerConnection.Received received, List<SignedAttestation> attestations) {
    List<SignedAttestation> news = attestations.stream().filter(pool::isNew).toList();
    if (news.isEmpty()) {
      received.acknowledge();
    } else {
      CheckedAttestations.verifyInBackground(
          checks, received, news, getContext().getSelf(), Checked::new);
    }
  }

  private void onParametersResponse(
      PeerConnection.Received received, GenesisMessage.ParametersResponse answer) {
    PeerConnection from = received.connection();
    requests
        .onResponse(
            from,
            answer,
            file ->
                runAndReconcileFiles(
                    () -> files.storeFetchedFile(answer.cid(), file, "peer " + from.address())))
        .ifPresent(
            why -> {
              received.chargeAsUseless();
              from.close(GoodbyeReason.MISBEHAVED, why.sentence());
            });
  }

  private void onGatewayFile(Gateways.Fetched file) {
    if (requests.contains(file.cid())) {
      runAndReconcileFiles(
          () ->
              files.storeFetchedFile(
                  file.cid(), file.content(), "the IPFS gateway " + file.gateway()));
    }
  }

  /** A request must not stop the node, although its file cannot be written. */
  private CommandResult storeSuppliedFile(Pin pin) {
    try {
      return files.storeSuppliedFile(pin.file());
    } catch (DiskFailure failure) {
      if (failure.isSyncFailure()) {
        throw failure;
      }
      upkeep.reportFailedAttempt(UpkeepTask.UPGRADE_FILES, failure);
      return CommandResult.notReady(
          "The node cannot store the file in params/ ("
              + failure.reason()
              + "). Check that folder and its disk, and try again.");
    }
  }

  /** Records a change that concerns the files of proposals, and acts on it. */
  private void runAndReconcileFiles(Runnable change) {
    runToleratingDiskFailure(upkeep, change);
    runToleratingDiskFailure(upkeep, files::reconcileFiles);
  }

  /**
   * Runs a disk write, and only reports a failure if the disk is full or read-only, because that
   * should not stop the running chains. The write is retried later. An upgrade that needs the file
   * waits until then. A failed fsync is still thrown.
   */
  static void runToleratingDiskFailure(Upkeep upkeep, Runnable writing) {
    try {
      writing.run();
    } catch (DiskFailure failure) {
      if (failure.isSyncFailure()) {
        throw failure;
      }

      upkeep.reportFailedAttempt(UpkeepTask.UPGRADE_FILES, failure);
    }
  }

  /** Tells the other actors what has changed among the pairs, attestations and certificates. */
  private void publishChanges() {
    List<UpgradeCertificate> proven = certificates.trustedCertificates();
    Map<GenesisPairId, ServedGenesis> served =
        Maps.toMap(pool.pairIds(), id -> pool.findServedGenesis(id, proven).orElseThrow());
    var offer =
        new GenesisServer.Offer(
            served.values().stream().map(ServedGenesis::pair).toList(),
            pool.attestations(),
            proven);
    if (!offered.equals(Optional.of(offer))) {
      offered = Optional.of(offer);
      server.tell(offer);
      node.tell(new Serving(served));
    }
    List<UpgradeCertificate> held = certificates.storedCertificates();
    if (!announced.equals(Optional.of(held))) {
      announced = Optional.of(held);
      peers.tell(new Peers.Explain(held));
      fetcher.tell(new StateFetcher.Certified());
      certificateFollowers.forEach(to -> to.tell(new CertificatesHeld(held)));
      subscriber.ifPresent(to -> to.tell(new GenesisFetcher.Reconsider()));
    }
  }

  private void reportIfDoubleAttestation(SignedAttestation attestation) {
    pool.recordAndFindDoubleAttestation(attestation)
        .ifPresent(found -> subscriber.ifPresent(to -> to.tell(new GenesisFetcher.Accuse(found))));
  }
}
