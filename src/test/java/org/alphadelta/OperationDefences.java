package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/**
 * The defences of a node's operation, such as its backups, restores and moves. See {@link
 * RemovedDefence}.
 */
final class OperationDefences {
  static final List<RemovedDefence> ROWS =
      List.of(
          row(
              "ABBREVIATED_ID_PROVES_NOTHING",
              "cli.wallet.TxCommandsTest#anAbbreviatedIdFindsATransactionButProvesNothing",
              edit("cli.wallet.TxShow", "typed.whole().isEmpty() && wantsProof()", "false")),
          row(
              "PRUNING_CLAIM_NEEDS_TRUST",
              "actor.genesis.BlockSupplyTest#onlyAConfiguredPeerOrAThirdOfTheCommitteeIsBelieved",
              edit("actor.genesis.BlockSupply", "|= isConfigured", "|= true")),
          row(
              "FLAPPING_CAUSE_HIDES_NOTHING",
              "actor.health.ConsequencesTest#aCauseThatHasNotStartedHidesNothing",
              edit("actor.health.Consequences", ".filter(started)", "")),
          row(
              "OWN_FAULT_HIDES_NO_OTHER",
              "actor.health.ConsequencesTest#itDoesNotExplainTheFailuresOfOthers",
              edit("actor.health.Consequences", "others < spare", "true")),
          row(
              "PRUNING_HIDES_NO_STALL",
              "actor.health.ConditionRulesTest#aMinorityCannotDisguiseAStallAsPruning",
              edit("ledger.sync.BlockSync", "2 * pruned > peers", "pruned > 0")),
          row(
              "COPY_OPENS_NO_REAL_STORE",
              "harness.standin.StandInsTest#readingAHomeLeavesItUnchanged",
              edit(
                  "harness.standin.HomeState",
                  "LevelBlockStore.open(copy)",
                  "LevelBlockStore.open(blocks)")),
          row(
              "COPY_IS_OUTSIDE_THE_HOME",
              "harness.standin.StandInsTest#aCopyLiesNeitherInNorAroundAnyFolderOfTheHome",
              edit("harness.standin.HomeState", ".toRealPath()", "")),
          row(
              "COPY_HAS_ANOTHER_GENESIS",
              "harness.standin.StandInsTest#theTargetHasTheProposedParametersButNeverTheProposedHashes",
              edit("harness.standin.RehearsalPlan", "standIns.committee(),", "real.committee(),")),
          row(
              "COPY_HIDES_NO_INVALID_GENESIS",
              "harness.standin.StandInsTest#aFaultOfTheRealGenesisIsNotHiddenByTheStandIns",
              edit(
                  "harness.standin.RealUpgrade",
                  "GenesisGenerator.check(proposed)",
                  "Optional.empty()")),
          row(
              "COPY_SPARES_THE_DISK",
              "harness.standin.StandInsTest#aCopyThatWouldFillTheDiskIsRefused",
              edit("harness.standin.Headroom", "free - SPARE_BYTES < bytes", "false")),
          row(
              "LOCAL_NETWORKS_DO_NOT_NEST",
              "testnet.TestnetCommandTest#aNetworkIsNotCreatedInsideAnother",
              edit("testnet.LocalDirectory", "requireOutsideOthers(root);", "")),
          row(
              "LOCAL_RESET_CHECKS_FIRST",
              "testnet.TestnetCommandTest#aResetOnATakenPortDeletesNothing",
              edit("testnet.UpCommand", "directory.stop();", "directory.empty();")),
          row(
              "COPY_RESET_NEEDS_ITS_MARKER",
              "testnet.TestnetCommandTest#aDirectoryThatUpHasNotCreatedIsNeverEmptied",
              edit("testnet.LocalDirectory", "HomeFiles.requireFree(root);", "")),
          row(
              "SAVED_ADDRESS_IS_VERIFIED",
              "actor.peer.mesh.SavedEndpointsTest#forgedEndpointInTheFileIsNotDialed",
              edit("actor.peer.mesh.SavedEndpoints", "signed.verify(node.verifier())", "true")),
          row(
              "SAVED_ADDRESS_IS_A_MEMBERS",
              "actor.peer.mesh.SavedEndpointsTest#madeUpValidatorsAndReplaysCauseNoWrite",
              edit("actor.peer.mesh.SavedEndpoints", "book::isPreferred", "key -> true")),
          row(
              "ROTATED_KEY_IS_NO_FIRST_KEY",
              "crypto.ValidatorKeyFilesTest#aRotatedKeyNeverBecomesAFirstKey",
              edit("crypto.ValidatorKeyFiles", "listed().indexOf(key.publicKey()) > 0", "false")),
          row(
              "OLD_KEY_KEPT_FOR_DELTA",
              "api.routes.KeyNeedsTest#keepsTheKeyUntilDeltaHasMadeTheChange",
              edit("api.routes.KeyNeeds", "!hasLeftDelta(key)", "false")),
          row(
              "ASYNCHRONOUS_FAILOVER",
              "cluster.ChangedServerIT#aDeclarationIsNotBelievedIfCommitsWaitedForNoStandby",
              edit("cluster.SeatWatch", "!look.synchronous()", "false")),
          row(
              "SEAT_STAYS_WITHOUT_SIGNER",
              "cluster.SeatHandoffTest#aHolderWithoutItsSignerYieldsOnlyToAMachineThatHasBeenReadyForAWhile",
              edit("cluster.SeatHandoff", "cannotSign && standby.ready()", "cannotSign")),
          row(
              "STANDBY_NEEDS_ROTATED_KEY",
              "actor.chain.MemberHeightsTest#aMachineNeedsTheKeyThatEachChainNames",
              edit(
                  "crypto.ValidatorKeys",
                  "Optional.of(unknown(key))",
                  "Optional.<Rejection>empty()")),
          row(
              "REBUILT_HOME_LEARNS_OF_EARLIER_KEYS",
              "remote.SignerLinkTest#aRebuiltHomeLearnsTheEarlierKeysAndKeepsItsIdentity",
              edit("remote.SignerLink", "remember(stored.signerList(), all);", "")),
          row(
              "OLD_KEY_KEPT_FOR_PROPOSAL",
              "api.routes.KeyNeedsTest#keepsAKeyThatAnOpenProposalNames",
              edit("api.routes.KeyNeeds", "one.terms().successor().contains(key)", "false")),
          row(
              "OLD_KEY_KEPT_FOR_ATTESTATION",
              "api.routes.KeyNeedsTest#keepsTheKeyUnlessItsOwnAttestationIsStored",
              edit("api.routes.KeyNeeds", "!hasAttested(key)", "false")),
          row(
              "JOURNAL_SEARCH_IS_BOUNDED",
              "api.journal.BrowsingRoutesTest#aSearchReadsABoundedAmountAndTheNextOneSkipsWhatCannotMatch",
              edit("api.journal.Search", "read < MAX_READ && ", "")),
          row(
              "JOURNAL_TASKS_ARE_BOUNDED",
              "api.journal.BrowsingRoutesTest#aTaskThatFindsTheQueueFullIsNotKept",
              edit("api.journal.WholeReads", "Queue<>(MAX_QUEUED)", "Queue<>(1_000)")),
          row(
              "JOURNAL_SERVE_CHECKS_THE_HOST",
              "cli.JournalServeTest#servesADamagedHomeToLocalNamesOnlyAndChangesNoFile",
              edit("api.JournalServer", "LOCAL.matcher(found).matches()", "true")),
          row(
              "RESTORE_REVOKES_THE_ORIGIN",
              "app.BackupTest#aKilledRestoreSignsNothingAndLowersNoSigningState",
              edit("backup.Restore", "new FileTree(disk, home.signingOrigin()).delete();", "")),
          row(
              "ORIGIN_OF_ONE_VALIDATOR",
              "store.signing.SigningOriginTest#aKeyFromElsewhereStartsNoChain",
              edit("store.signing.SigningOrigin", "lines.contains(firstLine())", "true")),
          row(
              "ORIGIN_STARTS_A_CHAIN_ONCE",
              "store.signing.SigningOriginTest#aNewKeyStartsEachChainOnce",
              edit("store.signing.SigningOrigin", "|| lines.contains(started(chain))", "")),
          row(
              "ORIGIN_IS_NOT_BORROWED",
              "cli.node.SignerRecoverTest#aKeyFromElsewhereCannotBorrowTheOriginOfANewOne",
              edit("cli.signer.SignerAddKey", "given.isPresent() && isUnused(home)", "false")),
          row(
              "ORIGIN_AFTER_RECOVERY",
              "store.signing.SigningOriginTest#aRecoveredKeyStartsOnlyLaterGenerations",
              edit("store.signing.SigningOrigin", "line.startsWith(RECOVERED)", "false")),
          row(
              "RECOVERY_BARS_EARLIER_UPGRADES",
              "store.signing.SigningOriginTest#anUpgradeFromBeforeARecoveryStaysBarredUntilItHasItsOwn",
              edit("store.signing.SigningOrigin", "activated >= sinceMillis", "true")),
          row(
              "RECOVERY_BELIEVES_NO_SILENCE",
              "cli.node.SignerRecoverTest#aStalledChainGetsNoMarginAndNeedsTheOperatorsConsent",
              edit("cli.node.CertifiedHeights", "return precedesUpgrade", "return true")),
          row(
              "RECOVERY_BELIEVES_NO_STAYER",
              "cli.node.CertifiedHeightsTest#onlyANewBlockBelowTheSplitOpensLaterChains",
              edit("cli.node.CertifiedHeights", "&& !hasSplit", "")),
          row(
              "RECOVERY_ALLOWS_FOR_BLOCKS_DATED_AHEAD",
              "cli.node.CertifiedHeightsTest#onlyANewBlockBelowTheSplitOpensLaterChains",
              edit("cli.node.CertifiedHeights", ">= newFromMillis", ">= beganMillis")),
          row(
              "FUTURE_BLOCK_IS_NOT_NEW",
              "cli.node.CertifiedHeightsTest#onlyANewBlockBelowTheSplitOpensLaterChains",
              edit("cli.node.CertifiedHeights", "&& !isUndated", "")),
          row(
              "FUTURE_BLOCK_HAS_NO_AGE",
              "cli.wallet.AccountShowTest#aBlockFromTheFutureHasAnUnknownAge",
              edit("ledger.BlockAge", "elapsedMillis < -MAX_LEAD_MILLIS", "false")),
          row(
              "RECOVERY_FOLLOWS_THE_COMMITTEE",
              "cli.node.SignerRecoverTest#aStalledChainGetsNoMarginAndNeedsTheOperatorsConsent",
              edit("cli.node.SignerRecover", "owner.follow(heights, tips);", "")),
          row(
              "RECOVERY_ON_THE_NEWEST_CHAINS",
              "cli.node.SignerRecoverTest#nodesOfOlderChainsAreRefused",
              edit("cli.node.SignerRecover", "requireOwnChains(owner, heights);", "")),
          row(
              "SIGNER_NODE_ADOPTS_ITS_VOTE",
              "actor.governance.GovernorTest#aNodeWithASignerAdoptsItsNewerVoteWithoutAWatermark",
              edit(
                  "actor.governance.ForgottenVotes",
                  "!decidedHere.contains(vote.proposal())",
                  "false")),
          row(
              "RESTORE_KEEPS_THE_HIGHER_STATE",
              "app.BackupTest#aKilledRestoreSignsNothingAndLowersNoSigningState",
              edit("backup.Restore", "SignStates::merge", "(own, older) -> older")),
          row(
              "MOVE_USES_UP_ITS_TICKET",
              "app.MoveTest#aMoveRetiresTheOldHomeAndLetsOneHomeSignOnce",
              edit("backup.Restore", "hold.ticket().clear();", "")),
          row(
              "BACKUP_PATHS_STAY_IN_THE_HOME",
              "app.BackupTest#aBackupThatListsOtherPathsIsRefused",
              edit("backup.Checksums", "Contents.allows(path) &&", "")),
          row(
              "BACKUP_COMPARES_WHAT_IT_REUSES",
              "app.BackupTest#aBackupInheritsNoDamageAndNoFileOfTheHome",
              edit(
                  "backup.FileReuse",
                  "!Arrays.equals(Files.readAllBytes(candidate), content)",
                  "false")),
          row(
              "BACKUP_SHARES_NO_FILE_WITH_THE_HOME",
              "app.BackupTest#aBackupInheritsNoDamageAndNoFileOfTheHome",
              edit("backup.FileReuse", "Files.isSameFile(candidate, original)", "false")),
          row(
              "BACKUP_LISTS_ALL_ITS_FILES",
              "app.BackupTest#aDamagedOrIncompleteBackupIsRefused",
              edit("backup.Checksums", "found == count", "true")),
          row(
              "COMPACTION_VERIFIES_TABLES",
              "store.leveldb.LevelFilesTest#aCompactionOfADamagedTableStopsAllWrites",
              edit("store.leveldb.LevelEngine", ".paranoidChecks(paranoid)", "")),
          row(
              "MOVE_RETIRES_BEFORE_THE_SEAL",
              "app.MoveTest#aMoveKilledAtAnyFileOperationLeavesNoValidBackupBesideAHomeThatSigns",
              edit(
                  "backup.Backup",
                  "origin.moveTo().ifPresent(this::retire);",
                  "new AtomicFile(disk, unfinished.resolve(BackupManifest.NAME)).replace(json); origin.moveTo().ifPresent(this::retire);")),
          row(
              "MOVE_HOLDS_THE_NEW_HOME",
              "app.MoveTest#aHomeThatAwaitsAMoveNeitherSignsNorMovesOn",
              edit("store.signing.SigningHold", ".or(this::awaiting)", "")),
          row(
              "MOVE_EXPIRES",
              "app.MoveTest#aMoveThatIsRestoredLateOrOverLaterSignaturesIsAnOrdinaryBackup",
              edit("backup.Restore", "age.compareTo(MoveTicket.LIFETIME) > 0", "false")),
          row(
              "RECOVERY_BARS_OTHER_CHAINS",
              "store.signing.SigningOriginTest#recoveryBarsEarlierChainsAndLowersNothing",
              edit(
                  "store.signing.SigningOrigin",
                  "all.putIfAbsent(chain, Recovery.FOR_EVER)",
                  "{}")),
          row(
              "NO_VOTE_BELOW_THE_WATERMARK",
              "actor.governance.GovernorTest#aRestoredJournalSendsNoVoteBelowTheWatermark",
              edit(
                  "actor.governance.ForgottenVotes",
                  "snapshot.height() < watermark(snapshot)",
                  "false")),
          row(
              "FORGOTTEN_VOTE_IS_ADOPTED",
              "actor.governance.GovernorTest#aRestoredJournalDoesNotUndoAVoteThatCameAfterIt",
              edit("actor.governance.ForgottenVotes", "return adopted;", "return List.of();")));

  private OperationDefences() {}
}
