package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The defences against hostile upgrade proposals. See {@link RemovedDefence}. */
final class ProposalDefences {
  static final List<RemovedDefence> ROWS =
      List.of(
          row(
              "PROPOSAL_CAN_PASS",
              "governance.ProposalRulesTest",
              edit("governance.ProposalRules", "if (!rule.ok())", "if (false)")),
          row(
              "PROPOSAL_NEEDS_A_GOVERNOR",
              "governance.ProposalRulesTest",
              edit(
                  "governance.ProposalRules",
                  "if (terms.minGovernorValidators() < 1)",
                  "if (false)")),
          row(
              "PROPOSAL_KEYS_ARE_VALID",
              "governance.ProposalRulesTest",
              edit("governance.ProposalRules", "return Ed25519.isValid(key)", "return true")),
          row(
              "PROPOSAL_DELTA_CAN_START",
              "governance.ProposalRulesTest",
              edit(
                  "governance.ProposalRules",
                  "return terms.deltaMinAlphaBlocks() > MAX_DELTA_MIN_ALPHA_BLOCKS",
                  "return false")),
          row(
              "PROPOSAL_ALPHA_HEADER",
              "governance.ProposalRulesTest",
              edit("governance.ProposalRules", ".or(() -> checkAlphaHeader(terms, source))", "")),
          row(
              "PROPOSAL_DELTA_HEADER",
              "governance.ProposalRulesTest",
              edit("governance.ProposalRules", ".or(() -> checkDeltaHeader(terms, source))", "")),
          row(
              "PROPOSAL_ACTIVATION_HEIGHT",
              "governance.ProposalRulesTest",
              edit(
                  "governance.ProposalRules",
                  "if (activation < earliest || activation > latest)",
                  "if (false)")),
          row(
              "PROPOSAL_HEIGHT_OVERFLOW",
              "governance.ProposalRulesTest",
              edit(
                  "governance.ProposalRules",
                  "Math.addExact(created, parameters.horizon())",
                  "created + parameters.horizon()")),
          row(
              "PROPOSAL_SIZE",
              "governance.ProposalRulesTest",
              edit(
                  "governance.ProposalTerms",
                  "\"proposal terms\", Committee.MAX_BYTES",
                  "\"proposal terms\", Integer.MAX_VALUE")),
          row(
              "PROPOSAL_TARGET_IS_CHECKED",
              "governance.ProposalRulesTest",
              edit(
                  "governance.ProposalRules",
                  "if (!Progression.allows(",
                  "if (false && !Progression.allows(")),
          row(
              "PROPOSAL_TARGET_TABLE",
              "governance.ProgressionTest",
              edit("governance.Progression", "&& !isFinal(source)", "")),
          row(
              "PROPOSER_IS_A_MEMBER",
              "governance.ProposalRulesTest",
              edit(
                  "governance.Governance",
                  "if (!context.committee().contains(proposer))",
                  "if (false)")),
          row(
              "ONE_OPEN_PROPOSAL",
              "governance.ProposalRulesTest",
              edit("governance.Governance", "if (open.isPresent())", "if (false)")),
          row(
              "RESUBMISSION_PAUSE",
              "governance.ProposalRulesTest",
              edit("governance.Governance", "context.height() - closed < pause", "false")),
          row(
              "GOVERNORS_APPROVE",
              "governance.ApprovalTest",
              edit(
                  "governance.Approval",
                  "\"governors_yes\", needed(governors)",
                  "\"governors_yes\", 0")),
          row(
              "YES_NEEDS_THE_ALPHA_FILE",
              "governance.GovernorStateTest",
              edit(
                  "governance.GovernorState",
                  "if (!pinned.containsKey(terms.alphaParams()))",
                  "if (false)")),
          row(
              "YES_NEEDS_THE_DELTA_FILE",
              "governance.GovernorStateTest",
              edit(
                  "governance.GovernorState",
                  "if (!pinned.containsKey(terms.deltaParams()))",
                  "if (false)")),
          row(
              "YES_NEEDS_THE_ALPHA_HASH",
              "governance.GovernorStateTest",
              edit(
                  "governance.GovernorState",
                  "return alpha.equals(terms.alphaExpectedHash()) &&",
                  "return")),
          row(
              "YES_NEEDS_THE_DELTA_HASH",
              "governance.GovernorStateTest",
              edit("governance.GovernorState", "&& delta.equals(terms.deltaExpectedHash())", "")),
          row(
              "TALLY_IS_RECOMPUTED",
              "inspect.verify.JournalVerifierTest#locatesImpossibleEvents",
              edit(
                  "inspect.verify.GovernorCheck",
                  "e.governors().equals(governors) && e.publics().equals(publics)",
                  "true")),
          row(
              "OTHER_PROPOSALS_LAPSE",
              "governance.GovernanceTest",
              edit(
                  "governance.Governance",
                  "after = after.closed(proposal, ProposalStatus.LAPSED, height);",
                  "")),
          row(
              "NO_PROPOSAL_AFTER_APPROVAL",
              "governance.GovernanceTest",
              edit("governance.Governance", "if (approved.isPresent())", "if (false)")),
          row(
              "UPGRADE_KEEPS_IDENTITIES",
              "ledger.IdentityRulesTest#anUpgradeGivesNoIdentityToAnotherKey",
              edit("governance.ProposalRules", "!ownsIdentity(member, committee)", "false")),
          row(
              "FIRST_KEY_STAYS_RETIRED",
              "ledger.IdentityRulesTest#aFirstKeyCannotJoinAgain",
              edit(
                  "governance.ChangeRules",
                  "committee.key(new ValidatorId(key)).isPresent()",
                  "false")),
          row(
              "NAMING_LOOK_ALIKES",
              "core.chain.ValidatorNamesTest",
              edit("core.chain.Committee", "name.skeleton()", "name.text()")),
          row(
              "NAMING_TAKEN",
              "ledger.IdentityRulesTest#aNewcomerCannotImitateAName",
              edit("governance.ChangeRules", ".resembling(name)", ".named(name.text())")),
          row(
              "NAMING_SIGNED",
              "ledger.IdentityRulesTest#theApplicantSignsItsName",
              edit(
                  "governance.Application",
                  "name.map(DisplayName::text)",
                  "Optional.<String>empty()")),
          row(
              "NAMING_PROVEN",
              "cli.wallet.AccountShowTest#aNameThatTheNodeMadeUpIsRefusedWithPins",
              edit(
                  "cli.wallet.AccountShow",
                  "named(client, trusted,",
                  "named(client, Optional.empty(),")),
          row(
              "NAMING_TITLE",
              "governance.RationaleTest",
              edit("governance.Rationale", "!MISLEADING.matcher(text).find()", "true")),
          row(
              "VOTE_CHANGE_LIMIT",
              "governance.GovernanceTest",
              edit("governance.Governance", "before.changes() >= CastBallot.MAX_CHANGES", "false")),
          row(
              "REPEATED_VOTE",
              "governance.GovernanceTest",
              edit("governance.Governance", "if (before.ballot() == ballot)", "if (false)")),
          row(
              "REPEATED_READINESS",
              "governance.GovernanceTest",
              edit("governance.Governance", "if (before.isPresent())", "if (false)")),
          row(
              "REFUSED_VOTE_IS_NOT_RESENT",
              "governance.GovernorStateTest",
              edit(
                  "governance.GovernorState",
                  "Governance.checkChange(cast, v.ballot())",
                  "Optional.of(cast).filter(c -> c.ballot() == v.ballot())")),
          row(
              "FEE_IN_BLOCKS",
              "ledger.FeesTest",
              edit(
                  "ledger.WorkingState",
                  "transfer.fee(context.parameters(), existing.isEmpty())",
                  "context.parameters().transferFee()")),
          row(
              "OFFERS_TO_A_NEW_PEER",
              "actor.chain.TransactionDeliveryTest#aValidatorThatComesBackGetsTheOldestTransactionToo",
              edit("actor.chain.Mempool", "limit(MAX_BACKLOG)", "skip(1)")),
          row(
              "OFFERS_ARE_REPEATED",
              "actor.chain.TransactionDeliveryTest#aRelayOffersAgainUntilABlockHasTheTransaction",
              edit("actor.chain.GossipSender", "byPeer.forEach(this::offer);", "")),
          row(
              "OVERDUE_SENDER_MOVES",
              "actor.chain.GossipRoutesTest#anOverdueSenderTriesEveryMemberAndItsNewTransfersFollow",
              edit("actor.chain.GossipRoutes", "orElse(0) + 1", "orElse(0)")),
          row(
              "GOVERNANCE_TO_EVERY_MEMBER",
              "actor.chain.GossipRoutesTest#governanceGoesToEveryMember",
              edit("actor.chain.GossipRoutes", "signed.isTransfer()", "true")),
          row(
              "BATCH_TAKES_TURNS",
              "api.RestServerTest#aRemoteBatchTakesOneTurnForEachTransaction",
              edit("api.routes.BatchSubmission", "results.size() + 1", "items.size()")),
          row(
              "BATCH_IS_BOUNDED",
              "api.RestServerTest#aBatchIsBounded",
              edit(
                  "api.routes.BatchSubmission",
                  "all.size() > BatchBody.MAX_TRANSACTIONS",
                  "false")),
          row(
              "FORGERY_IN_A_SLICE",
              "actor.chain.MempoolTest#aLocalBatchIsAnsweredInOrderUpToItsFirstForgery",
              edit("actor.SignatureChecks", "valid.accumulateAndGet(i, Math::min);", "")),
          row(
              "LOCAL_QUOTA_IN_BYTES",
              "ledger.pool.TransactionPoolTest#localClientsHaveABoundedQuotaOfTheirOwn",
              edit("ledger.pool.PoolCapacity", "2 * most : local", "2 * most : 2 * most")),
          row(
              "OFFERS_ARE_LIMITED",
              "ledger.pool.TransactionTrackerTest#aClientThatSendsAgainAndAgainStarvesNobody",
              edit("ledger.pool.TransactionTracker", "room < 0", "false")),
          row(
              "ONLY_OWN_VOTES_ARE_TALLIED",
              "metrics.SignatureTallyTest#nobodyVotesForAnotherAndOutsidersGetNoSeries",
              edit("metrics.SignatureTally", "signed.vote().validator().equals(sender)", "true")),
          row(
              "TALLIED_HEIGHTS_ARE_LIMITED",
              "metrics.SignatureTallyTest#remembersALimitedNumberOfHeights",
              edit("metrics.SignatureTally", "at - height < MAX_HEIGHTS", "true")),
          row(
              "BLOCK_LISTS_END_EARLY",
              "api.HistoryRoutesTest#aPageOfLargeBlocksEndsEarly",
              edit("api.routes.BlockSummaries", "work >= WORK_PER_REQUEST", "false")),
          row(
              "LAG_IS_THE_MEDIAN",
              "ledger.sync.BlockSyncTest#neitherOutsidersNorAMinorityCanFakeALag",
              edit("ledger.sync.BlockSync", "(claims.length - 1) / 2", "claims.length - 1")),
          row(
              "OFFERS_WAIT_FOR_THE_READER",
              "actor.chain.TransactionDeliveryTest#aPeerThatDoesNotReadGetsNoFurtherOffer",
              edit("actor.chain.GossipSender", "unread.add(peer)", "true")),
          row(
              "EXPIRED_IS_NOT_TAKEN_BACK",
              "actor.chain.TransactionDeliveryTest#anExpiredTransactionTakesTheLaterOnesAlongAndFreesItsSender",
              edit(
                  "actor.chain.PendingTransactions",
                  "tracker.hasJustExpired(signed, now)",
                  "false")),
          row(
              "FORWARDED_BY_A_TRUSTED_HOP",
              "api.http.TrustedProxiesTest",
              edit("api.http.TrustedProxies", "contains(sender) ?", "true ?")),
          row(
              "FORWARDING_HEADERS_AGREE",
              "api.http.TrustedProxiesTest",
              edit("api.http.TrustedProxies", "second.map(one::equals).orElse(true)", "true")),
          row(
              "LOOPBACK_PROXY_IS_LIMITED",
              "api.http.TrustedProxiesTest#loopbackIsUnlimitedOnlyIfItIsNoProxy",
              edit("api.http.TrustedProxies", "&& !contains(peer)", "")),
          row(
              "REQUESTS_PER_CLIENT",
              "api.http.ClientPolicyTest#aClientAtItsLimitGets429WhileOthersBehindTheSameProxyAreServed",
              edit("api.http.RequestSlots", "!client.isLocal()", "false")),
          row(
              "EVICTION_SENDS_503",
              "api.http.ClientPolicyTest#anEvictedConnectionGets503InsteadOfAReset",
              edit("api.http.SlotConnector", "ClientConnection::evict", "ClientConnection::abort")),
          row(
              "ORIGINS_MATCH_LITERALLY",
              "api.http.ClientPolicyTest#allowsOnlyTheConfiguredOrigins",
              edit("api.http.HttpServer", "Pattern.quote(origin)", "origin")),
          row(
              "FEE_IN_THE_MEMPOOL",
              "ledger.FeesTest",
              edit(
                  "ledger.pool.TransactionPool",
                  "transfer.fee(next.parameters(), newAccount)",
                  "next.parameters().transferFee()")),
          row(
              "CLOSED_PROPOSALS_ARE_SKIPPED",
              "ledger.ClosedProposalsTest",
              edit(
                  "governance.GovernanceState",
                  "for (Closing closing : closedSince(earlier))",
                  "for (Closing closing : closedSince(EMPTY))")),
          row(
              "CLOSED_PROPOSALS_ARE_PAGED",
              "api.routes.GovernanceRoutesTest",
              edit("api.routes.GovernanceRoutes", ".limit(MAX_CLOSED)", "")),
          row(
              "EVENT_BATCHES_ARE_SMALL",
              "api.EventTopicsTest#aLargeBlockIsReadOnceForAllClientsAndSentInSmallBatches",
              edit("api.routes.EventBatch", "if (text.length() >= shareEnd)", "if (false)")),
          row(
              "PEER_ADDRESSES_ARE_PRIVATE",
              "api.RestServerTest#onlyTheAdminPortShowsWhereAPeerIs",
              edit(
                  "api.routes.NodeRoutes",
                  "NodeResponses::peers)",
                  "NodeResponses::peersWithAddresses)")),
          row(
              "PEER_CHANGES_ARE_BOUNDED",
              "api.EventTopicsTest#aFloodOfPeersIsForgottenAndLeavesAGap",
              edit("actor.node.RecentChanges", "if (kept.size() == CAPACITY)", "if (false)")),
          row(
              "PROPOSAL_CHUNKS_ON_ARRIVAL",
              "actor.genesis.ProposalFilesIT#aTreeOfJunkEndsAtItsFirstChunkAndLeavesNothing",
              edit(
                  "actor.genesis.AccountsDownload",
                  "ofChunk.add(chunk)",
                  "Optional.<Rejection>empty()")),
          row(
              "PROPOSAL_DECLARED_SIZE",
              "actor.genesis.ProposalFilesIT#aTreeWithMoreAccountsThanDeclaredEndsAtTheDeclaredSize",
              edit("actor.genesis.AccountsDownload", "treeBytes > allowedBytes()", "false")),
          row(
              "PROPOSAL_OUTLINE_COUNT",
              "actor.genesis.ProposalFilesIT#aLargeTreeThatClaimsToBeOneAccountEndsAtItsOutline",
              edit("actor.genesis.AccountsDownload", ".count() > maxEntries())", ".count() < 0)")),
          row(
              "PROPOSAL_OUTLINE_WIDTH",
              "actor.genesis.ProposalFilesIT#aWideOutlineIsNotStoredAndAFalseCountDoesNotBlockTheTrueOne",
              edit("actor.genesis.AccountsDownload", "SPARE_PARTS = 64", "SPARE_PARTS = 64_000")),
          row(
              "PROPOSAL_NO_SHARED_SLOTS",
              "actor.genesis.ProposalFilesIT#treesThatNobodyHasDoNotDelayAnotherProposal",
              edit(
                  "actor.genesis.WantedAccounts",
                  "first.values().forEach(this::start);",
                  "first.values().stream().limit(Math.max(0, 8 - downloads.size())).forEach(this::start);")),
          row(
              "PROPOSAL_DOWNLOADS_CANCELLED",
              "actor.genesis.ProposalFilesIT#aClosedProposalCausesNoMoreRequests",
              edit("actor.genesis.WantedAccounts", "forProposals.clear();", "")),
          row(
              "PROPOSAL_DISK_BUDGET",
              "actor.genesis.ProposalFilesIT#accountsBeyondTheBudgetAreRequestedOnlyAfterAYes",
              edit("actor.ProposalBudget", "needed <= mib", "true")),
          row(
              "PROPOSAL_TREES_DELETED",
              "actor.genesis.ProposalFilesIT#theFilesOfAProposalThatClosedWhileTheNodeWasDownAreDeleted",
              edit("actor.genesis.WantedAccounts", "files.markFetched(named.root());", "")),
          row(
              "PROPOSAL_FILES_DELETED",
              "actor.genesis.ProposalFilesIT#theFilesOfAProposalThatClosedWhileTheNodeWasDownAreDeleted",
              edit("actor.genesis.ProposalFiles", "files.discard(cid);", "")),
          row(
              "PROPOSAL_HEAP",
              "actor.governance.GovernorTest#doesNotBuildAGenesisThatIsTooLargeForTheHeap",
              edit("actor.governance.FollowUpEvents", "if (tooLarge.isPresent())", "if (false)")),
          row(
              "PROPOSAL_TRUE_REFUSAL",
              "actor.governance.GovernorTest#aRefusedYesAndAWarningGiveTheObstacleThatTheStoreReports",
              edit("actor.governance.Governor", "return unprepared ?", "return false ?")),
          row(
              "PROPOSAL_FILE_LIMIT",
              "actor.genesis.GenesisStoreTest#aParameterFileOverTheCapIsRefused",
              edit(
                  "actor.genesis.ProposalFiles",
                  "content.length() > Limits.PARAMETERS_BYTES",
                  "false")),
          row(
              "PROPOSAL_YES_NEEDS_REBUILD",
              "governance.GovernorStateTest",
              edit("governance.GovernorState", "if (unprepared.isPresent())", "if (false)")),
          row(
              "PROPOSAL_DECIDED_ONCE",
              "governance.RatifierStateTest",
              edit(
                  "governance.RatifierState",
                  "!decisions.containsKey(closing.proposal())",
                  "true")),
          row(
              "PROPOSAL_CLOSED_FORGOTTEN",
              "governance.GovernorStateTest",
              edit("governance.GovernorState", "pinned.minusAll(unused)", "pinned")));

  private ProposalDefences() {}
}
