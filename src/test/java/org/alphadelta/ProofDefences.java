package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The defences of state proofs and upgrade certificates. See {@link RemovedDefence}. */
final class ProofDefences {
  static final List<RemovedDefence> ROWS =
      List.of(
          row(
              "TRUST_CHANGE_CERTIFIED",
              "ledger.FollowedChangesTest",
              edit(
                  "ledger.ChainTrust",
                  ".or(() -> checkCertified(header, change.certificate(), committees.current()))",
                  "")),
          row(
              "TRUST_CHANGE_OF_ONE_MEMBER",
              "ledger.FollowedChangesTest",
              edit("ledger.ChainTrust", "&& isOneStepTo(change.next())", "")),
          row(
              "TRUST_CHANGE_CONTRADICTED",
              "ledger.FollowedChangesTest",
              edit("ledger.ChainTrust", ".or(() -> checkAgainstChanges(header))", "")),
          row(
              "PIN_HISTORY",
              "ledger.FollowedChangesTest",
              edit("ledger.BlockPin", "found.history.equals(history)", "true")),
          row(
              "PIN_IN_BLOCK_SYNC",
              "actor.chain.PinnedLedgerTest",
              edit(
                  "actor.chain.ChainLedger",
                  "pinned.checkBlock(block.header())",
                  "Optional.empty()")),
          row(
              "SNAPSHOT_OUTDATED",
              "actor.genesis.DishonestStatePeerTest#aLaterSnapshotOfTheFoundersGivesWayToThePeerThatShowsThatTheyLeft",
              edit("actor.genesis.OfferCheck", "if (doubt.isEmpty())", "if (true)")),
          row(
              "SNAPSHOT_TWO_HISTORIES",
              "actor.genesis.DishonestStatePeerTest#onlyAPinnedBlockDecidesBetweenTwoHistories",
              edit("genesis.KnownHistories", "one.contradicts(all.getFirst())", "false")),
          row(
              "TRUST_CHAIN",
              "ledger.ChainTrustTest",
              edit("ledger.ChainTrust", "header.chain().equals(chain)", "true")),
          row(
              "TRUST_COMMITTEE_OF_THE_HEIGHT",
              "ledger.ChainTrustTest",
              edit("ledger.ChainTrust", "header.committee().equals(committee.hash())", "true")),
          row(
              "TRUST_CERTIFIED_BLOCK",
              "ledger.ChainTrustTest",
              edit("ledger.ChainTrust", "&& certificate.value().equals(header.hash())", "")),
          row(
              "TRUST_CERTIFIED_HEIGHT",
              "ledger.ChainTrustTest",
              edit("ledger.ChainTrust", "certificate.height() == header.height() &&", "")),
          row(
              "TRUST_SPLIT_NAMES_STAYERS",
              "ledger.ChainTrustTest",
              edit("ledger.ChainTrust", "header.nextCommittee().equals(stayers.hash()) &&", "")),
          row(
              "TRUST_ONE_SPLIT",
              "ledger.ChainTrustTest",
              edit("ledger.ChainTrust", "fits(header, split.header())", "true")),
          row(
              "TRUST_SPLIT_TREES",
              "ledger.ChainTrustTest",
              edit(
                  "ledger.ChainTrust", ".or(() -> checkTrees(split.header(), split.trees()))", "")),
          row(
              "PROOF_GOVERNANCE_AFTER_SPLIT",
              "cli.node.ProofCommandTest#theRemainingValidatorCannotProveThatTheUpgradeWasRejected",
              edit("ledger.ChainTrust", "checkGovernance(at, trees)", "Optional.empty()")),
          row(
              "PROOF_MERKLE_PATH",
              "cli.node.ProofCommandTest#refusesAProofOfAnotherKeyStateOrGeneration",
              edit("cli.client.ProvenEntry", "if (!proof.verify(root))", "if (false)")),
          row(
              "PROOF_FALSE_ABSENCE",
              "ledger.ChainStateTest",
              edit("ledger.StateProof", "&& isPossible(path)", "")),
          row(
              "PROOF_HEIGHT_ZERO",
              "cli.node.ProofCommandTest#heightZeroProvesTheGenesisAndNeverABlock",
              edit("cli.node.SavedResponses", "if (!stated.equals(height))", "if (false)")),
          row(
              "PROOF_READABLE_FIELDS",
              "cli.node.ProofCommandTest#refusesResponsesAndFieldsThatTheProofDoesNotCover",
              edit(
                  "cli.node.SavedResponses", "else if (!shown.equals(proven))", "else if (false)")),
          row(
              "PROOF_UNKNOWN_FIELDS",
              "cli.node.ProofCommandTest#refusesResponsesAndFieldsThatTheProofDoesNotCover",
              edit(
                  "cli.node.SavedResponses",
                  "field : shown.properties()) {",
                  "field : shown.properties()) { if (!proven.has(field.getKey())) continue;")),
          row(
              "PROOF_REPEATED_FIELDS",
              "cli.node.ProofCommandTest#refusesRepeatedFieldsAndInputThatIsNotAFewObjects",
              edit("api.json.Json", ".enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)", "")),
          row(
              "PROOF_SIZE",
              "cli.node.ProofCommandTest#refusesInputThatIsTooLarge",
              edit("api.json.Json", ".maxTokenCount(MAX_SAVED_TOKENS)", "")),
          row(
              "PROOF_TRANSACTIONS",
              "cli.node.ProofCommandTest#refusesResponsesAndFieldsThatTheProofDoesNotCover",
              edit("cli.node.SavedResponses", "if (response.has(\"transactions\")", "if (false")),
          row(
              "PROOF_FURTHER_BLOCKS",
              "cli.node.ProofCommandTest#refusesResponsesAndFieldsThatTheProofDoesNotCover",
              edit(
                  "cli.node.SavedHistory",
                  "signers.checkHeader(header, certificate.get(), before)",
                  "Optional.empty()")),
          row(
              "PROOF_KEY_SPELLING",
              "cli.node.ProofCommandTest#refusesAProofOfAMisspelledKey",
              edit(
                  "api.json.StateApi",
                  "Mappings.normalKey(chain.network(), at).equals(at.key())",
                  "true")),
          row(
              "PROOF_EXPECTED_KEY",
              "cli.node.ProofCommandTest#refusesATrueProofOfAnotherKeyOrOfALowerHeight",
              edit("cli.client.ProvenEntry", "if (!proof.at().equals(expected))", "if (false)")),
          row(
              "PROOF_LEAST_HEIGHT",
              "cli.node.ProofCommandTest#refusesATrueProofOfAnotherKeyOrOfALowerHeight",
              edit("cli.client.MinHeightOption", "if (height < least)", "if (false)")),
          row(
              "PROOF_OF_PROPOSAL_CERTIFIED",
              "cli.proposal.ProposalVerifyTest#aBlockNeedsTheCertificateOfItsCommittee",
              edit(
                  "cli.client.ProvenEntry",
                  "signers.checkState(header, certificate, proof.mappings(), split)",
                  "Optional.empty()")),
          row(
              "VOTER_WARNED_OF_DROPPED_BALANCES",
              "cli.proposal.ProposalVerifyTest#exitsWithFourWithoutTheParameterFiles",
              edit("cli.proposal.ProposalReview", "Optional.of(WARNING)", "Optional.of(\"\")")),
          row(
              "VOTER_FILES_YIELD_THE_TERMS",
              "cli.proposal.ProposalVerifyTest#showDoesNotBelieveFilesThatContradictTheTerms",
              edit("cli.proposal.ProposedFiles", "return pair;\n      }", "}\n return pair;")),
          row(
              "VOTER_FILE_HAS_ITS_CONTENT_ID",
              "cli.proposal.ProposalVerifyTest#aParameterFileFromTheNodeMustHaveItsContentId",
              edit("cli.proposal.ProposedFiles", ".filter(cid::names)", "")),
          row(
              "SUPPLY_STEP_IS_BOUNDED",
              "ledger.AccountCounterTest#noStepReadsMoreThanItsLimitAndEachContinuesTheLast",
              edit("ledger.AccountCounter", "if (nodesLeft == 0)", "if (false)")),
          row(
              "SUPPLY_COUNT_KEEPS_ITS_HEIGHT",
              "api.routes.ChainSupplyTest#aCountEndsOnABusyChainAndIsSharedForAWhile",
              edit("api.routes.ChainSupply", "countedHeight = Optional.of(height);", "")),
          row(
              "CERTIFICATE_LEADS_TO_FETCHED_GENESIS",
              "cli.proposal.ProposalVerifyTest#oldPinsReachOnlyTheGenesisThatTheCertificatesName",
              edit("genesis.Pins", "Optional.of(pair)", "Optional.empty()")),
          row(
              "CERTIFICATE_SOURCE",
              "genesis.UpgradeCertificatesTest#anAlteredPartIsRefused",
              edit(
                  "genesis.UpgradeCheck",
                  "return checkSource()",
                  "return Optional.<Rejection>empty()")),
          row(
              "CERTIFICATE_ATTESTATIONS",
              "genesis.UpgradeCertificatesTest#anAlteredPartIsRefused",
              edit("genesis.UpgradeCheck", ".or(this::checkAttestations)", "")),
          row(
              "CERTIFICATE_PROPOSAL",
              "genesis.UpgradeCertificatesTest#anAlteredPartIsRefused",
              edit("genesis.UpgradeCheck", ".or(this::checkProposal)", "")),
          row(
              "CERTIFICATE_VOTES",
              "genesis.UpgradeCertificatesTest#anAlteredPartIsRefused",
              edit("genesis.UpgradeCheck", ".or(this::checkVotes)", "")),
          row(
              "CERTIFICATE_APPROVAL",
              "genesis.UpgradeCertificatesTest#publicValidatorsAloneNeverMakeACertificate",
              edit("genesis.UpgradeCheck", ".or(this::checkApproval)", "")),
          row(
              "CERTIFICATE_ACTIVATION",
              "genesis.UpgradeCertificatesTest#anAlteredPartIsRefused",
              edit("genesis.UpgradeCheck", ".or(this::checkActivation)", "")),
          row(
              "CERTIFICATE_COMMIT",
              "genesis.UpgradeCertificatesTest#anAlteredPartIsRefused",
              edit("genesis.UpgradeCheck", ".or(this::checkCommit)", "")),
          row(
              "CERTIFICATE_CONTRADICTION",
              "cli.genesis.CertificateCommandTest",
              edit(
                  "cli.genesis.CertificateCommand",
                  "if (trust.contradiction().isPresent())",
                  "if (false)")),
          row(
              "RETIRED_CERTIFICATE_AND_JOURNAL",
              "inspect.verify.HomeComparisonTest#aRivalCertificateOfRetiredKeysDoesNotDiscreditTheJournal",
              edit(
                  "inspect.verify.HomeComparison",
                  "known.rulesOut(certificate.history())",
                  "Optional.empty()")),
          row(
              "LEFT_CHAIN_CANNOT_STOP",
              "actor.chain.PinnedLedgerTest#aFaultOfALeftChainDoesNotStopTheNode",
              edit(
                  "actor.chain.ChainPair",
                  "fault(contradicted.reason(), !stopsAt(contradicted))",
                  "fault(contradicted.reason(), false)")),
          row(
              "FORK_ROUNDS_DIFFER",
              "ledger.ForkProofTest#commitsOfDifferentRoundsProveAForkAndNameNobody",
              edit("ledger.ForkProof", "commit.height(), commit.round())", "commit.height(), 0)")),
          row(
              "FORK_EACH_SIGNATURE",
              "ledger.ForkProofTest#aCopiedSignatureNeitherFramesItsSignerNorHidesAnother",
              edit(
                  "ledger.ForkProof",
                  "if (verifier.verify(key,",
                  "if (true || verifier.verify(key,")),
          row(
              "FORK_DEPARTURE_UNPROVEN",
              "ledger.ForkProofTest#inventedEvidenceFramesNobody",
              edit("ledger.ForkProof", "held.isDoubleSigning() &&", "")),
          row(
              "FORK_CERTIFIED",
              "ledger.ForkProofTest#aMinorityOrStrangersProveNoForkAndStrangersAreNeverNamed",
              edit(
                  "ledger.ForkProof",
                  "branch.checkHeader(header, commit, Optional.empty()).isEmpty()",
                  "true")),
          row(
              "FORK_EVIDENCE_VERIFIED",
              "ledger.ForkProofTest#inventedEvidenceFramesNobody",
              edit("ledger.ForkProof", "&& held.proves(chain, verifier)", "")),
          row(
              "FORK_MEMBERS_ONLY",
              "ledger.ForkProofTest#aMinorityOrStrangersProveNoForkAndStrangersAreNeverNamed",
              edit("ledger.ForkProof", "one.contains(culprit.key())", "true")),
          row(
              "FORK_KEPT_BY_NODE",
              "actor.genesis.DishonestStatePeerTest#onlyAPinnedBlockDecidesBetweenTwoHistories",
              edit("actor.genesis.ChangeSearch", "keepFork(proofs, page.split());", "")),
          row(
              "FORK_DEPARTURE_IN_JOURNAL",
              "inspect.verify.JournalVerifierTest#thatAKeyHadLeftIsOnlyTheJournalsClaim",
              edit("inspect.verify.EvidenceCheck", "departures.add(record.id());", "")),
          row(
              "RETIRED_EVIDENCE_SHARE",
              "actor.chain.EvidenceKeeperTest#evidenceOfARetiredChainLeavesRoomForTheCurrentOne",
              edit("actor.chain.EvidenceKeeper", "retired ? 2 : 1", "1")));

  private ProofDefences() {}
}
