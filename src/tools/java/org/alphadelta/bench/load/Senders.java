package org.alphadelta.bench.load;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.storage.leveldb.NativeLibrary;

/**
 * The sending accounts of a benchmark. Each account has at most one transfer in flight. An account
 * always sends to the same node, so that the node knows the account's earlier transfers.
 * Thread-safe.
 */
public final class Senders {
  /**
   * The size of each signed transfer, which a memo pads. It is random, so that no store can
   * compress it.
   */
  public static final int BYTES = 256;

  private final ChainId chain;
  private final List<KeyPair> accounts;
  private final List<PublicKey> recipients;
  private final long[] sequences;
  private final List<Deque<Integer>> idle = new ArrayList<>();

  /** The next transfers of each account that are signed already, in advance or before a refusal. */
  private final Map<Integer, Deque<SignedTransaction>> signed = new HashMap<>();

  /** The size of the memo, by the number of leading zeros of the sequence, whose encoding grows. */
  private final Map<Integer, Integer> memos = new ConcurrentHashMap<>();

  private int active;
  private int cursor;

  /** A signed transfer, with the index of its account and of the node that it is sent to. */
  public record Transfer(int account, int node, SignedTransaction signed) {}

  public Senders(ChainId chain, List<KeyPair> accounts, int nodes) {
    this(chain, accounts, padded(accounts, accounts.size()), nodes);
  }

  public Senders(ChainId chain, List<KeyPair> accounts, List<PublicKey> recipients, int nodes) {
    NativeLibrary.unpack(Ed25519::loadNative); // Signing competes with the nodes for the CPU.
    this.chain = chain;
    this.accounts = List.copyOf(accounts);
    this.recipients = List.copyOf(recipients);
    this.sequences = new long[accounts.size()];
    for (int node = 0; node < nodes; node++) {
      idle.add(new ArrayDeque<>());
    }
    limitActiveAccounts(accounts.size());
  }

  /** Lets at most so many accounts send. No transfer may be in flight. */
  public synchronized void limitActiveAccounts(int most) {
    int count = Math.min(most, accounts.size());
    if (count != active) {
      active = count;
      idle.forEach(Deque::clear);
      for (int account = 0; account < count; account++) {
        idle.get(account % idle.size()).add(account);
      }
    }
  }

  /**
   * Signs about so many of the next transfers now, because signing takes CPU time from the nodes.
   * No transfer may be in flight.
   */
  public synchronized void signAhead(int count) {
    int each = Math.ceilDiv(count, active);
    Map<Integer, Deque<SignedTransaction>> due = new HashMap<>();
    idle.stream()
        .flatMap(node -> node.stream().limit(count / idle.size()))
        .forEach(account -> due.put(account, presignedQueue(account)));
    due.entrySet().parallelStream()
        .forEach(
            entry -> {
              Deque<SignedTransaction> ready = entry.getValue();
              while (ready.size() < each) {
                ready.add(sign(entry.getKey(), sequences[entry.getKey()] + ready.size()));
              }
            });
  }

  private Deque<SignedTransaction> presignedQueue(int account) {
    return signed.computeIfAbsent(account, any -> new ArrayDeque<>(1));
  }

  public List<PublicKey> recipients() {
    return recipients;
  }

  public ChainId chain() {
    return chain;
  }

  /**
   * Returns {@code count} accounts: those of the senders, and then some that nobody can sign for.
   */
  public static List<PublicKey> padded(List<KeyPair> senders, int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> i < senders.size() ? senders.get(i).publicKey() : BenchChain.accountKey(i))
        .toList();
  }

  /** Returns deterministic account keys, the same in every run. */
  public static List<KeyPair> accounts(int count) {
    return IntStream.range(0, count)
        .parallel()
        .mapToObj(i -> KeyPair.ofSeed(Sha256.plain(Bytes.utf8("sender " + i)).bytes()))
        .toList();
  }

  /**
   * Returns a signed transfer. Successive transfers go to the nodes in round-robin order. Returns
   * empty if every account already has a transfer in flight.
   */
  public synchronized Optional<Transfer> nextTransfer() {
    for (int tried = 0; tried < idle.size(); tried++) {
      cursor = (cursor + 1) % idle.size();
      Optional<Transfer> next = nextTransfer(cursor);
      if (next.isPresent()) {
        return next;
      }
    }
    return Optional.empty();
  }

  /** Returns a signed transfer for this node, unless all its accounts have one in flight. */
  synchronized Optional<Transfer> nextTransfer(int node) {
    Integer account = idle.get(node).poll();
    if (account == null) {
      return Optional.empty();
    }
    SignedTransaction ready = presignedQueue(account).poll();
    return Optional.of(
        new Transfer(account, node, ready == null ? sign(account, sequences[account]) : ready));
  }

  /**
   * Returns transfer {@code number}, counted from 0, of an endless series in which the accounts
   * send in round-robin order. The series is independent of {@link #nextTransfer}.
   */
  public SignedTransaction signNthTransfer(long number) {
    return sign((int) (number % accounts.size()), number / accounts.size());
  }

  private SignedTransaction sign(int account, long sequence) {
    int memo =
        memos.computeIfAbsent(Long.numberOfLeadingZeros(sequence), zeros -> memoBytes(sequence));
    return SignedTransaction.sign(buildTransfer(account, sequence, memo), accounts.get(account));
  }

  private int memoBytes(long sequence) {
    int memo = BYTES - size(buildTransfer(0, sequence, 0));
    while (size(buildTransfer(0, sequence, memo)) > BYTES) {
      memo--;
    }
    return memo;
  }

  private static int size(Transaction transaction) {
    return new SignedTransaction(transaction, BenchChain.NONE).canonical().length();
  }

  private Transaction buildTransfer(int account, long sequence, int memoBytes) {
    SplittableRandom random = new SplittableRandom(sequence * accounts.size() + account);
    PublicKey recipient = recipients.get(random.nextInt(recipients.size()));
    byte[] memo = new byte[memoBytes];
    random.nextBytes(memo);
    return new Transaction(
        chain,
        accounts.get(account).publicKey(),
        sequence,
        new Payload.TransferPublic(recipient, 1, Bytes.of(memo)));
  }

  /** Records that a transfer has been committed, so that its account is free to send again. */
  public synchronized void onCommitted(Transfer transfer) {
    sequences[transfer.account()]++;
    idle.get(transfer.node()).addLast(transfer.account());
  }

  /**
   * Keeps a transfer that was refused or not sent, so that it can be sent later. {@link
   * #nextTransfer} returns this transfer again when it is the same node's turn.
   */
  public synchronized void requeue(Transfer transfer) {
    presignedQueue(transfer.account()).addFirst(transfer.signed());
    idle.get(transfer.node()).addFirst(transfer.account());
  }
}
