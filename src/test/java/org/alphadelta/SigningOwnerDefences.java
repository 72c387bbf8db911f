package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The defences of a signing state that a remote signer owns. See {@link RemovedDefence}. */
final class SigningOwnerDefences {
  static final List<RemovedDefence> ROWS =
      List.of(
          row(
              "OWNER_UNRECOVERED",
              "signer.serve.ChainAdmissionTest#aSignerRestoredFromItsKeysSignsNothingWhateverIsApproved",
              edit(
                  "signer.serve.SigningService",
                  "if (chains.suspension().isPresent())",
                  "if (false)")),
          row(
              "OWNER_NEWCOMER",
              "signer.serve.SigningPolicyTest#joinsNoCommitteeOfAChainThatItDoesNotServe",
              edit("signer.serve.SigningPolicy", "served.get().chains().contains(chain)", "true")),
          row(
              "OWNER_NEW_CONNECTION",
              "signer.ChainChannelTest#aNewConnectionNeedsARecallFirst",
              edit("signer.ChainChannel", "!session.equals(connected.get())", "false")),
          row(
              "OWNER_PARENT_HEIGHT",
              "signer.serve.ChainGuardTest#aHeightNeedsTheCertificateOfTheHeightBefore",
              edit("signer.serve.Epoch", "block.header().height() == height - 1", "true")),
          row(
              "OWNER_PARENT_CERTIFIED",
              "signer.serve.ChainGuardTest#aHeightNeedsTheCertificateOfTheHeightBefore",
              edit(
                  "signer.serve.Epoch",
                  "Certificates.verify(certificate, chain, committee, verifier).isEmpty()",
                  "true")),
          row(
              "OWNER_FOUNDERS",
              "signer.serve.ChainGuardTest#theFoundersAreThoseOfTheGenesis",
              edit(
                  "signer.serve.ChainGuard", "!genesis.committee().equals(first.hash())", "false")),
          row(
              "OWNER_ROUND",
              "signer.serve.ChainGuardTest#aRoundNeedsTheVotesThatBeginIt",
              edit("signer.serve.Epoch", "hasBegun(at, request.roundVotes())", "true")),
          row(
              "OWNER_ROUND_SIGNATURES",
              "signer.serve.ChainGuardTest#aRoundNeedsTheVotesThatBeginIt",
              edit("signer.serve.Epoch", "isGenuine(signed, at.height())", "true")),
          row(
              "OWNER_PREVOTE_FIRST",
              "signer.serve.ChainGuardTest#aPrecommitNeedsItsPrevoteAndItsPolka",
              edit(
                  "signer.serve.Epoch",
                  "state.watermark().equals(",
                  "true || state.watermark().equals(")),
          row(
              "OWNER_POLKA",
              "signer.serve.ChainGuardTest#aPrecommitNeedsItsPrevoteAndItsPolka",
              edit("signer.serve.Epoch", "vote -> false", "vote -> false).filter(why -> false")),
          row(
              "OWNER_LOCK",
              "signer.serve.ChainGuardTest#onlyALaterPolkaLiftsTheLockHoweverManyRoundsPass",
              edit("signer.serve.Epoch", "requirePolka(request, lock.round())", "{}")),
          row(
              "OWNER_WITHHELD_SPLIT",
              "signer.serve.ChainGuardTest#aYesVoterSignsNothingAboveTheSplitWhetherOrNotItIsShown",
              edit("signer.serve.Epoch", "!block.header().endsEpoch()", "true")),
          row(
              "OWNER_MARK",
              "signer.serve.ChainGuardTest#aYesVoterSignsNothingAboveTheSplitWhetherOrNotItIsShown",
              edit("signer.serve.ChainGuard", "store(record.stoppedAfter(header.height()));", "")),
          row(
              "OWNER_NO_MARK_FOR_STAYER",
              "signer.serve.ChainGuardTest#aValidatorThatStaysGetsNoMarkEvenFromTheKeysThatLeft",
              edit("signer.serve.ChainGuard", "!isIn(change.next())", "true")),
          row(
              "OWNER_COMMITTEE_STORED",
              "signer.serve.ChainGuardTest#followsARotationAndNeverGoesBack",
              edit("signer.serve.ChainGuard", "followed.write(change);", "")),
          row(
              "OWNER_MEMBER",
              "signer.serve.ChainGuardTest#followsARotationAndNeverGoesBack",
              edit("signer.serve.Epoch", "committee.contains(request.message().author())", "true")),
          row(
              "OWNER_FINAL_HEIGHT",
              "signer.serve.ChainGuardTest#followsARotationAndNeverGoesBack",
              edit("signer.serve.Epoch", "height > memory.finalHeight()", "true")),
          row(
              "OWNER_SHOWN_SIGNATURE",
              "signer.serve.ChainGuardTest#aForgedOrForeignSignatureOrOneOfAKeyThatHasLeftProvesNothing",
              edit("signer.serve.ChainGuard", "isOwn.test(one.author())", "true")),
          row(
              "OWNER_PROOF_OF_MEMBER",
              "signer.serve.ChainGuardTest#aForgedOrForeignSignatureOrOneOfAKeyThatHasLeftProvesNothing",
              edit(
                  "signer.serve.ChainGuard",
                  "current().committee().contains(seen.author())",
                  "true")),
          row(
              "OWNER_PROOF_VERIFIED",
              "signer.serve.ChainGuardTest#aForgedOrForeignSignatureOrOneOfAKeyThatHasLeftProvesNothing",
              edit(
                  "signer.serve.ChainGuard",
                  "&& verifier.verify(seen.author(),",
                  "|| verifier.verify(seen.author(),")),
          row(
              "STOP_MARKS_EVERY_CHAIN",
              "cli.node.SignerStopTest#aSignerReportsWhatItRemembers",
              edit("cli.node.SignerStop", "state.stoppedAfter(0)", "state")),
          row(
              "STOP_COVERS_LATER_CHAINS",
              "cli.node.SignerStopTest#neitherARecoveryNorAnUpgradeLetsTheValidatorSignAgain",
              edit("store.signing.SigningOrigin", "fresh.stoppedAfter(0)", "fresh")),
          row(
              "OWNER_PROOF_IN_EVIDENCE",
              "signer.serve.ChainGuardTest#aForgottenSignatureProvesARollbackWhereverItIsShown",
              edit(
                  "signer.serve.ChainGuard",
                  "compare(evidenceIn(asked))",
                  "compare(Stream.empty())")),
          row(
              "OWNER_SUSPENDED",
              "signer.serve.ChainAdmissionTest#aRolledBackSignerSignsNothingOnAnyChainUntilItIsRecovered",
              edit("signer.serve.ServedChains", "suspension = Optional.of(proof);", "")),
          row(
              "OWNER_SUSPENDED_DURABLY",
              "signer.serve.ChainAdmissionTest#aRolledBackSignerSignsNothingOnAnyChainUntilItIsRecovered",
              edit("signer.serve.ServedChains", "origin.suspend();", "")),
          row(
              "OWNER_ROLLBACK_SHOWN",
              "consensus.engine.RemoteSigningTest#showsARolledBackSignerItsLastSignatureBeforeAskingForAnother",
              edit("consensus.signing.RemoteSigning", "lastBefore.ifPresent(this::compare);", "")),
          row(
              "OWNER_PROPOSAL",
              "signer.serve.ChainGuardTest#aProposalNeedsItsTurnAnEarlierPolkaAndRespectForTheLock",
              edit("signer.serve.Epoch", "requireProper(own, request.polka(), memory);", "")),
          row(
              "RECALLED_MESSAGE_CHECKED",
              "consensus.engine.RemoteSigningTest#aRebuiltNodeWithholdsWhatItsPeersWouldRefuse",
              edit("consensus.engine.Replay", "return refusal.isEmpty();", "return true;")),
          row(
              "OWNER_STUB",
              "consensus.engine.RemoteSigningTest#storesOnlyAStubWithWhichLocalKeysCannotSign",
              edit("consensus.signing.RemoteSigning", "stub.change(SignRecord::atSigner);", "")),
          row(
              "OWNER_RECALLED_LOCK",
              "consensus.engine.RemoteSigningTest#aRebuiltNodeKeepsItsLockHoweverLateItLearnsOfIt",
              edit("consensus.signing.RemoteSigning", "underLock(wanted)", "wanted")),
          row(
              "OWNER_RECALLED_POLKA",
              "consensus.engine.RemoteSigningTest#aRebuiltNodeKeepsItsLockHoweverLateItLearnsOfIt",
              edit("consensus.engine.Replay", "if (lock.isPresent())", "if (false)")),
          row(
              "OWNER_RECALLED_TIMERS",
              "consensus.engine.RemoteSigningTest#aRebuiltNodeStartsTheTimersOfTheRecalledRound",
              edit("consensus.engine.Replay", "if (skipsRounds &&", "if (false &&")),
          row(
              "OWNER_LATE_VOTE",
              "consensus.engine.RemoteSigningTest#votesAtEveryHeightAlthoughTheSignerIsHeightsAway",
              edit("consensus.engine.Replay", "writer.broadcast(height, own);", "")),
          row(
              "SIGNER_KEEPS_MORE_THAN_ITS_LAST_MESSAGE",
              "chaos.sim.RebuiltNodeTest#keepsALockThatOnlyItsSignerRemembers",
              edit(
                  "signer.serve.ChainGuard",
                  "memory.with(signed)",
                  "HeightMemory.EMPTY.with(signed)")),
          row(
              "QUERY_IN_RECALLED_ROUND",
              "consensus.engine.RemoteSigningTest#aRebuiltNodeRepeatsALostQueryInTheRecalledRound",
              edit("consensus.engine.Replay", "&& skipsRounds)", "&& false)")),
          row(
              "RECALLED_COMMIT_DECIDES",
              "chaos.sim.RebuiltNodeTest#twoValidatorsGoOnAfterACommitCertificateThatNoPeerSaw",
              edit("consensus.engine.Replay", "height.recalledCommit = memory.commit();", "")),
          row(
              "PREVOTED_BLOCK_IS_DURABLE",
              "chaos.sim.RebuiltNodeTest#theLockedBlockSurvivesAtAPrevoter",
              edit("consensus.engine.EffectWriter", "&& keepsPrevotedBlocks(height)", "&& false")),
          row(
              "NO_PROPOSAL_AGAINST_RECALLED_LOCK",
              "consensus.engine.RemoteSigningTest#aRebuiltNodeProposesNoNewBlockAgainstItsLock",
              edit(
                  "consensus.signing.RemoteSigning",
                  "recalled.outdates(wanted.message())",
                  "false")),
          row(
              "RECALLED_PROPOSAL_NEEDS_POLKA",
              "consensus.engine.RemoteSigningTest#aRebuiltNodeResendsNoProposalWithoutItsPolka",
              edit("consensus.engine.Replay", "|| lacksPolka(height, own)", "")),
          row(
              "DAMAGED_SECTOR_NEVER_FALLS_BACK",
              "store.signing.FileSignStateTest#neverFallsBackWhenSectorsOfALargeRecordAreDamaged",
              edit(
                  "store.disk.SlotFile",
                  "StampedSectors.mayHoldLater(slot, newest.sequence())",
                  "false")));

  private SigningOwnerDefences() {}
}
