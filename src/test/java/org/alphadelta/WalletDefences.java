package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The defences of the wallet and the other verifying commands. See {@link RemovedDefence}. */
final class WalletDefences {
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
              "cli.node.ProofCommandTest#aBlockBelowACheckpointPassesOnlyIfHashesLinkIt",
              edit("cli.node.SavedHistory", "requireTrusted(block);", "")),
          row(
              "FILE_HASH_LINKS",
              "cli.node.ProofCommandTest#aBlockBelowACheckpointPassesOnlyIfHashesLinkIt",
              edit("cli.node.SavedHistory", "!linked.equals(header.hash())", "false")),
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
              "cli.node.CertifiedHeightsTest",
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
              edit("cli.wallet.Delivery", "!lookup().isAfterSplit(signedFor, at)", "true")));

  private WalletDefences() {}
}
