package org.alphadelta.protocol.ledger.pool;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiConsumer;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.governance.Governance;
import org.alphadelta.protocol.governance.GovernanceOutcome;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.ProposalRules;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.BlockContext;
import org.alphadelta.protocol.ledger.LedgerRejections;
import org.alphadelta.protocol.ledger.TransactionRules;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * The mempool of one chain. Each transaction is validated against the state that the earlier
 * pending transactions lead to. Nothing is evicted: a transaction leaves only through a block that
 * includes it or makes it invalid, or when the caller drops it. Not thread-safe.
 *
 * <p>Adding a transaction costs one signature check and O(log n) work. After a new block, only the
 * transfers of that block's senders are checked again. This suffices because a sender's balance
 * must cover all its pending transfers, and incoming credits count only once they are in a block.
 * The few governance transactions are all validated again after each block. Transfers that have
 * expired, or whose nonce the block has used, are found through an index. Only new parameters make
 * the mempool check all transfers again.
 */
public final class TransactionPool {
  public sealed interface Check {
    /**
     * The transaction can be executed after those already in the mempool, provided that it passes
     * its {@link CostlyCheck}s against this committee.
     */
    record Applies(Committee committee) implements Check {}

    record Known() implements Check {}

    record Refused(Rejection rejection) implements Check {}
  }

  /**
   * A transfer from an untrusted source must be valid for this many more blocks. The next block may
   * already be proposed. A transfer that expired with it would be verified and relayed by every
   * node, along with its successors, and none of them would pay a fee.
   */
  static final int MIN_VALID_BLOCKS = 3;

  private final PoolCapacity capacity;
  private final ConditionalTransfers conditional = new ConditionalTransfers();
  private final BiConsumer<SignedTransaction, Rejection> dropped;

  /** A sender moves to the end when a block has one of its transactions. */
  private final SequencedMap<PublicKey, SenderQueue> queues = new LinkedHashMap<>();

  /** The pending governance transactions, in order of arrival. */
  private final Set<PooledTransaction> governing = new LinkedHashSet<>();

  private ChainState state;
  private BlockContext next;
  private long arrivals;

  /** The governance state as it will be once all transactions in the mempool have been executed. */
  private GovernanceState governance;

  /**
   * Creates an empty mempool.
   *
   * @param most the number of transfers that peers have in common; see {@link PoolCapacity}
   * @param next the context of the block that will follow {@code state}
   * @param dropped receives each transaction that leaves the mempool without a block, and the
   *     reason
   */
  public TransactionPool(
      int most,
      ChainState state,
      BlockContext next,
      BiConsumer<SignedTransaction, Rejection> dropped) {
    this.dropped = dropped;
    this.capacity = new PoolCapacity(most, next.committee().size());
    this.state = state;
    this.next = next;
    this.governance = governanceAtBlockStart();
  }

  public int size() {
    return capacity.size();
  }

  /**
   * Returns an account as it will be after its pending transactions. Credits that it is about to
   * receive do not count.
   */
  public Account accountAfterPending(PublicKey sender) {
    return queueOf(sender).accountAfterPending(state.account(sender));
  }

  /**
   * Checks everything about a transaction except its {@link CostlyCheck}s. Only a client is refused
   * for lack of room. A peer {@link #mustWait} instead.
   */
  public Check check(SignedTransaction signed, Source source) {
    Check check = checkWithoutRoom(signed, source);
    return source.isClient() ? refuseWithoutRoom(signed, source, check) : check;
  }

  /** Returns whether a transfer is valid, but its source has no room for it now. */
  public boolean mustWait(SignedTransaction signed, Source source) {
    return lacksRoom(signed, source) && checkWithoutRoom(signed, source) instanceof Check.Applies;
  }

  private boolean lacksRoom(SignedTransaction signed, Source source) {
    return signed.isTransfer() && !capacity.hasRoom(source.share());
  }

  private Check refuseWithoutRoom(SignedTransaction signed, Source source, Check check) {
    return check instanceof Check.Applies && lacksRoom(signed, source)
        ? new Check.Refused(LedgerRejections.NO_ROOM)
        : check;
  }

  private Check checkWithoutRoom(SignedTransaction signed, Source source) {
    Transaction transaction = signed.transaction();
    SenderQueue queue = queueOf(transaction.sender());
    Optional<PooledTransaction> twin = queue.at(transaction.sequence());
    if (twin.isPresent() && transaction.chain().equals(next.chain())) {
      return twin.get().signed().transaction().equals(transaction)
          ? new Check.Known()
          : new Check.Refused(LedgerRejections.sequenceTaken(transaction.sequence()));
    }
    Account account = queue.accountAfterPending(state.account(transaction.sender()));
    Optional<Rejection> refused =
        TransactionRules.checkChainSizeAndSequence(signed, signed.size(), next.chain(), account);
    if (refused.isEmpty()) {
      refused = capacity.checkSender(!signed.isTransfer(), queue);
    }
    if (refused.isEmpty()) {
      refused = checkPayload(transaction, account, source);
    }
    return refused.isEmpty()
        ? new Check.Applies(next.committee())
        : new Check.Refused(refused.get());
  }

  private Optional<Rejection> checkPayload(
      Transaction transaction, Account account, Source source) {
    if (transaction.payload() instanceof Payload.TransferPublic transfer) {
      Optional<Rejection> refused =
          transfer.idempotent()
              ? checkNonce(transaction.sender(), transfer.nonce())
              : Optional.empty();
      if (refused.isEmpty()) {
        refused = checkExpiry(transfer, source);
      }
      if (refused.isEmpty()) {
        refused = TransactionRules.checkFeeAndBalance(account, transfer, worstCaseFee(transfer));
      }
      return refused.isEmpty() ? checkRecipientOverflow(transaction) : refused;
    }
    return evaluateGovernance(transaction) instanceof GovernanceOutcome.Refused refused
        ? Optional.of(refused.rejection())
        : Optional.empty();
  }

  /** Checks that no executed or pending idempotent transfer of this sender has the nonce. */
  public Optional<Rejection> checkNonce(PublicKey sender, Bytes nonce) {
    return state
        .receipt(sender, nonce)
        .map(LedgerRejections::nonceUsed)
        .or(
            () ->
                conditional
                    .findByNonce(sender, nonce)
                    .map(first -> LedgerRejections.noncePending(first.id())));
  }

  /**
   * Runs after the check of the sequence number, so an executed transfer never counts as expired.
   */
  private Optional<Rejection> checkExpiry(Payload.TransferPublic transfer, Source source) {
    if (transfer.isExpiredAt(next.height())) {
      return Optional.of(LedgerRejections.expired(transfer.lastValidHeight()));
    }
    long least = next.height() + MIN_VALID_BLOCKS - 1;
    return transfer.isExpiredAt(least) && !source.isTrusted()
        ? Optional.of(LedgerRejections.expiresTooSoon(transfer.lastValidHeight(), least))
        : Optional.empty();
  }

  /**
   * Checks that a transfer does not overflow the recipient's balance, which may have grown since
   * the transfer arrived.
   */
  private Optional<Rejection> checkRecipientOverflow(Transaction transaction) {
    return transaction.payload() instanceof Payload.TransferPublic transfer
            && !transfer.recipient().equals(transaction.sender())
        ? TransactionRules.checkOverflow(state.account(transfer.recipient()), transfer.amount())
        : Optional.empty();
  }

  /**
   * Returns the most that a transfer can cost in fees. A pending transfer may create the
   * recipient's account first, but that one may never be included. Accounts are never deleted, so
   * the fee can only fall while the parameters stay.
   */
  private long worstCaseFee(Payload.TransferPublic transfer) {
    boolean newAccount = state.findAccount(transfer.recipient()).isEmpty();
    return transfer.fee(next.parameters(), newAccount);
  }

  /**
   * Checks a transaction that a sentry passes on unstored. The sentry lacks its sender's pending
   * ones, so a number that is ahead passes. If only a block that it lacks has funded the sender,
   * the transfer passes when it is repeated.
   */
  public Check checkForValidator(SignedTransaction signed) {
    Transaction transaction = signed.transaction();
    Account account = state.account(transaction.sender());
    Optional<Rejection> refused = Optional.empty();
    if (transaction.sequence() < account.nextSequence()) {
      refused =
          Optional.of(
              LedgerRejections.wrongSequence(
                  transaction.sender(), transaction.sequence(), account.nextSequence()));
    } else if (transaction.payload() instanceof Payload.TransferPublic transfer) {
      refused =
          transfer.isExpiredAt(next.height())
              ? Optional.of(LedgerRejections.expired(transfer.lastValidHeight()))
              : TransactionRules.checkFeeAndBalance(
                  account, transfer, transfer.fee(next.parameters(), false));
    }
    return refused
        .<Check>map(Check.Refused::new)
        .orElseGet(() -> new Check.Applies(next.committee()));
  }

  /**
   * Checks a batch without running {@link CostlyCheck}s or changing the mempool. Each transaction
   * is checked as if the valid ones before it had been added.
   */
  public List<Check> check(List<SignedTransaction> batch, Source source) {
    GovernanceState before = governance;
    List<Check> checks = new ArrayList<>();
    List<PooledTransaction> held = new ArrayList<>();
    boolean interact = mayAffectEachOther(batch);
    for (SignedTransaction signed : batch) {
      Check check = check(signed, source);
      checks.add(check);
      if (interact && check instanceof Check.Applies && checks.size() < batch.size()) {
        held.add(insert(signed, source));
      }
    }
    held.reversed().forEach(one -> removeFrom(one.signed())); // undo: each is its sender's last
    governance = before;
    return List.copyOf(checks);
  }

  /** Transfers of different senders compete only for room, which adding them checks again. */
  private static boolean mayAffectEachOther(List<SignedTransaction> batch) {
    Set<PublicKey> senders = new LinkedHashSet<>(2 * batch.size());
    for (SignedTransaction signed : batch) {
      if (!signed.isTransfer() || !senders.add(signed.transaction().sender())) {
        return true;
      }
    }
    return false;
  }

  /** Checks a transaction, including its signature, and adds it if it is valid. */
  public Check add(SignedTransaction signed, Source source, SignatureVerifier verifier) {
    Check check = check(signed, source);
    if (!(check instanceof Check.Applies)) {
      return check;
    }
    for (CostlyCheck step : CostlyCheck.of(signed, next.committee())) {
      Optional<Rejection> invalid = step.run(verifier);
      if (invalid.isPresent()) {
        return new Check.Refused(invalid.get());
      }
    }
    return addVerified(signed, source);
  }

  /** Adds a transaction that has passed its {@link CostlyCheck}s, if it applies and has room. */
  public Check addVerified(SignedTransaction signed, Source source) {
    Check check = refuseWithoutRoom(signed, source, checkWithoutRoom(signed, source));
    if (!(check instanceof Check.Applies)) {
      return check;
    }
    Optional<Rejection> hopeless = checkApprovalPossible(signed.transaction());
    if (hopeless.isPresent()) {
      return new Check.Refused(hopeless.get());
    }
    insert(signed, source);
    return check;
  }

  /**
   * Refuses a proposal that this committee cannot approve. That is no {@link CostlyCheck}, because
   * an honest peer may still have another committee. It need not be repeated: scheduling a
   * validator change drops every pending proposal.
   */
  private Optional<Rejection> checkApprovalPossible(Transaction transaction) {
    return transaction.payload() instanceof Payload.SubmitProposal(ProposalTerms terms)
        ? ProposalRules.checkApprovalPossible(terms, next.committee())
            .or(() -> ProposalRules.checkIdentities(terms, next.committee()))
        : Optional.empty();
  }

  private PooledTransaction insert(SignedTransaction signed, Source source) {
    long cost =
        signed.transaction().payload() instanceof Payload.TransferPublic transfer
            ? transfer.amount() + worstCaseFee(transfer)
            : 0;
    var one = new PooledTransaction(signed, signed.size(), cost, source.share(), arrivals++);
    queues.computeIfAbsent(signed.transaction().sender(), key -> new SenderQueue()).add(one);
    capacity.onAdded(one);
    conditional.add(signed);
    if (one.isGovernance()) {
      governing.add(one);
      applyGovernance(one);
    }
    return one;
  }

  /**
   * Updates the mempool after a new block. It drops the transactions that the block included and
   * those that are no longer valid.
   */
  public void recheckAfterBlock(
      ChainState after, BlockContext context, List<SignedTransaction> included) {
    boolean hasNewParameters = !context.parameters().equals(next.parameters());
    state = after;
    next = context;
    capacity.setCommitteeSize(next.committee().size());
    Map<PublicKey, SenderQueue> served = new LinkedHashMap<>(2 * included.size());
    for (SignedTransaction signed : included) {
      Transaction used = signed.transaction();
      SenderQueue queue = queues.get(used.sender());
      if (queue != null) {
        served.put(used.sender(), queue);
        Optional<PooledTransaction> pending = queue.at(used.sequence());
        if (pending.isPresent() && !pending.get().signed().id().equals(used.id())) {
          dropped.accept(pending.get().signed(), DropReasons.SEQUENCE_USED);
        }
      }
    }
    served.forEach(this::removeUsedAndUnfunded);
    included.forEach(this::dropWithSameNonce);
    for (SignedTransaction late : conditional.expiredAt(next.height())) {
      dropFrom(late, LedgerRejections.expired(late.transaction().lastValidHeight()));
    }
    if (hasNewParameters) {
      List.copyOf(queues.keySet()).forEach(this::recheckWithNewFees);
    }
    recheckPendingGovernance();
  }

  /** Reserves the new fees for a sender's transfers, and drops them from the first that fails. */
  private void recheckWithNewFees(PublicKey sender) {
    Account left = state.account(sender);
    for (PooledTransaction one : List.copyOf(queueOf(sender).waiting())) {
      if (one.signed().transaction().payload() instanceof Payload.TransferPublic transfer) {
        long fee = worstCaseFee(transfer);
        Optional<Rejection> refused = TransactionRules.checkFeeAndBalance(left, transfer, fee);
        if (refused.isPresent()) {
          dropFrom(one.signed(), refused.get());
          return;
        }
        PooledTransaction priced = one.withCost(transfer.amount() + fee);
        queueOf(sender).replace(one, priced);
        left = new Account(left.balance() - priced.cost(), left.nextSequence());
      }
    }
  }

  /** Drops the pending transfer, if any, that the receipt of an executed transfer rules out. */
  private void dropWithSameNonce(SignedTransaction executed) {
    if (executed.transaction().payload() instanceof Payload.TransferPublic transfer
        && transfer.idempotent()) {
      PublicKey sender = executed.transaction().sender();
      conditional
          .findByNonce(sender, transfer.nonce())
          .ifPresent(
              repeat -> dropFrom(repeat, checkNonce(sender, transfer.nonce()).orElseThrow()));
    }
  }

  private void removeUsedAndUnfunded(PublicKey sender, SenderQueue queue) {
    Account account = state.account(sender);
    List<PooledTransaction> gone = queue.removeUsedAndUnfunded(account);
    removeFromIndexes(sender, gone);
    if (queue.size() > 0) {
      queues.putLast(sender, queue);
    }
    for (PooledTransaction one : gone) {
      if (one.sequence() >= account.nextSequence()) {
        dropped.accept(one.signed(), DropReasons.NOT_COVERED);
      }
    }
  }

  /** Drops a pending transaction and the later ones of its sender, which depend on it. */
  public void drop(SignedTransaction signed, Rejection reason) {
    int before = governing.size();
    dropFrom(signed, reason);
    if (governing.size() < before) {
      recheckPendingGovernance();
    }
  }

  public void dropAll(Rejection reason) {
    for (PublicKey sender : List.copyOf(queues.keySet())) {
      List<PooledTransaction> gone = queueOf(sender).removeFrom(0);
      removeFromIndexes(sender, gone);
      gone.forEach(one -> dropped.accept(one.signed(), reason));
    }
    governance = governanceAtBlockStart();
  }

  /** Returns the transactions to offer for the next block, as {@link Candidates} chooses them. */
  public List<SignedTransaction> selectForNextBlock() {
    Map<SignedTransaction, Rejection> doomed = new LinkedHashMap<>();
    List<SignedTransaction> chosen =
        Candidates.choose(
            queues.values(),
            next.parameters().maxBlockBytes(),
            one -> {
              Optional<Rejection> overflow = checkRecipientOverflow(one.signed().transaction());
              overflow.ifPresent(reason -> doomed.put(one.signed(), reason));
              return overflow.isEmpty();
            });
    doomed.forEach(this::dropFrom);
    return chosen;
  }

  /** Returns a sender's last pending transaction. */
  public Optional<SignedTransaction> lastPendingOf(PublicKey sender) {
    return queueOf(sender).last().map(PooledTransaction::signed);
  }

  /**
   * Applies the pending governance transactions to a new copy of the governance state, and drops
   * those that are no longer valid.
   */
  private void recheckPendingGovernance() {
    governance = governanceAtBlockStart();
    for (PooledTransaction one : List.copyOf(governing)) {
      if (governing.contains(one)) {
        applyGovernance(one).ifPresent(reason -> dropFrom(one.signed(), reason));
      }
    }
  }

  /**
   * Applies a pending governance transaction to the mempool's own copy of the governance state.
   * Returns the rejection if the transaction is no longer valid.
   */
  private Optional<Rejection> applyGovernance(PooledTransaction one) {
    return switch (evaluateGovernance(one.signed().transaction())) {
      case GovernanceOutcome.Refused refused -> Optional.of(refused.rejection());
      case GovernanceOutcome.Accepted accepted -> {
        governance = accepted.state();
        yield Optional.empty();
      }
    };
  }

  /** Applies a governance transaction without repeating or anticipating its costly checks. */
  private GovernanceOutcome evaluateGovernance(Transaction transaction) {
    return transaction.payload() instanceof Payload.SubmitProposal(ProposalTerms terms)
        ? Governance.submitWithoutCheckingTerms(
            next.governance(), governance, transaction.sender(), transaction.sequence(), terms)
        : TransactionRules.applyGovernance(next.governance(), governance, transaction);
  }

  private GovernanceState governanceAtBlockStart() {
    return TransactionRules.governanceAtBlockStart(next, state.governance());
  }

  private SenderQueue queueOf(PublicKey sender) {
    SenderQueue queue = queues.get(sender);
    return queue == null ? new SenderQueue() : queue;
  }

  private void dropFrom(SignedTransaction first, Rejection reason) {
    for (PooledTransaction one : removeFrom(first)) {
      boolean later = one.sequence() > first.transaction().sequence();
      dropped.accept(one.signed(), later ? DropReasons.EARLIER_DROPPED : reason);
    }
  }

  /** Removes and returns a transaction and the later ones of its sender. */
  private List<PooledTransaction> removeFrom(SignedTransaction first) {
    PublicKey sender = first.transaction().sender();
    List<PooledTransaction> gone = queueOf(sender).removeFrom(first.transaction().sequence());
    removeFromIndexes(sender, gone);
    return gone;
  }

  private void removeFromIndexes(PublicKey sender, List<PooledTransaction> gone) {
    for (PooledTransaction one : gone) {
      capacity.onRemoved(one);
      conditional.remove(one.signed());
      if (one.isGovernance()) {
        governing.remove(one);
      }
    }
    if (queueOf(sender).size() == 0) {
      queues.remove(sender);
    }
  }
}
