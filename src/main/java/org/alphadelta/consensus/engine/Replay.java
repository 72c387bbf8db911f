package org.alphadelta.consensus.engine;

import java.io.IOException;
import java.util.Optional;
import org.alphadelta.consensus.message.ConsensusRejections;
import org.alphadelta.consensus.message.OwnMessage;
import org.alphadelta.consensus.round.DriverInput;
import org.alphadelta.consensus.round.Validity;
import org.alphadelta.consensus.signing.MessageSigner;
import org.alphadelta.consensus.signing.SafetyViolation;

/**
 * Restores the state of a height after a restart, before any live message is handled. It replays
 * the write-ahead log without sending anything (consensus rule 22). If a crash kept this
 * validator's last signed message out of the log, that message is restored from the signing state
 * (consensus rule 24).
 */
final class Replay {
  private final ConsensusLog log;
  private final Optional<MessageSigner> signer;
  private final EffectWriter writer;

  Replay(ConsensusLog log, Optional<MessageSigner> signer, EffectWriter writer) {
    this.log = log;
    this.signer = signer;
    this.writer = writer;
  }

  void of(HeightState height) throws IOException, SafetyViolation {
    if (log.height() > height.number) {
      throw new SafetyViolation(
          "the consensus log (height "
              + log.height()
              + ") is ahead of the block store (next height "
              + height.number
              + "). Refusing to sign; see docs/damage.md");
    }
    if (log.height() < height.number) {
      writer.startHeight(height.number);
    } else {
      ConsensusLog.Entries entries = log.entries();
      for (Optional<LogEntry> entry = entries.next(); entry.isPresent(); entry = entries.next()) {
        replay(height, entry.get());
      }
    }
    if (signer.isPresent()) {
      Optional<OwnMessage> missing = signer.get().missingIn(height.own, height.number);
      if (missing.isPresent()) {
        height.unsigned.removeIf(o -> OwnMessages.says(o, missing.get()));
        writer.own(height, missing.get());
        writer.pump(height);
      }
    }
  }

  /**
   * Converts a block validation result from the write-ahead log back into a {@link Validity}. The
   * log does not store why a block was invalid, so a generic reason is used.
   */
  private static Validity validity(LogEntry.Judged entry) {
    return entry.valid()
        ? new Validity.Valid()
        : new Validity.Invalid(ConsensusRejections.refusedBefore(entry.value()));
  }

  private void replay(HeightState height, LogEntry entry) throws IOException, SafetyViolation {
    switch (entry) {
      case LogEntry.Acting e -> writer.drive(height, new DriverInput.Act(e.acting()));
      case LogEntry.VoteReceived e -> writer.drive(height, new DriverInput.VoteSeen(e.vote()));
      case LogEntry.ProposalReceived e ->
          writer.drive(height, new DriverInput.ProposalSeen(e.proposal()));
      case LogEntry.PolkaReceived e ->
          writer.drive(height, new DriverInput.PolkaSeen(e.certificate()));
      case LogEntry.BodyReceived e -> height.bodies.put(e.value(), e.body());
      case LogEntry.Judged e ->
          writer.drive(height, new DriverInput.Validated(e.value(), validity(e)));
      case LogEntry.Elapsed e -> writer.drive(height, new DriverInput.Elapsed(e.timeout()));
      case LogEntry.Built e -> {
        height.bodies.put(e.value(), e.body());
        writer.drive(height, new DriverInput.Built(e.round(), e.value()));
      }
      case LogEntry.Own e -> {
        height.own.add(e.message());
        height.unsigned.removeIf(o -> OwnMessages.says(o, e.message()));
        writer.drive(height, new DriverInput.OwnSigned(e.message()));
      }
    }
  }
}
