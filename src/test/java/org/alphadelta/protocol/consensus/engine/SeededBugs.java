package org.alphadelta.protocol.consensus.engine;

import java.util.List;
import org.alphadelta.protocol.consensus.SourceEdit;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.round.DriverStep;
import org.alphadelta.protocol.consensus.round.Multiplexer;
import org.alphadelta.protocol.consensus.round.RoundState;
import org.alphadelta.protocol.consensus.round.VoteKeeper;
import org.alphadelta.protocol.consensus.signing.ChainSigning;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.signer.guard.ChainGuard;

/**
 * Known bugs of Tendermint implementations, each as a source edit that introduces it into our code.
 */
public enum SeededBugs {
  MAJORITY_IS_A_QUORUM(
      "1",
      "a quorum is more than half",
      edit(
          VoteKeeper.class,
          "return Quorum.isConsensusQuorum(weight, total);",
          "return 2 * weight > total;")),
  TWO_THIRDS_IS_A_QUORUM(
      "1",
      "a quorum is two thirds, not more",
      edit(
          VoteKeeper.class,
          "return Quorum.isConsensusQuorum(weight, total);",
          "return 3 * weight >= 2 * total;")),
  ONE_VOTE_SKIPS(
      "3",
      "one vote in a later round is enough to skip",
      edit(
          VoteKeeper.class,
          "return Quorum.exceedsOneThird(voterWeight(votes), total);",
          "return voterWeight(votes) >= 1;")),
  CONFLICTING_VOTES_COUNT(
      "2",
      "the second vote of a validator counts too",
      edit(
          VoteKeeper.class,
          "if (first.isPresent()) {",
          "if (first.isPresent() && haveSameValue(first.get(), signed)) {")),
  SKIP_COUNTS_VOTES(
      "3",
      "a skip counts votes, not validators",
      edit(
          VoteKeeper.class,
          "if (!votes.prevotes().votes().containsKey(validator)) {",
          "if (true) {")),
  LOCK_FORGOTTEN(
      "L23",
      "a fresh proposal is prevoted against the lock",
      edit(
          RoundState.class, "prevote(in.value(), locked.isEmpty());", "prevote(in.value(), true);"),
      edit(ChainSigning.class, "toNilIfLocked(wanted)", "wanted")),
  ANY_POLKA_UNLOCKS(
      "6, L29",
      "a polka of any round unlocks",
      edit(
          RoundState.class,
          "prevote(in.value(), isUnlockedBy(in.validRound()));",
          "prevote(in.value(), true);")),
  VALID_ROUND_BELIEVED(
      "5, L28",
      "a valid round is believed without its polka",
      edit(Multiplexer.class, "if (!driver.knowsPolka(validRound, value) ||", "if (")),
  LOCKS_IN_ANY_STEP(
      "7, L37",
      "a polka locks and precommits in every step",
      edit(
          RoundState.class,
          "RoundInput.ProposalAndPolkaCurrent in) when s == PREVOTE ->",
          "RoundInput.ProposalAndPolkaCurrent in) when s == PREVOTE || true ->")),
  NIL_POLKA_UNLOCKS(
      "7",
      "a nil polka unlocks",
      edit(
          RoundState.class,
          "RoundInput.PolkaNil in) when s == PREVOTE -> precommitNil();",
          """
          RoundInput.PolkaNil in) when s == PREVOTE ->
              new RoundState(height, round, step, Optional.empty(), valid, prevoteArmed,
                  precommitArmed).precommitNil();\
          """)),
  DECIDES_ONLY_HERE(
      "9, L49",
      "only the current round can be decided",
      edit(
          Multiplexer.class,
          "proposals.hasProposalFor(quorum.round(), quorum.value()))) {",
          "proposals.hasProposalFor(quorum.round(), quorum.value())) && state.isCurrent(quorum.round())) {")),
  NOT_EVALUATED_AGAIN(
      "10",
      "stored votes and proposals are not looked at after a step change",
      edit(
          DriverStep.class,
          "next.isPresent(); next = evaluateRules()",
          "next.isPresent(); next = Optional.empty()")),
  STALE_TIMERS(
      "11",
      "timers of earlier rounds are obeyed",
      edit(RoundState.class, "&& isCurrent(timeout.round());", ";"),
      edit(Engine.class, "if (timeout.round() != height.currentRound()) { return; }", ""),
      edit(
          Engine.class,
          "height.isInPhase(HeightState.Phase.ACTING) && height.driver.awaitsTimeout(timeout)",
          "height.isInPhase(HeightState.Phase.ACTING)")),
  GOES_ON_AFTER_DECISION(
      "12",
      "a decided height goes on",
      edit(
          RoundState.class,
          "case Arm(Step s, RoundInput in) when s == DECIDED -> unchanged();",
          ""),
      edit(DriverStep.class, "if (state.step() == Step.DECIDED) { return;", "if (false) { return;"),
      edit(MessageValidator.class, "if (height.isClosed()) { return;", "if (false) { return;")),
  NO_POLKA_CARRIED(
      "(a)",
      "a proposal with valid round carries no polka",
      edit(
          DriverStep.class,
          "return o.validRound().flatMap(vr -> toDriver().findPolka(vr, o.value()));",
          "return Optional.empty();"),
      edit(
          OwnMessages.class,
          "said.validRound().flatMap(vr -> height.driver.findPolka(vr, said.value()))",
          "Optional.empty()")),
  NO_POLKA_SHOWN(
      "(b)",
      "no polka is shown",
      edit(DriverStep.class, ".ifPresent(p -> outputs.add(new DriverOutput.ShowPolka(p)));", ";"),
      edit(
          OwnMessages.class,
          "if (round.round().filter(r -> r >= 1).isPresent()) {",
          "if (false) {")),
  LATE_POLKA_IGNORED(
      "(b)",
      "a polka of an earlier round is not adopted",
      edit(Multiplexer.class, ".or(() -> matchLatePolka(here));", ";")),
  DUPLICATE_SIGNERS(
      "16",
      "a certificate may name a signer twice",
      edit(
          PolkaCertificate.class,
          "Ascending.require(\"a certificate names each signer once\", signatures,"
              + " VoteSignature::validator);",
          "")),
  CERTIFICATES_UNCHECKED(
      "16",
      "signatures of certificates are not verified",
      edit(MessageProofs.class, "verifier, height.driver::contains", "verifier, vote -> true")),
  VOTES_UNCHECKED(
      "13",
      "signatures of votes are not verified",
      edit(
          MessageProofs.class,
          "boolean hasValidSignature(SignedVote signed) { return",
          "boolean hasValidSignature(SignedVote signed) { return true ||")),
  VALIDITY_UNCHECKED(
      "L22",
      "invalid values are prevoted",
      edit(
          DriverStep.class,
          "validity.putIfAbsent(value, result);",
          "validity.putIfAbsent(value, new Validity.Valid());")),
  ANYBODY_PROPOSES(
      "L22",
      "everybody may propose in every round",
      edit(
          DriverStep.class,
          "if (!proposal.proposer().equals(setup.proposer(proposal.round()))) {",
          "if (false) {"),
      edit(MessageProofs.class, "if (!proposer.equals(proposal.proposer())) {", "if (false) {")),
  OTHERS_VOTES_NOT_LOGGED(
      "19",
      "others' votes are not logged",
      edit(MessageValidator.class, "runner.appendToLog(new LogEntry.VoteReceived(signed));", "")),
  POLKA_AFTER_PRECOMMIT(
      "19",
      "a value precommit is signed before its polka is durable",
      SourceEdit.edit(
          "signer.guard.CommitteeEpoch",
          "memory.withLock(requirePolka(request, at.round()))",
          "memory")),
  PROPOSER_WITHOUT_TIMER(
      "5",
      "the proposer of an old value has no propose timer, and its polka may be lost",
      edit(DriverRunner.class, "startReproposalTimer(height, o);", ""),
      SourceEdit.edit(
          "signer.guard.CommitteeEpoch",
          "memory.withLock(requirePolka(request, at.round()))",
          "memory")),
  SENT_BEFORE_SYNC(
      "19",
      "a signature leaves before its record is durable",
      edit(
          ChainGuard.class,
          "new GuardState(next, lastChange)",
          "new GuardState(record, lastChange)")),
  LOG_NEVER_SYNCED(
      "23",
      "a block is signed for before it is durable",
      edit(DriverRunner.class, "log.sync();", "")),
  SIGN_STATE_IGNORED(
      "21",
      "the sign-state is neither asked nor written",
      edit(
          ChainGuard.class,
          "SignRecord before = signingState();",
          """
          SignRecord before = signingState();
          if (true) {
            return new SignerMessage.Signed(key.sign(wanted.signingBytes(before.chain())));
          }\
          """)),
  NO_REPLAY(
      "22",
      "a restart begins the height afresh",
      edit(Replay.class, "replayEntry(height, entry.get());", ""),
      edit(Replay.class, "if (signer.isPresent()) {", "if (false) {")),
  NO_RESTORE(
      "24",
      "a message that only the sign-state holds is dropped",
      edit(ChainSigning.class, "recalled.forHeight(height)", "HeightMemory.EMPTY")),
  AHEAD_OF_LEDGER(
      "24",
      "a sign-state ahead of the ledger is signed with",
      edit(ChainSigning.class, "asked = state.get().watermark();", ""),
      edit(
          SignRecord.class,
          "int order = position.compareTo(watermark);",
          "int order = position.height() < watermark.height() ? 1 : position.compareTo(watermark);")),
  NO_EXCHANGE(
      "25",
      "a restarted validator signs at once",
      edit(Engine.class, "&& !signer.get().hasSignedSinceStart()", "&& false")),
  FOREIGN_OWN_SIGNATURE(
      "25",
      "own signatures from elsewhere are shrugged off",
      edit(ChainGuard.class, "!record.contradicts(seen) || !isSignedByMember(seen)", "true")),
  CLOCK_AGAINST_A_LOCK(
      "26",
      "a block that others are locked on has to wait for this machine's clock",
      edit(
          HeightState.class,
          "boolean fresh = driver.hasNoQuorumYet(value);",
          "boolean fresh = true;")),
  MARK_OFF_BY_ONE(
      "28",
      "a key signs one height above its last signable height",
      edit(SignRecord.class, "height > last)", "height > last + 1)")),
  NO_PAUSE(
      "30",
      "validators vote before the minimum block interval has passed",
      edit(HeightState.class, "return pauseElapsed ||", "return true ||")),
  PROPOSAL_ENDS_PAUSE(
      "30",
      "only proposers keep the minimum block interval",
      edit(
          HeightState.class,
          "return pauseElapsed ||",
          "return pauseElapsed || !bodies.isEmpty() ||")),
  POLKA_DOES_NOT_END_PAUSE(
      "30",
      "a slow validator pauses while the others decide",
      edit(Engine.class, "height.driver.anyPolka()", "Optional.empty()")),
  NO_REPAIR(
      "liveness",
      "lost messages are never asked for",
      edit(Engine.class, "rebroadcastAndQueryPeers(height);", ""));

  private final String rule;
  private final String mistake;
  private final List<SourceEdit> edits;

  SeededBugs(String rule, String mistake, SourceEdit... edits) {
    this.rule = rule;
    this.mistake = mistake;
    this.edits = List.of(edits);
  }

  /** Returns the production code with this bug compiled in. */
  public EditedProduct product() {
    return EditedProduct.of(edits);
  }

  @Override
  public String toString() {
    return name() + " (rule " + rule + "): " + mistake;
  }

  private static SourceEdit edit(Class<?> in, String found, String instead) {
    return new SourceEdit(in, found, instead);
  }
}
