package org.alphadelta.protocol.consensus.engine;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.core.Hash;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Step;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.round.Driver;
import org.alphadelta.protocol.consensus.round.DriverInput;
import org.alphadelta.protocol.consensus.round.DriverOutput;
import org.alphadelta.protocol.consensus.round.RecentRounds;
import org.alphadelta.protocol.consensus.round.Timeout;
import org.alphadelta.protocol.consensus.round.TimeoutKind;
import org.alphadelta.protocol.consensus.signing.ChainSigning;
import org.alphadelta.protocol.consensus.signing.SafetyViolation;
import org.alphadelta.protocol.consensus.signing.SignRequest;

/**
 * Runs the consensus state machine of a height (the {@link Driver}) and turns its outputs into log
 * entries, signatures and effects. It makes each message durable before it emits the effect that
 * sends the message (consensus rule 19).
 */
final class DriverRunner {
  /** A checkpoint is due when the log has grown by this many bytes. */
  static final int CHECKPOINT_BYTES = 8 * 1024 * 1024;

  /** More than an entry takes in the log, apart from a body or a certificate. */
  private static final int ENTRY_BYTES = 256;

  private static final int SIGNATURE_BYTES = 128;

  private final EngineConfig config;
  private final ConsensusLog log;
  private final Optional<ChainSigning> signer;
  private final SilentMembers silent;
  private final List<Effect> effects = new ArrayList<>();
  private Consumer<Effect.Broadcast> outlet = this::addBeforeDecision;
  private boolean unsynced;
  private boolean unsyncedBody;
  private long bytesSinceCheckpoint;

  /**
   * True if one of the collected effects sends a message to peers. The write-ahead log must then be
   * synced before the effects are returned.
   */
  private boolean leaving;

  DriverRunner(
      EngineConfig config,
      Engine.Storage storage,
      Optional<ChainSigning> signer,
      SilentMembers silent) {
    this.silent = silent;
    this.config = config;
    this.log = storage.log();
    this.signer = signer;
  }

  void setOwnMessageSender(Consumer<Effect.Broadcast> sender) {
    outlet = sender;
  }

  void resetEffects() {
    effects.clear();
    leaving = false;
  }

  /**
   * Returns the effects collected while handling one input. If any effect sends a message, the
   * write-ahead log is synced first.
   */
  List<Effect> syncAndCollectEffects() throws IOException {
    if (unsynced && leaving) {
      syncLog();
    }
    return List.copyOf(effects);
  }

  /**
   * Passes an input to the consensus state machine and performs the resulting outputs. The caller
   * must already have appended the input to the write-ahead log.
   */
  void applyInput(HeightState height, DriverInput input) throws IOException, SafetyViolation {
    stepAndQueueOutputs(height, input);
    performQueuedOutputs(height);
  }

  /**
   * Performs the queued outputs of the consensus state machine, such as signing a vote or starting
   * a timer, until the queue is empty.
   */
  void performQueuedOutputs(HeightState height) throws IOException, SafetyViolation {
    while (!height.outputs.isEmpty()) {
      perform(height, height.outputs.removeFirst());
    }
    if (height.repairDeferred && !height.isClosed() && !awaitsFirstMessageOfRound(height)) {
      startRepairTimer(height, height.currentRound());
    }
  }

  private static void stepAndQueueOutputs(HeightState height, DriverInput input) {
    Driver.Next next = height.driver.step(input);
    height.driver = next.driver();
    height.outputs.addAll(next.outputs());
  }

  private void perform(HeightState height, DriverOutput output)
      throws IOException, SafetyViolation {
    if (height.isInPhase(HeightState.Phase.REPLAYING)) {
      recordReplayedOutput(height, output);
      return;
    }
    switch (output) {
      case DriverOutput.Propose o -> {
        height.unsigned.add(o);
        startReproposalTimer(height, o);
        propose(height, o);
      }
      case DriverOutput.Cast o -> {
        height.unsigned.add(o);
        castVote(height, o);
      }
      case DriverOutput.GetValue o ->
          emit(
              new Effect.BuildBlock(
                  height.number,
                  o.round(),
                  !config.skipsBlockInterval(height.number)
                      && silent.areAllEarlierProposersSkipped(height, o.round())));
      case DriverOutput.Arm o ->
          startRoundTimer(height, new Timeout(height.number, o.round(), o.kind()));
      case DriverOutput.EnteredRound o -> {
        height.limits.reset();
        startRepairTimer(height, o.round());
      }
      case DriverOutput.Decide o -> {
        height.decision = Optional.of(o.certificate());
        closeAndEmitDecision(height);
      }
      case DriverOutput.ShowPolka o ->
          emit(new Effect.Broadcast(new ConsensusMessage.PolkaMessage(o.certificate())));
      case DriverOutput.EvidenceFound o -> emit(new Effect.EvidenceFound(o.evidence()));
      case DriverOutput.MissingValue o -> height.recordMissingBlock(o);
      case DriverOutput.QuorumForInvalid o -> throw invalidBlockViolation(height, o);
    }
  }

  /** Starts a timer of a round. It is zero if it would wait for a silent proposer. */
  private void startRoundTimer(HeightState height, Timeout timeout) {
    if (waitsForProposer(height, timeout) && silent.shouldSkipProposer(height, timeout.round())) {
      height.cutShort = Optional.of(timeout);
      emit(new Effect.Schedule(timeout, 0));
    } else {
      scheduleTimeout(height, timeout.kind(), timeout.round());
    }
  }

  /** Ends the wait for a proposal that others have given up (consensus rule 37). */
  void skipProposerIfRoundGivenUp(HeightState height) {
    Timeout timeout = new Timeout(height.number, height.currentRound(), TimeoutKind.PROPOSE);
    if (config.hasSiblings()
        && height.driver.awaitsTimeout(timeout)
        && silent.shouldSkipProposer(height, timeout.round())) {
      startRoundTimer(height, timeout);
    }
  }

  /** Without a quorum of precommits for nil, others may have the proposal and decide it. */
  private static boolean waitsForProposer(HeightState height, Timeout timeout) {
    return timeout.kind() == TimeoutKind.PROPOSE
        || (timeout.kind() == TimeoutKind.PRECOMMIT
            && height.driver.votes.hasQuorumFor(
                VoteType.PRECOMMIT, timeout.round(), Optional.empty()));
  }

  /**
   * Takes an expired timer, and returns whether it was zero but the proposer has appeared since.
   */
  boolean tryResumeWaitForProposer(HeightState height, Timeout timeout) {
    if (!height.cutShort.equals(Optional.of(timeout))) {
      return false;
    }
    height.cutShort = Optional.empty();
    return !silent.shouldSkipProposer(height, timeout.round());
  }

  /**
   * Starts the repair timer. A round is not stalled while its proposer may be waiting for
   * transactions, so the timer is then longer, and starts again with the proposal or a vote.
   */
  private void startRepairTimer(HeightState height, int round) {
    long usual = config.timeoutsAt(height).millis(TimeoutKind.REPAIR, round);
    long idle = config.timeoutsAt(height).proposalQueryDelayMillis(round);
    height.repairDeferred = idle > usual && awaitsFirstMessageOfRound(height);
    emit(
        new Effect.Schedule(
            new Timeout(height.number, round, TimeoutKind.REPAIR),
            height.repairDeferred ? idle : usual));
  }

  private static boolean awaitsFirstMessageOfRound(HeightState height) {
    return height.driver.round().step() == Step.PROPOSE
        && height.bodies.isEmpty()
        && height.driver.votes.rounds().stream().allMatch(round -> round < height.currentRound())
        && height.driver.proposals.inRound(height.currentRound()).isEmpty();
  }

  private static SafetyViolation invalidBlockViolation(
      HeightState height, DriverOutput.QuorumForInvalid o) {
    return new SafetyViolation(
        lenientFormat(
            "more than two thirds precommitted %s at height %s, round %s, but this node"
                + " finds that block invalid: %s",
            o.value(), height.number, o.round(), o.reason().sentence()));
  }

  private void recordReplayedOutput(HeightState height, DriverOutput output) {
    switch (output) {
      case DriverOutput.Propose o -> height.unsigned.add(o);
      case DriverOutput.Cast o -> height.unsigned.add(o);
      case DriverOutput.Decide o -> height.decision = Optional.of(o.certificate());
      case DriverOutput.GetValue o -> {}
      case DriverOutput.Arm o -> {}
      case DriverOutput.EnteredRound o -> {}
      case DriverOutput.ShowPolka o -> {}
      case DriverOutput.EvidenceFound o -> {}
      case DriverOutput.MissingValue o -> {}
      case DriverOutput.QuorumForInvalid o -> {}
    }
  }

  void closeAndEmitDecision(HeightState height) {
    height.close();
    CommitCertificate certificate = height.decision.orElseThrow();
    Optional.ofNullable(height.bodies.get(certificate.value()))
        .ifPresent(
            body ->
                emit(new Effect.Decided(height.number, certificate.value(), body, certificate)));
  }

  /**
   * Starts the propose timer when this validator re-proposes a block from an earlier round
   * (consensus rule 5). The Tendermint paper starts no timer for the proposer. Here one is needed,
   * because a re-proposal has no effect until its polka is known, and the propose step could last
   * forever.
   */
  private void startReproposalTimer(HeightState height, DriverOutput.Propose o) {
    if (o.validRound().isPresent()) {
      scheduleTimeout(height, TimeoutKind.PROPOSE, o.round());
    }
  }

  /** Returns the votes that show the signer that a round has begun. */
  private static List<SignedVote> roundJustification(HeightState height, int round) {
    return round == 0 ? List.of() : height.driver.votes.roundJustification(round);
  }

  private void propose(HeightState height, DriverOutput.Propose o)
      throws IOException, SafetyViolation {
    syncBodies();
    BlockProposal proposal =
        new BlockProposal(height.number, o.round(), o.value(), o.validRound(), height.ownKey());
    Optional<PolkaCertificate> polka =
        o.validRound().flatMap(round -> height.driver.findPolka(round, o.value()));
    signer
        .orElseThrow()
        .sign(SignRequest.of(proposal, polka, roundJustification(height, o.round())));
  }

  private void castVote(HeightState height, DriverOutput.Cast o)
      throws IOException, SafetyViolation {
    if (height.driver.setup.self().isEmpty()) {
      return;
    }
    if (o.value().isPresent()) {
      syncBodies();
    }
    Vote vote = new Vote(o.type(), height.number, o.round(), o.value(), height.ownKey());
    Optional<PolkaCertificate> polka =
        o.value().flatMap(value -> height.driver.newestPolka(o.round(), value));
    signer.orElseThrow().sign(SignRequest.of(vote, polka, roundJustification(height, o.round())));
  }

  /**
   * Another validator may lock on a block that this one has signed for, and then lose its disk
   * (consensus rule 23). The signer stores the messages and the lock, so they need no sync here.
   */
  private void syncBodies() throws IOException {
    if (unsyncedBody) {
      syncLog();
    }
  }

  /** Logs, applies and broadcasts a signed message of the current height. */
  void recordAndBroadcast(HeightState height, OwnMessage signed) throws IOException {
    if (height.own.stream().noneMatch(o -> o.position().equals(signed.position()))) {
      recordOwnMessage(height, signed);
    }
    broadcast(height, signed);
  }

  void broadcast(HeightState height, OwnMessage signed) {
    // No log sync is needed: the signing state holds this message durably, and a restart
    // restores it from there (consensus rule 24).
    Effect.Broadcast send = new Effect.Broadcast(OwnMessages.toPeerMessage(height, signed));
    if (!leaving) {
      outlet.accept(send);
    } else {
      addBeforeDecision(send);
    }
  }

  /** The signer answers at the end of an input, which may have decided the height already. */
  private void addBeforeDecision(Effect.Broadcast send) {
    int decision = Iterables.indexOf(effects, Effect.Decided.class::isInstance);
    effects.add(decision < 0 ? effects.size() : decision, send);
  }

  /**
   * Appends a vote or proposal that this validator signed to the write-ahead log, and passes it to
   * the consensus state machine. The resulting outputs go to the end of the output queue.
   */
  void recordOwnMessage(HeightState height, OwnMessage message) throws IOException {
    height.recordOwnMessage(message);
    appendToLog(new LogEntry.Own(message));
    stepAndQueueOutputs(height, new DriverInput.OwnSigned(message));
  }

  /**
   * Starts the log for a new height. The previous block is durable, so the previous height's log
   * entries need not be synced.
   */
  void startLogForHeight(long height) throws IOException {
    log.startHeight(height);
    bytesSinceCheckpoint = 0;
  }

  void appendToLog(LogEntry entry) throws IOException {
    log.append(entry);
    countTowardsCheckpoint(entry);
    unsynced = true;
    unsyncedBody |= entry instanceof LogEntry.BodyReceived || entry instanceof LogEntry.Built;
  }

  /** Counts an appended or replayed entry towards the next checkpoint. */
  void countTowardsCheckpoint(LogEntry entry) {
    bytesSinceCheckpoint += ENTRY_BYTES;
    if (entry instanceof LogEntry.BodyReceived received) {
      bytesSinceCheckpoint += received.body().length();
    } else if (entry instanceof LogEntry.Built built) {
      bytesSinceCheckpoint += built.body().length();
    } else if (entry instanceof LogEntry.ProposalReceived received) {
      received
          .proposal()
          .polka()
          .map(LogEntry.PolkaReceived::new)
          .ifPresent(this::countTowardsCheckpoint);
    } else if (entry instanceof LogEntry.PolkaReceived received) {
      bytesSinceCheckpoint += (long) SIGNATURE_BYTES * received.certificate().signatures().size();
    } else if (entry instanceof LogEntry.RoundCheckpoint) {
      bytesSinceCheckpoint = 0;
    }
  }

  /** Keeps an open height within its bounds, between two inputs (consensus rules 33 to 35). */
  void pruneBodiesAndCompactLog(HeightState height) throws IOException {
    if (height.bodies.size() > 1) {
      for (Hash value : BodyRetention.blocksToDrop(height)) {
        dropBody(height, value);
      }
    }
    if (bytesSinceCheckpoint >= CHECKPOINT_BYTES
        || height.currentRound() - height.driver.votes.firstUnprunedRound()
            >= 2 * RecentRounds.KEPT) {
      compactLogToCheckpoint(height);
    }
  }

  void dropBody(HeightState height, Hash value) throws IOException {
    appendToLog(new LogEntry.BodyDropped(value));
    height.dropBody(value);
  }

  /** The height continues from the checkpoint, so a replay reaches the same state. */
  private void compactLogToCheckpoint(HeightState height) throws IOException {
    LogEntry.RoundCheckpoint checkpoint = height.toCheckpoint();
    height.restore(checkpoint);
    List<LogEntry> entries = new ArrayList<>();
    height.bodies.forEach((value, body) -> entries.add(new LogEntry.BodyReceived(value, body)));
    for (Hash value : height.driver.validity.keySet()) {
      entries.add(new LogEntry.Judged(value, height.driver.isValid(value)));
    }
    entries.add(checkpoint);
    log.replace(entries);
    countTowardsCheckpoint(checkpoint);
  }

  private void syncLog() throws IOException {
    log.sync();
    unsynced = false;
    unsyncedBody = false;
  }

  void emit(Effect effect) {
    effects.add(effect);
    leaving |= needsLogSync(effect);
  }

  void scheduleTimeout(HeightState height, TimeoutKind kind, int round) {
    emit(
        new Effect.Schedule(
            new Timeout(height.number, round, kind),
            config.timeoutsAt(height).millis(kind, round)));
  }

  /** Asks a holder for a block body that is still missing, and starts the wait for it. */
  void requestBody(HeightState height, BodyRequests.Request request) {

    emit(
        new Effect.RequestBody(
            request.holder(), new ConsensusMessage.ValueRequest(height.number, request.value())));
    emit(
        new Effect.Schedule(
            new Timeout(height.number, request.timer(), TimeoutKind.FETCH),
            config.timeoutsAt(height).millis(TimeoutKind.FETCH, height.currentRound())));
  }

  private static boolean needsLogSync(Effect effect) {
    return switch (effect) {
      case Effect.Broadcast e -> true;
      case Effect.Send e -> true;
      case Effect.RequestBody e -> false; // it reveals no state that a restart must keep
      case Effect.Schedule e -> false;
      case Effect.BuildBlock e -> false;
      case Effect.ValidateBlock e -> false;
      case Effect.Decided e -> false;
      case Effect.Marked e -> false;
      case Effect.EvidenceFound e -> false;
      case Effect.PeerRefused e -> false;
      case Effect.Withheld e -> false;
      case Effect.SafetyStop e -> false;
    };
  }
}
