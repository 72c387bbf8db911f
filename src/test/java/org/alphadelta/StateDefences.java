package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The defences of state chunks and snapshots. See {@link RemovedDefence}. */
final class StateDefences {
  static final List<RemovedDefence> ROWS =
      List.of(
          row(
              "WORKING_CONNECTION_STAYS",
              "actor.peer.mesh.ConnectionSlotsTest#aSecondMachineWithTheSameNodeKeyDoesNotEvictAWorkingConnection",
              edit("actor.peer.mesh.ConnectionSlots", " && !isPreferred(older)", "")),
          row(
              "OLD_BLOCK_IS_NOT_READY",
              "actor.chain.FreshnessCheckTest",
              edit(
                  "actor.chain.FreshnessCheck",
                  "ageMillis > overdueMillis.getAsLong() + DELAY_MILLIS",
                  "false")),
          row(
              "LOG_LIMIT",
              "log.LogThrottleTest#everNewKeysGainNoLinesAndHideNoValidator",
              edit("log.LogThrottle", "window.written < limit.linesPerMinute()", "true")),
          row(
              "LOG_LIMIT_PER_PEER",
              "log.LogThrottleTest#oneValidatorCannotUseUpTheLinesOfTheOthers",
              edit(
                  "log.LogThrottle",
                  "window.byPeer.getOrDefault(peer, 0) < LINES_PER_PEER",
                  "true")),
          row(
              "LOG_ESCAPES",
              "log.LogLineTest#escapesLineBreaksInTextFromAPeer",
              edit("log.LogFormat", "Printable.line(entry.message())", "entry.message()")),
          row(
              "LOG_QUEUE_BOUND",
              "log.LogQueueTest#aBlockedStreamStallsNobodyAndItsLossIsReported",
              edit("log.LogQueue", "chars + line.length() > CAPACITY_CHARS", "false")),
          row(
              "LOST_BLOCKS_ARE_DAMAGE",
              "inspect.verify.HomeComparisonTest#reportsALostStoreOrPair",
              edit("inspect.verify.HeldChain", "wasStored && !isShared", "false")),
          row(
              "LOST_PAIR_IS_DAMAGE",
              "inspect.verify.HomeComparisonTest#reportsALostStoreOrPair",
              edit("inspect.verify.HomeComparison", "wasStored && !isShared", "false")),
          row(
              "LOST_STORE_IS_DAMAGE",
              "inspect.verify.HomeComparisonTest#reportsTheLostStoreOfAChainThatNoEventMentions",
              edit("inspect.verify.HomeComparison", "if (hasRun && ", "if (false && ")),
          row(
              "DROP_WAITS_FOR_THE_CLOSING_BLOCK",
              "home.LeftChainsTest#refusesChainsThatAreNotLeftOrAreStillNeeded",
              edit("home.LeftChains", "unclosed.contains(pair.id().alpha())", "false")),
          row(
              "DROP_WAITS_FOR_THE_NEW_CHAINS",
              "home.LeftChainsTest#refusesChainsThatAreNotLeftOrAreStillNeeded",
              edit(
                  "home.LeftChains",
                  "home.blocks(current, kind)) == 0",
                  "home.blocks(current, kind)) < 0")),
          row(
              "DROP_KEEPS_THE_CHANGES",
              "home.LeftChainsTest#keepsTheGenesisTheSplitAndTheTreesOfOtherChains",
              edit("home.LeftChains", "files.write(chain, changes, split);", "")),
          row(
              "DROP_KEEPS_SHARED_TREES",
              "home.LeftChainsTest#keepsTheGenesisTheSplitAndTheTreesOfOtherChains",
              edit("store.chain.SnapshotFiles", "!name.startsWith(pair.alpha().hex())", "false")),
          row(
              "DROP_IS_FINISHED_AT_START",
              "home.LeftChainsTest#aCrashAtAnyStepLeavesASoundHomeWithAllBlocksOrNone",
              edit("home.StartCheck", "new LeftChains(disk, home).finish();", "")),
          row(
              "CHUNK_HASH",
              "ledger.tree.StatePartitionerTest#aPartRefusesEveryOtherChunk",
              edit("ledger.tree.StatePart", "return node.hash().equals(hash)", "return true")),
          row(
              "CHUNK_HASH_OVER_SOCKETS",
              "chaos.AccountsJoinIT#aPeerThatSendsForgedAccountsIsNotAskedAgainAndOthersSendTheRightOnes",
              edit("ledger.tree.StatePart", "return node.hash().equals(hash)", "return true")),
          row(
              "CHUNK_ORDER",
              "ledger.tree.StatePartitionerTest#aPartRefusesEveryOtherChunk",
              edit("ledger.tree.StatePart", "|| !StateChunk.ascend(leaves)", "")),
          row(
              "CHUNK_PLACE",
              "actor.genesis.DishonestStatePeerTest#aTreeThatMisplacesRealChunksIsUnusableAndItsHonestServerStays",
              edit("ledger.tree.StatePart", "astray ||", "")),
          row(
              "CHUNK_CHECKED_ON_ARRIVAL",
              "actor.genesis.DishonestStatePeerTest#aPeerThatSendsOtherBalancesIsDroppedAndNotAskedWhenItComesBack",
              edit("actor.genesis.StateAnswer", "&& !chunk.hashesTo(part.hash())", "&& false")),
          row(
              "CHUNK_MISPLACED_IS_NOT_THE_PEERS_FAULT",
              "actor.genesis.DishonestStatePeerTest#aTreeThatMisplacesRealChunksIsUnusableAndItsHonestServerStays",
              edit("actor.genesis.StateAnswer", "&& !chunk.hashesTo(part.hash())", "")),
          row(
              "CHUNK_CHECKED_ON_DISK",
              "actor.genesis.DishonestStatePeerTest#aStoredChunkWithOtherContentIsFetchedAgainForAGenesis",
              edit("actor.genesis.StateDownload", "one.hashesTo(part.hash())", "true")),
          row(
              "CHUNK_UNASKED",
              "actor.genesis.DishonestStatePeerTest#aChunkThatNobodyAskedForIsNotRead",
              edit(
                  "actor.genesis.StateDownload",
                  "if (!requests.expects(from, piece))",
                  "if (false)")),
          row(
              "CHUNK_LIAR_BANNED",
              "actor.genesis.DishonestStatePeerTest#aPeerThatSendsOtherBalancesIsDroppedAndNotAskedWhenItComesBack",
              edit("actor.genesis.StateFetcher", "badPeers.put(from.nodeKey(), why);", "")),
          row(
              "CHUNK_LIAR_BANNED_AFTER_HANGING_UP",
              "actor.genesis.DishonestStatePeerTest#aPeerThatHangsUpWhileItsForgedChunkIsVerifiedIsNotAskedAgain",
              edit("actor.genesis.StateFetcher", "Optional.of(forged.why())", "Optional.empty()")),
          row(
              "CHUNK_OUTLINE_ROOT",
              "actor.genesis.DishonestStatePeerTest#aPeerThatSendsTheOutlineOfAnotherTreeIsDropped",
              edit("actor.genesis.StateDownload", "|| !all.isOf(tree)", "")),
          row(
              "CHUNK_SLOW_OUTLINE_REPLACED",
              "actor.genesis.DishonestStatePeerTest#anOutlineWhoseChunksNobodySendsIsReplaced",
              edit("actor.genesis.StateDownload", "askForAnother(peers);", "")),
          row(
              "SECTION_FITS_ITS_PART",
              "actor.genesis.StateDownloadTest#anOutlineThatNamesAnotherSectionIsReplacedAndNobodyIsBlamed",
              edit("ledger.tree.StatePart", "outline.isOf(this)", "true")),
          row(
              "SECTION_VERIFIED_BEFORE_THE_NEXT",
              "actor.genesis.StateDownloadTest#aRestartFetchesOnlyWhatIsWrongInAnEarlierSection",
              edit(
                  "actor.genesis.StateDownload",
                  "!sections.isEmpty() && verifyCurrent()",
                  "!sections.isEmpty() && requests.complete()")),
          row(
              "GENESIS_HAS_NO_SECTIONS",
              "actor.genesis.StateDownloadTest#theAccountsOfAGenesisIgnoreAStoredOutlineWithSections",
              edit("actor.genesis.StateDownload", ".filter(admission::admits)", "")),
          row(
              "SNAPSHOT_WAITS_FOR_ALL_OFFERS",
              "actor.genesis.DishonestStatePeerTest#aQuickOldOfferLosesToASlowNewOne",
              edit(
                  "actor.genesis.SnapshotSearch",
                  "unanswered.isEmpty() && ahead.isEmpty()",
                  "best.isPresent()")),
          row(
              "SNAPSHOT_HAS_A_NEXT_BLOCK",
              "actor.genesis.DishonestStatePeerTest#aSnapshotWhoseNextBlockIsPrunedIsPassedOver",
              edit(
                  "actor.genesis.HistorySearch",
                  "supply.lacksBlockAfter(block.height())",
                  "false")),
          row(
              "ENCODER_KEEPS_THE_LIMIT",
              "core.codec.RecordCodecTest#nothingIsEncodedThatCannotBeDecoded",
              edit("core.codec.Codec", "requireFits(encoded.length());", "")),
          row(
              "NESTED_VALUE_KEEPS_ITS_LIMIT",
              "core.codec.RecordCodecTest#nothingIsDecodedThatCannotBeEncoded",
              edit("core.codec.Codec", "end - in.at() > cap", "false")),
          row(
              "SNAPSHOT_OUTLINES_ARE_FEW",
              "actor.genesis.DishonestStatePeerTest#everNewOutlinesDoNotKeepASlowSnapshotAlive",
              edit(
                  "actor.genesis.SnapshotSearch",
                  "replaced() - replacedBefore > MAX_REPLACED_OUTLINES",
                  "false")),
          row(
              "SNAPSHOT_FAR_OLDER_LOSES",
              "actor.genesis.DishonestStatePeerTest#aFarOlderOfferLosesEvenToAPeerThatHasStalledOnce",
              edit(
                  "actor.genesis.SnapshotSearch",
                  "one.outdates(other) || other.outdates(one)",
                  "false")),
          row(
              "ALL_HISTORY_TAKES_NO_SNAPSHOT",
              "actor.genesis.SnapshotSearchTest#aNodeThatWantsAllHistoryTakesNoSnapshotNotEvenOneThatItHas",
              edit("actor.genesis.AwaitedState", "files.forgetBegin(pair.id());", "")),
          row(
              "SNAPSHOT_NEEDS_ITS_BLOCKS",
              "actor.chain.SnapshotWriterTest#aSnapshotWhoseBlocksWerePrunedMeanwhileIsNotOffered",
              edit("actor.chain.SnapshotWriter", "!alpha.isPruned() && !delta.isPruned()", "true")),
          row(
              "HELD_STATE_STAYS",
              "store.chain.RetentionTest#aHeldStateOutlastsTheKeptOnesUntilItIsReleased",
              edit("store.chain.LevelState", "holds.dropBelow(", "Math.abs(")),
          row(
              "ACCOUNTS_COUNT",
              "actor.genesis.DishonestStatePeerTest#accountsBeyondTheCountOfTheGenesisAreUnusable",
              edit("genesis.AccountsCheck", "return count == expected.count()", "return true")),
          row(
              "ACCOUNTS_KEY",
              "actor.genesis.DishonestStatePeerTest#aKeyThatIsNoPublicKeyIsUnusable",
              edit("genesis.AccountsCheck", "entry.key().length() != PublicKey.LENGTH", "false")),
          row(
              "ACCOUNTS_SEQUENCE",
              "actor.genesis.DishonestStatePeerTest#anAccountThatHasAlreadySentATransactionIsUnusable",
              edit("genesis.AccountsCheck", "|| (account.nextSequence() != 0 && !isRestart)", "")),
          row(
              "ACCOUNTS_SUPPLY",
              "actor.genesis.DishonestStatePeerTest#balancesThatOverflowTogetherAreUnusable",
              edit("genesis.AccountsCheck", "supply += credits;", "")),
          row(
              "SNAPSHOT_CHECKED",
              "actor.genesis.DishonestStatePeerTest#aForgedSnapshotIsRefusedThoughItsPeerServesItsState",
              edit(
                  "actor.genesis.SnapshotSearch",
                  "Offer offer = new Offer(",
                  "wrong = Optional.empty(); Offer offer = new Offer(")),
          row(
              "SNAPSHOT_CHECKED_OVER_SOCKETS",
              "chaos.SnapshotJoinIT#aSnapshotThatTheCommitteeDidNotCertifyIsNotBegunWith",
              edit(
                  "actor.genesis.SnapshotSearch",
                  "Offer offer = new Offer(",
                  "wrong = Optional.empty(); Offer offer = new Offer(")),
          row(
              "SNAPSHOT_SIGNATURES",
              "chaos.SnapshotJoinIT#signaturesTreesAndAnchorOfASnapshotEachHaveToHold",
              edit(
                  "ledger.ChainTrust",
                  "Certificates.verify(certificate, chain, committee, verifier)",
                  "Optional.empty()")),
          row(
              "SNAPSHOT_TREES",
              "chaos.SnapshotJoinIT#signaturesTreesAndAnchorOfASnapshotEachHaveToHold",
              edit("ledger.ChainTrust", ".or(() -> checkTrees(header, trees))", "")),
          row(
              "SNAPSHOT_TRANSACTIONS",
              "chaos.SnapshotJoinIT#signaturesTreesAndAnchorOfASnapshotEachHaveToHold",
              edit(
                  "ledger.StateSnapshot",
                  "|| !block.block().transactionRoot().equals(header.transactionRoot())",
                  "")),
          row(
              "SNAPSHOT_OF_DELTA",
              "chaos.SnapshotJoinIT#signaturesTreesAndAnchorOfASnapshotEachHaveToHold",
              edit("ledger.sync.PairSnapshot", ".or(() -> delta.check(ofDelta))", "")),
          row(
              "SNAPSHOT_SPLIT_CONCEALED",
              "chaos.SnapshotJoinIT#whoStaysCanNeitherMakeUpASplitNorChangeItsVotes",
              edit("ledger.StateSnapshot", "!header.nextCommittee().equals(next.hash()) ||", "")),
          row(
              "SNAPSHOT_SPLIT_CERTIFIED",
              "chaos.SnapshotJoinIT#whoStaysCanNeitherMakeUpASplitNorChangeItsVotes",
              edit(
                  "ledger.ChainTrust",
                  ".or(() -> checkCertified(header, certificate, committees.current()))",
                  "")),
          row(
              "SNAPSHOT_SPLIT_VOTES",
              "chaos.SnapshotJoinIT#whoStaysCanNeitherMakeUpASplitNorChangeItsVotes",
              edit("ledger.ChainTrust", "checkGovernance(at, trees)", "Optional.empty()")),
          row(
              "SNAPSHOT_ANCHOR",
              "chaos.SnapshotJoinIT#signaturesTreesAndAnchorOfASnapshotEachHaveToHold",
              edit(
                  "ledger.sync.PairSnapshot", "anchor.height() > alpha.header().height()", "true")),
          row(
              "SNAPSHOT_ONE_OFFER_PER_REQUEST",
              "actor.genesis.DishonestStatePeerTest#onlyOneOfferIsReadPerRequest",
              edit(
                  "actor.genesis.SnapshotSearch",
                  "!unanswered.remove(from)",
                  "(unanswered.remove(from) && false)")),
          row(
              "INHERITED_STATES_PINNED",
              "store.chain.InheritedStoresTest#pruningKeepsTheStateAfterTheSplit",
              edit("store.chain.LevelState", "!pinned.contains(dropped)", "true")),
          row(
              "INHERITED_ORIGIN_PINNED",
              "store.chain.InheritedStoresTest#pruningKeepsTheInheritedAccountsAndBlockOneAndNothingElse",
              edit("store.chain.LevelState", "genesis -> pinsGenesis()", "genesis -> false")),
          row(
              "INHERITED_BLOCK_ONE_KEPT",
              "store.chain.InheritedStoresTest#pruningKeepsTheInheritedAccountsAndBlockOneAndNothingElse",
              edit("store.chain.BlockPruning", "header.inherited().isPresent()", "false")),
          row(
              "STORED_CERTIFICATE_FITS",
              "store.chain.BlockRecordsTest#refusesACertificateThatItCouldNotRestore",
              edit("store.chain.BlockRecords", "certificate.value().equals(block.hash())", "true")),
          row(
              "STORED_SIGNERS_IN_COMMITTEE",
              "store.chain.BlockRecordsTest#aRecordThatDoesNotFitIsDamage",
              edit("store.chain.BlockRecords", "signers.length() > members.size()", "false")),
          row(
              "EARLY_COLLECTION_RESTS",
              "app.EarlyCollectionTest#aFloodOfGarbageCannotKeepTheNodePaused",
              edit("app.EarlyCollection", "begin >= restUntilMillis", "true")),
          row(
              "COLLECTION_SPARES_PINNED_STATES",
              "store.chain.InheritedStoresTest#pruningKeepsTheStateAfterTheSplit",
              edit("store.chain.LevelState", "height -> height < oldest", "height -> false")),
          row(
              "SHARED_PAGES_SYNCED",
              "store.chain.InheritedStoresTest#everyCopiedFileIsSyncedBeforeTheStoreIsReady",
              edit("store.chain.InheritedStores", "copy.sync();", "")),
          row(
              "UNFINISHED_STORE_DISCARDED",
              "store.chain.InheritedStoresTest#aStoreCanBeginFromALaterSnapshotInsteadOfAnUnfinishedOne",
              edit(
                  "store.chain.InheritedStores",
                  "if (new StoreFiles(blocks).isUnfinished())",
                  "if (false)")),
          row(
              "LOST_PAGES_FOUND",
              "store.chain.DamagedRecordsTest#findsAPageThatIsChangedOrLost",
              edit("store.chain.StoreFiles", "mismatch().ifPresent(damages::add);", "")),
          row(
              "OVERTAKEN_COPY_REPEATED",
              "store.chain.DamagedRecordsTest#aCopyThatACollectionOvertakesIsFoundAndRepeated",
              edit("store.chain.StoreFiles", "target.mismatch().isEmpty()", "true")),
          row(
              "SNAPSHOT_WITHHOLDER_RANKS_LOWER",
              "actor.genesis.DishonestStatePeerTest#aSnapshotWhoseStateIsWithheldGivesWayToALowerOne",
              edit(
                  "actor.genesis.SnapshotSearch", "+ givenUp.getOrDefault(from.nodeKey(), 0)", "")),
          row(
              "SNAPSHOT_NEW_KEY_RANKS_LOWER",
              "actor.genesis.DishonestStatePeerTest#aPeerThatWithholdsItsStateUnderEverNewKeysGivesWayToo",
              edit("actor.genesis.SnapshotSearch", "abandoned++;", "")),
          row(
              "SNAPSHOT_CHUNKS_IN_PLACE",
              "actor.genesis.DishonestStatePeerTest#aCertifiedSnapshotThatMisplacesChunksGivesWayToALowerOne",
              edit(
                  "actor.genesis.SnapshotSearch",
                  "download.mismatch(part, chunk)",
                  "Optional.empty()")));

  private StateDefences() {}
}
