package org.alphadelta.chaos.check;

import com.google.common.collect.Maps;
import com.google.common.math.LongMath;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * The accounts of one chain at every height, by the checker's own arithmetic. No rule of the node
 * is called here, so that a bug in such a rule cannot hide itself. Not thread-safe.
 */
public final class Books {
  /** A reason why a block may not hold a transfer. The label is the code of a node's refusal. */
  public enum Defect implements Labeled {
    WRONG_CHAIN,
    BAD_SIGNATURE,
    WRONG_SEQUENCE,
    TRANSACTION_EXPIRED,
    NONCE_USED,
    FEE_ABOVE_LIMIT,
    INSUFFICIENT_BALANCE
  }

  /** An account after a block. */
  public record Holding(long credits, long nextSequence) {
    private static final Holding NONE = new Holding(0, 0);
  }

  private record Payment(PublicKey sender, Bytes nonce) {}

  private final ObservedChain chain;
  private final SignatureVerifier verifier;

  /** Each account, by the heights at which it has changed. */
  private final Map<PublicKey, NavigableMap<Long, Holding>> accounts = new HashMap<>();

  /** The height of each idempotent transfer. An inherited one is at 0. */
  private final Map<Payment, Long> paid = new HashMap<>();

  private final Map<Hash, Long> heights = new HashMap<>();
  private final Map<Hash, Set<Defect>> breaches = new HashMap<>();
  private long height;
  private long lastCounting = Long.MAX_VALUE;

  /** Opens the books at the genesis. Those of a predecessor must have reached their last block. */
  Books(ObservedChain chain, RunFacts run) {
    this.chain = chain;
    this.verifier = run.verifier();
    GenesisParameters genesis = chain.genesis().parameters();
    if (genesis.inherits() || genesis.relaunchSourceBlock().isPresent()) {
      Books old = run.books(chain.name().previous().orElseThrow()).orElseThrow();
      long last =
          genesis.relaunchSourceBlock().map(from -> from.block().height()).orElse(old.lastCounting);
      old.accountsAtHeight(last).forEach(this::putAccount);
      Maps.filterValues(old.paid, at -> at <= last).keySet().forEach(one -> paid.put(one, 0L));
    }
    genesis.accounts().forEach(one -> putAccount(one.owner(), new Holding(one.balance(), 0)));
  }

  void execute(Block block) {
    height = block.height();
    for (SignedTransaction signed : block.transactions()) {
      PublicKey sender = signed.transaction().sender();
      Set<Defect> defects = findTransactionDefects(signed, height, height);
      if (!defects.isEmpty()) {
        breaches.put(signed.id(), defects);
      }
      heights.put(signed.id(), height);
      if (signed.transaction().payload() instanceof TransferPublic transfer) {
        adjustAccount(sender, -transfer.amount() - fee(transfer, height, height), 1);
        adjustAccount(transfer.recipient(), transfer.amount(), 0);
        if (transfer.idempotent()) {
          paid.putIfAbsent(new Payment(sender, transfer.nonce()), height);
        }
      } else {
        adjustAccount(sender, 0, 1);
      }
    }
    if (block.header().upgrade().isPresent()) {
      lastCounting = Math.min(lastCounting, height);
    }
  }

  private void adjustAccount(PublicKey owner, long credits, long sequences) {
    Holding before = account(owner);
    putAccount(owner, new Holding(before.credits() + credits, before.nextSequence() + sequences));
  }

  private void putAccount(PublicKey owner, Holding holding) {
    accounts.computeIfAbsent(owner, first -> new TreeMap<>()).put(height, holding);
  }

  public ChainId chainId() {
    return chain.id();
  }

  /** Returns the height of the newest final block. A node may be ahead of it, or behind. */
  public long height() {
    return height;
  }

  /** Returns the keys of the validators of the next block. */
  public List<PublicKey> validators() {
    return chain.committee(height + 1).keys();
  }

  /** Returns an account after the newest block. A missing account has no credits. */
  public Holding account(PublicKey owner) {
    return account(owner, height);
  }

  public Holding account(PublicKey owner, long after) {
    return findAccount(owner, after).orElse(Holding.NONE);
  }

  private Optional<Holding> findAccount(PublicKey owner, long after) {
    return Optional.ofNullable(accounts.get(owner))
        .map(past -> past.floorEntry(after))
        .map(Map.Entry::getValue);
  }

  public Map<PublicKey, Holding> accountsAtHeight(long after) {
    Map<PublicKey, Holding> all = new HashMap<>();
    accounts
        .keySet()
        .forEach(owner -> findAccount(owner, after).ifPresent(one -> all.put(owner, one)));
    return all;
  }

  /** Returns the height of the final block that holds a transaction. */
  public Optional<Long> heightOf(Hash transaction) {
    return Optional.ofNullable(heights.get(transaction));
  }

  public boolean isAfterSplit(long block) {
    return block > lastCounting;
  }

  /** Returns the defects that a transaction had when a block took it. */
  public Set<Defect> defectsWhenIncluded(Hash transaction) {
    return breaches.getOrDefault(transaction, Set.of());
  }

  /** Returns the fee of a transfer in the next block, in credits. */
  public long fee(TransferPublic transfer) {
    return fee(transfer, height, height + 1);
  }

  /** Returns the fee with the accounts after one block and the parameters of another. */
  public long fee(TransferPublic transfer, long after, long block) {
    ChainParameters fees = chain.parameters(block);
    int entries =
        (findAccount(transfer.recipient(), after).isEmpty() ? 1 : 0)
            + (transfer.idempotent() ? 1 : 0);
    return LongMath.saturatedAdd(
        LongMath.saturatedAdd(
            fees.transferFee(),
            LongMath.saturatedMultiply(fees.memoByteFee(), transfer.memo().length())),
        LongMath.saturatedMultiply(fees.newAccountFee(), entries));
  }

  /** Returns why a transaction cannot be the first of the block that follows a height. */
  public Set<Defect> findTransactionDefects(SignedTransaction signed, long after) {
    return findTransactionDefects(signed, after, after + 1);
  }

  private Set<Defect> findTransactionDefects(SignedTransaction signed, long after, long block) {
    Transaction sent = signed.transaction();
    Holding sender = account(sent.sender(), after);
    Map<Defect, Boolean> has = new EnumMap<>(Defect.class);
    has.put(Defect.WRONG_CHAIN, !sent.chain().equals(chainId()));
    has.put(
        Defect.BAD_SIGNATURE,
        !verifier.verify(sent.sender(), sent.signingBytes(), signed.signature()));
    has.put(Defect.WRONG_SEQUENCE, sent.sequence() != sender.nextSequence());
    if (sent.payload() instanceof TransferPublic transfer) {
      long fee = fee(transfer, after, block);
      long paidAt = paid.getOrDefault(new Payment(sent.sender(), transfer.nonce()), Long.MAX_VALUE);
      has.put(
          Defect.TRANSACTION_EXPIRED,
          transfer.lastValidHeight() > 0 && transfer.lastValidHeight() < block);
      has.put(Defect.NONCE_USED, transfer.idempotent() && paidAt <= after);
      has.put(Defect.FEE_ABOVE_LIMIT, fee > transfer.maxFee());
      has.put(Defect.INSUFFICIENT_BALANCE, sender.credits() - fee < transfer.amount());
    }
    has.values().removeIf(found -> !found);
    return has.keySet();
  }
}
