package org.alphadelta.protocol.consensus.engine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.Step;
import org.alphadelta.protocol.consensus.round.Driver;
import org.alphadelta.protocol.consensus.round.DriverInput;
import org.alphadelta.protocol.consensus.round.Timeout;
import org.alphadelta.protocol.consensus.round.TimeoutKind;
import org.alphadelta.protocol.consensus.round.Validity;
import org.alphadelta.protocol.consensus.signing.ChainSigning;
import org.alphadelta.protocol.consensus.signing.HeightMemory;
import org.alphadelta.protocol.consensus.signing.SafetyViolation;
import org.alphadelta.protocol.consensus.signing.SignState;
import org.alphadelta.protocol.consensus.signing.SignerChannel;
import org.alphadelta.protocol.consensus.signing.VoteGaps;

/**
 * Runs consensus for one chain, height after height. It adds the write-ahead log, signing and
 * signature verification to the pure {@link Driver}. The node and the simulator use the same
 * engine.
 *
 * <p>The engine has no threads, timers or sockets, and calls must not be concurrent. It returns
 * {@link Effect}s, and a message is durable before the engine asks to send it (consensus rule 19).
 *
 * <p>After a failed disk operation or a safety violation, the engine returns one {@link
 * Effect.SafetyStop} and then ignores all input. {@link HeightState} lists the phases of a height.
 */
public final class Engine {
  /**
   * The engine's progress, for status reports.
   *
   * @param round empty before the first round
   * @param exchanging whether the node has just started and is waiting for other validators' votes
   *     before it signs anything
   */
  public record View(
      long height, Optional<Integer> round, Step step, boolean exchanging, boolean decided) {}

  /**
   * The engine's durable storage: the write-ahead log and the signing state.
   *
   * @param signState the home's stub of the state
   * @param signer empty for an observer
   */
  public record Storage(ConsensusLog log, SignState signState, Optional<SignerChannel> signer) {}

  private final EngineConfig config;
  private final Optional<ChainSigning> signer;
  private final DriverRunner runner;
  private final Replay replay;
  private final MessageValidator validator;
  private final NextHeightBuffer nextHeight;
  private final DepartedKeys departed;
  private final SilentMembers silent;
  private Optional<HeightState> current = Optional.empty();
  private boolean stopped;

  /**
   * Creates an engine.
   *
   * @param keys empty for an observer, which follows consensus without signing. Each height is
   *     signed with the key that is in its committee, which may have been added after this call.
   */
  public Engine(
      EngineConfig config,
      Storage storage,
      SignatureVerifier verifier,
      ValueIdCheck names,
      Optional<ValidatorKeys> keys) {
    this.config = config;
    this.nextHeight = new NextHeightBuffer(config.proposers());
    this.signer =
        keys.map(
            held ->
                new ChainSigning(
                    config.chain(),
                    held,
                    storage.signState(),
                    storage.signer().orElseThrow(),
                    config.hasSiblings()));
    MessageProofs proofs = new MessageProofs(config.chain(), verifier);
    this.silent = new SilentMembers(proofs, config);
    this.runner = new DriverRunner(config, storage, signer, silent);
    this.replay = new Replay(storage.log(), signer, runner, proofs);
    this.validator = new MessageValidator(runner, config, verifier, names, signer);
    this.departed = new DepartedKeys(config.chain(), verifier);
  }

  /**
   * Handles one input and returns its effects in order. Returns no effects after a {@link
   * Effect.SafetyStop}.
   */
  public List<Effect> handle(EngineInput input) {
    if (stopped) {
      return List.of();
    }
    runner.resetEffects();
    try {
      dispatch(input);
      pollSigner();
      current.ifPresent(this::decideIfSignerHasCommit);
      if (current.isPresent() && !current.get().isClosed()) {
        current.get().awaitsSigner = awaitsSigner();
        runner.pruneBodiesAndCompactLog(current.get());
      }
      requestBodiesAndValidation();
      return runner.syncAndCollectEffects();
    } catch (SafetyViolation e) {
      return enterSafetyStop(e.reason(), Optional.empty());
    } catch (UnsafeState e) { // this and the next come from a signer that runs on this thread
      return enterSafetyStop(String.valueOf(e.getMessage()), Optional.empty());
    } catch (UncheckedIOException e) {
      return stopAtStorageFailure(new IOException(e.getMessage(), e));
    } catch (IOException e) {
      return stopAtStorageFailure(e);
    }
  }

  private List<Effect> stopAtStorageFailure(IOException failure) {
    return enterSafetyStop(
        "cannot read or write the consensus log or the signing state; check the disk: "
            + failure.getMessage(),
        Optional.of(failure));
  }

  /**
   * Lets the engine pass a message that it has signed to {@code sender} as soon as it is durable,
   * instead of returning it. One input can cause several signatures, and a proposal need not wait
   * for the sync of its prevote. {@code sender} must give the engine no input.
   */
  public void setOwnMessageSender(Consumer<Effect.Broadcast> sender) {
    runner.setOwnMessageSender(sender);
  }

  public boolean hasSiblings() {
    return config.hasSiblings();
  }

  public ChainId chain() {
    return config.chain();
  }

  /** Returns the record of the heights without a vote; empty for an observer. */
  public Optional<VoteGaps> voteGaps() {
    return signer.map(ChainSigning::voteGaps);
  }

  public Optional<View> view() {
    return current.map(
        height ->
            new View(
                height.number,
                height.driver.round().round(),
                height.driver.round().step(),
                height.isInPhase(HeightState.Phase.EXCHANGING),
                height.decision.isPresent()));
  }

  /** Returns whether the engine could answer a request for this block's body. */
  public boolean holdsBody(Hash value) {
    return current.filter(height -> height.bodies.containsKey(value)).isPresent();
  }

  /** Returns whether consensus needs this block and does not have its body. */
  public boolean needsBody(Hash value) {
    return current.filter(height -> height.shouldFetchBody(value)).isPresent();
  }

  /**
   * Returns the proposers whose blocks are due: of this round and the next, or of a later height's
   * first round.
   */
  public List<PublicKey> upcomingProposers(long at) {
    return current
        .map(
            height ->
                at == height.number
                    ? List.of(
                        height.driver.proposer(height.currentRound()),
                        height.driver.proposer(height.currentRound() + 1))
                    : List.of(config.proposers().proposer(at, 0, height.committee)))
        .orElse(List.of());
  }

  /** Returns the validators whose votes the current round lacks; none if no round is running. */
  public List<PublicKey> awaitedVoters() {
    return current
        .filter(height -> !height.isClosed())
        .flatMap(height -> height.driver.round().round().map(height.driver.votes::awaitedVoters))
        .orElse(List.of());
  }

  /**
   * Returns whether the engine waits for the signer. The caller must then pass {@link
   * EngineInput.AskSigner} when an answer has arrived, and at short intervals.
   */
  public boolean awaitsSigner() {
    return !stopped && current.isPresent() && signer.filter(ChainSigning::needsPolling).isPresent();
  }

  /** Takes the signer's answers, and sends it the requests that are due. */
  private void pollSigner() throws IOException, SafetyViolation {
    if (signer.isEmpty() || current.isEmpty()) {
      return;
    }
    for (Optional<HeightMemory> news = signer.get().pollReplies();
        news.isPresent();
        news = signer.get().pollReplies()) {
      replay.restoreFromSigner(current.get(), news.get());
      startRoundsIfPauseOver(current.get());
    }
  }

  /**
   * A recalled commit certificate needs only its block, which the ledger then validates. Counted
   * one by one, its precommits could lose to an equivocator's other vote.
   */
  private void decideIfSignerHasCommit(HeightState height) {
    if (!height.isClosed()
        && height
            .recalledCommit
            .filter(commit -> height.bodies.containsKey(commit.value()))
            .isPresent()) {
      height.decision = height.recalledCommit;
      runner.closeAndEmitDecision(height);
    }
  }

  private List<Effect> enterSafetyStop(String reason, Optional<IOException> storageFailure) {
    stopped = true;
    voteGaps().ifPresent(VoteGaps::stopReportingGaps);
    return List.of(new Effect.SafetyStop(reason, storageFailure));
  }

  private void dispatch(EngineInput input) throws IOException, SafetyViolation {
    switch (input) {
      case EngineInput.StartHeight in -> startHeight(in);
      case EngineInput.StopAfter in -> {
        if (signer.isPresent()) {
          signer.get().forbidSigningAbove(in.height());
        }
        // A validator that had stayed after an upgrade may be at a later height when it follows.
        current.filter(height -> height.number > in.height()).ifPresent(HeightState::close);
        runner.emit(new Effect.Marked(in.height()));
      }
      case EngineInput.Membership in -> {
        departed.setLastHeights(in.departed());
        nextHeight.setJoiningKeys(in.joining());
        nextHeight
            .messages()
            .forEach(this::reportDepartedSigners); // buffered before the change was known
      }
      case EngineInput.Receive in -> {
        reportDepartedSigners(in.message());
        silent.onMessage(in);
        onMessage(in);
      }
      case EngineInput.SeeOwn in -> {
        if (signer.isPresent()) {
          signer.get().reconcileSeenSignature(new OwnMessage.OfVote(in.vote()));
        }
      }
      case EngineInput.MeetPeer in ->
          current.ifPresent(height -> onPeerConnected(height, in.peer()));
      case EngineInput.ForgetPeer in -> {
        nextHeight.forgetPeer(in.name());
        signer.ifPresent(signing -> signing.onPeerDisconnected(in.name()));
        current.ifPresent(height -> height.forgetPeer(in.name()));
      }
      case EngineInput.AskSigner in -> {} // every input ends with that
      case EngineInput.Elapse in -> onTimeout(in.timeout());
      case EngineInput.ValueBuilt in -> onValueBuilt(in);
      case EngineInput.ValueValidated in -> onValueValidated(in);
      case EngineInput.HeightSynced in ->
          current.filter(height -> height.number <= in.height()).ifPresent(HeightState::close);
    }
  }

  /**
   * Reports as evidence any signatures in the message from keys that have left the committee. This
   * also runs while no height is in progress.
   */
  private void reportDepartedSigners(ConsensusMessage message) {
    departed
        .collectNewEvidence(message)
        .forEach(evidence -> runner.emit(new Effect.EvidenceFound(evidence)));
  }

  private void startHeight(EngineInput.StartHeight in) throws IOException, SafetyViolation {
    if (current.filter(height -> height.number >= in.height()).isPresent()) {
      return;
    }
    Optional<PublicKey> self =
        signer.isPresent() ? signer.get().keyFor(in.height(), in.committee()) : Optional.empty();
    Driver.Setup setup = new Driver.Setup(in.height(), in.committee(), config.proposers(), self);
    HeightState height = new HeightState(in.height(), in.committee(), Driver.of(setup));
    silent.startHeight(current, in);
    current = Optional.of(height);
    replay.replayHeight(height);
    revalidateLoggedBlocks(height);
    startMinBlockIntervalTimer(height);
    if (height.decision.isPresent()) {
      runner.closeAndEmitDecision(height);
    } else if (self.isPresent()
        && !signer.get().hasSignedSinceStart()
        && !height.hasEnoughAnswersToSign(self.get())) {
      height.enterStartupVoteExchange();
      runner.appendToLog(new LogEntry.Acting(false));
      runner.applyInput(height, new DriverInput.Act(false));
      broadcastHeightQuery(height);
    } else {
      if (self.isPresent() && !signer.get().needsPolling() && silent.markKeepAliveSentIfDue()) {
        broadcastHeightQuery(height);
      }
      height.enterBlockIntervalPause();
      startRoundsIfPauseOver(height);
    }
    for (EngineInput.Receive kept : nextHeight.drain(in.height())) {
      onMessage(kept);
    }
  }

  /**
   * Starts to measure the minimum block interval (consensus rule 30). It is measured from the start
   * of the height, when the previous block is known to be final. No message can move that moment
   * earlier. {@code docs/background/consensus.md} derives the bound on the block rate.
   */
  private void startMinBlockIntervalTimer(HeightState height) {
    if (config.timeoutsAt(height).pauseMillis() == 0) {
      height.markPauseElapsed();
    } else if (!height.isPauseOver()) {
      runner.scheduleTimeout(height, TimeoutKind.PAUSE, 0);
    }
  }

  /**
   * Starts the rounds if the pause is over. A polka ends the pause early, because it contains the
   * prevote of an honest validator that has waited. A slow validator therefore still votes.
   */
  private void startRoundsIfPauseOver(HeightState height) throws IOException, SafetyViolation {
    if (!height.isInPhase(HeightState.Phase.PAUSING)) {
      return;
    }
    if (!height.isPauseOver()) {
      Optional<PolkaCertificate> polka = height.driver.anyPolka();
      if (polka.isEmpty()) {
        return;
      }
      // Before the first round, prevotes count only towards a round skip. As a certificate, they
      // also make the driver request the block and keep the polka for later rounds.
      runner.appendToLog(new LogEntry.PolkaReceived(polka.get()));
      runner.applyInput(height, new DriverInput.PolkaSeen(polka.get()));
    }
    startRounds(height);
  }

  /**
   * Starts to take part in consensus at this height. It first signs the votes and proposals that
   * were due before a restart but never signed, and then runs the current round.
   */
  private void startRounds(HeightState height) throws IOException, SafetyViolation {
    height.enterActivePhase();
    boolean resumed = height.driver.round().round().isPresent();
    height.outputs.addAll(height.unsigned);
    height.unsigned.clear();
    runner.appendToLog(new LogEntry.Acting(true));
    runner.applyInput(height, new DriverInput.Act(true));
    if (resumed) {
      OwnMessages.rebroadcastEffects(height).forEach(runner::emit);
    }
  }

  /**
   * After a restart, requests validation of the logged blocks that are not known to be valid. A
   * fixed release may accept a block that was refused before.
   */
  private void revalidateLoggedBlocks(HeightState height) throws IOException {
    for (var body : new TreeMap<>(height.bodies).entrySet()) {
      Hash value = body.getKey();
      if (height.driver.hasValidationResult(value) && !height.driver.isValid(value)) {
        runner.dropBody(height, value);
        runner.appendToLog(new LogEntry.BodyReceived(value, body.getValue()));
        height.bodies.put(value, body.getValue());
      }
      if (!height.driver.hasValidationResult(value)
          && BodyRetention.blocksNeededNow(height).contains(value)) {
        runner.emit(height.startValidation(value));
      }
    }
  }

  private void onMessage(EngineInput.Receive in) throws IOException, SafetyViolation {
    if (current.isEmpty()) {
      return;
    }
    HeightState height = current.get();
    long named = in.message().height();
    if (named == height.number + 1 && !(in.message() instanceof ConsensusMessage.HeightQuery)) {
      nextHeight.offer(in, height.committee);
    } else {
      validator.onMessage(height, in, nextHeight);
      if (height.isInPhase(HeightState.Phase.EXCHANGING)
          && height.hasEnoughAnswersToSign(height.ownKey())) {
        height.enterBlockIntervalPause();
      }
      startRoundsIfPauseOver(height);
    }
  }

  private void onTimeout(Timeout timeout) throws IOException, SafetyViolation {
    if (timeout.kind() == TimeoutKind.QUOTA) {
      answerDeferredQueries(timeout.height());
      return;
    }
    Optional<HeightState> open = findOpenHeight(timeout.height());
    if (open.isEmpty()) {
      return;
    }
    HeightState height = open.get();
    if (timeout.kind() == TimeoutKind.FETCH) {
      height.requests.retainNeededSearches(height::shouldFetchBody);
      height
          .requests
          .onTimeout(timeout.round(), height.driver)
          .ifPresent(next -> runner.requestBody(height, next));
      return;
    }
    if (timeout.round() != height.currentRound()) {
      return;
    }
    if (timeout.kind() == TimeoutKind.PAUSE) {
      height.markPauseElapsed();
      startRoundsIfPauseOver(height);
    } else if (timeout.kind() == TimeoutKind.REPAIR) {
      rebroadcastAndQueryPeers(height);
    } else if (runner.tryResumeWaitForProposer(height, timeout)) {
      runner.scheduleTimeout(height, timeout.kind(), timeout.round());
    } else if (height.isInPhase(HeightState.Phase.ACTING) && height.driver.awaitsTimeout(timeout)) {
      runner.appendToLog(new LogEntry.Elapsed(timeout));
      runner.applyInput(height, new DriverInput.Elapsed(timeout));
    }
  }

  /**
   * A validator that restarts often must not wait for the end of a long round (consensus rule 36).
   */
  private void answerDeferredQueries(long number) throws IOException, SafetyViolation {
    if (current.isPresent() && current.get().number == number) {
      HeightState height = current.get();
      List<EngineInput.Receive> queries = List.copyOf(height.waitingQueries.values());
      height.waitingQueries.clear();
      height.quotaTimerRuns = false;
      height.limits.reset();
      for (EngineInput.Receive query : queries) {
        onMessage(query);
      }
    }
  }

  /**
   * Handles a stalled round. Messages may have been lost, so it resends this validator's messages
   * and asks peers for theirs.
   */
  private void rebroadcastAndQueryPeers(HeightState height) {
    signer.ifPresent(ChainSigning::onRoundStalled);
    if (height.isInPhase(HeightState.Phase.ACTING)) {
      OwnMessages.rebroadcastEffectsWithoutBody(height).forEach(runner::emit);
      height.driver.neededUnvalidatedBlocks().forEach(height::recordMissingBlock);
      height.requests.forgetSiblingsAsked();
    }
    broadcastHeightQuery(height);
  }

  private void broadcastHeightQuery(HeightState height) {
    height.recordQuerySent();
    runner.emit(new Effect.Broadcast(new ConsensusMessage.HeightQuery(height.number)));
    runner.scheduleTimeout(height, TimeoutKind.REPAIR, height.currentRound());
  }

  /**
   * If this node is asking its peers for their votes at this height, also asks a committee member
   * that has just connected. After a start or an upgrade, the first request goes out before any
   * peer is connected, and waiting for the resend timer would be slow.
   */
  private void onPeerConnected(HeightState height, PeerIdentity peer) {
    if (height.hasOpenHeightQuery()
        && peer.validator().filter(height.committee::contains).isPresent()) {
      runner.emit(new Effect.Send(peer, new ConsensusMessage.HeightQuery(height.number)));
    }
  }

  private void onValueBuilt(EngineInput.ValueBuilt in) throws IOException, SafetyViolation {
    Optional<HeightState> acting =
        findOpenHeight(in.height())
            .filter(height -> height.isInPhase(HeightState.Phase.ACTING))
            .filter(
                height ->
                    height.driver.awaitsBuiltBlock(in.round()) && BodyRetention.hasRoom(height));
    if (acting.isEmpty()) {
      return;
    }
    HeightState height = acting.get();
    runner.appendToLog(new LogEntry.Built(in.round(), in.value(), in.body()));
    height.bodies.put(in.value(), in.body());
    runner.applyInput(height, new DriverInput.Built(in.round(), in.value()));
  }

  private void onValueValidated(EngineInput.ValueValidated in) throws IOException, SafetyViolation {
    Optional<HeightState> awaiting =
        findOpenHeight(in.height())
            .filter(height -> height.bodies.containsKey(in.value()))
            .filter(height -> !height.driver.hasValidationResult(in.value()));
    if (awaiting.isPresent()) {
      HeightState height = awaiting.get();
      runner.appendToLog(new LogEntry.Judged(in.value(), in.refusal().isEmpty()));
      runner.applyInput(height, new DriverInput.Validated(in.value(), Validity.of(in.refusal())));
    }
  }

  /**
   * Returns the state of the given height if consensus is still working on it. Returns empty for
   * any other height, and once the height's block is decided or has arrived through block sync.
   */
  private Optional<HeightState> findOpenHeight(long height) {
    return current.filter(c -> c.number == height && !c.isClosed());
  }

  /**
   * Requests missing block bodies from the validators that have them, and requests validation of
   * the needed blocks that have no result yet. Because a validation request may be dropped, it is
   * repeated once per round, and again when a quorum votes for the block.
   */
  private void requestBodiesAndValidation() {
    current.filter(height -> !height.isClosed()).ifPresent(this::requestBodiesAndValidation);
    // A block for which there is no room yet is requested when there is.
    current.ifPresent(
        height ->
            height
                .missing
                .keySet()
                .removeIf(value -> BodyRetention.hasRoom(height) || !height.isBodyMissing(value)));
  }

  private void requestBodiesAndValidation(HeightState height) {
    height.missing.forEach(
        (Hash value, List<PublicKey> holders) -> {
          if (!BodyRetention.blocksNeededNow(height).contains(value)) {
            return;
          }
          if (height.shouldFetchBody(value)) {
            height.requests.retainNeededSearches(height::shouldFetchBody);
            if (height.driver.setup.self().filter(holders::contains).isPresent()
                && height.requests.markSiblingsAsked(value)) {
              runner.emit(
                  new Effect.RequestBody(
                      height.ownKey(), new ConsensusMessage.ValueRequest(height.number, value)));
            }
            height
                .requests
                .nextRequestIfNonePending(value, holders, height.driver)
                .ifPresent(request -> runner.requestBody(height, request));
          } else if (height.bodies.containsKey(value)
              && !height.driver.hasValidationResult(value)
              && height.isValidationRequestDue(value)) {
            runner.emit(height.startValidation(value));
          }
        });
  }
}
