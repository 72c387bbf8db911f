package org.alphadelta.node.chain.consensus;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.chain.ChainSettings;
import org.alphadelta.node.chain.consensus.Consensus.Answered;
import org.alphadelta.node.chain.consensus.Consensus.Blocks;
import org.alphadelta.node.chain.consensus.Consensus.Bodies;
import org.alphadelta.node.chain.consensus.Consensus.Command;
import org.alphadelta.node.chain.consensus.Consensus.Elapsed;
import org.alphadelta.node.chain.consensus.Consensus.EvidenceFound;
import org.alphadelta.node.chain.consensus.Consensus.Gathered;
import org.alphadelta.node.chain.consensus.Consensus.LastHeightStored;
import org.alphadelta.node.chain.consensus.Consensus.Matched;
import org.alphadelta.node.chain.consensus.Consensus.Membership;
import org.alphadelta.node.chain.consensus.Consensus.Notification;
import org.alphadelta.node.chain.consensus.Consensus.OwnSeen;
import org.alphadelta.node.chain.consensus.Consensus.Progress;
import org.alphadelta.node.chain.consensus.Consensus.SafetyStop;
import org.alphadelta.node.chain.consensus.Consensus.Settled;
import org.alphadelta.node.chain.consensus.Consensus.Setup;
import org.alphadelta.node.chain.consensus.Consensus.SignerDue;
import org.alphadelta.node.chain.consensus.Consensus.Start;
import org.alphadelta.node.chain.consensus.Consensus.StopAfter;
import org.alphadelta.node.chain.ledger.ChainLedger;
import org.alphadelta.node.chain.mempool.Mempool;
import org.alphadelta.node.metrics.ChainMetrics;
import org.alphadelta.node.metrics.RoundTimer;
import org.alphadelta.node.metrics.SignatureTally;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.protocol.consensus.engine.Effect;
import org.alphadelta.protocol.consensus.engine.Engine;
import org.alphadelta.protocol.consensus.engine.EngineInput;
import org.alphadelta.protocol.consensus.engine.PeerIdentity;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.signing.VoteGaps;
import org.alphadelta.protocol.ledger.BlockExecutor;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.pool.CompactBlock;
import org.alphadelta.protocol.ledger.pool.PartialBlock;
import org.alphadelta.protocol.wire.CompactMessage;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.signer.ChainChannel;

/**
 * Feeds peer messages, timeouts and validation results to a chain's {@link Engine}, and performs
 * its effects. It runs inside {@link Consensus}.
 */
final class ChainEngine {
  private record HeldProposal(ChainLedger.Built built, ProposalHold hold) {}

  private final ChainKind kind;
  private final Engine engine;
  private final Optional<ChainChannel> signer;
  private final Blocks blocks;
  private final Bodies bodies;
  private final BlockRebuilder rebuilder = new BlockRebuilder(new Rebuilding());
  private final SignatureTally signatures;
  private final RoundTimer rounds;
  private final ActorRef<Notification> pair;
  private final TimerScheduler<Command> timers;
  private final ConsensusPeers peers;
  private final ActorRef<Mempool.Gathered> gathered;
  private final ActorRef<ChainLedger.Answer> answers;
  private final ActorRef<Mempool.Matched> matched;
  private final Runnable closeFiles;
  private final ActorRef<Command> self;
  private long working;
  private Optional<HeldProposal> heldProposal = Optional.empty();

  /** Whether the block that was requested last may wait for transactions. */
  private boolean mayWait;

  /** The committee of the height {@link #working}. */
  private Committee committee = Committee.EMPTY;

  ChainEngine(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Setup setup,
      ConsensusPeers peers,
      ActorRef<Notification> pair) {
    this.closeFiles = setup.closeFiles();
    this.engine = setup.engine();
    this.signer = setup.signer();
    this.kind = engine.chain().kind();
    this.blocks = setup.blocks();
    this.bodies = setup.bodies();
    this.peers = peers;
    this.signatures = setup.signatures();
    this.rounds = setup.rounds();
    this.pair = pair;
    this.timers = timers;
    this.gathered = context.messageAdapter(Mempool.Gathered.class, Gathered::new);
    this.matched = context.messageAdapter(Mempool.Matched.class, Matched::new);
    this.answers = context.messageAdapter(ChainLedger.Answer.class, Answered::new);
    this.self = context.getSelf();
    signer.ifPresent(channel -> channel.setReplyListener(() -> self.tell(new SignerDue())));
    engine.setOwnMessageSender(this::perform);
  }

  void handle(Consensus.Input input) {
    switch (input) {
      case Start start -> startHeight(start);
      case StopAfter stop -> runEngine(new EngineInput.StopAfter(stop.height()));
      case OwnSeen seen -> runEngine(new EngineInput.SeeOwn(seen.vote()));
      case Settled settled -> onHeightCommitted(settled.height());
      case Gathered(Mempool.Gathered(long height, int round, var candidates, var recent)) -> {
        bodies.sender().setAttachedTransactions(recent);
        blocks.ledger().tell(new ChainLedger.Build(height, round, candidates, answers));
      }
      case Matched(Mempool.Matched(PartialBlock block)) -> rebuilder.onMempoolMatched(block);
      case Answered(ChainLedger.Answer answer) -> onLedgerAnswer(answer);
      case Consensus.ProposalDue due -> heldProposal.ifPresent(held -> buildAgain(held.built()));
      case Consensus.PingAnswered(ProposalHold hold, PublicKey member, long sentMillis) -> {
        hold.recordAnswer(member, blocks.heights().nowMillis() - sentMillis);
        proposeIfReleased();
      }
      case Membership membership -> runEngine(membership.keys());
      case SignerDue due -> runEngine(new EngineInput.AskSigner());
      case Elapsed elapsed -> runEngine(new EngineInput.Elapse(elapsed.timeout()));
    }
  }

  void close() {
    signer.ifPresent(
        channel -> channel.setReplyListener(() -> {})); // the channel outlives this actor
    closeFiles.run();
  }

  Progress sampleProgress(Set<PublicKey> validators) {
    signatures.tick();
    int round = engine.view().map(v -> v.round().orElse(v.exchanging() ? -1 : 0)).orElse(0);
    return new Progress(
        round,
        validators,
        engine.awaitedVoters(),
        signatures.lastOwnVoteHeight(),
        signatures.takeVoters());
  }

  private void startHeight(Start start) {
    if (start.height() > working) {
      working = start.height();
      committee = start.committee();
      heldProposal = Optional.empty();
      bodies.sender().onHeightEnded();
      bodies.held().startHeight(working);
      rebuilder.startHeight(working);
      signatures.onHeightStarted(working, start.committee());
      runEngine(
          new EngineInput.StartHeight(
              start.height(), start.committee(), blocks.heights().nowMillis()));
    }
  }

  private void onLedgerAnswer(ChainLedger.Answer answer) {
    switch (answer) {
      case ChainLedger.Built built -> {
        int heldRound = heldProposal.map(held -> held.built().round()).orElse(-1);
        if (!engine.hasSiblings() || built.round() == heldRound) {
          propose(built);
        } else if (built.round() > heldRound) {
          holdProposal(built);
        }
      }
      case ChainLedger.Validated validated -> onBlockValidated(validated);
    }
  }

  private void holdProposal(ChainLedger.Built built) {
    long nowMillis = blocks.heights().nowMillis();
    long ageMillis = blocks.heights().headAgeMillis(engine.chain(), built.height() - 1);
    long idleMillis = mayWait ? built.emptyBlockInterval().toMillis() - ageMillis : 0;
    var hold =
        new ProposalHold(
            committee.size(),
            built.block().header().proposer(),
            built.afterParentMillis().orElse(ageMillis) - ageMillis);
    heldProposal = Optional.of(new HeldProposal(built, hold));
    timers.startSingleTimer(
        new Consensus.ProposalDue(), Duration.ofMillis(hold.deadlineMillis(idleMillis)));
    peers.pingMembers(
        committee, member -> self.tell(new Consensus.PingAnswered(hold, member, nowMillis)));
    proposeIfReleased();
  }

  /**
   * Gives a held block the present time. With its old timestamp, the next proposer's clock would
   * seem ahead, and each hold would cause another.
   */
  private void buildAgain(ChainLedger.Built held) {
    blocks
        .ledger()
        .tell(
            new ChainLedger.Build(
                held.height(), held.round(), held.block().transactions(), answers));
  }

  private void proposeIfReleased() {
    heldProposal.filter(held -> held.hold().isReleased()).ifPresent(held -> propose(held.built()));
  }

  private void propose(ChainLedger.Built built) {
    heldProposal = Optional.empty();
    bodies.held().add(built.block(), built.body());
    runEngine(
        new EngineInput.ValueBuilt(
            built.height(), built.round(), built.block().hash(), built.body()));
  }

  private void onBlockValidated(ChainLedger.Validated validated) {
    validated
        .refusal()
        .ifPresent(
            reason ->
                LogCode.CHAIN_BLOCK_REJECTED.log(
                    "{} at height {}: rejected the proposed block {}: {}",
                    kind,
                    validated.height(),
                    validated.id().brief(),
                    reason.sentence()));
    runEngine(
        new EngineInput.ValueValidated(validated.height(), validated.id(), validated.refusal()));
  }

  private void onHeightCommitted(long height) {
    engine.voteGaps().ifPresent(gaps -> gaps.onHeightFinished(height));
    if (working > 0 && height >= working) {
      signatures.onBlockExecuted(working);
      runEngine(new EngineInput.HeightSynced(height));
    }
  }

  void onEvent(PeerConnection.Event event) {
    PeerConnection connection = event.connection();
    switch (event) {
      case PeerConnection.Opened opened ->
          runEngine(new EngineInput.MeetPeer(toPeerIdentity(connection)));
      case PeerConnection.Closed closed -> runEngine(new EngineInput.ForgetPeer(connection.name()));
      case PeerConnection.Received received -> {
        if (received.message() instanceof PeerMessage.ConsensusFrame frame) {
          connection.memberKeys().forEach(sender -> signatures.onMessage(sender, frame.message()));
          runEngine(new EngineInput.Receive(toPeerIdentity(connection), frame.message()));
        } else if (received.message() instanceof CompactMessage message) {
          onCompact(connection, message);
        }
      }
    }
  }

  private void onCompact(PeerConnection from, CompactMessage message) {
    List<PublicKey> keys = from.memberKeys();
    if (keys.isEmpty()) {
      return;
    }
    switch (message) {
      case CompactMessage.CompactBody body -> rebuilder.onCompactBlock(keys, body.block());
      case CompactMessage.MissingRequest request -> {
        // All machines of a validator are asked. An empty answer would spoil a sibling's good one.
        if (!engine.hasSiblings()
            || bodies.held().get(request.value()).isPresent()
            || engine.holdsBody(request.value())) {
          from.send(
              request.answer(bodies.held().serveTransactions(request.value(), keys.getFirst())));
        }
      }
      case CompactMessage.MissingResponse response ->
          rebuilder.onMissingTransactions(keys, response.value(), response.transactions());
    }
  }

  private final class Rebuilding implements BlockRebuilder.Output {
    private static final PeerIdentity NO_PEER = new PeerIdentity("mempool", Optional.empty());

    @Override
    public List<PublicKey> dueProposers(long height) {
      return engine.upcomingProposers(height);
    }

    @Override
    public boolean lacksBody(Hash value) {
      return engine.needsBody(value);
    }

    @Override
    public void matchAgainstMempool(CompactBlock compact) {
      blocks.mempool().tell(new Mempool.Match(compact, matched));
    }

    @Override
    public void requestMissingTransactions(PublicKey holder, PartialBlock block) {
      PeerConnection.broadcast(
          peers.reserveMemoryAndFindConnections(holder),
          CompactMessage.MissingRequest.of(kind, block));
    }

    @Override
    public void requestFullBlock(PublicKey holder, Hash value) {
      peers.send(
          peers.reserveMemoryAndFindConnections(holder),
          new ConsensusMessage.ValueRequest(working, value));
    }

    @Override
    public void onBlockRebuilt(Block block) {
      if (!engine.needsBody(block.hash())) {
        return;
      }
      Bytes body = block.canonical();
      bodies.held().add(block, body);
      runEngine(
          new EngineInput.Receive(
              NO_PEER, new ConsensusMessage.ValueResponse(working, block.hash(), body)));
    }

    @Override
    public void recordRebuildMetric(ChainMetrics.Rebuild result) {
      bodies.metrics().recordCompactBlockRebuild(kind, result);
    }
  }

  /** Names a peer by the key that it has at the current height, if it has one there. */
  private PeerIdentity toPeerIdentity(PeerConnection connection) {
    return new PeerIdentity(
        connection.name(),
        connection
            .keyIn(committee)
            .or(connection::firstMemberKey)
            .or(connection.standing()::departedKey));
  }

  private void runEngine(EngineInput input) {
    List<Effect> effects = engine.handle(input);
    engine
        .voteGaps()
        .ifPresent(this::reportVoteGaps); // before a safety stop, which withdraws a gap
    effects.forEach(this::perform);
    engine.view().ifPresent(this::onEngineView);
    if (engine.awaitsSigner() && !timers.isTimerActive(new SignerDue())) {
      timers.startSingleTimer(new SignerDue(), ChainSettings.SIGNER_POLL);
    }
  }

  private void reportVoteGaps(VoteGaps gaps) {
    for (var gap = gaps.poll(); gap.isPresent(); gap = gaps.poll()) {
      pair.tell(new Consensus.Unvoted(kind, gap.get()));
    }
  }

  private void onEngineView(Engine.View view) {
    rounds.recordDurationIfRoundEnded(view);
    peers.reserveMemoryForProposer(view.height(), view.round().orElse(0), committee);
  }

  private void perform(Effect effect) {
    switch (effect) {
      case Effect.Broadcast broadcast -> {
        peers.broadcast(broadcast.message(), committee, bodies);
        signatures.onOwnBroadcast(broadcast.message());
      }
      case Effect.Send send ->
          peers.find(send.to()).ifPresent(to -> peers.send(List.of(to), send.message()));
      case Effect.RequestBody request ->
          rebuilder.rebuildOrRequestBody(request.message().value(), request.holder());
      case Effect.Schedule schedule ->
          timers.startSingleTimer(
              schedule.timeout(),
              new Elapsed(schedule.timeout()),
              Duration.ofMillis(schedule.millis()));
      case Effect.BuildBlock build -> {
        mayWait = build.mayWait();
        blocks.mempool().tell(new Mempool.Gather(build.height(), build.round(), mayWait, gathered));
      }
      case Effect.ValidateBlock judge -> requestValidation(judge);
      case Effect.Decided decided -> {
        timers.cancelAll();
        signer.ifPresent(channel -> channel.cacheCommitCertificate(decided.certificate()));
        blocks.ledger().tell(new ChainLedger.Decided(decided.body(), decided.certificate()));
        signatures.onDecided(decided.certificate());
        engine.voteGaps().ifPresent(gaps -> gaps.onDecided(working));
      }
      case Effect.Marked marked -> pair.tell(new LastHeightStored(kind));
      case Effect.EvidenceFound found -> pair.tell(new EvidenceFound(kind, found.evidence()));
      case Effect.PeerRefused refused ->
          peers
              .find(refused.peer())
              .ifPresent(peer -> peer.close(GoodbyeReason.MISBEHAVED, refused.reason().sentence()));
      case Effect.Withheld withheld ->
          LogCode.CHAIN_MESSAGE_WITHHELD.log(
              "withheld a message from the signer: {}", withheld.reason().sentence());
      case Effect.SafetyStop stop ->
          pair.tell(new SafetyStop(kind, stop.reason(), stop.storageFailure()));
    }
  }

  private void requestValidation(Effect.ValidateBlock block) {
    rebuilder.onBodyArrived(block.value());
    var candidate =
        new BlockExecutor.Candidate(block.height(), block.value(), block.body(), block.fresh());
    blocks
        .ledger()
        .tell(
            new ChainLedger.Validate(
                candidate, bodies.held().decodeAndCache(block.value(), block.body()), answers));
  }
}
