package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The defences of the wallet and the other verifying commands. See {@link RemovedDefence}. */
final class WalletDefences {
  private static final String PAYMENT = "cli.wallet.PaymentTest#";
  private static final String TX = "cli.wallet.TxCommandsTest#";

  static final List<RemovedDefence> ROWS =
      List.of(
          row(
              "WALLET_PROVES_THE_BALANCE",
              "cli.wallet.AccountShowTest#aFalseBalanceIsRefusedWithPinsAndMarkedAsUnprovenWithout",
              edit(
                  "cli.wallet.AccountShow",
                  "Balance.proven(trusted.get(), kind,",
                  "Balance.believed(client, kind,")),
          row(
              "FILE_BLOCKS_RETIRE_SIGNERS",
              "cli.node.ProofCommandTest#aChangeOrSplitAnywhereInTheFileRetiresItsSigners",
              edit("cli.node.SavedHistory", "client.show(signers, Optional.of(last));", "")),
          row(
              "FILE_OTHER_CHAIN_COUNTS",
              "cli.node.ProofCommandTest#aChangeOrSplitAnywhereInTheFileRetiresItsSigners",
              edit("cli.client.LightClient", "made >= known", "true")),
          row(
              "FILE_RIVAL_PAGES",
              "cli.node.ProofCommandTest#rivalChangesInOneFileAreADispute",
              edit("cli.node.SavedHistory", "throw rivals(after);", "")),
          row(
              "FILE_CHAINS_AGREE",
              "cli.node.ProofCommandTest#rivalChangesInOneFileAreADispute",
              edit(
                  "cli.client.LightClient", "!alpha.get(epoch).equals(delta.get(epoch))", "false")),
          row(
              "FILE_OLD_BLOCKS",
              "cli.node.ProofCommandTest#aBlockBelowACheckpointPassesOnlyWithItsProof",
              edit("cli.node.SavedHistory", "requireTrusted(block);", "")),
          row(
              "FILE_ANCESTOR_PROOFS",
              "cli.node.ProofCommandTest#aBlockBelowACheckpointPassesOnlyWithItsProof",
              edit(
                  "cli.node.SavedHistory", "proof.check(trustedAbove(proof))", "Optional.empty()")),
          row(
              "FILE_LOWEST_CHECKPOINT",
              "cli.node.ProofCommandTest#theRemainingValidatorCannotVouchForABlockBeforeTheSplit",
              edit("cli.node.SavedHistory", "if (checkpoint.isPresent())", "if (false)")),
          row(
              "FILE_UNCERTIFIED_BLOCKS",
              "cli.node.ProofCommandTest#aBlockWithoutACertificateNeedsAProofUnderACertifiedOne",
              edit(
                  "cli.node.SavedHistory",
                  "checkpoint.isEmpty() && !block.isCertified()",
                  "false")),
          row(
              "CLIENT_PAGES_COUNT",
              "cli.client.LightClientTest#aChangeBetweenTwoRequestsIsWaitedOut",
              edit("cli.client.RemoteProofs", "client.show(claim, Optional.empty());", "")),
          row(
              "CLIENT_PIN_WAITS_FOR_DELTA",
              "cli.client.LightClientTest#aPinWaitsUntilDeltaHasMadeTheChangesOfAlpha",
              edit("cli.client.RemoteProofs", "entry.checkCurrent(client)", "entry.check(client)")),
          row(
              "CLIENT_ASKS_AGAIN",
              "cli.node.CertifiedHeightsTest#theHeightOfDepartedKeysIsDroppedAlthoughTheyAnswerFirst",
              edit("cli.client.LightClient", "trust.known().equals(before)", "true")),
          row(
              "WALLET_MAX_AGE",
              "cli.wallet.AccountShowTest#provesPresenceAndAbsenceAndSaysHowOldTheyAre",
              edit("cli.wallet.AccountShow", "maxAge.isPresent() &&", "false &&")),
          row(
              "WALLET_RECIPIENT_NETWORK",
              TX + "aFileIsSignedAndShownOfflineAndAChangedOneIsRefused",
              edit("cli.wallet.TransferOptions", "recipient().network() != id.network()", "false")),
          row(
              "WALLET_FILE_SIGNATURE",
              TX + "aFileIsSignedAndShownOfflineAndAChangedOneIsRefused",
              edit("cli.wallet.SignedFile", "!signed.verify(Ed25519.verifier())", "false")),
          row(
              "WALLET_AFTER_THE_SPLIT",
              TX + "afterAnUpgradeOnlyABlockUpToTheSplitCounts",
              edit("cli.client.ProvenChain", "last.height() < height", "false")),
          row(
              "WALLET_NONCE",
              PAYMENT + "aSecondEqualPaymentThroughANodeThatIsBehindIsPaidToo",
              edit("cli.wallet.TransferOptions", "random.nextBytes(drawn);", "")),
          row(
              "WALLET_REFUSAL_UNPROVEN",
              PAYMENT + "aTransferThatTheNodeDeniesAndKeepsIsPaidOnce",
              edit("cli.wallet.Delivery", "payer instanceof Payer.Validator", "true")),
          row(
              "WALLET_BLOCK_BODY",
              PAYMENT + "aForgedRivalGetsNoSecondSignature",
              edit("cli.client.ChainReader", "!committed.block().matchesHeader()", "false")),
          row(
              "WALLET_BLOCK_CERTIFICATE",
              PAYMENT + "aForgedInclusionIsNoSuccess",
              edit(
                  "cli.client.ProvenChain",
                  "head.trust().checkHeader(header, certificate.get(), head.split())",
                  "Optional.empty()")),
          row(
              "WALLET_BLOCK_LINKS",
              PAYMENT + "keysThatHaveLeftCannotRewriteABlockBelowTheSplit",
              edit(
                  "cli.client.ProvenChain",
                  ".checkpoint(id(), height)",
                  ".checkpoint(id(), Long.MAX_VALUE)")),
          row(
              "WALLET_ANCESTOR_PATH",
              PAYMENT + "keysThatHaveLeftCannotRewriteABlockBelowTheSplit",
              edit("cli.client.ChainReader", "proof.check(known)", "Optional.empty()")),
          row(
              "WALLET_UNCERTIFIED_BLOCK",
              PAYMENT + "aBlockWithoutACertificateIsProvenUnderTheNewestBlock",
              edit(
                  "cli.client.ProvenChain",
                  ".filter(newest -> certificate.isEmpty())",
                  ".filter(newest -> false)")),
          row(
              "WALLET_RIVAL_SIGNATURE",
              PAYMENT + "aForgedRivalGetsNoSecondSignature",
              edit("cli.wallet.Fates", "one.verify(Ed25519.verifier())", "true")),
          row(
              "WALLET_NUMBER_KEPT",
              PAYMENT + "onlyARivalChangesTheNumber",
              edit("cli.wallet.Payment", "if (terms.idempotent())", "if (true)")),
          row(
              "HIGHEST_FEE_IS_KEPT",
              PAYMENT + "aLaterAttemptDoesNotRaiseTheHighestFee",
              edit("cli.wallet.Payment", "lost.map(Lost::maxFee)", "Optional.<Long>empty()")),
          row(
              "PRICES_IN_FORCE",
              PAYMENT + "aTransferPaysTheFeeInForceAndAnOldOneShowsTheFeeOfItsBlock",
              edit("cli.client.ProvenChain", ".at(height)", ".at(0)")),
          row(
              "WALLET_HEIR_ONLY",
              PAYMENT + "aTransferBeforeTheSplitIsNeverSignedAgain",
              edit("cli.wallet.Fates", "!chains.inherits(sent.chain())", "false")),
          row(
              "WALLET_LIE_IS_NO_DROP",
              PAYMENT + "aFalseAnswerNeverHasTheExitCodeOfAProvenDrop",
              edit("cli.wallet.TxShow", "failure.undecided()", "failure")),
          row(
              "WALLET_HEIR_BY_HASH",
              PAYMENT + "anotherNetworkOfTheSameNameProvesNoDrop",
              edit("cli.client.ProvenChains", "isInPair(chain, genesis)", "isOf(genesis, chain)")),
          row(
              "WALLET_UPGRADE_CERTIFIED",
              PAYMENT + "anUpgradeWithoutACertificateIsNotFollowed",
              edit("cli.client.LightClient", "return follows", "return true")),
          row(
              "WALLET_RECEIPT_TERMS",
              PAYMENT + "anIdempotencyKeyWithOtherTermsIsRefused",
              edit("cli.wallet.Verdicts", "!receipt.matches(terms)", "false")),
          row(
              "WALLET_RECEIPT_BEFORE_RESET",
              PAYMENT + "anIdempotencyKeyPaysOnceAcrossAnUpgrade",
              edit("cli.wallet.ReceiptSearch", "line.get(i).generation() > since", "false")),
          row(
              "WALLET_RECEIPT_PROOF",
              PAYMENT + "aForgedStateAtTheSplitHidesNoReceipt",
              edit("cli.client.ChainReader", "!proof.verify(stateRoot)", "false")));

  private WalletDefences() {}
}
