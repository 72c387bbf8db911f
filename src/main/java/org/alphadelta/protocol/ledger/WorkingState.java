package org.alphadelta.protocol.ledger;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.governance.ChangeSchedule;
import org.alphadelta.protocol.governance.Governance;
import org.alphadelta.protocol.governance.GovernanceContext;
import org.alphadelta.protocol.governance.GovernanceOutcome;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.Split;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * The mutable state while {@link Execution} runs one block. A transaction is applied completely or,
 * if it is rejected, not at all.
 */
final class WorkingState {
  private final ChainState before;
  private final BlockContext context;
  private final GovernanceContext rules;
  private final SignatureVerifier verifier;
  private final Committee nextCommittee;
  private final Optional<Hash> upgrade;
  private final Map<PublicKey, Account> changed = new LinkedHashMap<>();
  private final SortedMap<Bytes, Receipt> receipts = new TreeMap<>();
  private final Set<PublicKey> proposers = new TreeSet<>();
  private GovernanceState governance;

  WorkingState(ChainState before, BlockContext context, SignatureVerifier verifier) {
    this.before = before;
    this.context = context;
    this.rules = context.governance();
    this.verifier = verifier;
    Start start =
        switch (context.chain().kind()) {
          case ALPHA -> beginAlphaBlock(context, before.governance());
          case DELTA -> beginDeltaBlock(context, before.governance());
        };
    this.governance = start.governance();
    this.upgrade = start.upgrade();
    this.nextCommittee = start.nextCommittee();
  }

  /**
   * What a block decides before its first transaction runs: the governance state, the upgrade for
   * which the block changes the committee, if any, and the committee of the next height.
   */
  record Start(GovernanceState governance, Optional<Hash> upgrade, Committee nextCommittee) {}

  /**
   * Decides the upgrade proposals and then the validator changes that are due in an Alpha block.
   */
  static Start beginAlphaBlock(BlockContext context, GovernanceState state) {
    GovernanceContext rules = context.governance();
    Governance.Closed closed = Governance.approveOrRejectDueProposals(rules, state);
    ChangeSchedule.Advanced changed =
        ChangeSchedule.decideAndApplyDueChanges(rules, context.previous(), closed.state());
    return new Start(
        changed.state(),
        closed.approved(),
        closed
            .approved()
            .map(
                id ->
                    Split.committeeWithoutYesVoters(
                        rules.committee(), closed.state().yesVoters(id)))
            .orElse(changed.next()));
  }

  /** Delta takes the committee of its anchor. Only the closing block names the anchor's upgrade. */
  private static Start beginDeltaBlock(BlockContext context, GovernanceState state) {
    AlphaBlock anchor = context.anchor().orElseThrow();
    Committee next = anchor.nextCommittee();
    return new Start(state, anchor.upgrade().filter(id -> !next.equals(context.committee())), next);
  }

  /** Applies a transaction whose encoding has {@code size} bytes, or returns why it is rejected. */
  Optional<Rejection> apply(SignedTransaction signed, int size) {
    Transaction transaction = signed.transaction();
    Account sender = account(transaction.sender());
    Optional<Rejection> broken =
        TransactionRules.checkChainSizeAndSequence(signed, size, context.chain(), sender);
    if (broken.isPresent()) {
      return broken;
    }
    if (transaction.payload() instanceof Payload.SubmitProposal
        && proposers.contains(transaction.sender())) {
      return Optional.of(LedgerRejections.secondUpgradeProposalInBlock(transaction.sender()));
    }
    if (!signed.verify(verifier)) {
      return Optional.of(LedgerRejections.badSignature(transaction.sender()));
    }
    return transaction.payload() instanceof Payload.TransferPublic transfer
        ? applyTransfer(transaction, sender, transfer)
        : applyGovernance(transaction, sender);
  }

  Executed finish() {
    return new Executed(before.with(changed, receipts, governance), nextCommittee, upgrade);
  }

  private Optional<Rejection> applyTransfer(
      Transaction transaction, Account sender, Payload.TransferPublic transfer) {
    if (transfer.isExpiredAt(context.height())) {
      return Optional.of(LedgerRejections.expired(transfer.lastValidHeight()));
    }
    Optional<Receipt> earlier =
        transfer.idempotent()
            ? findReceipt(transaction.sender(), transfer.nonce())
            : Optional.empty();
    if (earlier.isPresent()) {
      return earlier.map(LedgerRejections::nonceUsed);
    }
    Optional<Account> existing = findAccount(transfer.recipient());
    long fee = transfer.fee(context.parameters(), existing.isEmpty());
    long amount = transfer.amount();
    Optional<Rejection> uncovered = TransactionRules.checkFeeAndBalance(sender, transfer, fee);
    if (uncovered.isPresent()) {
      return uncovered;
    }
    Account paid = new Account(sender.balance() - fee - amount, sender.nextSequence() + 1);
    Account recipient =
        transfer.recipient().equals(transaction.sender()) ? paid : existing.orElse(Account.EMPTY);
    Optional<Rejection> overflow = TransactionRules.checkOverflow(recipient, amount);
    if (overflow.isPresent()) {
      return overflow;
    }
    changed.put(transaction.sender(), paid);
    changed.put(
        transfer.recipient(), new Account(recipient.balance() + amount, recipient.nextSequence()));
    if (transfer.idempotent()) {
      receipts.put(
          Receipt.treeKey(transaction.sender(), transfer.nonce()),
          new Receipt(
              transaction.id(),
              context.chain(),
              context.height(),
              transaction.sequence(),
              Receipt.hashRecipientAmountAndMemo(transfer)));
    }
    return Optional.empty();
  }

  private Optional<Receipt> findReceipt(PublicKey sender, Bytes nonce) {
    return Optional.ofNullable(receipts.get(Receipt.treeKey(sender, nonce)))
        .or(() -> before.receipt(sender, nonce));
  }

  /** Applies a governance transaction. It pays no fee and only uses up a sequence number. */
  private Optional<Rejection> applyGovernance(Transaction transaction, Account sender) {
    return switch (TransactionRules.applyGovernance(rules, governance, transaction)) {
      case GovernanceOutcome.Refused refused -> Optional.of(refused.rejection());
      case GovernanceOutcome.Accepted accepted -> {
        governance = accepted.state();
        if (transaction.payload() instanceof Payload.SubmitProposal) {
          proposers.add(transaction.sender());
        }
        changed.put(transaction.sender(), new Account(sender.balance(), sender.nextSequence() + 1));
        yield Optional.empty();
      }
    };
  }

  private Account account(PublicKey owner) {
    return findAccount(owner).orElse(Account.EMPTY);
  }

  private Optional<Account> findAccount(PublicKey owner) {
    Account account = changed.get(owner);
    return account != null ? Optional.of(account) : before.findAccount(owner);
  }
}
