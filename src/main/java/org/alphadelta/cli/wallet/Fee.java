package org.alphadelta.cli.wallet;

import org.alphadelta.cli.Quantities;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.ledger.Payload;

/**
 * The fee of a transfer. The chain computes it at execution, so it is not part of the signed bytes.
 *
 * @param credits the most that the transfer can cost
 * @param forNewAccount the part that is due only if the transfer creates the recipient's account
 */
record Fee(long credits, long forNewAccount) {
  /** Returns the fee. {@code mayCreate} is false if the recipient is known to have an account. */
  static Fee of(ChainParameters prices, Payload.TransferPublic transfer, boolean mayCreate) {
    long most = prices.fee(transfer.memo().length(), mayCreate);
    return new Fee(most, most - prices.fee(transfer.memo().length(), false));
  }

  @Override
  public String toString() {
    return Quantities.credits(credits)
        + (forNewAccount == 0
            ? ""
            : ", or "
                + Quantities.credits(credits - forNewAccount)
                + " if the recipient has an account by then");
  }
}
