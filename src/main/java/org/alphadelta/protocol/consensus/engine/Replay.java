package org.alphadelta.protocol.consensus.engine;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.protocol.consensus.message.ConsensusRejections;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.round.DriverInput;
import org.alphadelta.protocol.consensus.round.TimeoutKind;
import org.alphadelta.protocol.consensus.round.Validity;
import org.alphadelta.protocol.consensus.signing.ChainSigning;
import org.alphadelta.protocol.consensus.signing.HeightMemory;
import org.alphadelta.protocol.consensus.signing.SafetyViolation;

/**
 * Restores the state of a height after a restart, before any live message is handled. It replays
 * the write-ahead log without sending anything (consensus rule 22). The signer then supplies the
 * messages and the lock that a crash has kept out of the log (consensus rule 24).
 */
final class Replay {
  private final ConsensusLog log;
  private final Optional<ChainSigning> signer;
  private final DriverRunner runner;
  private final MessageProofs proofs;

  Replay(
      ConsensusLog log, Optional<ChainSigning> signer, DriverRunner runner, MessageProofs proofs) {
    this.log = log;
    this.proofs = proofs;
    this.signer = signer;
    this.runner = runner;
  }

  void replayHeight(HeightState height) throws IOException, SafetyViolation {
    if (log.height() > height.number) {
      throw new SafetyViolation(
          "the consensus log (height "
              + log.height()
              + ") is ahead of the block store (next height "
              + height.number
              + "). Refusing to sign; see docs/monitoring/damage.md");
    }
    if (log.height() < height.number) {
      runner.startLogForHeight(height.number);
    } else {
      ConsensusLog.Entries entries = log.entries();
      for (Optional<LogEntry> entry = entries.next(); entry.isPresent(); entry = entries.next()) {
        runner.countTowardsCheckpoint(entry.get());
        replayEntry(height, entry.get());
      }
    }
    if (signer.isPresent()) {
      signer.get().startHeight(height.number, height.own);
    }
  }

  /**
   * Converts a block validation result from the write-ahead log back into a {@link Validity}. The
   * log does not store why a block was invalid, so a generic reason is used.
   */
  private static Validity toValidity(LogEntry.Judged entry) {
    return entry.valid()
        ? new Validity.Valid()
        : new Validity.Invalid(ConsensusRejections.invalidBeforeRestart(entry.value()));
  }

  private void replayEntry(HeightState height, LogEntry entry) throws IOException, SafetyViolation {
    switch (entry) {
      case LogEntry.Acting e -> runner.applyInput(height, new DriverInput.Act(e.acting()));
      case LogEntry.VoteReceived e -> runner.applyInput(height, new DriverInput.VoteSeen(e.vote()));
      case LogEntry.ProposalReceived e ->
          runner.applyInput(height, new DriverInput.ProposalSeen(e.proposal()));
      case LogEntry.PolkaReceived e ->
          runner.applyInput(height, new DriverInput.PolkaSeen(e.certificate()));
      case LogEntry.BodyReceived e -> height.bodies.put(e.value(), e.body());
      case LogEntry.Judged e ->
          runner.applyInput(height, new DriverInput.Validated(e.value(), toValidity(e)));
      case LogEntry.Elapsed e -> runner.applyInput(height, new DriverInput.Elapsed(e.timeout()));
      case LogEntry.Built e -> {
        height.bodies.put(e.value(), e.body());
        runner.applyInput(height, new DriverInput.Built(e.round(), e.value()));
      }
      case LogEntry.BodyDropped e -> height.dropBody(e.value());
      case LogEntry.RoundCheckpoint e -> height.restore(e);
      case LogEntry.Own e -> {
        height.recordOwnMessage(e.message());
        runner.applyInput(height, new DriverInput.OwnSigned(e.message()));
      }
    }
  }

  /**
   * Applies what the signer has sent, and broadcasts the validator's messages in it. A vote for a
   * decided height is still sent, like that of a distant validator (consensus rule 31). Whatever
   * peers would refuse is withheld, because another node may have asked for it.
   */
  void restoreFromSigner(HeightState height, HeightMemory memory)
      throws IOException, SafetyViolation {
    if (memory
        .commit()
        .filter(commit -> acceptOrReportWithheld(proofs.checkSignatures(height, commit)))
        .isPresent()) {
      height.recalledCommit = memory.commit();
      height.missing.put(memory.commit().get().value(), List.copyOf(height.committee.keys()));
    }
    memory.lock().ifPresent(polka -> height.recordSignerLock(polka.round(), polka.value()));
    Optional<PolkaCertificate> lock =
        memory
            .lock()
            .filter(polka -> !height.driver.knowsPolka(polka.round(), polka.value()))
            .filter(polka -> acceptOrReportWithheld(proofs.checkSignatures(height, polka)));
    if (lock.isPresent()) {
      logAndApply(height, new LogEntry.PolkaReceived(lock.get()));
    }
    MessageProofs ownProofs =
        signer.orElseThrow().vouchesForSignatures()
            ? new MessageProofs(proofs.chain(), SignatureVerifier.VOUCHED)
            : proofs;
    boolean skipsRounds = false;
    for (OwnMessage own : memory.messages()) {
      if (height.own.contains(own)
          || isOfPrunedRound(height, own)
          || isReproposalWithoutPolka(height, own)) {
        continue;
      }
      if (!acceptOrReportWithheld(ownProofs.checkOwnMessage(height, own))) {
        continue;
      }
      if (own.position().height() == height.number && !height.isClosed()) {
        skipsRounds |= height.driver.round().isFutureRound(own.position().round());
        runner.recordAndBroadcast(height, own);
      } else if (own instanceof OwnMessage.OfVote) {
        runner.broadcast(height, own);
      }
    }
    runner.performQueuedOutputs(height);
    height.recordMissingOwnProposal();
    for (SignedVote vote : memory.roundVotes()) {
      if (!height.driver.contains(vote)
          && acceptOrReportWithheld(proofs.checkOwnMessage(height, new OwnMessage.OfVote(vote)))) {
        logAndApply(height, new LogEntry.VoteReceived(vote));
      }
    }
    if (skipsRounds && height.isInPhase(HeightState.Phase.ACTING)) {
      logAndApply(height, new LogEntry.Acting(true)); // starts the timers of the restored round
    } else if (height.isInPhase(HeightState.Phase.EXCHANGING) && skipsRounds) {
      // The timer of the earlier round is void, and a lost query must still be repeated.
      runner.scheduleTimeout(height, TimeoutKind.REPAIR, height.currentRound());
    }
  }

  private boolean acceptOrReportWithheld(Optional<Rejection> refusal) {
    refusal.ifPresent(reason -> runner.emit(new Effect.Withheld(reason)));
    return refusal.isEmpty();
  }

  /** Of a forgotten round, only a precommit that restores a newer lock still matters. */
  private static boolean isOfPrunedRound(HeightState height, OwnMessage own) {
    Position at = own.position();
    boolean locks =
        at.step() == SigningStep.PRECOMMIT
            && own instanceof OwnMessage.OfVote(SignedVote signed)
            && signed.vote().value().isPresent()
            && height.driver.round().locked().filter(lock -> lock.round() >= at.round()).isEmpty();
    return at.height() == height.number
        && at.round() < height.driver.votes.firstUnprunedRound()
        && !locks;
  }

  /** A re-proposal must carry its polka, and the signer keeps only that of the lock. */
  private static boolean isReproposalWithoutPolka(HeightState height, OwnMessage own) {
    return own instanceof OwnMessage.OfProposal again
        && again
            .proposal()
            .validRound()
            .filter(round -> !height.driver.knowsPolka(round, again.proposal().value()))
            .isPresent();
  }

  private void logAndApply(HeightState height, LogEntry entry) throws IOException, SafetyViolation {
    if (!height.isClosed()) {
      runner.appendToLog(entry);
      replayEntry(height, entry);
    }
  }
}
