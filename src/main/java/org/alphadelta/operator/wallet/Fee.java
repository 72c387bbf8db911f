package org.alphadelta.operator.wallet;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Optional;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.RulesVersion;
import org.alphadelta.node.api.json.StateApi.AccountJson;
import org.alphadelta.operator.client.ChainReader;
import org.alphadelta.operator.client.ProvenChain;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * The fee of a transfer. The chain computes it at execution, and the sender signs only a limit.
 *
 * @param credits the most that the transfer can cost
 * @param forNewAccount the part that is due only if the transfer creates the recipient's account
 * @param isExact whether the transfer is known to cost all of {@code credits}
 */
public record Fee(long credits, long forNewAccount, boolean isExact) {
  /** Returns the fee. {@code mayCreate} is false if the recipient is known to have an account. */
  static Fee of(ChainParameters prices, Payload.TransferPublic transfer, boolean mayCreate) {
    long most = transfer.fee(prices, mayCreate);
    long forNewAccount = most - transfer.fee(prices, false);
    return new Fee(most, forNewAccount, forNewAccount == 0);
  }

  /**
   * Estimates the fee in the next block. The prices are proven, and the node says whether the
   * recipient has an account.
   */
  static Fee estimate(ProvenChain chain, Payload.TransferPublic transfer) {
    ChainReader reader = chain.reader();
    return of(
        chain.nextBlockParameters(),
        transfer,
        reader.node().getIfFound(reader.path(reader.accountKey(transfer.recipient()))).isEmpty());
  }

  /** Estimates the fee of a transaction, if it is a transfer on this chain. */
  static Optional<Fee> estimate(ProvenChain chain, Transaction transaction) {
    return chain.id().equals(transaction.chain())
            && transaction.payload() instanceof Payload.TransferPublic transfer
        ? Optional.of(estimate(chain, transfer))
        : Optional.empty();
  }

  /**
   * Returns the fee that a transfer has paid, proven from its block. Without the state before that
   * block, it is not exact. Under rules that this build lacks, it is unknown.
   */
  static Optional<Fee> computePaidFee(ProvenChain proven, Block block, Transaction transaction) {
    if (!(transaction.payload() instanceof Payload.TransferPublic transfer)) {
      return Optional.empty();
    }
    ChainReader chain = proven.reader();
    ChainParameters prices = proven.parametersAt(block.height());
    if (RulesVersion.checkSupported(prices.rulesVersion()).isPresent()) {
      return Optional.empty();
    }
    Fee most = of(prices, transfer, true);
    PublicKey to = transfer.recipient();
    try {
      boolean created =
          !most.isExact
              && isFirstUseInBlock(to, transaction, block)
              && chain
                  .fetchProvenValue(chain.accountKey(to), chain.fetchVerifiedParent(block.header()))
                  .isEmpty();
      return Optional.of(
          created ? new Fee(most.credits, most.forNewAccount, true) : of(prices, transfer, false));
    } catch (OperatorError unproven) {
      return Optional.of(most);
    }
  }

  /** Returns whether no earlier transaction of the same block has created this account. */
  private static boolean isFirstUseInBlock(
      PublicKey account, Transaction transaction, Block block) {
    return block.transactions().stream()
        .map(SignedTransaction::transaction)
        .takeWhile(earlier -> !earlier.equals(transaction))
        .noneMatch(
            earlier ->
                earlier.sender().equals(account)
                    || (earlier.payload() instanceof Payload.TransferPublic paid
                        && paid.recipient().equals(account)));
  }

  /**
   * Returns sentences for the user if a transfer does not accept this fee. That transfer stays
   * valid in case the fee falls, so its replacement must exclude it.
   */
  Optional<String> describeIfAboveLimit(Transaction transaction) {
    return transaction.payload() instanceof Payload.TransferPublic transfer
            && credits > transfer.maxFee()
        ? Optional.of(
            lenientFormat(
                "The fee is %s, but the transfer accepts at most %s. To pay that fee, sign it with --max-fee %s and %s.",
                Quantities.formatCredits(credits),
                Quantities.formatNumber(transfer.maxFee()),
                credits,
                transfer.idempotent()
                    ? "the same --idempotency-key"
                    : "--sequence " + transaction.sequence()))
        : Optional.empty();
  }

  boolean isAffordable(Payload.TransferPublic transfer, AccountJson sender) {
    return transfer.amount() <= Math.max(0, sender.balance()) - credits;
  }

  @Override
  public String toString() {
    String most = Quantities.formatCredits(credits);
    if (forNewAccount == 0) {
      return most;
    }
    return isExact
        ? most
            + ", including "
            + Quantities.formatNumber(forNewAccount)
            + " for the recipient's new account"
        : most
            + ", or "
            + Quantities.formatCredits(credits - forNewAccount)
            + " if the recipient has an account by then";
  }
}
