package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The rules of docs/background/trust.md. See {@link RemovedDefence}. */
final class TrustDefences {
  static final List<RemovedDefence> ROWS =
      List.of(
          row(
              "TRUST_OWN_CHAIN",
              "actor.genesis.HeldCertificatesTest#aNodeThatExecutedAChangeIgnoresTheOldCommitteeAlsoAfterARestart",
              edit(
                  "genesis.Trust",
                  "pins.check(history).or(() -> checkOwn(history))",
                  "pins.check(history)")),
          row(
              "TRUST_DURABLE",
              "actor.genesis.HeldCertificatesTest#aNodeThatExecutedAChangeIgnoresTheOldCommitteeAlsoAfterARestart",
              edit("store.genesis.TrustStore", "file.replace(histories.canonical());", "")),
          row(
              "TRUST_FOLLOWED_UPGRADES",
              "actor.genesis.HeldCertificatesTest#aNodeOnTheTargetChainsStaysThereAndReportsARival",
              edit("genesis.Trust", "running(upgrade.history().chain()).confirmed", "confirmed")),
          row(
              "TRUST_DISPUTED_CERTIFICATE",
              "actor.genesis.HeldCertificatesTest#aCertificateThatAnotherPeersChangesContradictIsNotFollowedUntilAPinDecides",
              edit("genesis.Trust", "doubt(upgrade).isEmpty()", "true")),
          row(
              "TRUST_PIN_DECIDES",
              "actor.genesis.DishonestStatePeerTest#onlyAPinnedBlockDecidesBetweenTwoHistories",
              edit(
                  "genesis.Trust",
                  "pins.check(history).or(() -> checkOwn(history))",
                  "checkOwn(history)")),
          row(
              "TRUST_RETIRED_GENERATION",
              "actor.genesis.HeldCertificatesTest#retiredKeysCannotUpgradeAnOldChainOnWhichThisNodeIsBehind",
              edit("genesis.Trust", "hasRoom && !pins.retires(upgrade.source())", "hasRoom")),
          row(
              "TRUST_REVOKED_UPGRADE",
              "actor.genesis.SuccessionJoinTest#stopsIfANewPinRulesOutTheUpgradeThatItHasFollowed",
              edit("actor.genesis.FollowedSuccession", "journal.hasAccepted(target)", "false")),
          row(
              "TRUST_RETIRED_SOURCE",
              "actor.node.StateMigratorTest#takesNoAccountsFromChainsBeforeThePinnedGeneration",
              edit("actor.node.StateMigrator", "if (trustsSource())", "if (true)")),
          row(
              "TRUST_EVIDENCE_LIMIT",
              "actor.genesis.HeldCertificatesTest#retiredKeysCanStoreOnlyAFewCertificatesAndNeverDisplaceTheOneInUse",
              edit("actor.genesis.HeldCertificates", "< MAX_EVIDENCE", "< 99")),
          row(
              "TRUST_EPOCH",
              "actor.genesis.DishonestStatePeerTest#aPeerThatOmitsAChangeAndItsReversalDoesNotStopTheSearch",
              edit("ledger.ChainTrust", "header.epoch() == epoch", "true")),
          row(
              "TRUST_REPLACED_COMMITTEE",
              "actor.genesis.DishonestStatePeerTest#aLaterSnapshotOfTheFoundersGivesWayToThePeerThatShowsThatTheyLeft",
              edit("genesis.Trust", "header.epoch() != longest", "0 > longest")),
          row(
              "TRUST_SNAPSHOT_LINKED",
              "actor.genesis.DishonestStatePeerTest#aSnapshotBelowAChangeCountsOnlyIfHashesLinkItToThatChange",
              edit("actor.genesis.OfferCheck", "hash.equals(header.hash())", "true")),
          row(
              "TRUST_CHAINS_FIT",
              "actor.genesis.DishonestStatePeerTest#aTrueAlphaDoesNotVouchForADeltaOfTheFounders",
              edit("ledger.sync.PairSnapshot", ".or(() -> checkFit(ofAlpha))", "")),
          row(
              "TRUST_EMPTY_OFFERS",
              "actor.genesis.DishonestStatePeerTest#emptyOffersUnderEverNewKeysDoNotKeepANodeFromTheGenesis",
              edit("actor.genesis.SnapshotSearch", "begun && isHeard(peer)", "begun")),
          row(
              "TRUST_POLL_BEFORE_SYNC",
              "actor.chain.CheckpointSyncTest#asksForNoBlockUntilThePeersHaveShownTheirChanges",
              edit("actor.chain.BlockFetcher", "trust.awaitsPoll(head.chain())", "false")),
          row(
              "TRUST_RETIRED_BLOCKS",
              "actor.chain.CheckpointSyncTest#asksForNoBlockOfAChainBeforeThePinnedGeneration",
              edit("actor.chain.BlockFetcher", "!trust.get().maySync(head.chain())", "false")),
          row(
              "TRUST_POLL_BOUNDED",
              "actor.genesis.DishonestStatePeerTest#silentPeersThatKeepConnectingDoNotProlongThePoll",
              edit("actor.genesis.PollClock", "ticks < CONNECT_TICKS", "true")));

  private TrustDefences() {}
}
