package org.alphadelta.protocol.ledger;

import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.governance.ChangeRules;
import org.alphadelta.protocol.governance.Governance;
import org.alphadelta.protocol.governance.GovernanceContext;
import org.alphadelta.protocol.governance.GovernanceOutcome;
import org.alphadelta.protocol.governance.GovernanceRejections;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.transaction.BlockLimits;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/** The validity rules for a single transaction, shared by block execution and the mempool. */
public final class TransactionRules {
  private TransactionRules() {}

  /** Checks that a transaction names this chain, and that this chain has its kind of operation. */
  public static Optional<Rejection> checkChain(Transaction transaction, ChainId chain) {
    if (!transaction.chain().equals(chain)) {
      return Optional.of(LedgerRejections.wrongChain(transaction.chain(), chain));
    }
    return chain.kind() == ChainKind.ALPHA
            || transaction.payload() instanceof Payload.TransferPublic
        ? Optional.empty()
        : Optional.of(GovernanceRejections.notAlpha(chain.kind()));
  }

  /**
   * Checks that a transaction is for this chain, is within the size limit, and carries the next
   * sequence number of its sender's account.
   */
  public static Optional<Rejection> checkChainSizeAndSequence(
      SignedTransaction signed, int size, ChainId chain, Account sender) {
    Transaction transaction = signed.transaction();
    if (!transaction.chain().equals(chain)) {
      return Optional.of(LedgerRejections.wrongChain(transaction.chain(), chain));
    }
    if (size > BlockLimits.MAX_TRANSACTION_BYTES) {
      return Optional.of(LedgerRejections.transactionTooLarge(size));
    }
    if (transaction.sequence() != sender.nextSequence()) {
      return Optional.of(
          LedgerRejections.wrongSequence(
              transaction.sender(), transaction.sequence(), sender.nextSequence()));
    }
    return transaction.sequence() == Long.MAX_VALUE
        ? Optional.of(LedgerRejections.sequenceExhausted(transaction.sender()))
        : Optional.empty();
  }

  /** Checks that the sender accepts the fee, and can pay it and the amount. */
  public static Optional<Rejection> checkFeeAndBalance(
      Account sender, Payload.TransferPublic transfer, long fee) {
    if (fee > transfer.maxFee()) {
      return Optional.of(LedgerRejections.feeAboveLimit(fee, transfer.maxFee()));
    }
    return sender.balance() < fee || sender.balance() - fee < transfer.amount()
        ? Optional.of(
            LedgerRejections.insufficientBalance(sender.balance(), transfer.amount(), fee))
        : Optional.empty();
  }

  public static Optional<Rejection> checkOverflow(Account recipient, long amount) {
    return recipient.balance() > Long.MAX_VALUE - amount
        ? Optional.of(LedgerRejections.balanceOverflow(recipient.balance(), amount))
        : Optional.empty();
  }

  /**
   * Returns the governance state that the next block's first transaction will see. In that state,
   * the upgrade proposals and validator changes that are due at its height are already decided.
   */
  public static GovernanceState governanceAtBlockStart(
      BlockContext context, GovernanceState state) {
    return context.chain().kind() == ChainKind.ALPHA
        ? WorkingState.beginAlphaBlock(context, state).governance()
        : state;
  }

  /** Applies a transaction to the governance state. A transfer leaves it unchanged. */
  public static GovernanceOutcome applyGovernance(
      GovernanceContext rules, GovernanceState state, Transaction transaction) {
    PublicKey sender = transaction.sender();
    return switch (transaction.payload()) {
      case Payload.TransferPublic transfer -> new GovernanceOutcome.Accepted(state);
      case Payload.SubmitProposal submit ->
          Governance.submit(rules, state, sender, transaction.sequence(), submit.terms());
      case Payload.WithdrawProposal withdraw ->
          Governance.withdraw(rules, state, sender, withdraw.proposal());
      case Payload.CastVote vote ->
          Governance.vote(rules, state, sender, vote.proposal(), vote.ballot(), transaction.id());
      case Payload.AttestReadiness ready ->
          Governance.attestReadiness(
              rules, state, sender, ready.proposal(), ready.alpha(), ready.delta());
      case Payload.ProposeChange propose ->
          ChangeRules.propose(rules, state, sender, transaction.sequence(), propose.change());
      case Payload.VoteOnChange vote ->
          ChangeRules.vote(rules, state, sender, vote.change(), vote.ballot());
      case Payload.ConfirmSync confirm ->
          ChangeRules.recordSyncConfirmation(
              rules, state, sender, confirm.change(), confirm.block());
    };
  }
}
