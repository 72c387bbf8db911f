package org.alphadelta.chaos.flood;

import com.google.common.base.Suppliers;
import com.google.common.collect.Lists;
import com.google.common.math.LongMath;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.node.api.routes.BatchBody;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.Limits;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * Creates the transfers for transaction floods. The senders are funded accounts outside the
 * committee. Each flood uses accounts that no earlier flood has used, until all accounts have had a
 * turn.
 */
final class FloodTransactions {
  /** Other floods sign statements and proposals with these keys. */
  private static final int MIN_ACCOUNTS = 400;

  /** Five kinds of flood take one account for each attack. */
  private static final int SINGLE_SENDERS = 5;

  /** The number of transfers in each of the {@link #validBatches}. */
  static final int VALID_BATCH = 4;

  private static final int QUEUE = 2_000;
  private static final int SENDERS = 40;
  private static final int FAR = 1_000;

  private final FloodTarget target;
  private final boolean funded;
  private final List<KeyPair> accounts;
  private int used;

  /**
   * Unless the accounts are {@code funded}, each flood begins with the attacker paying for them.
   */
  FloodTransactions(FloodTarget target, List<KeyPair> accounts, boolean funded) {
    this.target = target;
    this.funded = funded;
    this.accounts = accounts;
  }

  /**
   * Returns how many accounts suffice to run every kind this often. An account that has sent before
   * would have its transfers refused unchecked.
   */
  static int countAccountsNeeded(int attacksPerKind) {
    return Math.max(MIN_ACCOUNTS, attacksPerKind * (SENDERS + SINGLE_SENDERS));
  }

  /** Returns keys that are derived when they are first used. */
  static List<KeyPair> deriveKeys(long seed, int count) {
    Random random = new Random(seed);
    List<Supplier<KeyPair>> accounts = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      byte[] bytes = new byte[KeyPair.SEED_LENGTH];
      random.nextBytes(bytes);
      accounts.add(Suppliers.memoize(() -> KeyPair.ofSeed(Bytes.of(bytes))));
    }
    return Lists.transform(accounts, Supplier::get);
  }

  private KeyPair takeNextAccount() {
    return accounts.get(used++ % accounts.size());
  }

  /** Returns transfers that are valid except for their signatures. */
  List<FloodBatch> badSignatures() {
    return toBatches(signTransfers(takeNextAccount(), 0, Limits.MAX_GOSSIPED_TRANSACTIONS), true);
  }

  /** Returns a body for the batch route, in which each transfer costs a signature check. */
  Bytes forgedBatch() {
    Signer from = funded ? takeNextAccount() : target.key();
    long sequence = funded ? 0 : target.nextSequence().getAsLong();
    Payload payment = new Payload.TransferPublic(accounts.getFirst().publicKey(), 1);
    var forged =
        new SignedTransaction(
            target.sign(from, sequence, payment).transaction(),
            target.sign(from, sequence + 1, payment).signature());
    return BatchBody.encode(Collections.nCopies(BatchBody.MAX_TRANSACTIONS, forged));
  }

  /** Returns bodies for the batch route, each of which is valid once the one before it is final. */
  Supplier<Bytes> validBatches() {
    KeyPair from = takeNextAccount();
    AtomicLong sequence = new AtomicLong();
    return () ->
        BatchBody.encode(signTransfers(from, sequence.getAndAdd(VALID_BATCH), VALID_BATCH));
  }

  /** Returns a body for the batch route, in which each transfer costs the lookup of an account. */
  Bytes unfundedBatch() {
    return BatchBody.encode(
        deriveKeys(target.seed() + 1, BatchBody.MAX_TRANSACTIONS).stream()
            .map(from -> signTransfers(from, 0, 1).getFirst())
            .toList());
  }

  /** Returns a full frame of one transfer, whose signature a node has to check only once. */
  List<FloodBatch> unfundedRepeats() {
    SignedTransaction transfer =
        signTransfers(deriveKeys(target.seed() + 1, 1).getFirst(), 0, 1).getFirst();
    return List.of(
        FloodBatch.of(
            PeerMessage.TransactionGossip.batches(
                Collections.nCopies(Limits.MAX_GOSSIPED_TRANSACTIONS, transfer))));
  }

  /** Returns valid transfers from one account, in sequence order. */
  List<FloodBatch> oneAccountQueue() {
    return toBatches(signTransfers(takeNextAccount(), 0, QUEUE), false);
  }

  /** Returns valid transfers that are spread over many accounts. */
  List<FloodBatch> manyAccounts() {
    List<SignedTransaction> all = new ArrayList<>();
    for (int i = 0; i < SENDERS; i++) {
      all.addAll(signTransfers(takeNextAccount(), 0, QUEUE / SENDERS));
    }
    return toBatches(all, false);
  }

  /** Returns correctly signed transfers whose sequence numbers are too high ever to apply. */
  List<FloodBatch> futureSequences() {
    return toBatches(signTransfers(takeNextAccount(), FAR, QUEUE), false);
  }

  private List<SignedTransaction> signTransfers(KeyPair from, long first, int count) {
    Payload payment = new Payload.TransferPublic(accounts.getFirst().publicKey(), 1);
    return IntStream.range(0, count).mapToObj(i -> target.sign(from, first + i, payment)).toList();
  }

  private List<FloodBatch> toBatches(List<SignedTransaction> transfers, boolean forged) {
    List<FloodBatch> batches = new ArrayList<>();
    if (!funded) {
      batches.add(FloodBatch.of(PeerMessage.TransactionGossip.batches(signFundingFor(transfers))));
    }
    for (PeerMessage.TransactionGossip gossip : PeerMessage.TransactionGossip.batches(transfers)) {
      List<Signature> signatures =
          gossip.transactions().stream().map(SignedTransaction::signature).toList();
      batches.add(
          FloodBatch.withForgedSignatures(
              gossip, signatures.size(), forged ? signatures : List.of()));
    }
    return batches;
  }

  /** Returns the attacker's transfers that give each sender just enough for these transfers. */
  private List<SignedTransaction> signFundingFor(List<SignedTransaction> transfers) {
    long each =
        LongMath.saturatedAdd(1, target.genesis().alpha().parameters().chain().fee(0, true));
    Map<PublicKey, Long> costs = new TreeMap<>();
    transfers.forEach(one -> costs.merge(one.transaction().sender(), each, LongMath::saturatedAdd));
    long first = target.nextSequence().getAsLong();
    List<SignedTransaction> funding = new ArrayList<>();
    costs.forEach(
        (to, cost) ->
            funding.add(
                target.sign(
                    target.key(), first + funding.size(), new Payload.TransferPublic(to, cost))));
    return funding;
  }
}
