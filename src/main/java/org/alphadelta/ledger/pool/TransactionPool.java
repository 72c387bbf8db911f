package org.alphadelta.ledger.pool;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.governance.GovernanceOutcome;
import org.alphadelta.governance.GovernanceState;
import org.alphadelta.ledger.Account;
import org.alphadelta.ledger.BlockContext;
import org.alphadelta.ledger.BlockLimits;
import org.alphadelta.ledger.ChainState;
import org.alphadelta.ledger.LedgerRejections;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.Transaction;
import org.alphadelta.ledger.TransactionRules;

/**
 * One chain's transactions that wait for a block, each checked against the state that those before
 * it lead to. Confined to one thread.
 *
 * <p>A new transaction costs one signature and O(log n), whatever waits; a new block costs what it
 * holds. That works because a sender's queue is an unbroken line that its balance covers ({@link
 * SenderQueue}); money that is on its way to the sender counts once it is in a block. Only
 * governance, which has little room and depends on what others do, is judged again after each
 * block.
 */
public final class TransactionPool {
  /** Whoever brought a transaction: a peer by name, or a port of this node. */
  public record Source(String name, boolean member) {}

  /** Result of the checks that need no signature. */
  public sealed interface Check {
    /** It applies after what waits, if its signature is valid. */
    record Applies() implements Check {}

    /** It waits already. */
    record Known() implements Check {}

    record Refused(Rejection rejection) implements Check {}
  }

  private final PoolCapacity room;
  private final Map<PublicKey, SenderQueue> queues = new LinkedHashMap<>();

  /** What waits of governance, in the order in which it came. */
  private final Set<PooledTransaction> governing = new LinkedHashSet<>();

  private ChainState state;
  private BlockContext next;

  /** After everything that waits. */
  private GovernanceState governance;

  /**
   * @param most transfers that may wait
   * @param next context of the next block on this state
   */
  public TransactionPool(int most, ChainState state, BlockContext next) {
    this.room = new PoolCapacity(most);
    this.state = state;
    this.next = next;
    this.governance = opening();
  }

  /** How many transactions wait. */
  public int size() {
    return room.taken();
  }

  /** The sequence number that a sender's next transaction must carry. */
  public long nextSequence(PublicKey sender) {
    return queue(sender).after(state.account(sender)).nextSequence();
  }

  /** Everything but the signature. */
  public Check check(SignedTransaction signed, Source source) {
    Transaction transaction = signed.transaction();
    SenderQueue queue = queue(transaction.sender());
    Optional<PooledTransaction> twin =
        transaction.chain().equals(next.chain())
            ? queue.at(transaction.sequence())
            : Optional.empty();
    if (twin.isPresent()) {
      return twin.get().signed().transaction().equals(transaction)
          ? new Check.Known()
          : new Check.Refused(LedgerRejections.sequenceTaken(transaction.sequence()));
    }
    Account account = queue.after(state.account(transaction.sender()));
    return TransactionRules.checkForm(signed, signed.canonical().length(), next.chain(), account)
        .or(() -> room.check(PooledTransaction.governs(transaction), queue, source))
        .or(() -> checkPayload(transaction, account))
        .<Check>map(Check.Refused::new)
        .orElseGet(Check.Applies::new);
  }

  private Optional<Rejection> checkPayload(Transaction transaction, Account account) {
    if (transaction.payload() instanceof Payload.TransferPublic transfer) {
      return TransactionRules.checkCovered(account, transfer, fee())
          .or(() -> checkRecipient(transaction));
    }
    return TransactionRules.govern(next.governance(), governance, transaction)
            instanceof GovernanceOutcome.Refused refused
        ? Optional.of(refused.rejection())
        : Optional.empty();
  }

  /** A recipient may have become too rich since the transaction came. */
  private Optional<Rejection> checkRecipient(Transaction transaction) {
    return transaction.payload()
                instanceof Payload.TransferPublic(PublicKey to, long amount, var memo)
            && !to.equals(transaction.sender())
        ? TransactionRules.checkOverflow(state.account(to), amount)
        : Optional.empty();
  }

  private long fee() {
    return next.parameters().transferFee();
  }

  /**
   * Everything but the signatures of transactions that came together, each after those before it.
   * The pool does not change.
   */
  public List<Check> check(List<SignedTransaction> batch, Source source) {
    GovernanceState before = governance;
    List<Check> checks = new ArrayList<>();
    List<PooledTransaction> held = new ArrayList<>();
    for (SignedTransaction signed : batch) {
      Check check = check(signed, source);
      checks.add(check);
      if (check instanceof Check.Applies && checks.size() < batch.size()) {
        held.add(hold(signed, source));
      }
    }
    held.reversed().forEach(this::cut); // each is the last of its sender
    governance = before;
    return List.copyOf(checks);
  }

  /** Checks everything, and holds the transaction if it applies. */
  public Check add(SignedTransaction signed, Source source, SignatureVerifier verifier) {
    Check check = check(signed, source);
    if (!(check instanceof Check.Applies)) {
      return check;
    }
    if (!signed.verify(verifier)) {
      return new Check.Refused(LedgerRejections.badSignature(signed.transaction().sender()));
    }
    hold(signed, source);
    return check;
  }

  private PooledTransaction hold(SignedTransaction signed, Source source) {
    long cost =
        signed.transaction().payload() instanceof Payload.TransferPublic transfer
            ? transfer.amount() + fee()
            : 0;
    PooledTransaction one =
        new PooledTransaction(signed, signed.canonical().length(), cost, source);
    queues.computeIfAbsent(signed.transaction().sender(), key -> new SenderQueue()).add(one);
    room.added(one);
    if (one.governs()) {
      governing.add(one);
      govern(one);
    }
    return one;
  }

  /** A new state, after a block with these transactions. */
  public void advance(ChainState after, BlockContext context, List<SignedTransaction> included) {
    state = after;
    next = context;
    included.stream()
        .map(signed -> signed.transaction().sender())
        .distinct()
        .forEach(sender -> removed(sender, queue(sender).settle(state.account(sender))));
    governance = opening();
    for (PooledTransaction one : List.copyOf(governing)) {
      if (governing.contains(one) && !govern(one)) {
        cut(one);
      }
    }
  }

  /**
   * What the next block may hold, in the order to try it: senders take turns, those with governance
   * first.
   */
  public List<SignedTransaction> candidates() {
    Set<PublicKey> senders = new LinkedHashSet<>();
    governing.forEach(one -> senders.add(one.signed().transaction().sender()));
    senders.addAll(queues.keySet());
    Deque<Iterator<PooledTransaction>> turns = new ArrayDeque<>();
    senders.forEach(sender -> turns.add(queue(sender).waiting().iterator()));
    List<SignedTransaction> chosen = new ArrayList<>();
    List<PooledTransaction> doomed = new ArrayList<>();
    long bytes = 0;
    while (!turns.isEmpty() && chosen.size() < BlockLimits.MAX_TRANSACTIONS) {
      Iterator<PooledTransaction> own = turns.removeFirst();
      PooledTransaction one = own.next();
      if (checkRecipient(one.signed().transaction()).isPresent()) {
        doomed.add(one);
      } else if (bytes + one.size() <= BlockLimits.MAX_TRANSACTION_BYTES_TOTAL) {
        bytes += one.size();
        chosen.add(one.signed());
        if (own.hasNext()) {
          turns.addLast(own);
        }
      }
    }
    doomed.forEach(this::cut);
    return List.copyOf(chosen);
  }

  /** Applies governance that waits; false when it no longer applies. */
  private boolean govern(PooledTransaction one) {
    return switch (TransactionRules.govern(
        next.governance(), governance, one.signed().transaction())) {
      case GovernanceOutcome.Refused refused -> false;
      case GovernanceOutcome.Accepted accepted -> {
        governance = accepted.state();
        yield true;
      }
    };
  }

  private GovernanceState opening() {
    return TransactionRules.opening(next, state.governance());
  }

  private SenderQueue queue(PublicKey sender) {
    return queues.getOrDefault(sender, new SenderQueue());
  }

  private void cut(PooledTransaction one) {
    PublicKey sender = one.signed().transaction().sender();
    removed(sender, queue(sender).cut(one.sequence()));
  }

  private void removed(PublicKey sender, List<PooledTransaction> gone) {
    gone.forEach(room::removed);
    gone.forEach(governing::remove);
    if (queue(sender).size() == 0) {
      queues.remove(sender);
    }
  }
}
