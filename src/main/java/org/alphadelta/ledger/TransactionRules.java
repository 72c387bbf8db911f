package org.alphadelta.ledger;

import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.governance.Governance;
import org.alphadelta.governance.GovernanceContext;
import org.alphadelta.governance.GovernanceOutcome;
import org.alphadelta.governance.GovernanceState;

/** Rules of single transactions, for the execution of a block and for the pool that supplies it. */
public final class TransactionRules {
  private TransactionRules() {}

  /** Chain, size and sequence number of a transaction whose sender's account this is. */
  public static Optional<Rejection> checkForm(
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

  /** Whether the sender can pay amount and fee. */
  public static Optional<Rejection> checkCovered(
      Account sender, Payload.TransferPublic transfer, long fee) {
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

  /** Governance at the start of the next block, before its first transaction. */
  public static GovernanceState opening(BlockContext context, GovernanceState state) {
    return context.chain().kind() == ChainKind.ALPHA
        ? Governance.closeAt(context.governance(), state).state()
        : state;
  }

  /** What a transaction does to governance; a transfer does nothing. */
  public static GovernanceOutcome govern(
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
          Governance.attest(rules, state, sender, ready.proposal(), ready.alpha(), ready.delta());
    };
  }
}
