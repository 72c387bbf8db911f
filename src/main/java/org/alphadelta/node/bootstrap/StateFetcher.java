package org.alphadelta.node.bootstrap;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import com.google.common.collect.Streams;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.log.UpkeepTask;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.WithTimers;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.ChunkRequests;
import org.alphadelta.protocol.ledger.tree.StatePart;
import org.alphadelta.protocol.wire.StateMessage;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;
import org.alphadelta.storage.disk.DiskFailure;

/**
 * Polls peers for histories, snapshots and proofs of inherited accounts, and downloads the state
 * trees that a genesis, a proposal or one of those searches names. It handles one chunk per actor
 * message, because it shares its thread with the actors that serve peers.
 */
final class StateFetcher extends AbstractOnMessageBehavior<StateFetcher.Command> {
  sealed interface Command extends LocalMessage {}

  /** Fetches the accounts that a genesis references. The reply is {@link Fetched}. */
  record Fetch(AccountsRoot accounts, ActorRef<Fetched> replyTo) implements Command {}

  /**
   * Polls peers for the history of a chain pair, and then looks for a snapshot. It replaces any
   * earlier search. The reply is {@link Fetched}, even if no snapshot was found, unless no peer has
   * the first blocks.
   *
   * @param minBlocks how many blocks of both chains a snapshot must skip, unless the peers have
   *     pruned them; empty for a poll alone
   */
  record Search(HistorySearch.Subject poll, OptionalLong minBlocks, ActorRef<Fetched> replyTo)
      implements Command {}

  /** Polls peers for the history of open chains, and then lets their block sync begin. */
  record CatchUp(HistorySearch.Subject poll) implements Command {}

  /** No further {@link Search} follows, and a running one is no longer needed. */
  record EndSearch() implements Command {}

  /**
   * Replaces the list of accounts to download for proposals. Other downloads for proposals are
   * cancelled. Each download that ends is reported with {@link Checked}.
   */
  record Download(List<AccountsDownload.Wanted> accounts, ActorRef<Checked> replyTo)
      implements Command {}

  /** Finds and fetches the accounts that a chain inherits. */
  record Inherit(GenesisFetcher.FindInheritance request) implements Command {}

  /** The upgrade certificates in use have changed. */
  record Certified() implements Command {}

  /** Deletes all trees that were downloaded for proposals, except those with these roots. */
  record Retain(Set<Hash> roots) implements Command {}

  /** Makes a tree permanent, even if it was downloaded for a proposal. */
  record Keep(Hash root) implements Command {}

  /** The accounts of a proposal are stored, or have proved invalid. */
  record Checked(AccountsRoot accounts, Optional<Rejection> invalid) implements LocalMessage {}

  /** A peer's response to a request for a snapshot or for a part of a state tree. */
  record Answered(PeerConnection.Received message, StateMessage answer) implements Command {}

  record Opened(PeerConnection connection) implements Command {}

  record Closed(PeerConnection connection) implements Command {}

  /** Another thread has verified a chunk of the tree with root hash {@code tree}. */
  private record Verified(PeerConnection.Received message, Hash tree, StateAnswer.Chunk chunk)
      implements Command {}

  private record TickDue() implements Command {}

  /** The pause after a disk failure is over. */
  private record RetryDue() implements Command {}

  /**
   * A message to this actor itself, to verify the next downloaded chunk of the state tree with root
   * hash {@code tree}.
   */
  private record CheckDue(Hash tree) implements Command {}

  /**
   * A download has finished.
   *
   * @param root the accounts' root hash or, for a snapshot, the Alpha genesis hash
   * @param unusable the reason if the accounts match their root hash but are not valid for a
   *     genesis
   */
  record Fetched(Hash root, Optional<Rejection> unusable) implements LocalMessage {}

  private static final Duration TICK = Duration.ofMillis(ChunkRequests.TICK_MILLIS);

  /**
   * The number of chunks that other threads verify at once, one per core. Each takes about 1 MB.
   * This actor verifies any further chunk itself, so there is no queue.
   */
  private static final int MAX_VERIFYING = Math.min(8, Runtime.getRuntime().availableProcessors());

  private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

  private final NodeEnvironment environment;
  private final Executor cores;
  private final SnapshotFiles snapshots;
  private final WantedAccounts accounts;
  private final InheritanceDownloads inheritances;
  private final HistorySearch history;
  private final ActorRef<GenesisStore.Notification> node;
  private final TimerScheduler<Command> timers;
  private final Sources peers = new Sources();

  /** The roots of the last {@link Retain}, until the other trees have been deleted. */
  private Optional<Set<Hash>> sweepDue = Optional.empty();

  private int verifying;
  private Optional<SnapshotSearch> snapshot = Optional.empty();
  private Optional<Search> joining = Optional.empty();
  private Optional<String> missing = Optional.empty();

  /** Creates the actor. It verifies chunks on the threads of {@code cores}. */
  static Behavior<Command> create(
      NodeEnvironment environment, Executor cores, ActorRef<GenesisStore.Notification> node) {
    return WithTimers.setup(
        (context, timers) -> new StateFetcher(context, timers, environment, cores, node));
  }

  private StateFetcher(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      NodeEnvironment environment,
      Executor cores,
      ActorRef<GenesisStore.Notification> node) {
    super(context);
    this.cores = cores;
    this.node = node;
    this.history = new HistorySearch(environment, peers.all());
    this.timers = timers;
    this.environment = environment;
    this.snapshots = new SnapshotFiles(environment.disk(), environment.home());
    this.accounts = new WantedAccounts(environment, snapshots.trees(), peers.all());
    this.inheritances = new InheritanceDownloads(environment, peers.all());
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    try {
      handle(command);
      reconcileDownloads();
    } catch (DiskFailure failure) {
      // A proposal must not stop the running chains. Without its genesis, a node cannot run at all.
      if (failure.isSyncFailure()
          || accounts.findMissingForGenesis().isPresent()
          || snapshot.isPresent()) {
        throw failure;
      }
      resetDownloadsAndRetryLater(failure);
    }
    startOrStopTickTimer();
    reportMissingDataIfChanged();
    return this;
  }

  private void reportMissingDataIfChanged() {
    Optional<String> now =
        joining
            .flatMap(any -> history.describeMissing())
            .or(() -> snapshot.map(SnapshotSearch::describeMissing))
            .or(() -> accounts.findMissingForGenesis().map(named -> "a peer that serves " + named))
            .or(() -> inheritances.searches().findFirst().map(InheritanceSearch::describeMissing));
    if (!now.equals(missing)) {
      missing = now;
      node.tell(new GenesisStore.Awaiting(now));
    }
  }

  private void handle(Command command) {
    switch (command) {
      case Fetch fetch -> accounts.addForGenesis(fetch);
      case Download download -> accounts.replaceForProposals(download);
      case Retain(Set<Hash> roots) -> sweepDue = Optional.of(roots);
      case Keep(Hash root) -> accounts.keepPermanently(root);
      case Answered answered -> onResponse(answered.message(), answered.answer());
      case Verified verified -> onChunkVerified(verified);
      case Search wanted -> startSearch(wanted);
      case CatchUp(HistorySearch.Subject poll) -> history.startCatchUpPoll(poll);
      case EndSearch end -> {
        joining = Optional.empty();
        snapshot = Optional.empty();
        history.endJoinPoll();
      }
      case Inherit(GenesisFetcher.FindInheritance request) -> inheritances.startSearch(request);
      case Certified changed -> history.reconcileChangeSearches();
      case Opened(PeerConnection connection) -> {
        if (peers.addUnlessBanned(connection).isEmpty()) {
          history.reconcileChangeSearches();
          history.onPeerConnected(connection);
          snapshot.ifPresent(search -> search.requestOfferIfEligible(connection));
        }
      }
      case Closed(PeerConnection connection) -> onPeerDisconnected(connection);
      case TickDue due -> tick();
      case RetryDue due -> {}
      case CheckDue(Hash tree) -> accounts.validateNextChunk(tree);
    }
  }

  /** Ends the finished downloads, starts the wanted ones and deletes unneeded trees. */
  private void reconcileDownloads() {
    accounts.removeAndReportFinished();
    if (timers.isTimerActive(new RetryDue())) {
      return;
    }
    accounts
        .reconcileAndTakeTreesToValidate()
        .forEach(tree -> getContext().getSelf().tell(new CheckDue(tree)));
    sweepDue = sweepDue.filter(needed -> !snapshots.tryDeleteProposalTreesExcept(needed));
  }

  /** Drops the downloads, whose state may no longer match the disk. They resume after a pause. */
  private void resetDownloadsAndRetryLater(DiskFailure failure) {
    accounts.resetDownloads();
    inheritances.resetDownloads();
    timers.startSingleTimer(new RetryDue(), RETRY_DELAY);

    environment.upkeep().reportFailedAttempt(UpkeepTask.ACCOUNTS, failure);
  }

  private void startSearch(Search wanted) {
    joining = Optional.of(wanted);
    history.startJoinPoll(wanted.poll());
    snapshot =
        wanted.minBlocks().isPresent()
            ? Optional.of(
                new SnapshotSearch(
                    environment,
                    wanted.poll().pair(),
                    wanted.minBlocks().getAsLong(),
                    history,
                    peers))
            : Optional.empty();
  }

  private void tick() {
    accounts.tick();
    if (history.tick()
        && joining.isPresent()
        && snapshot.map(one -> !history.isWaitingForArchivePeer() && one.tick()).orElse(true)) {
      finishOrRepeatSearch(joining.get());
    }
    if (!timers.isTimerActive(new RetryDue())) {
      inheritances.tick();
    }
  }

  /** Ends a search, or repeats it if the node has neither a snapshot nor a source of blocks. */
  private void finishOrRepeatSearch(Search search) {
    GenesisPairId pair = search.poll().pair().id();
    if (snapshot.isPresent()
        && history.anyBlockSupplyMatches(BlockSupply::isPrunedEverywhere)
        && snapshots.readDownloaded(pair).isEmpty()) {
      startSearch(search);
      return;
    }
    search.replyTo().tell(new Fetched(pair.alpha(), Optional.empty()));
    joining = Optional.empty();
    snapshot = Optional.empty();
  }

  private void startOrStopTickTimer() {
    if (accounts.isIdle()
        && joining.isEmpty()
        && !history.isCatchingUp()
        && sweepDue.isEmpty()
        && inheritances.searches().findAny().isEmpty()) {
      timers.cancel(new TickDue());
    } else if (!timers.isTimerActive(new TickDue())) {
      timers.startTimerWithFixedDelay(new TickDue(), TICK);
    }
  }

  private void onPeerDisconnected(PeerConnection connection) {
    peers.remove(connection);
    history.onPeerDisconnected(connection);
    snapshot.ifPresent(search -> search.onPeerDisconnected(connection));
    inheritances.searches().forEach(search -> search.onPeerDisconnected(connection));
    downloads().forEach(download -> download.onPeerDisconnected(connection));
  }

  /**
   * Returns every running download. One tree may have several, so that a proposal that names it
   * with a false count cannot hold up a snapshot or an upgrade.
   */
  private Stream<StateDownload> downloads() {
    return Streams.concat(
        accounts.downloads(),
        snapshot.stream().flatMap(SnapshotSearch::downloads),
        inheritances.downloads());
  }

  private void onResponse(PeerConnection.Received message, StateMessage answer) {
    PeerConnection from = message.connection();
    switch (answer) {
      case StateMessage.OutlineResponse outline ->
          passToDownloads(message, outline.tree(), new StateAnswer.Outline(outline.content()));
      case StateMessage.ChunkResponse chunk ->
          verifyChunkAndPassToDownloads(
              message,
              chunk.tree(),
              new StateAnswer.Chunk(chunk.part(), chunk.content(), Optional.empty()));
      case StateMessage.SnapshotResponse offer ->
          runHandlerAndBanIfRejected(
              message, () -> snapshot.flatMap(search -> search.onOffer(from, offer)));
      case StateMessage.ChangesResponse page ->
          runHandlerAndBanIfRejected(message, () -> history.onChangesResponse(from, page));
      case StateMessage.AncestorResponse proof ->
          runHandlerAndBanIfRejected(
              message,
              () ->
                  snapshot
                      .flatMap(search -> search.onAncestorProof(from, proof))
                      .or(
                          () ->
                              inheritances
                                  .findSearch(proof.query().chain())
                                  .flatMap(search -> search.onAncestorResponse(from, proof))));
      case StateMessage.InheritanceResponse offer ->
          runHandlerAndBanIfRejected(
              message,
              () ->
                  inheritances
                      .findSearch(offer.chain())
                      .flatMap(search -> search.onOffer(from, offer.content())));
      case StateMessage request -> message.acknowledge();
    }
  }

  /** Verifies a requested chunk on another thread, if it is urgent and a core is free. */
  private void verifyChunkAndPassToDownloads(
      PeerConnection.Received message, Hash tree, StateAnswer.Chunk chunk) {
    Optional<StatePart> part =
        downloads()
            .filter(download -> download.hasRoot(tree))
            .flatMap(
                download ->
                    download.findUrgentRequestedPart(message.connection(), chunk.part()).stream())
            .findFirst();
    if (part.isEmpty() && message.connection().quotaKey().isPresent()) {
      // Untrusted peers share a budget, so a late chunk would pause them all.
      message.chargeAsUseless();
    }
    if (part.isEmpty() || chunk.content().isEmpty() || verifying >= MAX_VERIFYING) {
      passToDownloads(message, tree, chunk);
      return;
    }
    verifying++;
    ActorRef<Command> self = getContext().getSelf();
    cores.execute(
        () -> {
          StateAnswer.Chunk result = chunk;
          try {
            result = chunk.withVerdict(part.get());
          } finally {
            // Without a verdict, this actor verifies the chunk again and meets the same failure.
            self.tell(new Verified(message, tree, result));
          }
        });
  }

  private void onChunkVerified(Verified verified) {
    verifying--;
    if (verified.chunk().verdict().orElse(null) instanceof StateAnswer.Verdict.Forged forged) {
      // The download has forgotten its request if the sender has closed the connection meanwhile.
      runHandlerAndBanIfRejected(verified.message(), () -> Optional.of(forged.why()));
    } else {
      passToDownloads(verified.message(), verified.tree(), verified.chunk());
    }
  }

  private void passToDownloads(PeerConnection.Received message, Hash tree, StateAnswer answer) {
    runHandlerAndBanIfRejected(
        message,
        () ->
            downloads()
                .filter(download -> download.hasRoot(tree))
                .flatMap(download -> download.onResponse(message.connection(), answer).stream())
                .findFirst());
  }

  /** Runs {@code use}, drops the sender if that returns a reason, and acknowledges the message. */
  private void runHandlerAndBanIfRejected(
      PeerConnection.Received message, Supplier<Optional<Rejection>> use) {
    try {
      Optional<Rejection> wrong = use.get();
      if (wrong.isPresent()) {
        message.chargeAsInvalid();
        banPeer(message.connection(), wrong.get());
      }
    } finally {
      message.acknowledge();
    }
  }

  private void banPeer(PeerConnection from, Rejection why) {
    peers.ban(from, why);
    onPeerDisconnected(from);
  }
}
