package org.alphadelta.node.chain.blocksync;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.core.crypto.SpareCores;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.consensus.Consensus;
import org.alphadelta.node.chain.ledger.ChainLedger;
import org.alphadelta.node.chain.monitor.ChainLag;
import org.alphadelta.node.chain.monitor.Freshness;
import org.alphadelta.node.chain.monitor.MemberHeights;
import org.alphadelta.node.metrics.GaugeShare;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.WithTimers;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.SyncRule;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.sync.AncestorSearch;
import org.alphadelta.protocol.ledger.sync.BlockSync;
import org.alphadelta.protocol.wire.Cost;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.StateMessage;
import org.alphadelta.storage.genesis.TrustStore;

/**
 * Runs {@link BlockSync} for one chain. It announces the local height to peers, fetches missing
 * blocks, verifies them and passes them to the ledger one {@link BlockBatch} at a time. Up to a
 * checkpoint, {@link CheckpointGuard} must pass each batch too.
 */
public final class BlockFetcher extends AbstractOnMessageBehavior<BlockFetcher.Command> {

  public sealed interface Command extends LocalMessage {}

  public record Event(PeerConnection.Event event) implements Command {}

  /**
   * The ledger has stored a new block, which consensus decided or this actor fetched from a peer.
   */
  public record Advanced(ChainHead head) implements Command {}

  /**
   * Asks this actor to hold a Delta block that consensus has decided but the ledger cannot apply
   * yet, because Alpha is behind, or any decided block up to a checkpoint. The actor passes the
   * block to the ledger again later.
   */
  public record Keep(CertifiedBlock decided) implements Command {}

  /**
   * The Alpha chain has executed a new block, so a Delta block that refers to it may now be
   * applicable. Only Delta's fetcher receives this message.
   */
  public record AlphaAdvanced() implements Command {}

  /**
   * Says whether this node ends the chain at its split. Until it is told, the fetcher waits there.
   */
  public record EndAtSplit(boolean ends) implements Command {}

  private record Taken(ChainLedger.Taken result) implements Command {}

  private record VerifiedEarly() implements Command {}

  private record Due() implements Command {}

  static final Duration POLL_INTERVAL = Duration.ofMillis(150);

  /**
   * If the newest stored block is older, the first request waits for the peers' validator changes.
   * A restart is quicker, and must not wait.
   */
  private static final long AWAY_MILLIS = 5_000;

  private final TimerScheduler<Command> timers;
  private final SignatureVerifier verifier;
  private final MonotonicClock clock;
  private final InstantSource wallClock;
  private final Predicate<PublicKey> own;
  private final MemberClocks memberClocks = new MemberClocks();
  private final ActorRef<ChainLedger.Command> ledger;
  private final ActorRef<Consensus.EvidenceFound> evidence;
  private final ActorRef<ChainLedger.Taken> taken;
  private final BlockSync<PeerConnection> sync;
  private final HeightAnnouncer announcer;
  private final EarlyVerification early;
  private final TrustStore trust;
  private final AncestorSearch<PeerConnection> ancestors;
  private final MemberHeights heights;
  private final GaugeShare lag;
  private ChainHead head;

  /**
   * The head that peers are told. It waits for the pair, from which the HTTP port gets its view.
   */
  private ChainHead announcedHead;

  private ChainLag reportedLag = ChainLag.NONE;

  /** The end of the batch for which this actor awaits the ledger's reply, or 0 if none. */
  private long applyingHeight;

  /** Why {@link CheckpointGuard} holds the next block back, as last reported to the ledger. */
  private Optional<Freshness.State> held = Optional.empty();

  public static Behavior<Command> create(
      ChainEnvironment environment,
      ChainHead head,
      ActorRef<ChainLedger.Command> ledger,
      ActorRef<Consensus.EvidenceFound> evidence) {
    return WithTimers.setup(
        (context, timers) ->
            new BlockFetcher(context, timers, environment, head, new Receivers(ledger, evidence)));
  }

  private record Receivers(
      ActorRef<ChainLedger.Command> ledger, ActorRef<Consensus.EvidenceFound> evidence) {}

  private BlockFetcher(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ChainEnvironment environment,
      ChainHead head,
      Receivers receivers) {
    super(context);
    this.timers = timers;
    this.verifier = environment.node().verifier();
    this.clock = environment.monotonicClock();
    this.own = environment::holdsKey;
    this.wallClock = environment.clock();
    this.head = head;
    this.announcedHead = head;
    this.ledger = receivers.ledger();
    this.evidence = receivers.evidence();
    this.taken = context.messageAdapter(ChainLedger.Taken.class, Taken::new);
    this.sync =
        new BlockSync<>(
            own,
            peer -> peer.peerClass() == PeerClass.UNTRUSTED,
            BlockFetcher::memberKeyOrConnection,
            clock.millis());
    sync.setEndsAtSplit(true);
    this.announcer =
        new HeightAnnouncer(clock, sync, this::buildChainStatus, this::reportClockOffset);
    this.trust = environment.node().trust();
    this.ancestors = new AncestorSearch<>(head.chain());
    ActorRef<Command> self = context.getSelf();
    this.early =
        new EarlyVerification(verifier, SpareCores::execute, () -> self.tell(new VerifiedEarly()));
    this.lag = environment.node().metrics().chains().syncLag(head.kind());
    this.heights = environment.settings().heights();
    recordHeadInMemberHeights();
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Event event -> onEvent(event.event());
      case Advanced(ChainHead newer) -> {
        setHeadIfNewer(newer);
        announceHead(newer);
      }
      case Keep keep -> {
        sync.bufferDecidedBlock(keep.decided());
        startPolling();
        submitNextBatchIfIdle();
      }
      case AlphaAdvanced alpha -> submitNextBatchIfIdle();
      case EndAtSplit(boolean ends) -> sync.setEndsAtSplit(ends);
      case Taken(ChainLedger.Taken result) -> onLedgerReply(result.head());
      case VerifiedEarly verified -> early.onTaskFinished();
      case Due due -> {
        announcer.announceIfDue(announcedHead);
        submitNextBatchIfIdle();
        requestBlocksIfDue();
        reportLag();
        if (sync.peers().isEmpty() && sync.nextBatch(head).isEmpty()) {
          timers.cancel(due);
        }
      }
    }
    return this;
  }

  @Override
  public Behavior<Command> onSignal(Signal signal) {
    if (signal instanceof PostStop) {
      lag.set(0);
    }
    return this;
  }

  private void startPolling() {
    if (!timers.isTimerActive(new Due())) {
      timers.startTimerAtFixedRate(new Due(), POLL_INTERVAL);
    }
  }

  private void onEvent(PeerConnection.Event event) {
    PeerConnection connection = event.connection();
    switch (event) {
      case PeerConnection.Opened opened -> {
        sync.onPeerJoined(connection);
        startPolling();
        connection.send(buildChainStatus());
      }
      case PeerConnection.Closed closed -> {
        sync.onPeerLeft(connection);
        ancestors.onPeerLeft(connection);
        memberClocks.removeMachine(connection.nodeKey());
      }
      case PeerConnection.Received received -> {
        onPeerMessage(received);
        received.acknowledge();
      }
    }
  }

  private static Object memberKeyOrConnection(PeerConnection peer) {
    return peer.quotaKey()
        .filter(key -> peer.peerClass() == PeerClass.MEMBER)
        .<Object>map(key -> key)
        .orElse(peer);
  }

  private PeerMessage buildChainStatus() {
    return new PeerMessage.ChainStatus(
        head.kind(), announcedHead.height(), announcedHead.hash(), Math.max(0, wallClock.millis()));
  }

  private void reportClockOffset() {
    memberClocks
        .localClockAheadMillis(head.committee())
        .ifPresent(ahead -> ledger.tell(new ChainLedger.ClockCompared(ahead)));
  }

  private void recordMemberClock(
      PublicKey validator, PublicKey node, PeerMessage.ChainStatus status) {
    // Siblings do not count, unless they are all that the only validator has.
    boolean isOwn = head.committee().size() > 1 && own.test(validator);
    if (head.kind() == ChainKind.ALPHA && status.clockMillis() > 0 && !isOwn) {
      memberClocks.recordClock(
          validator, node, status.clockMillis(), wallClock.millis(), clock.millis());
    }
  }

  private void onPeerMessage(PeerConnection.Received received) {
    PeerConnection connection = received.connection();
    PeerMessage message = received.message();
    if (message instanceof PeerMessage.ChainStatus status) {
      sync.onHeightClaimed(connection, status.height());
      connection
          .keyIn(head.committee())
          .ifPresent(
              member -> {
                recordMemberClock(member, connection.nodeKey(), status);
                heights.recordAnnouncement(head.chain(), member);
              });
      if (status.height() > head.nextHeight()) {
        requestBlocksIfDue();
      }
    } else if (message instanceof PeerMessage.BlocksResponse response) {
      if (!sync.awaits(connection) || !onBlocksResponse(connection, response)) {
        received.chargeAsUseless();
      }
    } else if (message instanceof StateMessage.AncestorResponse response) {
      ancestors
          .onResponse(connection, response.query(), response.proof())
          .ifPresent(why -> disconnectPeer(connection, why));
      submitNextBatchIfIdle();
      requestBlocksIfDue();
    }
  }

  /** Returns whether the response has blocks that this node lacks. */
  private boolean onBlocksResponse(PeerConnection connection, PeerMessage.BlocksResponse response) {
    boolean useful = false;
    switch (response.decode()) {
      case Decoded.Malformed<List<CommittedBlock>> malformed -> {
        sync.onResponse(connection, List.of(), head, clock.millis());
        connection.close(GoodbyeReason.MALFORMED, malformed.rejection().sentence());
      }
      case Decoded.Ok<List<CommittedBlock>> ok -> {
        if (ok.value().isEmpty() && sync.nextBatch(head).isEmpty()) {
          warnMissingBlock(connection);
        }
        List<BlockBatch> buffered = sync.onResponse(connection, ok.value(), head, clock.millis());
        if (connection.peerClass() != PeerClass.UNTRUSTED) {
          early.start(head, buffered);
        }
        useful = !buffered.isEmpty();
        submitNextBatchIfIdle();
      }
    }
    requestBlocksIfDue();
    return useful;
  }

  /**
   * Logs a warning that a peer is ahead of this node but could not supply the next block. Such a
   * peer has pruned the block or has started from a later snapshot.
   */
  private void warnMissingBlock(PeerConnection peer) {
    if (peer.peerClass() != PeerClass.UNTRUSTED) {
      LogCode.CHAIN_BLOCK_MISSING.log(
          "{} does not keep block {} of {}; if no peer does, see docs/runbooks/node-behind.md#too-far-behind",
          peer.address(),
          head.nextHeight(),
          head.chain());
    }
  }

  private void requestBlocksIfDue() {
    boolean wasAway = Math.abs(wallClock.millis() - head.timeMillis()) > AWAY_MILLIS;
    if ((wasAway && trust.isCommitteePollPending(head.chain()))
        || !trust.get().maySync(head.chain())) {
      return;
    }
    Stream.generate(() -> sync.takeDueRequest(head, clock.millis()))
        .takeWhile(Optional::isPresent)
        .map(Optional::orElseThrow)
        .forEach(
            ask ->
                ask.peer()
                    .send(new PeerMessage.BlocksRequest(head.kind(), ask.from(), ask.count())));
  }

  private void reportLag() {
    ChainLag now = new ChainLag(sync.lagBlocks(head), sync.countPeersLackingNextBlock(head));
    lag.set(now.blocks());
    heights.recordPeersBehind(head.chain(), sync.hasPeerBelow(head.height()));
    if (!now.equals(reportedLag)) {
      reportedLag = now;
      ledger.tell(new ChainLedger.Reported(head.kind(), now));
    }
  }

  private void recordHeadInMemberHeights() {
    heights.recordStoredBlock(head.chain(), head.committee(), head.height());
  }

  private void setHeadIfNewer(ChainHead newer) {
    if (newer.height() > head.height()) {
      head = newer;
      recordHeadInMemberHeights();
      sync.onHeadAdvanced(head, clock.millis());
    }
  }

  private void announceHead(ChainHead newer) {
    if (newer.height() > announcedHead.height()) {
      announcedHead = newer;
      announcer.announceNewHeight();
    }
  }

  /**
   * Handles the ledger's reply to a batch. If the ledger has applied it, sends the next one
   * immediately.
   */
  private void onLedgerReply(ChainHead newest) {
    // Do not compare with head. The message Advanced may have overtaken the reply.
    boolean applied = newest.height() >= applyingHeight;
    applyingHeight = 0;
    setHeadIfNewer(newest);
    if (applied) {
      submitNextBatchIfIdle();
      requestBlocksIfDue();
    }
  }

  /** Passes the next batch to the ledger if it fits the checkpoints and is certified. */
  private void submitNextBatchIfIdle() {
    if (applyingHeight == 0) {
      sync.nextBatch(head).ifPresent(this::verifyAndSendToLedger);
    }
  }

  private void verifyAndSendToLedger(BlockBatch batch) {
    CheckpointGuard.Verdict verdict =
        CheckpointGuard.checkBatch(trust.get(), ancestors, head, batch);
    reportHoldReason(
        verdict instanceof CheckpointGuard.Held(Freshness.State why)
            ? Optional.of(why)
            : Optional.empty());
    switch (verdict) {
      case CheckpointGuard.Passed passed ->
          SyncRule.check(head, batch, verifier)
              .ifPresentOrElse(
                  why -> rejectBatchAndDisconnectSender(batch, why), () -> sendToLedger(batch));
      case CheckpointGuard.Held waiting ->
          ancestors
              .takeDueRequests(sync.peers(), clock.millis())
              .forEach(ask -> ask.peer().send(new StateMessage.AncestorRequest(ask.query())));
      case CheckpointGuard.Forged(Rejection why) -> rejectBatchAndDisconnectSender(batch, why);
      case CheckpointGuard.AgainstPin(Rejection why) ->
          ledger.tell(new ChainLedger.PinContradicted(why));
    }
  }

  private void reportHoldReason(Optional<Freshness.State> why) {
    if (!why.equals(held)) {
      held = why;
      ledger.tell(new ChainLedger.SyncHeld(head.kind(), why));
    }
  }

  private void sendToLedger(BlockBatch batch) {
    applyingHeight = batch.height();
    ledger.tell(new ChainLedger.Take(batch, taken));
  }

  private static void disconnectPeer(PeerConnection peer, Rejection why) {
    LogCode.PEER_BAD_DATA.log(
        "{} ({}) sent invalid data: {}", peer.address(), peer.nodeKey().brief(), why.sentence());
    peer.close(GoodbyeReason.MISBEHAVED, why.sentence());
  }

  private void rejectBatchAndDisconnectSender(BlockBatch batch, Rejection why) {
    SyncRule.findDepartedSignatures(head, batch.last().certificate(), verifier)
        .forEach(found -> evidence.tell(new Consensus.EvidenceFound(head.kind(), found)));
    sync.onBatchRejected(clock.millis())
        .ifPresent(
            sender -> {
              // The rest of its response was decoded too, and is lost with it.
              sender.chargeCpu(Cost.decodingNanos(FrameKind.BLOCKS_RESPONSE.maxBytes()));
              disconnectPeer(sender, why);
            });
  }
}
