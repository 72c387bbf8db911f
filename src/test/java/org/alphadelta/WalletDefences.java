package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The defences of the wallet commands. See {@link RemovedDefence}. */
final class WalletDefences {
  private static final String TX = "cli.wallet.TxCommandsTest#";

  static final List<RemovedDefence> ROWS =
      List.of(
          row(
              "WALLET_PROVES_THE_BALANCE",
              "cli.wallet.AccountShowTest#aFalseBalanceIsRefusedWithPinsAndMarkedAsUnprovenWithout",
              edit(
                  "cli.wallet.AccountShow",
                  "Balance.proven( client, trusted.get(), PinFile.read(pins), kind,",
                  "Balance.believed(client, kind,")),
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
