package org.alphadelta;

import java.util.List;
import org.alphadelta.consensus.SourceEdit;

/**
 * The defences of {@code docs/security-model.md}, each with a source edit that removes it and a
 * test that must then fail. {@link RemovedDefenceTest} tries them.
 *
 * <p>Class names are relative to {@code org.alphadelta}. The test must run in {@code .ci/run} and
 * inside the test JVM, because node processes do not see the edit.
 */
enum RemovedDefence {
  // Genesis downloads

  GENESIS_QUORUM(
      "genesis.AttestationTallyTest",
      edit(
          "genesis.AttestationTally",
          "Quorum.governance(answer.by().size(), total)",
          "2 * answer.by().size() > total")),
  GENESIS_SIGNATURE(
      "genesis.AttestationTallyTest",
      edit("genesis.AttestationTally", "if (!signed.verify(verifier))", "if (false)")),
  GENESIS_PINNED_GOVERNORS(
      "genesis.AttestationTallyTest",
      edit(
          "genesis.AttestationTally",
          "if (!pins.governors().contains(attestation.governor()))",
          "if (false)")),
  GENESIS_SYBILS_COST_NO_SIGNATURE_CHECK(
      "genesis.AttestationTallyTest",
      edit(
          "genesis.AttestationTally",
          "return pins.governors().contains(attestation.governor()) &&",
          "return")),
  GENESIS_GENERATION(
      "genesis.AttestationTallyTest",
      edit(
          "genesis.AttestationTally",
          "if (pair.network() != pins.network() || pair.generation() != pins.generation())",
          "if (false)")),
  GENESIS_DOUBLE_SIGNER(
      "genesis.AttestationTallyTest",
      edit("genesis.AttestationTally", ".filter(e -> !conflicts.containsKey(e.getKey()))", "")),
  GENESIS_CHUNK_HASH(
      "genesis.DownloadTest",
      edit("genesis.Download", "if (!found.equals(attested))", "if (false)")),
  GENESIS_UNASKED_CHUNK(
      "genesis.DownloadTest", edit("genesis.Download", "!requests.expects(from, piece) ||", "")),
  GENESIS_LIAR_BANNED(
      "actor.genesis.GenesisFetcherTest#aPeerThatSendsAWrongChunkIsLeftAndNotAskedAgainWhenItComesBack",
      edit("actor.genesis.GenesisSearch", "badPeers.put(from.nodeKey(), why);", "")),
  GENESIS_SEVERAL_PEERS_AT_ONCE(
      "genesis.DownloadTest",
      edit(
          "genesis.ChunkRequests", "int room = width - fetching();", "int room = 1 - fetching();")),
  GENESIS_MORE_PEERS_AFTER_TIMEOUT(
      "genesis.DownloadTest",
      edit("genesis.ChunkRequests", "width = Math.min(MAX_WIDTH, WIDENING * width);", "")),
  GENESIS_ENDLESS_FRAME(
      "wire.FrameReaderTest#aLengthAboveTheCapOfItsKindIsRefusedOnTheFirstBytes",
      edit("wire.FrameReader", "gate.refuse(kind, length)", "gate.refuse(kind, 1)")),
  GENESIS_ATTESTED_ONCE(
      "store.disk.CachesTest#aKeyAttestsOnePairPerNetworkAndGeneration",
      edit("store.signing.AttestationSlot", "if (earlier.isEmpty())", "if (true)")),
  GENESIS_FITS_THE_HEAP(
      "actor.genesis.GenesisSearchTest",
      edit("actor.genesis.GenesisSearch", "if (shortage.isPresent())", "if (false)")),
  GENESIS_ONE_ANSWER_AT_A_TIME(
      "actor.genesis.GenesisStoreTest#aPeerGetsItsNextAnswerWhenTheLastOneHasLeftAndOthersDoNotWaitForIt",
      edit("actor.genesis.GenesisServer", "if (waiting.size() == 1)", "if (true)")),
  GENESIS_DELTA_NAMES_ALPHA(
      "genesis.GenesisGeneratorTest",
      edit(
          "genesis.GenesisGenerator",
          ".or(() -> same(kind, \"anchor\", is.anchor(), wanted.anchor()))",
          "")),
  GENESIS_STORED_CHUNK_HASH(
      "actor.genesis.GenesisFetcherTest#afterARestartOnlyWhatIsMissingOrDamagedIsAskedFor",
      edit("store.genesis.ChunkFiles", "Manifest.chunkHash(content).equals(chunk)", "true")),
  GENESIS_CACHE_ATTESTED(
      "actor.genesis.GenesisFetcherTest#rejectsACacheWithTooFewAttestations",
      edit("genesis.CachedGenesisCheck", "return agreed ?", "return true ?")),
  GENESIS_CACHE_PINNED(
      "actor.genesis.GenesisFetcherTest#rejectsACacheOlderThanThePinnedGeneration",
      edit(
          "genesis.CachedGenesisCheck",
          "if (unsound.isPresent() || attestations.isEmpty()) { return unsound;",
          "if (true) { return Optional.empty();")),
  GENESIS_PARAMETERS_FROM_PEERS(
      "actor.genesis.GenesisStoreTest#aLyingPeersParametersAreNotStoredAndAnHonestPeersAre",
      edit("actor.genesis.GenesisStore", "answer.cid().names(answer.content())", "true")),
  GENESIS_PARAMETERS_FROM_DISK(
      "store.disk.CachesTest#parametersAreFoundByTheirContentIdAndCheckedOnEveryRead",
      edit("store.genesis.ParameterStore", "if (cid.names(content))", "if (true)")),

  // State chunks

  WORKING_CONNECTION_STAYS(
      "actor.peer.ConnectionSlotsTest#aSecondMachineWithTheSameNodeKeyDoesNotEvictAWorkingConnection",
      edit("actor.peer.ConnectionSlots", " && !isPreferred(older)", "")),
  OLD_BLOCK_IS_NOT_READY(
      "actor.chain.FreshnessCheckTest",
      edit("actor.chain.FreshnessCheck", "ageMillis > overdueMillis + DELAY_MILLIS", "false")),
  LOG_LIMIT(
      "log.LogThrottleTest#everNewKeysGainNoLinesAndHideNoValidator",
      edit("log.LogThrottle", "window.written < limit.linesPerMinute()", "true")),
  LOG_LIMIT_PER_PEER(
      "log.LogThrottleTest#oneValidatorCannotUseUpTheLinesOfTheOthers",
      edit("log.LogThrottle", "window.byPeer.getOrDefault(peer, 0) < LINES_PER_PEER", "true")),
  LOG_ESCAPES(
      "log.LogLineTest#escapesLineBreaksInTextFromAPeer",
      edit("log.LogFormat", "Printable.line(entry.message())", "entry.message()")),
  LOG_QUEUE_BOUND(
      "log.LogQueueTest#aBlockedStreamStallsNobodyAndItsLossIsReported",
      edit("log.LogQueue", "chars + line.length() > CAPACITY_CHARS", "false")),
  CHUNK_HASH(
      "ledger.tree.StatePartitionerTest#aPartRefusesEveryOtherChunk",
      edit("ledger.tree.StatePart", "return node.hash().equals(hash)", "return true")),
  CHUNK_HASH_OVER_SOCKETS(
      "chaos.AccountsJoinIT#aPeerThatSendsForgedAccountsIsNotAskedAgainAndOthersSendTheRightOnes",
      edit("ledger.tree.StatePart", "return node.hash().equals(hash)", "return true")),
  CHUNK_ORDER(
      "ledger.tree.StatePartitionerTest#aPartRefusesEveryOtherChunk",
      edit("ledger.tree.StatePart", "|| !StateChunk.ascend(leaves)", "")),
  CHUNK_PLACE(
      "actor.genesis.DishonestStatePeerTest#aTreeThatMisplacesRealChunksIsUnusableAndItsHonestServerStays",
      edit("ledger.tree.StatePart", "astray.isPresent() ||", "")),
  CHUNK_CHECKED_ON_ARRIVAL(
      "actor.genesis.DishonestStatePeerTest#aPeerThatSendsOtherBalancesIsDroppedAndNotAskedWhenItComesBack",
      edit("actor.genesis.StateDownload", "&& !chunk.hashesTo(hash)", "&& false")),
  CHUNK_MISPLACED_IS_NOT_THE_PEERS_FAULT(
      "actor.genesis.DishonestStatePeerTest#aTreeThatMisplacesRealChunksIsUnusableAndItsHonestServerStays",
      edit("actor.genesis.StateDownload", "&& !chunk.hashesTo(hash)", "")),
  CHUNK_CHECKED_ON_DISK(
      "actor.genesis.DishonestStatePeerTest#aStoredChunkWithOtherContentIsFetchedAgainForAGenesis",
      edit("actor.genesis.StateDownload", "one.hashesTo(part.hash())", "true")),
  CHUNK_UNASKED(
      "actor.genesis.DishonestStatePeerTest#aChunkThatNobodyAskedForIsNotRead",
      edit("actor.genesis.StateDownload", "if (!requests.expects(from, piece))", "if (false)")),
  CHUNK_LIAR_BANNED(
      "actor.genesis.DishonestStatePeerTest#aPeerThatSendsOtherBalancesIsDroppedAndNotAskedWhenItComesBack",
      edit("actor.genesis.StateFetcher", "badPeers.add(from.nodeKey());", "")),
  CHUNK_OUTLINE_ROOT(
      "actor.genesis.DishonestStatePeerTest#aPeerThatSendsTheOutlineOfAnotherTreeIsDropped",
      edit("actor.genesis.StateDownload", "|| !all.isOf(tree)", "")),
  CHUNK_SLOW_OUTLINE_REPLACED(
      "actor.genesis.DishonestStatePeerTest#anOutlineWhoseChunksNobodySendsIsReplaced",
      edit("actor.genesis.StateDownload", "askForAnother(peers);", "")),
  ACCOUNTS_COUNT(
      "actor.genesis.DishonestStatePeerTest#accountsBeyondTheCountOfTheGenesisAreUnusable",
      edit("genesis.AccountsCheck", "return count == expected.count()", "return true")),
  ACCOUNTS_ADDRESS(
      "actor.genesis.DishonestStatePeerTest#aKeyThatIsNoAddressIsUnusable",
      edit("genesis.AccountsCheck", "Address.parse(network, entry.key().utf8());", "")),
  ACCOUNTS_SEQUENCE(
      "actor.genesis.DishonestStatePeerTest#anAccountThatHasAlreadySentATransactionIsUnusable",
      edit("genesis.AccountsCheck", "|| account.nextSequence() != 0", "")),
  ACCOUNTS_SUPPLY(
      "actor.genesis.DishonestStatePeerTest#balancesThatOverflowTogetherAreUnusable",
      edit("genesis.AccountsCheck", "supply += account.balance();", "")),

  // Snapshots

  SNAPSHOT_CHECKED(
      "actor.genesis.DishonestStatePeerTest#aForgedSnapshotIsRefusedThoughItsPeerServesItsState",
      edit(
          "actor.genesis.SnapshotSearch",
          "Offer offer = new Offer(",
          "wrong = Optional.empty(); Offer offer = new Offer(")),
  SNAPSHOT_CHECKED_OVER_SOCKETS(
      "chaos.SnapshotJoinIT#aSnapshotThatTheCommitteeDidNotCertifyIsNotBegunWith",
      edit(
          "actor.genesis.SnapshotSearch",
          "Offer offer = new Offer(",
          "wrong = Optional.empty(); Offer offer = new Offer(")),
  SNAPSHOT_SIGNATURES(
      "chaos.SnapshotJoinIT#signaturesTreesAndAnchorOfASnapshotEachHaveToHold",
      edit(
          "ledger.ChainTrust",
          "Certificates.verify(certificate, chain, committee, verifier)",
          "Optional.empty()")),
  SNAPSHOT_TREES(
      "chaos.SnapshotJoinIT#signaturesTreesAndAnchorOfASnapshotEachHaveToHold",
      edit("ledger.ChainTrust", ".or(() -> checkTrees(header, trees))", "")),
  SNAPSHOT_TRANSACTIONS(
      "chaos.SnapshotJoinIT#signaturesTreesAndAnchorOfASnapshotEachHaveToHold",
      edit(
          "ledger.StateSnapshot",
          "|| !Block.transactionRoot(block.block().transactions()).equals(header.transactionRoot())",
          "")),
  SNAPSHOT_OF_DELTA(
      "chaos.SnapshotJoinIT#signaturesTreesAndAnchorOfASnapshotEachHaveToHold",
      edit(
          "ledger.sync.PairSnapshot",
          ".or(() -> delta.check(pair.chain(ChainKind.DELTA), founders, verifier))",
          "")),
  SNAPSHOT_SPLIT_CONCEALED(
      "chaos.SnapshotJoinIT#whoStaysCanNeitherMakeUpASplitNorChangeItsVotes",
      edit("ledger.StateSnapshot", "!header.nextCommittee().equals(next.hash()) ||", "")),
  SNAPSHOT_SPLIT_CERTIFIED(
      "chaos.SnapshotJoinIT#whoStaysCanNeitherMakeUpASplitNorChangeItsVotes",
      edit("ledger.ChainTrust", ".or(() -> checkCertified(header, certificate, founders))", "")),
  SNAPSHOT_SPLIT_VOTES(
      "chaos.SnapshotJoinIT#whoStaysCanNeitherMakeUpASplitNorChangeItsVotes",
      edit("ledger.ChainTrust", "checkGovernance(at, trees)", "Optional.empty()")),
  SNAPSHOT_ANCHOR(
      "chaos.SnapshotJoinIT#signaturesTreesAndAnchorOfASnapshotEachHaveToHold",
      edit("ledger.sync.PairSnapshot", "anchor >= alpha.header().height()", "true")),
  SNAPSHOT_ONE_OFFER_PER_REQUEST(
      "actor.genesis.DishonestStatePeerTest#onlyOneOfferIsReadPerRequest",
      edit(
          "actor.genesis.SnapshotSearch",
          "!unanswered.remove(from) ||",
          "(unanswered.remove(from) && false) ||")),
  SNAPSHOT_WITHHOLDER_RANKS_LOWER(
      "actor.genesis.DishonestStatePeerTest#aSnapshotWhoseStateIsWithheldGivesWayToALowerOne",
      edit("actor.genesis.SnapshotSearch", "+ givenUp.getOrDefault(from.nodeKey(), 0)", "")),
  SNAPSHOT_NEW_KEY_RANKS_LOWER(
      "actor.genesis.DishonestStatePeerTest#aPeerThatWithholdsItsStateUnderEverNewKeysGivesWayToo",
      edit("actor.genesis.SnapshotSearch", "abandoned++;", "")),
  SNAPSHOT_CHUNKS_IN_PLACE(
      "actor.genesis.DishonestStatePeerTest#aCertifiedSnapshotThatMisplacesChunksGivesWayToALowerOne",
      edit("actor.genesis.SnapshotSearch", "download.mismatch(part, chunk)", "Optional.empty()")),

  // Proofs and certificates

  TRUST_CHAIN(
      "ledger.ChainTrustTest", edit("ledger.ChainTrust", "header.chain().equals(chain)", "true")),
  TRUST_COMMITTEE_OF_THE_HEIGHT(
      "ledger.ChainTrustTest",
      edit("ledger.ChainTrust", "header.committee().equals(committee.hash())", "true")),
  TRUST_CERTIFIED_BLOCK(
      "ledger.ChainTrustTest",
      edit("ledger.ChainTrust", "&& certificate.value().equals(header.hash())", "")),
  TRUST_CERTIFIED_HEIGHT(
      "ledger.ChainTrustTest",
      edit("ledger.ChainTrust", "certificate.height() == header.height() &&", "")),
  TRUST_SPLIT_NAMES_STAYERS(
      "ledger.ChainTrustTest",
      edit("ledger.ChainTrust", "header.nextCommittee().equals(stayers.hash()) &&", "")),
  TRUST_ONE_SPLIT(
      "ledger.ChainTrustTest", edit("ledger.ChainTrust", "fits(header, split.header())", "true")),
  TRUST_SPLIT_TREES(
      "ledger.ChainTrustTest",
      edit("ledger.ChainTrust", ".or(() -> checkTrees(split.header(), split.trees()))", "")),
  PROOF_GOVERNANCE_AFTER_SPLIT(
      "cli.node.ProofCommandTest#theRemainingValidatorCannotProveThatTheUpgradeWasRejected",
      edit("ledger.ChainTrust", "checkGovernance(at, trees)", "Optional.empty()")),
  PROOF_MERKLE_PATH(
      "cli.node.ProofCommandTest#refusesAProofOfAnotherKeyStateOrGeneration",
      edit("cli.client.ProvenEntry", "if (!proof.verify(root))", "if (false)")),
  PROOF_FALSE_ABSENCE(
      "ledger.ChainStateTest", edit("ledger.StateProof", "&& isPossible(path)", "")),
  PROOF_HEIGHT_ZERO(
      "cli.node.ProofCommandTest#heightZeroProvesTheGenesisAndNeverABlock",
      edit("cli.node.SavedResponses", "if (!stated.equals(height))", "if (false)")),
  PROOF_READABLE_FIELDS(
      "cli.node.ProofCommandTest#refusesResponsesAndFieldsThatTheProofDoesNotCover",
      edit("cli.node.SavedResponses", "else if (!shown.equals(proven))", "else if (false)")),
  PROOF_UNKNOWN_FIELDS(
      "cli.node.ProofCommandTest#refusesResponsesAndFieldsThatTheProofDoesNotCover",
      edit(
          "cli.node.SavedResponses",
          "field : shown.properties()) {",
          "field : shown.properties()) { if (!proven.has(field.getKey())) continue;")),
  PROOF_REPEATED_FIELDS(
      "cli.node.ProofCommandTest#refusesRepeatedFieldsAndInputThatIsNotAFewObjects",
      edit("api.json.Json", ".enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)", "")),
  PROOF_SIZE(
      "cli.node.ProofCommandTest#refusesInputThatIsTooLarge",
      edit("api.json.Json", ".maxTokenCount(MAX_SAVED_TOKENS)", "")),
  PROOF_TRANSACTIONS(
      "cli.node.ProofCommandTest#refusesResponsesAndFieldsThatTheProofDoesNotCover",
      edit("cli.node.SavedResponses", "if (response.has(\"transactions\")", "if (false")),
  PROOF_FURTHER_BLOCKS(
      "cli.node.ProofCommandTest#refusesResponsesAndFieldsThatTheProofDoesNotCover",
      edit(
          "cli.node.SavedResponses",
          "proven.trust().checkHeader(header, certificate, proven.split())",
          "Optional.empty()")),
  PROOF_KEY_SPELLING(
      "cli.node.ProofCommandTest#refusesTheAbsenceOfAMisspelledKey",
      edit(
          "api.json.StateApi", "Mappings.normalKey(chain.network(), at).equals(at.key())", "true")),
  PROOF_EXPECTED_KEY(
      "cli.node.ProofCommandTest#refusesATrueProofOfAnotherKeyOrOfALowerHeight",
      edit("cli.client.ProvenEntry", "if (!proof.at().equals(expected))", "if (false)")),
  PROOF_LEAST_HEIGHT(
      "cli.node.ProofCommandTest#refusesATrueProofOfAnotherKeyOrOfALowerHeight",
      edit("cli.client.MinHeightOption", "if (height < least)", "if (false)")),
  PROOF_OF_PROPOSAL_CERTIFIED(
      "cli.proposal.ProposalVerifyTest#aBlockNeedsTheCertificateOfItsCommittee",
      edit(
          "cli.client.ProvenEntry",
          "trust.checkState(header, certificate, proof.mappings(), split)",
          "Optional.empty()")),
  CERTIFICATE_LEADS_TO_FETCHED_GENESIS(
      "cli.proposal.ProposalVerifyTest#oldPinsReachOnlyTheGenesisThatTheCertificatesName",
      edit("cli.client.RemoteGenesis", "line.newest().equals(Optional.of(pair.id()))", "true")),
  CERTIFICATE_SOURCE(
      "genesis.UpgradeCertificatesTest#anAlteredPartIsRefused",
      edit("genesis.UpgradeCheck", "return checkSource()", "return Optional.<Rejection>empty()")),
  CERTIFICATE_ATTESTATIONS(
      "genesis.UpgradeCertificatesTest#anAlteredPartIsRefused",
      edit("genesis.UpgradeCheck", ".or(this::checkAttestations)", "")),
  CERTIFICATE_PROPOSAL(
      "genesis.UpgradeCertificatesTest#anAlteredPartIsRefused",
      edit("genesis.UpgradeCheck", ".or(this::checkProposal)", "")),
  CERTIFICATE_VOTES(
      "genesis.UpgradeCertificatesTest#anAlteredPartIsRefused",
      edit("genesis.UpgradeCheck", ".or(this::checkVotes)", "")),
  CERTIFICATE_APPROVAL(
      "genesis.UpgradeCertificatesTest#publicValidatorsAloneNeverMakeACertificate",
      edit("genesis.UpgradeCheck", ".or(this::checkApproval)", "")),
  CERTIFICATE_ACTIVATION(
      "genesis.UpgradeCertificatesTest#anAlteredPartIsRefused",
      edit("genesis.UpgradeCheck", ".or(this::checkActivation)", "")),
  CERTIFICATE_COMMIT(
      "genesis.UpgradeCertificatesTest#anAlteredPartIsRefused",
      edit("genesis.UpgradeCheck", ".or(this::checkCommit)", "")),
  CERTIFICATE_CONTRADICTION(
      "cli.genesis.CertificateCommandTest",
      edit("genesis.Succession", "if (next.isPresent() &&", "if (false &&")),
  RETIRED_CERTIFICATE_IS_EVIDENCE(
      "actor.genesis.HeldCertificatesTest",
      edit("actor.genesis.HeldCertificates", "if (disputed.isEmpty())", "if (true)")),
  RETIRED_CERTIFICATES_BOUNDED(
      "actor.genesis.HeldCertificatesTest",
      edit("actor.genesis.HeldCertificates", "rivals.size() < MAX_PER_RETIRED_GENERATION &&", "")),
  RETIRED_CERTIFICATE_AND_JOURNAL(
      "inspect.verify.HomeComparisonTest#aRivalCertificateOfRetiredKeysDoesNotDiscreditTheJournal",
      edit("inspect.verify.HomeComparison", "if (!isEvidence)", "if (true)")),
  RETIRED_CHAIN_CANNOT_STOP(
      "actor.node.StopTest#aFaultOfChainsBeforeThePinnedOnesDoesNotStopTheNode",
      edit("actor.node.Node", "!pins.retires(unsafe.pair())", "true")),
  RETIRED_EVIDENCE_SHARE(
      "actor.chain.EvidenceKeeperTest#evidenceOfARetiredChainLeavesRoomForTheCurrentOne",
      edit("actor.chain.EvidenceKeeper", "retired ? 2 : 1", "1")),

  // Proposals

  PROPOSAL_CAN_PASS(
      "governance.ProposalRulesTest",
      edit("governance.ProposalRules", "if (!rule.ok())", "if (false)")),

  PROPOSAL_NEEDS_A_GOVERNOR(
      "governance.ProposalRulesTest",
      edit("governance.ProposalRules", "if (terms.minGovernorValidators() < 1)", "if (false)")),

  PROPOSAL_KEYS_ARE_VALID(
      "governance.ProposalRulesTest",
      edit("governance.ProposalRules", "return Ed25519.isValid(key)", "return true")),

  PROPOSAL_DELTA_CAN_START(
      "governance.ProposalRulesTest",
      edit(
          "governance.ProposalRules",
          "return terms.deltaMinAlphaBlocks() > MAX_DELTA_MIN_ALPHA_BLOCKS",
          "return false")),

  PROPOSAL_ALPHA_HEADER(
      "governance.ProposalRulesTest",
      edit("governance.ProposalRules", ".or(() -> checkAlphaHeader(terms, source))", "")),

  PROPOSAL_DELTA_HEADER(
      "governance.ProposalRulesTest",
      edit("governance.ProposalRules", ".or(() -> checkDeltaHeader(terms, source))", "")),

  PROPOSAL_ACTIVATION_HEIGHT(
      "governance.ProposalRulesTest",
      edit(
          "governance.ProposalRules",
          "if (activation < earliest || activation > latest)",
          "if (false)")),

  PROPOSAL_HEIGHT_OVERFLOW(
      "governance.ProposalRulesTest",
      edit(
          "governance.ProposalRules",
          "Math.addExact(created, parameters.horizon())",
          "created + parameters.horizon()")),

  PROPOSAL_SIZE(
      "governance.ProposalRulesTest",
      edit(
          "governance.ProposalTerms",
          "\"proposal terms\", Committee.MAX_BYTES",
          "\"proposal terms\", Integer.MAX_VALUE")),

  PROPOSAL_TARGET_IS_CHECKED(
      "governance.ProposalRulesTest",
      edit(
          "governance.ProposalRules",
          "if (!Progression.allows(",
          "if (false && !Progression.allows(")),

  PROPOSAL_TARGET_TABLE(
      "governance.ProgressionTest",
      edit("governance.Progression", "&& source != NetworkId.MAINNET", "")),

  PROPOSER_IS_A_MEMBER(
      "governance.ProposalRulesTest",
      edit("governance.Governance", "if (!context.committee().contains(proposer))", "if (false)")),

  ONE_OPEN_PROPOSAL(
      "governance.ProposalRulesTest",
      edit("governance.Governance", "if (open.isPresent())", "if (false)")),

  RESUBMISSION_PAUSE(
      "governance.ProposalRulesTest",
      edit("governance.Governance", "context.height() - closed < pause", "false")),

  GOVERNORS_APPROVE(
      "governance.ApprovalTest",
      edit("governance.Approval", "\"governors_yes\", needed(governors)", "\"governors_yes\", 0")),

  YES_NEEDS_THE_ALPHA_FILE(
      "governance.GovernorStateTest",
      edit(
          "governance.GovernorState",
          "if (!pinned.containsKey(terms.alphaParams()))",
          "if (false)")),

  YES_NEEDS_THE_DELTA_FILE(
      "governance.GovernorStateTest",
      edit(
          "governance.GovernorState",
          "if (!pinned.containsKey(terms.deltaParams()))",
          "if (false)")),

  YES_NEEDS_THE_ALPHA_HASH(
      "governance.GovernorStateTest",
      edit(
          "governance.GovernorState",
          "return alpha.equals(terms.alphaExpectedHash()) &&",
          "return")),

  YES_NEEDS_THE_DELTA_HASH(
      "governance.GovernorStateTest",
      edit("governance.GovernorState", "&& delta.equals(terms.deltaExpectedHash())", "")),

  TALLY_IS_RECOMPUTED(
      "inspect.verify.JournalVerifierTest#locatesImpossibleEvents",
      edit(
          "inspect.verify.GovernorCheck",
          "e.governors().equals(governors) && e.publics().equals(publics)",
          "true")),

  OTHER_PROPOSALS_LAPSE(
      "governance.GovernanceTest",
      edit(
          "governance.Governance",
          "after = after.closed(proposal, ProposalStatus.LAPSED, height);",
          "")),

  NO_PROPOSAL_AFTER_APPROVAL(
      "governance.GovernanceTest",
      edit("governance.Governance", "if (approved.isPresent())", "if (false)")),

  VOTE_CHANGE_LIMIT(
      "governance.GovernanceTest",
      edit("governance.Governance", "before.changes() >= CastBallot.MAX_CHANGES", "false")),

  REPEATED_VOTE(
      "governance.GovernanceTest",
      edit("governance.Governance", "if (before.ballot() == ballot)", "if (false)")),

  REPEATED_READINESS(
      "governance.GovernanceTest",
      edit("governance.Governance", "if (before.isPresent())", "if (false)")),

  REFUSED_VOTE_IS_NOT_RESENT(
      "governance.GovernorStateTest",
      edit(
          "governance.GovernorState",
          "Governance.checkChange(cast, v.ballot())",
          "Optional.of(cast).filter(c -> c.ballot() == v.ballot())")),

  FEE_IN_BLOCKS(
      "ledger.FeesTest",
      edit("ledger.WorkingState", "transfer.memo().length(), existing.isEmpty()", "0, false")),

  OFFERS_TO_A_NEW_PEER(
      "actor.chain.TransactionDeliveryTest#aValidatorThatComesBackGetsTheOldestTransactionToo",
      edit("actor.chain.Mempool", "limit(MAX_BACKLOG)", "skip(1)")),
  OFFERS_ARE_REPEATED(
      "actor.chain.TransactionDeliveryTest#aRelayOffersAgainUntilABlockHasTheTransaction",
      edit("actor.chain.TransactionRelay", "byPeer.forEach(this::offer);", "")),
  OFFERS_ARE_LIMITED(
      "ledger.pool.TransactionTrackerTest#aClientThatSendsAgainAndAgainStarvesNobody",
      edit("ledger.pool.TransactionTracker", "room < 0", "false")),
  ONLY_OWN_VOTES_ARE_TALLIED(
      "metrics.SignatureTallyTest#nobodyVotesForAnotherAndOutsidersGetNoSeries",
      edit("metrics.SignatureTally", "signed.vote().validator().equals(sender)", "true")),
  TALLIED_HEIGHTS_ARE_LIMITED(
      "metrics.SignatureTallyTest#remembersALimitedNumberOfHeights",
      edit("metrics.SignatureTally", "at - height < MAX_HEIGHTS", "true")),
  LAG_IS_THE_MEDIAN(
      "ledger.sync.BlockSyncTest#neitherStrangersNorAMinorityCanFakeALag",
      edit("ledger.sync.BlockSync", "(claims.length - 1) / 2", "claims.length - 1")),
  OFFERS_WAIT_FOR_THE_READER(
      "actor.chain.TransactionDeliveryTest#aPeerThatDoesNotReadGetsNoFurtherOffer",
      edit("actor.chain.TransactionRelay", "unread.add(peer)", "true")),
  EXPIRED_IS_NOT_TAKEN_BACK(
      "actor.chain.TransactionDeliveryTest#anExpiredTransactionTakesTheLaterOnesAlongAndFreesItsSender",
      edit("actor.chain.PendingTransactions", "tracker.hasJustExpired(signed, now)", "false")),

  FORWARDED_BY_A_TRUSTED_HOP(
      "api.http.TrustedProxiesTest",
      edit("api.http.TrustedProxies", "contains(sender) ?", "true ?")),
  FORWARDING_HEADERS_AGREE(
      "api.http.TrustedProxiesTest",
      edit("api.http.TrustedProxies", "second.map(one::equals).orElse(true)", "true")),
  LOOPBACK_PROXY_IS_LIMITED(
      "api.http.TrustedProxiesTest#loopbackIsUnlimitedOnlyIfItIsNoProxy",
      edit("api.http.TrustedProxies", "&& !contains(peer)", "")),
  REQUESTS_PER_CLIENT(
      "api.http.ClientPolicyTest#aClientAtItsLimitGets429WhileOthersBehindTheSameProxyAreServed",
      edit("api.http.RequestSlots", "!client.isLocal()", "false")),
  EVICTION_SENDS_503(
      "api.http.ClientPolicyTest#anEvictedConnectionGets503InsteadOfAReset",
      edit("api.http.SlotConnector", "ClientConnection::evict", "ClientConnection::abort")),
  ORIGINS_MATCH_LITERALLY(
      "api.http.ClientPolicyTest#allowsOnlyTheConfiguredOrigins",
      edit("api.http.HttpServer", "Pattern.quote(origin)", "origin")),

  FEE_IN_THE_MEMPOOL(
      "ledger.FeesTest",
      edit("ledger.pool.TransactionPool", "transfer.memo().length(), newAccount", "0, false")),

  CLOSED_PROPOSALS_ARE_SKIPPED(
      "ledger.ClosedProposalsTest",
      edit(
          "governance.GovernanceState",
          "for (Closing closing : closedSince(earlier))",
          "for (Closing closing : closedSince(EMPTY))")),

  CLOSED_PROPOSALS_ARE_PAGED(
      "api.routes.GovernanceRoutesTest",
      edit("api.routes.GovernanceRoutes", ".limit(MAX_CLOSED)", "")),

  EVENT_BATCHES_ARE_SMALL(
      "api.EventTopicsTest#aLargeBlockIsReadOnceForAllClientsAndSentInSmallBatches",
      edit("api.routes.EventBatch", "if (text.length() >= shareEnd)", "if (false)")),

  PEER_ADDRESSES_ARE_PRIVATE(
      "api.RestServerTest#onlyTheAdminPortShowsWhereAPeerIs",
      edit("api.routes.NodeRoutes", "NodeResponses::peers)", "NodeResponses::peersWithAddresses)")),

  PEER_CHANGES_ARE_BOUNDED(
      "api.EventTopicsTest#aFloodOfPeersIsForgottenAndLeavesAGap",
      edit("actor.node.RecentChanges", "if (kept.size() == CAPACITY)", "if (false)")),

  PROPOSAL_CHUNKS_ON_ARRIVAL(
      "actor.genesis.ProposalFilesIT#aTreeOfJunkEndsAtItsFirstChunkAndLeavesNothing",
      edit(
          "actor.genesis.AccountsDownload",
          "newCheck().add(chunk)",
          "Optional.<Rejection>empty()")),
  PROPOSAL_DECLARED_SIZE(
      "actor.genesis.ProposalFilesIT#aTreeWithMoreAccountsThanDeclaredEndsAtTheDeclaredSize",
      edit("actor.genesis.AccountsDownload", "treeBytes > allowedBytes()", "false")),
  PROPOSAL_OUTLINE_COUNT(
      "actor.genesis.ProposalFilesIT#aLargeTreeThatClaimsToBeOneAccountEndsAtItsOutline",
      edit("actor.genesis.AccountsDownload", ".count() > count)", ".count() < 0)")),
  PROPOSAL_OUTLINE_WIDTH(
      "actor.genesis.ProposalFilesIT#aWideOutlineIsNotStoredAndAFalseCountDoesNotBlockTheTrueOne",
      edit("actor.genesis.AccountsDownload", "SPARE_PARTS = 64", "SPARE_PARTS = 64_000")),
  PROPOSAL_NO_SHARED_SLOTS(
      "actor.genesis.ProposalFilesIT#treesThatNobodyHasDoNotDelayAnotherProposal",
      edit(
          "actor.genesis.StateFetcher",
          "first.values().forEach(this::start);",
          "first.values().stream().limit(Math.max(0, 8 - downloads.size())).forEach(this::start);")),
  PROPOSAL_DOWNLOADS_CANCELLED(
      "actor.genesis.ProposalFilesIT#aClosedProposalCausesNoMoreRequests",
      edit("actor.genesis.StateFetcher", "forProposals.clear();", "")),
  PROPOSAL_DISK_BUDGET(
      "actor.genesis.ProposalFilesIT#accountsBeyondTheBudgetAreRequestedOnlyAfterAYes",
      edit("actor.ProposalBudget", "needed <= mib", "true")),
  PROPOSAL_TREES_DELETED(
      "actor.genesis.ProposalFilesIT#theFilesOfAProposalThatClosedWhileTheNodeWasDownAreDeleted",
      edit("actor.genesis.StateFetcher", "files.markFetched(named.root());", "")),
  PROPOSAL_FILES_DELETED(
      "actor.genesis.ProposalFilesIT#theFilesOfAProposalThatClosedWhileTheNodeWasDownAreDeleted",
      edit("actor.genesis.ProposalFiles", "files.discard(cid);", "")),
  PROPOSAL_HEAP(
      "actor.governance.GovernorTest#doesNotBuildAGenesisThatIsTooLargeForTheHeap",
      edit("actor.governance.FollowUpEvents", "if (tooLarge.isPresent())", "if (false)")),
  PROPOSAL_TRUE_REFUSAL(
      "actor.governance.GovernorTest#aRefusedYesAndAWarningGiveTheObstacleThatTheStoreReports",
      edit("actor.governance.Governor", "return unprepared ?", "return false ?")),
  PROPOSAL_FILE_LIMIT(
      "actor.genesis.GenesisStoreTest#aParameterFileOverTheCapIsRefused",
      edit("actor.genesis.ProposalFiles", "content.length() > Limits.PARAMETERS_BYTES", "false")),
  PROPOSAL_YES_NEEDS_REBUILD(
      "governance.GovernorStateTest",
      edit("governance.GovernorState", "if (unprepared.isPresent())", "if (false)")),
  PROPOSAL_DECIDED_ONCE(
      "governance.RatifierStateTest",
      edit("governance.RatifierState", "!decisions.containsKey(closing.proposal())", "true")),
  PROPOSAL_CLOSED_FORGOTTEN(
      "governance.GovernorStateTest",
      edit("governance.GovernorState", "pinned.minusAll(unused)", "pinned")),
  RESTORED_KEY_IS_NOT_LOADED(
      "app.BackupTest#aRestoredHomeSignsNothingUntilBothWatermarksAreRaised",
      edit("cli.HomeFiles", "SigningHold.of(layout(config.home())).requireNone();", "")),
  RESTORE_KEEPS_THE_HIGHER_STATE(
      "app.BackupTest#aKilledRestoreSignsNothingAndLowersNoSigningState",
      edit("backup.Restore", "SignStates::merge", "(own, older) -> older")),
  MOVE_USES_UP_ITS_TICKET(
      "app.MoveTest#aMoveRetiresTheOldHomeAndLetsOneHomeSignOnce",
      edit("backup.Restore", "hold.ticket().clear();", "")),
  BACKUP_PATHS_STAY_IN_THE_HOME(
      "app.BackupTest#aResealedArchiveWithOtherPathsOrContentIsRefused",
      edit("backup.BackupArchive", "!Contents.allows(entry.path()) ||", "")),
  MOVE_RETIRES_BEFORE_THE_SEAL(
      "app.MoveTest#aMoveKilledAtAnyFileOperationLeavesNoValidArchiveBesideAHomeThatSigns",
      edit(
          "backup.Backup",
          "origin.moveTo().ifPresent(this::retire);",
          "ArchiveWriter.seal(disk, packed); origin.moveTo().ifPresent(this::retire);")),
  MOVE_HOLDS_THE_NEW_HOME(
      "app.MoveTest#aHomeThatAwaitsAMoveNeitherSignsNorMovesOn",
      edit("store.signing.SigningHold", ".or(this::awaiting)", "")),
  MOVE_EXPIRES(
      "app.MoveTest#aMoveThatIsRestoredLateOrOverLaterSignaturesIsAnOrdinaryBackup",
      edit("backup.Restore", "age.compareTo(MoveTicket.LIFETIME) > 0", "false")),
  RESTORE_BARS_OTHER_CHAINS(
      "app.BackupTest#theKeyIsBarredFromTheChainsThatNobodyHasRaised",
      edit("cli.node.RestoredHome", "other.covering(FOR_EVER)", "other")),
  NO_VOTE_BELOW_THE_WATERMARK(
      "actor.governance.GovernorTest#aRestoredJournalSendsNoVoteBelowTheWatermark",
      edit("actor.governance.ForgottenVotes", "snapshot.height() < watermark(snapshot)", "false")),
  FORGOTTEN_VOTE_IS_ADOPTED(
      "actor.governance.GovernorTest#aRestoredJournalDoesNotUndoAVoteThatCameAfterIt",
      edit("actor.governance.ForgottenVotes", "return adopted;", "return List.of();")),
  ;

  private final String test;
  private final List<SourceEdit> edits;

  /** Adds a row. {@code test} is {@code Class} or {@code Class#method}, without parameter types. */
  RemovedDefence(String test, SourceEdit... edits) {
    this.test = test;
    this.edits = List.of(edits);
  }

  String test() {
    return test;
  }

  List<SourceEdit> edits() {
    return edits;
  }

  private static SourceEdit edit(String in, String found, String instead) {
    try {
      ClassLoader loader = RemovedDefence.class.getClassLoader();
      return new SourceEdit(Class.forName("org.alphadelta." + in, false, loader), found, instead);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException("the class " + in + " has moved; update its rows", e);
    }
  }
}
