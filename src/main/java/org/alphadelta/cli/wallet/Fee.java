package org.alphadelta.cli.wallet;

import org.alphadelta.cli.Quantities;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.ledger.Payload;

/**
 * The fee of a transfer. The chain computes it at execution, so it is not part of the signed bytes.
 *
 * @param credits the most that the transfer can cost
 * @param forNewAccount the part that is due only if the transfer creates the recipient's account
 * @param isExact whether the transfer is known to cost all of {@code credits}
 */
record Fee(long credits, long forNewAccount, boolean isExact) {
  /** Returns the fee. {@code mayCreate} is false if the recipient is known to have an account. */
  static Fee of(ChainParameters prices, Payload.TransferPublic transfer, boolean mayCreate) {
    long most = prices.fee(transfer.memo().length(), mayCreate);
    return new Fee(most, most - prices.fee(transfer.memo().length(), false), !mayCreate);
  }

  /** Returns the fee that was paid, given whether the transfer created the recipient's account. */
  Fee paid(boolean created) {
    return created
        ? new Fee(credits, forNewAccount, true)
        : new Fee(credits - forNewAccount, 0, true);
  }

  @Override
  public String toString() {
    String most = Quantities.credits(credits);
    if (forNewAccount == 0) {
      return most;
    }
    return isExact
        ? most
            + ", including "
            + Quantities.number(forNewAccount)
            + " for the recipient's new account"
        : most
            + ", or "
            + Quantities.credits(credits - forNewAccount)
            + " if the recipient has an account by then";
  }
}
